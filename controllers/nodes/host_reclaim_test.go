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

package nodes

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

func TestReclaimedNodeIsUncordonedAfterAResumeOnlyIfTheRequestWasRemoved(t *testing.T) {
	const request = "5spot.finos.org/reclaim-requested"
	o := newOwned(t, owners["ScheduledMachine"])
	o.edit(o.sm, func() { o.sm.Spec.KillIfCommands = []string{"java"} })
	o.editNode(func(n *corev1.Node) { n.Annotations[request] = "true" })
	o.edit(o.machine, func() { shutdown.SkipDrain(&o.machine.ObjectMeta, v1alpha1.EmergencyReclaimEvent) })
	o.g.Expect(o.settle().Spec.Unschedulable).To(BeTrue())

	o.edit(o.machine, func() { shutdown.UndoSkips(&o.machine.ObjectMeta, v1alpha1.EmergencyReclaimEvent) })
	o.g.Expect(o.settle().Spec.Unschedulable).To(BeTrue())

	o.editNode(func(n *corev1.Node) { delete(n.Annotations, request) })
	o.g.Expect(o.settle().Spec.Unschedulable).To(BeFalse())
}
