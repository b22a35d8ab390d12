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

package shutdown

import (
	"errors"
	"os"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// readReleased returns an object that v0.1.18 stored.
func readReleased[T any](g Gomega, name string) *T {
	o := new(T)
	data, err := os.ReadFile("../../../hack/compatibility/released/stored/v0.1.18/" + name + ".yaml")
	g.Expect(errors.Join(err, yaml.UnmarshalStrict(data, o))).To(Succeed())
	return o
}

func TestSetOnWritesTheShutdownOfAReleaseUnchanged(t *testing.T) {
	for _, name := range []string{"counted-machine", "draining-machine", "drained-machine", "timed-out-machine"} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			machine := readReleased[clusterv1.Machine](g, name)
			var written metav1.ObjectMeta
			PoolRecordOf(machine).SetOn(&written)
			DrainOf(machine).SetOn(&written)
			for _, key := range []string{PoolAnnotation, DrainStartAnnotation, DrainEndAnnotation, DrainStopAnnotation} {
				g.Expect(written.Annotations[key]).To(Equal(machine.Annotations[key]), "an upgrade or a rollback would lose a part of %s", key)
			}
		})
	}
}

// A disruption budget protects the only Pod of the Node.
func TestPoolRecordOfReadsTheEffectThatAReleaseHasCounted(t *testing.T) {
	g := NewWithT(t)
	record := PoolRecordOf(readReleased[clusterv1.Machine](g, "counted-machine"))
	g.Expect(record.Stage).To(Equal(Counting))
	g.Expect(record.Effect).To(Equal(eviction.Blocked), "after an upgrade, the pool would prefer a Node that cannot be drained")
}

func TestAttemptOfAReleaseEndsTheDrainOnlyWhileTheNodeKeepsItsCordon(t *testing.T) {
	g := NewWithT(t)
	machine, node := readReleased[clusterv1.Machine](g, "drained-machine"), readReleased[corev1.Node](g, "drained-node")
	answer := PoolRecordOf(machine).Attempt
	g.Expect(answer.Ends(DrainOf(machine), node)).To(BeTrue())

	node.ManagedFields = nil // Another writer has set the cordon again.
	g.Expect(answer.Ends(DrainOf(machine), node)).To(BeFalse(), "the Node may have got new Pods")
}

func TestDrainOfReadsThePodThatAReleaseHasGivenUp(t *testing.T) {
	g := NewWithT(t)
	machine := readReleased[clusterv1.Machine](g, "timed-out-machine")
	g.Expect(DrainOf(machine).Stop.GivenUp).To(ConsistOf("default/"+machine.Name), "after an upgrade, the loss would not name its Pod")
	g.Expect(PoolRecordOf(machine).Attempt.LossReason).To(Equal(v1alpha1.DrainTimedOutReason))
}

func TestDescribeKeptNamesThePodThatKeptTheHostOfARelease(t *testing.T) {
	g := NewWithT(t)
	warning := DescribeKept(readReleased[clusterv1.Machine](g, "kept-machine"), false)
	g.Expect(warning).To(ContainSubstring("its drain from 2027-01-10T"))
	g.Expect(warning).To(MatchRegexp("(?s)Last report: .*Pod default/office-"))
}
