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

package capi

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

func machineWith(conditionType, message string) *clusterv1.Machine {
	return &clusterv1.Machine{
		Spec:   clusterv1.MachineSpec{ProviderID: "host://1"},
		Status: clusterv1.MachineStatus{Conditions: []metav1.Condition{{Type: conditionType, Message: message}}},
	}
}

// reconcilerSource returns a file in core/reconcilers of the required version of Cluster API.
func reconcilerSource(g Gomega, file string) []byte {
	dir, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "sigs.k8s.io/cluster-api").Output()
	g.Expect(err).NotTo(HaveOccurred())
	code, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(dir)), "core", "reconcilers", file))
	g.Expect(err).NotTo(HaveOccurred())
	return code
}

// formatIn returns the first string literal that contains a phrase, from the source of one of Cluster API's
// reconcilers. An upgrade of Cluster API that rewords the message therefore fails the test.
func formatIn(g Gomega, file, phrase string) string {
	code := reconcilerSource(g, file)
	format, err := strconv.Unquote(string(regexp.MustCompile(`"[^"\n]*` + phrase + `[^"\n]*"`).Find(code)))
	g.Expect(err).NotTo(HaveOccurred(), "%s has no message with %q", file, phrase)
	return format
}

func TestHasNoNodeRequiresAFailedSearchForAMachineWithAHost(t *testing.T) {
	g := NewWithT(t)
	searched := fmt.Sprintf(formatIn(g, "machine/machine_controller_status.go", "Waiting for a Node"), "host://1")
	g.Expect(HasNoNode(machineWith(clusterv1.MachineNodeReadyCondition, searched))).To(BeTrue())
	g.Expect(HasNoNode(machineWith(clusterv1.MachineNodeReadyCondition, ""))).To(BeFalse(), "the status was lost in a move")
	g.Expect(HasNoNode(&clusterv1.Machine{})).To(BeTrue(), "there is no host")
}

func TestIsDrainBlockedMatchesFailedEvictions(t *testing.T) {
	g := NewWithT(t)
	for phrase, blocked := range map[string]bool{"cannot evict": true, "failed to evict": true, "deletionTimestamp set": false} {
		g.Expect(IsDrainBlocked(machineWith(clusterv1.MachineDeletingCondition, formatIn(g, "machine/drain/drain.go", phrase)))).To(Equal(blocked), phrase)
	}
}

func TestIsScaleUpBlockedMatchesObstaclesButNotProgress(t *testing.T) {
	const file = "machineset/machineset_controller_status.go"
	g := NewWithT(t)
	g.Expect(IsScaleUpBlocked(formatIn(g, file, "Scaling up from"))).To(BeFalse())
	g.Expect(IsScaleUpBlocked(formatIn(g, file, "blocked because:"))).To(BeTrue())
	g.Expect(HasFailedPreflightCheck(formatIn(g, "machineset/machineset_preflight.go", "pending version upgrade"))).To(BeTrue())
	g.Expect(AwaitsNewControlPlane(formatIn(g, "machineset/machineset_preflight.go", `is provisioning \(`))).To(BeTrue())
	g.Expect(AwaitsNewControlPlane(formatIn(g, "machineset/machineset_preflight.go", "pending version upgrade"))).To(BeFalse())
}

func TestHasOutdatedMachinesIgnoresAKubeletWithASuffix(t *testing.T) {
	g := NewWithT(t)
	const file = "machine/machine_controller_status.go"
	count := fmt.Sprintf(formatIn(g, "machinedeployment/machinedeployment_status.go", "not up-to-date replicas"), 2)
	suffix := "\n" + fmt.Sprintf(formatIn(g, file, "nodeInfo.kubeletVersion"), "v1.36.3+k0s", "v1.36.3")
	inPlace := "\n" + formatIn(g, file, `\* In-place update in progress`)
	const upgrade = "\n* Version v1.35.0, v1.36.3 required"
	for causes, want := range map[string]bool{suffix: false, upgrade + suffix: true, inPlace + suffix: true, upgrade: true, "": true} {
		md := &clusterv1.MachineDeployment{}
		md.Status.Conditions = []metav1.Condition{{Type: clusterv1.RollingOutCondition, Status: metav1.ConditionTrue, Message: count + causes}}
		g.Expect(HasOutdatedMachines(md)).To(Equal(want), causes)
	}
	g.Expect(HasOutdatedMachines(&clusterv1.MachineDeployment{})).To(BeFalse())
}
