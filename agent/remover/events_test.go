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

package remover

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
)

// Brief problems, such as an upgrade of the primary CNI, must not make every Node emit an Event.
func TestTellerReportsAPersistentProblemOnce(t *testing.T) {
	g := NewWithT(t)
	events := record.NewFakeRecorder(10)
	wrong := ""
	teller := &Teller{
		Client: fake.NewClientBuilder().WithObjects(&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "a"}}).Build(),
		Node:   "a", Reason: "AgentUnchained", Recorder: events, Look: func() string { return wrong },
	}
	now := time.Now()
	pass := func(seconds int) {
		for range seconds {
			now = now.Add(time.Second)
			teller.poll(t.Context(), now)
		}
	}
	pass(10)
	wrong = "a file is being written"
	pass(3)
	wrong = ""
	pass(10)
	g.Expect(events.Events).To(BeEmpty())

	wrong = "00-single.conf is in the way"
	pass(4)
	const want = "Warning AgentUnchained 00-single.conf is in the way"
	g.Expect(events.Events).To(Receive(Equal(want)))
	pass(1799)
	g.Expect(events.Events).To(BeEmpty())
	pass(1)
	g.Expect(events.Events).To(Receive(Equal(want)), "an Event expires after an hour")

	wrong = "something else"
	pass(4)
	g.Expect(events.Events).To(Receive(ContainSubstring("something else")))
}
