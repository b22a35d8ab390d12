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

package aetherinstallation

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/remover"
)

func TestPodsWithoutAetherAreSummedUpByWhatTheirNodesToldLast(t *testing.T) {
	now := time.Now()
	events := func(node, pods string, ago time.Duration) corev1.Event {
		return corev1.Event{
			ObjectMeta:     metav1.ObjectMeta{Annotations: map[string]string{remover.PodsAnnotation: pods}},
			InvolvedObject: corev1.ObjectReference{Kind: "Node", Name: node}, LastTimestamp: metav1.NewTime(now.Add(-ago)),
		}
	}
	g := NewWithT(t)
	g.Expect(bypassedMessage([]corev1.Event{
		events("a", "7", 20*time.Minute), events("a", "5", time.Minute), events("b", "1", 30*time.Minute), events("c", "9", 50*time.Minute),
	}, now)).To(ContainSubstring(": 6, on nodes: 2."))
	g.Expect(bypassedMessage([]corev1.Event{events("a", "many", 0)}, now)).To(BeEmpty())
}
