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
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/drain"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
)

func TestJudgeEndsADrainOnlyIfItIsDoneOrOutOfTime(t *testing.T) {
	now := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	blocked := drain.Report{VolumesAreDetached: true, Obstacle: "Pod jobs/db"}
	attached := drain.Report{PodsAreGone: true, HasVolumes: true, Obstacle: "disk"}
	for name, row := range map[string]struct {
		timeout time.Duration
		ended   time.Time
		report  drain.Report
		isOver  bool
		reason  string
	}{
		"the Node is empty":               {report: drain.Report{Done: true}, isOver: true},
		"a Pod without a timeout":         {report: blocked},
		"a Pod before the timeout":        {timeout: 2 * time.Hour, report: blocked},
		"a Pod at the timeout":            {timeout: time.Hour, report: blocked, isOver: true, reason: v1alpha1.DrainTimedOutReason},
		"a Pod that the user gives up":    {timeout: time.Second, report: blocked, isOver: true},
		"a volume after the drain":        {timeout: time.Minute, report: attached},
		"a volume without a timeout":      {ended: now.Add(-time.Hour), report: attached},
		"a volume at its default timeout": {timeout: time.Minute, ended: now.Add(-30 * time.Minute), report: attached, isOver: true, reason: v1alpha1.VolumeDetachTimedOutReason},
	} {
		machine := &clusterv1.Machine{}
		shutdown.Drain{Started: now.Add(-time.Hour), Ended: row.ended}.SetOn(&machine.ObjectMeta)
		attempt, _ := judge(machine, scaledown.DrainLimit{Timeout: metav1.Duration{Duration: row.timeout}}, row.report, now)
		NewWithT(t).Expect(attempt).To(And(
			HaveField("IsOver", row.isOver), HaveField("LossReason", row.reason)), name)
	}
}

func TestPerformStepDrainsANodeAndRemovesTheCordonIfTheMachineStays(t *testing.T) {
	g := NewWithT(t)
	cluster := &clusterv1.Cluster{}
	cluster.Status.Initialization.InfrastructureProvisioned = new(true)
	machine := &clusterv1.Machine{}
	machine.Status.NodeRef.Name = "worker"
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "worker", UID: "1"}}
	r := reconcilerWith(node, &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "jobs", Name: "build"}, Spec: corev1.PodSpec{NodeName: node.Name}})
	r.drainer.Nodes = r.Nodes
	r.drainer.APIReader = r.APIReader
	isCordonedAfterStep := func() bool {
		desired := machine.ObjectMeta.DeepCopy()
		r.performStep(t.Context(), cluster, machine, desired)
		machine.ObjectMeta = *desired
		g.Expect(r.Client.Get(t.Context(), client.ObjectKeyFromObject(node), node)).To(Succeed())
		return node.Spec.Unschedulable
	}

	scaledown.Shutdown{Stage: scaledown.Draining}.SetOn(&machine.ObjectMeta)
	g.Expect(isCordonedAfterStep()).To(BeFalse(), "the start is stored first")
	g.Expect(isCordonedAfterStep()).To(BeTrue())
	g.Expect(scaledown.ShutdownOf(machine).Attempt).To(And(HaveField("IsOver", false), HaveField("Message", ContainSubstring("jobs/build"))))
	g.Expect(isCordonedAfterStep()).To(BeTrue())
	g.Expect(scaledown.ShutdownOf(machine).Attempt).To(Equal(scaledown.Attempt{IsOver: true}))

	scaledown.Shutdown{Stage: scaledown.Reopening}.SetOn(&machine.ObjectMeta)
	g.Expect(isCordonedAfterStep()).To(BeFalse())
	g.Expect(isCordonedAfterStep()).To(BeFalse())
	g.Expect(machine.Annotations).To(BeEmpty())
}
