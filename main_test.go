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

package main

import (
	"context"
	"crypto/x509"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strconv"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/spf13/pflag"
	"golang.org/x/crypto/x509roots/fallback/bundle"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/component-base/logs"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/pki"
)

func managerFlags() *pflag.FlagSet {
	fs := pflag.NewFlagSet("manager", pflag.ContinueOnError)
	(&config{logs: logs.NewOptions()}).addFlags(fs)
	return fs
}

func TestFlagsMatchReference(t *testing.T) {
	fs := managerFlags()
	fs.AddGoFlagSet(flag.CommandLine) // controller-runtime registers --kubeconfig there.
	NewWithT(t).Expect(doctest.CheckFlags("manager", fs)).To(Succeed())
}

// An unknown argument in the Deployment would stop the manager from starting, and a wrong probe port would keep it from
// becoming Ready. The default of each clusterctl variable must also equal the default of its flag.
func TestDeploymentMatchesManagerFlagsAndPorts(t *testing.T) {
	g := NewWithT(t)
	data, err := os.ReadFile("config/manager/manager.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	var deployment appsv1.Deployment
	g.Expect(yaml.UnmarshalStrict(data, &deployment)).To(Succeed())
	fs := managerFlags()
	variable := regexp.MustCompile(`^--([a-z-]+)=\$\{CAAP5SPOT_[A-Z_]+:=(.*)\}$`)
	variables, container := 0, deployment.Spec.Template.Spec.Containers[0]
	for _, arg := range container.Args {
		if parts := variable.FindStringSubmatch(arg); parts != nil {
			variables++
			name, value := parts[1], parts[2]
			arg = "--" + name + "=" + value
			if f := fs.Lookup(name); f != nil && name != "v" && name != "feature-gates" { // The defaults of -v and --feature-gates are not in the flag set.
				g.Expect(value).To(Equal(f.DefValue), "--%s", name)
			}
		}
		g.Expect(fs.Parse([]string{arg})).To(Succeed(), arg)
	}
	g.Expect(variables).To(BeNumerically(">=", 7))

	listens := map[string]string{"healthz": "health-addr", "metrics": "diagnostics-address", "webhook-server": "webhook-port"}
	g.Expect(container.Ports).To(HaveLen(len(listens)))
	for _, port := range container.Ports {
		g.Expect(fs.Lookup(listens[port.Name]).Value.String()).To(HaveSuffix(strconv.Itoa(int(port.ContainerPort))), port.Name)
	}
}

func TestManagerAcceptsTheProfilingFlagsOfClusterAPI(t *testing.T) {
	NewWithT(t).Expect(managerFlags().Parse([]string{"--profiler-address=localhost:6060", "--contention-profiling"})).To(Succeed())
}

func TestManagerTrustsBundledCAsIfSystemHasNone(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("only Linux reads the system's CAs from files")
	}
	g, nowhere := NewWithT(t), "/nowhere"
	// Go loads the system's CAs only once per process, so the test runs itself again.
	if os.Getenv("SSL_CERT_DIR") == nowhere {
		for root := range bundle.Roots() {
			authority, err := x509.ParseCertificate(root.Certificate)
			g.Expect(err).NotTo(HaveOccurred())
			if authority.Subject.CommonName == "ISRG Root X1" {
				_, err = authority.Verify(x509.VerifyOptions{})
				fmt.Println("trusted:", err == nil)
			}
		}
		return
	}
	trusted := func(file string) string {
		again := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
		again.Env = append(os.Environ(), "SSL_CERT_DIR="+nowhere, "SSL_CERT_FILE="+file)
		out, err := again.CombinedOutput()
		g.Expect(err).NotTo(HaveOccurred(), string(out))
		return string(out)
	}
	g.Expect(trusted(nowhere)).To(ContainSubstring("trusted: true"))

	own, err := pki.NewCA("own")
	g.Expect(err).NotTo(HaveOccurred())
	file := filepath.Join(t.TempDir(), "roots.pem")
	g.Expect(os.WriteFile(file, own.Cert, 0o600)).To(Succeed())
	g.Expect(trusted(file)).To(ContainSubstring("trusted: false"))
}

func TestStartWaitsForTheShutdownOnlyAfterTheCacheHasSynced(t *testing.T) {
	g, failed := NewWithT(t), errors.New("the Lease was not released")
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	stuck := manager.RunnableFunc(func(context.Context) error {
		<-t.Context().Done()
		return failed
	})
	g.Expect(start(ctx, stuck, func() bool { return false })).To(Succeed())
	g.Expect(start(ctx, manager.RunnableFunc(func(context.Context) error { return failed }), func() bool { return true })).To(MatchError(failed))
}
