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

package gate

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestTaintedSince(t *testing.T) {
	now := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	registered, added := now.Add(-24*time.Hour), metav1.NewTime(now.Add(-time.Minute))
	for _, row := range []struct {
		name  string
		taint corev1.Taint
		free  bool
		want  time.Time
	}{
		{"the taint has timeAdded", corev1.Taint{Value: "true", TimeAdded: &added}, false, added.Time},
		{"the kubelet registered with it", corev1.Taint{}, false, registered},
		{"a taint with a value was added at an unknown time", corev1.Taint{Value: "true"}, false, time.Time{}},
		{"a taint with a value was added during the watch", corev1.Taint{Value: "true"}, true, now},
		{"a taint without a value was added during the watch", corev1.Taint{}, true, now},
	} {
		t.Run(row.name, func(t *testing.T) {
			row.taint.Key, row.taint.Effect = TaintKey, TaintEffect
			node := &corev1.Node{
				ObjectMeta: metav1.ObjectMeta{CreationTimestamp: metav1.NewTime(registered)},
				Spec:       corev1.NodeSpec{Taints: []corev1.Taint{{Key: "other", Effect: corev1.TaintEffectNoSchedule}, row.taint}},
			}
			NewWithT(t).Expect(Aether.TaintedSince(node, row.free, now)).To(BeTemporally("==", row.want))
		})
	}
}

func TestTaintedMatchesOnlyEffectsThatBlockScheduling(t *testing.T) {
	for _, row := range []struct {
		taint corev1.Taint
		want  bool
	}{
		{corev1.Taint{Key: TaintKey, Effect: corev1.TaintEffectNoSchedule}, true},
		{corev1.Taint{Key: TaintKey, Value: "any", Effect: corev1.TaintEffectNoExecute}, true},
		{corev1.Taint{Key: TaintKey, Effect: corev1.TaintEffectPreferNoSchedule}, false},
		{corev1.Taint{Key: "other", Effect: corev1.TaintEffectNoSchedule}, false},
	} {
		NewWithT(t).Expect(Tainted(&corev1.Node{Spec: corev1.NodeSpec{Taints: []corev1.Taint{row.taint}}})).To(Equal(row.want), row.taint.ToString())
	}
}
