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

// scalingUp holds the results of the functions that read the message of a ScalingUp condition.
type scalingUp struct{ blocked, lacksTemplate, failedCheck, newControlPlane, wouldBlock bool }

func readScalingUp(message string) scalingUp {
	return scalingUp{
		blocked:         IsScaleUpBlocked(message),
		lacksTemplate:   LacksTemplate(message),
		failedCheck:     HasFailedPreflightCheck(message),
		newControlPlane: AwaitsNewControlPlane(message),
		wouldBlock:      WouldBlockScaleUp(message),
	}
}

// wording holds the messages of one release of Cluster API for facts that have neither a field nor a reason.
type wording struct {
	// waitingForNode is the NodeReady condition of a Machine with the provider ID host://1.
	waitingForNode string
	// These are lines in the Deleting condition of a Machine.
	refusedEviction, failedEviction, terminatingPod string
	// blockedDeployment and blockedSet precede an obstacle in the ScalingUp condition of these kinds.
	blockedDeployment, blockedSet string
	// controlPlane is the name of the control plane in a failed preflight check.
	controlPlane string
}

func wordings() map[string]wording {
	old := wording{
		waitingForNode:    "Waiting for a Node with spec.providerID host://1 to exist",
		refusedEviction:   "* Pod default/db: cannot evict pod as it would violate the pod's disruption budget.",
		failedEviction:    "* Pod default/db: failed to evict Pod, the server is unavailable",
		terminatingPod:    "* Pod default/db: deletionTimestamp set, but still not removed from the Node",
		blockedDeployment: " is blocked because ",
		blockedSet:        " is blocked because:\n* ",
		controlPlane:      "KubeadmControlPlane default/a",
	}

	reworded := old
	reworded.blockedDeployment = ":\n* Blocked because "
	reworded.blockedSet = ":\n* Blocked because "
	reworded.controlPlane = "KubeadmControlPlane a"
	return map[string]wording{"1.12.11": old, "1.14.2": old, "1.14.5": old, "1.15.1": reworded}
}

func TestMachinesAreReadInTheWordingOfEachSupportedVersion(t *testing.T) {
	g := NewWithT(t)
	for version, w := range wordings() {
		g.Expect(HasNoNode(machineWith(clusterv1.MachineNodeReadyCondition, w.waitingForNode))).To(BeTrue(), version)
		g.Expect(IsDrainBlocked(machineWith(clusterv1.MachineDeletingCondition, w.refusedEviction))).To(BeTrue(), version)
		g.Expect(IsDrainBlocked(machineWith(clusterv1.MachineDeletingCondition, w.failedEviction))).To(BeTrue(), version)
		g.Expect(IsDrainBlocked(machineWith(clusterv1.MachineDeletingCondition, w.terminatingPod))).To(BeFalse(), version)
	}
}

func TestScalingUpIsReadInTheWordingOfEachSupportedVersion(t *testing.T) {
	const (
		progress  = "Scaling up from 0 to 2 replicas"
		template  = "HostMachineTemplate does not exist"
		templates = "KubeadmConfigTemplate and HostMachineTemplate do not exist"
	)
	g := NewWithT(t)
	g.Expect(readScalingUp(progress)).To(BeZero())
	g.Expect(readScalingUp("Scaling up would be blocked because " + template)).To(Equal(scalingUp{lacksTemplate: true, wouldBlock: true}))

	for version, w := range wordings() {
		upgrading := w.controlPlane + ` is upgrading ("ControlPlaneIsStable" preflight check failed)`
		provisioning := w.controlPlane + ` is provisioning ("ControlPlaneIsStable" preflight check failed)`
		for _, start := range []string{progress + w.blockedDeployment, progress + w.blockedSet} {
			g.Expect(readScalingUp(start+template)).To(Equal(scalingUp{blocked: true, lacksTemplate: true}), version)
			g.Expect(readScalingUp(start+templates)).To(Equal(scalingUp{blocked: true, lacksTemplate: true}), version)
			g.Expect(readScalingUp(start+upgrading)).To(Equal(scalingUp{blocked: true, failedCheck: true}), version)
			g.Expect(readScalingUp(start+provisioning)).To(Equal(scalingUp{blocked: true, failedCheck: true, newControlPlane: true}), version)
		}
	}
}

func TestScalingUpIsReadInTheWordingOfTheSource(t *testing.T) {
	g := NewWithT(t)
	for _, file := range []string{"machineset/machineset_controller_status.go", "machinedeployment/machinedeployment_status.go"} {
		expectRead := func(want scalingUp, phrases ...string) {
			t.Helper()
			// A MachineDeployment's format gets the word "because" with its argument.
			message := strings.ReplaceAll(formatIn(g, file, phrases...), "%s", "because of a cause")
			g.Expect(readScalingUp(message)).To(Equal(want), "%s has the message %q", describeSource(g, file), message)
		}
		expectRead(scalingUp{}, "Scaling up from")
		expectRead(scalingUp{blocked: true}, "is blocked", "Blocked because", "Blocked %s")
		expectRead(scalingUp{wouldBlock: true}, "would be blocked")
		expectRead(scalingUp{lacksTemplate: true}, " does not exist")
		expectRead(scalingUp{lacksTemplate: true}, " do not exist")
	}

	const preflight = "machineset/machineset_preflight.go"
	for phrase, want := range map[string]scalingUp{
		"pending version upgrade": {failedCheck: true},
		" is provisioning (":      {failedCheck: true, newControlPlane: true},
	} {
		message := formatIn(g, preflight, phrase)
		g.Expect(readScalingUp(message)).To(Equal(want), `%s has the message %q, which must contain "preflight check failed"`, describeSource(g, preflight), message)
	}
}
