//go:build periodic

/*
Copyright 2026 The 5-Spot Authors.

Licensed under the Apache License, Version 2.0 (the "License");
you may not use this file except in compliance with the License.
You may obtain a copy of the License at

    http://www.apache.org/licenses/LICENSE-2.0

Unless required by applicable law or agreed to in writing, software
distributed under the License is distributed on an "AS IS" BASIS,
WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
See the License for the specific language governing permissions and
limitations under the License.
*/

package templates_test

import (
	"bytes"
	"os"
	"os/exec"
	"regexp"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilyaml "sigs.k8s.io/cluster-api/util/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

// values holds a non-default value for each variable that a user can set.
var values = map[string]string{
	"CONTROL_PLANE_MACHINE_COUNT":    "3",
	"WORKER_MACHINE_COUNT":           "4",
	"POD_CIDR":                       "10.1.0.0/16",
	"SERVICE_CIDR":                   "10.2.0.0/16",
	"IMAGE_REPOSITORY":               "registry.example.com/mirror",
	"SCHEDULE_TIMEZONE":              "Europe/Zurich",
	"SCHEDULE_DAYS":                  "mon-thu,sat",
	"SCHEDULE_HOURS":                 "22-6",
	"SCHEDULED_MACHINE_COUNT":        "7",
	"AWS_REGION":                     "eu-central-1",
	"AWS_CONTROL_PLANE_MACHINE_TYPE": "m7i.large",
	"AWS_NODE_MACHINE_TYPE":          "m7i.xlarge",
	"AWS_SSH_KEY_NAME":               "operators",
	"HOST_KUBECONFIG":                "a3ViZWNvbmZpZw==",
	"HOST_ADDRESS":                   "10.3.0.1",
	"HOST_PORT":                      "6443",
}

// variable matches a template variable and its optional default.
var variable = regexp.MustCompile(`\$\{([A-Z_]+)(:=[^}]*)?}`)

// settings returns the variables of a template that have a default, and those that are required.
func settings(template string) (optional, required map[string]string) {
	GinkgoHelper()
	text, err := os.ReadFile(template)
	Expect(err).NotTo(HaveOccurred())
	optional, required = map[string]string{}, map[string]string{}
	for _, found := range variable.FindAllStringSubmatch(string(text), -1) {
		name, byDefault := found[1], found[2]
		switch {
		case name == "CLUSTER_NAME" || name == "KUBERNETES_VERSION":
		case byDefault == "":
			Expect(values).To(HaveKey(name), "add an example for this variable to values")
			required[name] = values[name]
		default:
			Expect(values).To(HaveKey(name), "add an example for this variable to values")
			optional[name] = values[name]
		}
	}
	return optional, required
}

// generate runs `clusterctl generate cluster` on a template, with the given environment variables.
func generate(template, namespace string, variables ...map[string]string) []unstructured.Unstructured {
	GinkgoHelper()
	bin, err := binaries.Ensure(ctx, GinkgoWriter, binaries.Clusterctl)
	Expect(err).NotTo(HaveOccurred())
	cmd := exec.CommandContext(ctx, bin.Path(binaries.Clusterctl), "generate", "cluster", "mine",
		"--from", template, "--target-namespace", namespace, "--kubernetes-version", "v1.36.3")
	cmd.Env = append(os.Environ(), "CLUSTERCTL_DISABLE_VERSIONCHECK=true", "XDG_CONFIG_HOME="+GinkgoT().TempDir())
	for _, some := range variables {
		for name, value := range some {
			cmd.Env = append(cmd.Env, name+"="+value)
		}
	}
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	output, err := cmd.Output()
	Expect(err).NotTo(HaveOccurred(), stderr.String)
	objects, err := utilyaml.ToUnstructured(output)
	Expect(err).NotTo(HaveOccurred())
	Expect(objects).NotTo(BeEmpty())
	return objects
}
