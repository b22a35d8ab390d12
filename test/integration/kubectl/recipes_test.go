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

package kubectl_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/expectations"
)

var (
	overrides = regexp.MustCompile(`^kubectl 5spot (start|stop|resume) `)
	// template is that of a provider which is not here.
	template = regexp.MustCompile(`(bootstrap|infrastructure)Ref: {apiGroup: (\S+), kind: (?:Kubeadm|Dev)(\w+)Template, name: \S+}`)
)

var _ = It("The calendar recipes work as documented, with the documented Role for overrides", expectations.Periodic, func() {
	anna := logInWithOverrideRole("anna")
	page, err := doctest.Read("docs/how-to/calendar-recipes.md")
	Expect(err).NotTo(HaveOccurred())
	folder := GinkgoT().TempDir()
	Expect(page.Save(folder)).To(Succeed())
	examples, err := filepath.Glob("../../../examples/*.yaml")
	Expect(err).NotTo(HaveOccurred())
	Expect(os.Mkdir(filepath.Join(folder, "examples"), 0o700)).To(Succeed())
	for _, example := range examples {
		text, err := os.ReadFile(example)
		Expect(err).NotTo(HaveOccurred())
		text = template.ReplaceAll(text, []byte("${1}Spec: {apiVersion: $2/v1beta2, kind: Host$3, spec: {}}"))
		Expect(os.WriteFile(filepath.Join(folder, "examples", filepath.Base(example)), text, 0o600)).To(Succeed())
	}
	Expect(os.CopyFS(folder, os.DirFS("../../../cmd/kubectl-5spot/holidays/testdata"))).To(Succeed())
	DeferCleanup(func() { says("delete", "scheduledmachines,sharedschedules", "--all") })
	for _, command := range page.Commands {
		who, output := management, command.Pattern()
		switch {
		case overrides.MatchString(command.Line):
			who = anna
		case strings.HasPrefix(command.Line, "kubectl 5spot holidays "):
			output = "" // It tells of days to come alone.
		}
		enter(command.Line, folder, who, output)
	}
	all := &v1alpha1.ScheduledMachineList{}
	Expect(env.Client.List(ctx, all, client.InNamespace(environment.Namespace))).To(Succeed())
	for i := range all.Items {
		eventually(&all.Items[i], v1alpha1.ScheduleValidCondition, "True/Valid")
	}
})
