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

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// A change that is not in the cache yet must still prevent the Node write.
func TestIsCacheOutdated(t *testing.T) {
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{v1alpha1.AddToScheme, clusterv1.AddToScheme} {
		if err := add(scheme); err != nil {
			t.Fatal(err)
		}
	}
	meta := metav1.ObjectMeta{Namespace: "team", Name: "worker", UID: "1", Generation: 1}
	cached := inputs.Objects{ScheduledMachine: &v1alpha1.ScheduledMachine{ObjectMeta: meta}, Machine: &clusterv1.Machine{ObjectMeta: meta}}

	for name, test := range map[string]struct {
		happened func(*v1alpha1.ScheduledMachine, *clusterv1.Machine)
		want     bool
	}{
		"nothing changed":                    {func(*v1alpha1.ScheduledMachine, *clusterv1.Machine) {}, false},
		"only a label changed":               {func(sm *v1alpha1.ScheduledMachine, _ *clusterv1.Machine) { sm.Labels = map[string]string{"a": "b"} }, false},
		"an edit of the spec":                {func(sm *v1alpha1.ScheduledMachine, _ *clusterv1.Machine) { sm.Generation++ }, true},
		"the ScheduledMachine was recreated": {func(sm *v1alpha1.ScheduledMachine, _ *clusterv1.Machine) { sm.UID = "2" }, true},
		"paused": {func(sm *v1alpha1.ScheduledMachine, _ *clusterv1.Machine) {
			sm.Annotations = map[string]string{clusterv1.PausedAnnotation: ""}
		}, true},
		"the grace period started": {func(_ *v1alpha1.ScheduledMachine, m *clusterv1.Machine) {
			m.Annotations = map[string]string{v1alpha1.ShutdownSinceAnnotation: "2026-01-01T00:00:00Z"}
		}, true},
		"the Machine was recreated":    {func(_ *v1alpha1.ScheduledMachine, m *clusterv1.Machine) { m.UID = "2" }, true},
		"the Machine is gone":          {func(_ *v1alpha1.ScheduledMachine, m *clusterv1.Machine) { m.Name = "other" }, true},
		"the ScheduledMachine is gone": {func(sm *v1alpha1.ScheduledMachine, _ *clusterv1.Machine) { sm.Name = "other" }, true},
		"killSwitch was set":           {func(sm *v1alpha1.ScheduledMachine, _ *clusterv1.Machine) { sm.Spec.KillSwitch = true }, true},
	} {
		t.Run(name, func(t *testing.T) {
			sm, machine := cached.ScheduledMachine.DeepCopy(), cached.Machine.DeepCopy()
			test.happened(sm, machine)
			r := &Reconciler{
				Nodes: &Keeper{APIReader: fake.NewClientBuilder().WithScheme(scheme).WithObjects(sm, machine).Build()},
				Clock: clock.RealClock{},
			}
			got, err := r.isCacheOutdated(t.Context(), cached, decide.AllTaints)
			if err != nil || got != test.want {
				t.Errorf("outdated = %t, %v; want %t", got, err, test.want)
			}
		})
	}
}
