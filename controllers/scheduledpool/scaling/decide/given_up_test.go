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

package decide_test

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestEachPodThatADrainHasDeletedIsReportedAlthoughTheDrainIsCancelled(t *testing.T) {
	g, f := NewWithT(t), poolDrainedByManager(0)
	f.Settle()
	for i := range 2 {
		m := &f.Machines[i]
		progress := shutdown.DrainOf(m)
		progress.Stop = shutdown.Stop{GivenUp: []string{"team/db-" + m.Name}, GivenUpAt: f.Now}
		progress.SetOn(&m.ObjectMeta)
	}
	events := func() (messages []string) {
		o := f.Observe()
		for _, m := range o.Members() {
			if loss := decide.Next(o, f.Now).LossOfAbandonedDrain(m); loss.Failure != nil {
				messages = append(messages, loss.EventMessage)
			}
		}
		return messages
	}

	o := f.Observe()
	step := decide.Next(o, f.Now)
	failure := o.Failure(step, f.Now)
	g.Expect(failure).To(And(HaveField("Status", metav1.ConditionUnknown), HaveField("Message", ContainSubstring("team/db-a"))))
	g.Expect(o.Losses(step, failure, f.Now).Machines).To(Equal([]string{"a", "b"}))
	g.Expect(events()).To(BeEmpty())

	f.Transition(schedule.On)
	g.Expect(events()).To(ConsistOf(ContainSubstring("team/db-a"), ContainSubstring("team/db-b")))
	f.Settle()
	g.Expect(events()).To(BeEmpty())
}
