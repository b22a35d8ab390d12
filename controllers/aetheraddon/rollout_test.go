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

package aetheraddon

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

// pick returns the indexes of the Clusters that selectBatch chooses, given their states.
func pick(places []rolloutState, maxClusters int) (picked []int) {
	all := make([]*member, len(places))
	for i, p := range places {
		all[i] = &member{state: p}
	}
	for _, m := range selectBatch(all, maxClusters) {
		picked = append(picked, slices.Index(all, m))
	}
	return picked
}

func TestSelectBatchOrdersAndLimitsChanges(t *testing.T) {
	for _, row := range []struct {
		name        string
		places      []rolloutState
		maxClusters int
		picked      []int
	}{
		{"nothing is selected", nil, 1, nil},
		{"everything is done", []rolloutState{stateUpToDate, stateUpToDate}, 1, nil},
		{"updates one Cluster at a time, in order", []rolloutState{stateUpToDate, stateAwaitingUpdate, stateAwaitingUpdate}, 1, []int{1}},
		{"updates up to maxClusters", []rolloutState{stateAwaitingUpdate, stateAwaitingUpdate, stateAwaitingUpdate}, 2, []int{0, 1}},
		{"maxClusters exceeds the outdated Clusters", []rolloutState{stateAwaitingUpdate, stateUpToDate, stateAwaitingUpdate}, 5, []int{0, 2}},
		{"an update in progress blocks the next", []rolloutState{stateInProgress, stateAwaitingUpdate}, 1, nil},
		{"an update in progress uses only one slot", []rolloutState{stateInProgress, stateAwaitingUpdate, stateAwaitingUpdate}, 2, []int{1}},
		{"an unreachable Cluster is skipped and uses no slot", []rolloutState{stateUnavailable, stateAwaitingUpdate}, 1, []int{1}},
		{"a Cluster that an earlier change broke is updated first", []rolloutState{stateAwaitingUpdate, stateSuperseded}, 1, []int{1}},
		{"a broken Cluster keeps its slot", []rolloutState{stateInProgress, stateSuperseded, stateAwaitingUpdate}, 2, []int{1}},
		{"a lowered maxClusters starts no update", []rolloutState{stateInProgress, stateInProgress, stateSuperseded, stateAwaitingUpdate}, 1, nil},
		{"a lowered maxClusters fixes one Cluster at a time", []rolloutState{stateSuperseded, stateSuperseded, stateAwaitingUpdate}, 1, []int{0}},
		{"uninstalls from one Cluster at a time", []rolloutState{stateAwaitingRemoval, stateAwaitingRemoval, stateUpToDate}, 1, []int{0}},
		{"an update in progress blocks an uninstall", []rolloutState{stateInProgress, stateAwaitingRemoval}, 1, nil},
		{"updates come before uninstalls", []rolloutState{stateAwaitingRemoval, stateAwaitingUpdate, stateSuperseded}, 2, []int{2, 1}},
		{"takeovers start at once", []rolloutState{stateAwaitingTakeover, stateAwaitingUpdate, stateAwaitingTakeover, stateInProgress}, 1, []int{0, 2}},
		{"a takeover uses no slot", []rolloutState{stateAwaitingUpdate, stateAwaitingUpdate, stateAwaitingTakeover}, 1, []int{2, 0}},
		{"uninstalls fill the remaining slots", []rolloutState{stateAwaitingRemoval, stateAwaitingRemoval, stateAwaitingUpdate, stateInProgress}, 3, []int{2, 0}},
	} {
		t.Run(row.name, func(t *testing.T) {
			NewWithT(t).Expect(pick(row.places, row.maxClusters)).To(Equal(row.picked))
		})
	}
}

func TestNewMemberSkipsAnUnsupportedCluster(t *testing.T) {
	installation := &v1alpha1.AetherInstallation{ObjectMeta: metav1.ObjectMeta{Generation: 1}}
	installation.Status.Conditions = []metav1.Condition{{Type: v1alpha1.AppliedCondition, Reason: v1alpha1.UnsupportedClusterReason}}
	g, m := NewWithT(t), newMember(&clusterv1.Cluster{}, installation, installation.Spec)
	g.Expect(m.state).To(Equal(stateUnavailable))
	g.Expect(m.unavailableCause).To(Equal("Aether needs Kubernetes 1.30 or later"))
}

// A broken agent would otherwise reach every sleeping Cluster in one night, and gate all their Nodes in the morning.
func TestNewMemberUpdatesAClusterThatTheManagerGuardsOnlyWhileItHasANode(t *testing.T) {
	cluster := &clusterv1.Cluster{}
	cluster.Status.Conditions = []metav1.Condition{{Type: clusterv1.ClusterRemoteConnectionProbeCondition, Status: metav1.ConditionTrue}}
	installation := &v1alpha1.AetherInstallation{ObjectMeta: metav1.ObjectMeta{Generation: 1}}
	installation.Status.ReadyGeneration = 1
	installation.Status.Conditions = []metav1.Condition{
		{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionTrue},
		{Type: v1alpha1.GuardReadyCondition, Status: metav1.ConditionFalse, Reason: v1alpha1.ManagerGuardsReason},
	}

	for nodes, want := range map[int32]rolloutState{0: stateUnavailable, 1: stateAwaitingUpdate} {
		installation.Status.Agents.Desired = &nodes
		NewWithT(t).Expect(newMember(cluster, installation, v1alpha1.AetherInstallationSpec{Release: "next"}).state).To(Equal(want))
	}
}

// Changes succeed or fail, Clusters become unreachable and recover, and maxClusters is edited, in random order.
func TestSelectBatchNeverExceedsMaxClusters(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		fleet := make([]rolloutState, rapid.IntRange(0, 20).Draw(t, "clusters"))
		maxClusters := rapid.IntRange(1, 5).Draw(t, "most")
		for i := range fleet {
			fleet[i] = stateAwaitingUpdate
		}
		middle := func() (n int) {
			for _, p := range fleet {
				if p == stateInProgress || p == stateSuperseded {
					n++
				}
			}
			return n
		}
		roll := func() (begun int) {
			before := middle()
			picked := pick(fleet, maxClusters)
			for _, i := range picked {
				if fleet[i] != stateAwaitingUpdate && fleet[i] != stateSuperseded && fleet[i] != stateAwaitingRemoval {
					t.Fatalf("selected a Cluster in state %v", fleet[i])
				}
				if fleet[i] == stateAwaitingRemoval && slices.Contains(fleet, stateAwaitingUpdate) {
					t.Fatalf("an uninstall started before all updates: %v", fleet)
				}
				fleet[i] = stateInProgress
			}
			if now := middle(); now > max(before, maxClusters) {
				t.Fatalf("the changes in progress rose from %d to %d, and the limit is %d", before, now, maxClusters)
			}
			if middle() < maxClusters && (slices.Contains(fleet, stateAwaitingUpdate) || slices.Contains(fleet, stateAwaitingRemoval)) {
				t.Fatalf("a slot is free although a Cluster is waiting: %v", fleet)
			}
			return len(picked)
		}
		t.Repeat(map[string]func(*rapid.T){
			"roll": func(*rapid.T) { roll() },
			"a new change": func(*rapid.T) {
				for i, p := range fleet {
					switch p {
					case stateUpToDate:
						fleet[i] = stateAwaitingUpdate
					case stateInProgress:
						fleet[i] = stateSuperseded
					}
				}
			},
			"another selector": func(t *rapid.T) {
				for i, p := range fleet {
					if p == stateUpToDate || p == stateAwaitingRemoval {
						fleet[i] = rapid.SampledFrom([]rolloutState{stateUpToDate, stateAwaitingRemoval}).Draw(t, "to")
					}
				}
			},
			"one event": func(t *rapid.T) {
				if len(fleet) == 0 {
					t.Skip("no Cluster")
				}
				i := rapid.IntRange(0, len(fleet)-1).Draw(t, "cluster")
				switch fleet[i] {
				case stateInProgress:
					fleet[i] = rapid.SampledFrom([]rolloutState{stateUpToDate, stateInProgress, stateUnavailable}).Draw(t, "to")
				case stateUnavailable:
					fleet[i] = stateAwaitingUpdate
				default:
					fleet[i] = rapid.SampledFrom([]rolloutState{fleet[i], stateUnavailable}).Draw(t, "to")
				}
			},
			"another budget": func(t *rapid.T) { maxClusters = rapid.IntRange(1, 5).Draw(t, "most") },
		})
		// If every change succeeds, all Clusters end up updated.
		for i, p := range fleet {
			if p == stateUnavailable {
				fleet[i] = stateAwaitingUpdate
			}
		}
		for begun := 1; begun > 0; {
			for i, p := range fleet {
				if p == stateInProgress {
					fleet[i] = stateUpToDate
				}
			}
			begun = roll()
		}
		if slices.ContainsFunc(fleet, func(p rolloutState) bool { return p != stateUpToDate }) {
			t.Fatalf("the rollout ended with %v", fleet)
		}
	})
}

// The rollout does not wait for a Cluster that counts as Ready, so a broken change would reach all Clusters.
func TestWithSpecKeepsAClusterReadyOnlyIfItsWorkloadsStayTheSame(t *testing.T) {
	for name, row := range map[string]struct {
		change            func(*v1alpha1.AetherInstallationSpec)
		wasReady, isReady bool
	}{
		"a takeover":                  {func(spec *v1alpha1.AetherInstallationSpec) { spec.AddonName = "other" }, true, true},
		"a takeover of a failed spec": {func(spec *v1alpha1.AetherInstallationSpec) { spec.AddonName = "other" }, false, false},
		"a new release":               {func(spec *v1alpha1.AetherInstallationSpec) { spec.Release = "r2" }, true, false},
		"a new image":                 {func(spec *v1alpha1.AetherInstallationSpec) { spec.Images.Agent = "agent:v2" }, true, false},
	} {
		m := &member{installation: deselected().installation}
		if !row.wasReady {
			m.installation.Generation++
		}
		spec := m.installation.Spec
		row.change(&spec)
		m.installation = m.withSpec(spec)
		m.installation.Generation++
		NewWithT(t).Expect(m.becameReady()).To(Equal(row.isReady), name)
	}
}
