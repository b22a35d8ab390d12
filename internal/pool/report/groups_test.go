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

package report

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
)

func TestStatusGroupsTheOmittedPoolsByTheirState(t *testing.T) {
	f := newFixture(t)
	f.sp.Spec.MachineDeployment = ""
	f.sp.Spec.Selector = &metav1.LabelSelector{}
	for i := range maxListedPools + 2 {
		empty := f.md.DeepCopy()
		empty.Name = fmt.Sprintf("empty-%03d", i)
		f.others = append(f.others, empty)
	}
	f.update()
	next := metav1.NewTime(evening)
	sizes := v1alpha1.PoolSizes{Size: "2", NextSize: "0", NextSizeTime: next, BookedSize: "2"}
	f.g.Expect(f.sp.Status.OmittedPoolGroups).To(BeComparableTo([]v1alpha1.PoolGroup{{
		Kind: "MachineDeployment", Names: []string{"empty-100", "empty-101"}, WantedNodes: 2, NextChange: next, Ready: "False", Reason: "ScalingUp",
		Outcome: &v1alpha1.Outcome{WantedNodes: 2, MissingNodes: &v1alpha1.Deviation{
			Count: 2, Since: metav1.NewTime(morning), Deadline: metav1.NewTime(morning.Add(outcome.ProgressDeadline)),
		}},
		Verdict: v1alpha1.Verdict{Severity: "Progressing", Reason: "ScalingUp"}, PoolSizes: sizes,
	}, {
		Kind: "MachineDeployment", Names: []string{"office"}, WantedNodes: 2, ReadyNodes: 2, NextChange: next, Ready: "True", Reason: "AtDesiredSize",
		Verdict: v1alpha1.Verdict{Severity: "OK", Reason: "AtDesiredSize"}, PoolSizes: sizes,
	}}))
	f.g.Expect(groupPools(ungroupPools(f.sp.Status.OmittedPoolGroups))).To(BeComparableTo(f.sp.Status.OmittedPoolGroups))
}

// Cluster API limits the name of a pool to 63 characters, and etcd limits an object to 1.5 MiB.
func TestStatusFitsInEtcdIfEveryPoolHasItsOwnState(t *testing.T) {
	message := strings.Repeat("m", maxPoolMessageBytes)
	at := metav1.NewTime(evening)
	late := &v1alpha1.Deviation{Count: 1000, Since: at, Deadline: at, Overdue: true}
	var all []v1alpha1.PoolStatus
	for i := range int32(maxListedPools + maxGroupedPools) {
		all = append(all, v1alpha1.PoolStatus{
			Kind: "MachineDeployment", Name: fmt.Sprintf("%063d", i), ClusterName: fmt.Sprintf("%063d", i), WantedNodes: i, ReadyNodes: i, NodesWithoutMachine: i,
			NextChange: at, Ready: "Unknown", Reason: v1alpha1.TaintOwnershipConflictReason, Message: message,
			Outcome:          &v1alpha1.Outcome{WantedNodes: i, MissingNodes: late, UnwantedHosts: late, NodeLost: true},
			Verdict:          v1alpha1.Verdict{Severity: "Problem", Reason: v1alpha1.TaintOwnershipConflictReason, Message: message},
			LastFailedWindow: &v1alpha1.FailedWindow{Time: at, Reason: v1alpha1.TaintOwnershipConflictReason, Message: message},
			PoolSizes:        v1alpha1.PoolSizes{Size: "1000-2000", NextSize: "1000-2000", NextSizeTime: at, BookedSize: "1000-2000"},
		})
	}
	for _, states := range []int{maxGroupsWithCause, maxGroupsWithOutcome, maxGroupedPools} {
		omitted := slices.Clone(all[maxListedPools:])
		for i := states; i < len(omitted); i++ {
			omitted[i] = omitted[0]
		}
		st := v1alpha1.ScheduledPoolStatus{PoolStatuses: all[:maxListedPools], OmittedPoolGroups: groupPools(omitted)}
		st.KnownHosts = hostsThatFit([]v1alpha1.KnownHost{{NodeName: strings.Repeat("n", leftbehind.MaxKnownHostsBytes)}}, st.OmittedPoolGroups)
		encoded, err := json.Marshal(st)
		g := NewWithT(t)
		g.Expect(err).NotTo(HaveOccurred())
		const roomForTheRest = 150 << 10
		g.Expect(len(encoded)).To(BeNumerically("<", 1536<<10-roomForTheRest), "%d states", states)
	}
}

func TestGroupPoolsStaysWithinTheLimitOfTheCRD(t *testing.T) {
	groups := groupPools(make([]v1alpha1.PoolStatus, 2001))
	NewWithT(t).Expect(groups).To(ConsistOf(HaveField("Names", HaveLen(2000))))
}
