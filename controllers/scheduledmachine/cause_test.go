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

package scheduledmachine

import (
	"bytes"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"k8s.io/klog/v2/textlogger"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

func TestLogHasTheCauseAndUserOfACreationAndADeletion(t *testing.T) {
	g := NewWithT(t)
	var log bytes.Buffer
	ctx := ctrl.LoggerInto(t.Context(), textlogger.NewLogger(textlogger.NewConfig(textlogger.Output(&log))))
	events := record.NewFakeRecorder(10)
	r := &Reconciler{
		Client: fake.NewClientBuilder().WithScheme(newScheme()).Build(), Recorder: events,
		Clock: clocktesting.NewFakePassiveClock(noon), expectations: newExpectations(),
	}
	base := newObserved(schedule.On, withChildren)
	base.sm.Spec.Schedule = v1alpha1.Schedule{OnDemand: true}
	in := inputs.Objects{ScheduledMachine: base.sm, Cluster: base.cluster, Override: overrideUntil(noon.Add(time.Hour))}
	in.Override.Spec.By = "anna"
	in.Override.Spec.Reason = "demo"

	started := evaluateSchedule(in, noon)
	started.children = base.children
	started, err := r.createMachine(ctx, started, started.newMachine(), started.message)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(log.String()).To(MatchRegexp(`"Created Machine" Machine="worker" cause="Active until .*started by anna.*" user="anna" userReason="demo"`))
	g.Expect(events.Events).To(Receive(HaveSuffix(started.message)))

	conditions.Set(base.sm, metav1.Condition{Type: v1alpha1.ScheduleActiveCondition, Reason: started.reason, Message: started.message})
	in.Override = nil
	in.Machine = started.machine
	resumed := evaluateSchedule(in, noon)
	g.Expect(r.deleteMachine(ctx, resumed, resumed.message)).Error().NotTo(HaveOccurred())
	g.Expect(log.String()).To(MatchRegexp(`"Deleting Machine" Machine="worker" cause="Inactive .*Previously OverriddenOn: .*started by anna.*"\n`))
	g.Expect(events.Events).To(Receive(HaveSuffix("Previously OverriddenOn: " + started.message)))

	g.Expect(started.causeFor("its infrastructure object no longer exists").Request).To(BeZero())
}
