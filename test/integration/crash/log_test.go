//go:build extended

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

package crash_test

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"unicode"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
)

// parseLog decodes the complete lines of a JSON log. Like a log store, it rejects a line that has a key twice.
func parseLog(log []byte, err error) (lines []map[string]any) {
	GinkgoHelper()
	Expect(err).NotTo(HaveOccurred())
	for text := range bytes.Lines(log[:bytes.LastIndexByte(log, '\n')+1]) {
		var line map[string]any
		Expect(yaml.UnmarshalStrict(text, &line)).To(Succeed(), "%s", text)
		lines = append(lines, line)
	}
	return lines
}

// logTypes holds the type of each key that a manager of this suite has logged.
var logTypes = map[string]string{}

// expectOneTypeForEachKey checks what OpenSearch and Elasticsearch require. A key that names a kind must hold an
// object, as it does in the log of Cluster API.
func expectOneTypeForEachKey(manager *process.Process) {
	for _, line := range parseLog(os.ReadFile(manager.LogPath())) {
		for key, value := range line {
			if value == nil {
				continue
			}
			valueType := fmt.Sprintf("%T", value)
			if logTypes[key] == "" {
				logTypes[key] = valueType
			}
			Expect(valueType).To(Equal(logTypes[key]), "the key %s in %v", key, line)

			if isKind(key) {
				Expect(value).To(HaveKey("name"), "the key %s in %v", key, line)
			}
		}
	}
}

func isKind(key string) bool {
	return len(key) > 1 && unicode.IsUpper(rune(key[0])) && unicode.IsLower(rune(key[1]))
}

var _ = It("The JSON log shows the night of a host under its Cluster, and in the documented search", func() {
	manager := ofThisTree()
	sm := environment.ScheduledMachine(clusterName, "logged", environment.Taints("workload=batch:NoSchedule"), gracefully("0s"))
	create(sm)
	Eventually(expectations.NodeTaints(ctx, workload.Client, sm.Name)).Should(Equal([]string{"workload=batch:NoSchedule"}))
	expectations.Edit(ctx, workload.Client, nodeOf(sm), func(n *corev1.Node) {
		n.Spec.Taints = []corev1.Taint{environment.ParseTaint("workload=admin:NoSchedule")}
	})
	Eventually(expectations.Events(ctx, env.Client, sm, v1alpha1.TaintConflictEvent)).ShouldNot(BeEmpty())
	edit(sm, closeWindow)
	machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}}
	Eventually(expectations.Gone(ctx, env.Client, machine)).Should(BeTrue())

	lineOfHost := func(message any) OmegaMatcher {
		return And(
			HaveKeyWithValue("Cluster", map[string]any{"namespace": sm.Namespace, "name": clusterName}),
			HaveKeyWithValue("ScheduledMachine", map[string]any{"namespace": sm.Namespace, "name": sm.Name}),
			HaveKeyWithValue("msg", message))
	}
	Expect(parseLog(os.ReadFile(manager.LogPath()))).To(ContainElements(
		lineOfHost("Created Machine"), lineOfHost("Applied taints"), lineOfHost(HavePrefix("Warning: Taint workload")), lineOfHost("Deleting Machine")))

	page, err := doctest.ReadSection("docs/monitoring.md", "What happened last night")
	Expect(err).NotTo(HaveOccurred())
	search := exec.CommandContext(ctx, "sh", "-c", `kubectl() { cat "$0"; }; `+page.Commands[0].Line, manager.LogPath())
	Expect(parseLog(search.Output())).To(ContainElements(lineOfHost("Created Machine"), lineOfHost("Deleting Machine")))
})
