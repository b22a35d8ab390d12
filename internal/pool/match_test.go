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

package pool

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestSchedulesIncludesAScheduleOfThePoolWhoseSelectorBecameInvalid(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	objects := fake.NewClientBuilder().WithScheme(scheme)
	for name, selected := range map[string]map[string]string{"base": {}, "peak": {"a b": "c"}, "unrelated": {"a b": "c"}} {
		objects.WithObjects(&v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: v1alpha1.ScheduledPoolSpec{Selector: &metav1.LabelSelector{MatchLabels: selected}}})
	}
	md := &clusterv1.MachineDeployment{}
	md.Annotations = map[string]string{SchedulesAnnotation: `{"schedules":[{"name":"base"},{"name":"peak"}]}`}
	g.Expect(Schedules(t.Context(), objects.Build(), Of(md))).To(ConsistOf(HaveField("Name", "base"), HaveField("Name", "peak")))
}
