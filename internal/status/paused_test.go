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

package status

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	kstatus "sigs.k8s.io/cli-utils/pkg/kstatus/status"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestPausedKeepsObservedGenerationCurrent(t *testing.T) {
	for _, row := range []struct {
		what     string
		ready    metav1.ConditionStatus
		observed int64
		tools    kstatus.Status
	}{
		{"edited during the pause", metav1.ConditionTrue, 2, kstatus.CurrentStatus},
		{"edited, which may be the remedy", metav1.ConditionFalse, 2, kstatus.InProgressStatus},
		{"paused since its creation", "", -1, kstatus.InProgressStatus},
	} {
		t.Run(row.what, func(t *testing.T) {
			g := NewWithT(t)
			c, _, sm := setUp(t)
			sm.Status.ObservedGeneration = -1
			if row.ready != "" {
				sm.Status.ObservedGeneration = 1
				conditions.Set(sm, metav1.Condition{Type: v1alpha1.ReadyCondition, Status: row.ready, Reason: v1alpha1.InvalidSpecReason})
				SetStalled(sm, ctrl.Result{})
			}
			g.Expect(c.Status().Update(t.Context(), sm)).To(Succeed())
			sm.Generation, sm.Annotations = 2, map[string]string{clusterv1.PausedAnnotation: ""}
			g.Expect(c.Update(t.Context(), sm)).To(Succeed())

			for range 3 { // The controller's own writes trigger further reconciles.
				g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(sm), sm)).To(Succeed())
				g.Expect(Paused(t.Context(), c, nil, sm)).To(BeTrue())
			}
			g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(sm), sm)).To(Succeed())
			g.Expect(sm.Status.ObservedGeneration).To(Equal(row.observed))
			g.Expect(conditions.Has(sm, v1alpha1.StalledCondition)).To(BeFalse())
			g.Expect(conditions.IsTrue(sm, v1alpha1.PausedCondition)).To(BeTrue())

			object, err := runtime.DefaultUnstructuredConverter.ToUnstructured(sm)
			g.Expect(err).NotTo(HaveOccurred())
			result, err := kstatus.Compute(&unstructured.Unstructured{Object: object})
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(result.Status).To(Equal(row.tools))
		})
	}
}
