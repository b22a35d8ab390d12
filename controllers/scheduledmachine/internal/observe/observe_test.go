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

package observe

import (
	"context"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// If the error message varied, each reconcile would write status and so trigger an immediate retry.
func TestAllReturnsStableError(t *testing.T) {
	g := NewWithT(t)
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "worker"}}
	sm.Spec.KillSwitch = true
	sm.Spec.InfrastructureSpec = &v1alpha1.EmbeddedObject{APIVersion: "infrastructure.example.com/v1", Kind: "Host"}
	sm.Spec.BootstrapSpec = &v1alpha1.EmbeddedObject{APIVersion: "bootstrap.example.com/v1", Kind: "Config"}

	host := schema.FromAPIVersionAndKind(sm.Spec.InfrastructureSpec.APIVersion, "Host")
	config := schema.FromAPIVersionAndKind(sm.Spec.BootstrapSpec.APIVersion, "Config")
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{host.GroupVersion(), config.GroupVersion()})
	mapper.Add(host, meta.RESTScopeNamespace)
	mapper.Add(config, meta.RESTScopeNamespace)
	machinesOnly := interceptor.Funcs{Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
		if _, child := o.(*metav1.PartialObjectMetadata); child {
			return errors.New("it is forbidden")
		}
		return c.Get(ctx, key, o, opts...)
	}}
	observer := newObserver(
		fake.NewClientBuilder().WithScheme(NewScheme()).WithRESTMapper(mapper).Build(),
		fake.NewClientBuilder().WithScheme(NewScheme()).WithInterceptorFuncs(machinesOnly).Build(),
	)
	messages := sets.Set[string]{}
	for range 20 {
		o, err := observer.All(t.Context(), state.Evaluate(inputs.Objects{ScheduledMachine: sm}, Noon), state.Live)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(o.ReadErr).To(MatchError(ContainSubstring("forbidden")))
		messages.Insert(o.ReadErr.Error())
	}
	g.Expect(messages).To(HaveLen(1))
}

func TestMachineKeepsStartingEarlyAfterTheStatusIsLost(t *testing.T) {
	g, o := NewWithT(t), NewSnapshot(schedule.On, func(o *state.Snapshot) {
		o.ScheduledMachine.Spec.Schedule, o.ScheduledMachine.Spec.StartEarly = v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"12-17"}}, v1alpha1.StartEarlyAuto
		o.ScheduledMachine.Status.LastStarts = []v1alpha1.MachineStart{{Created: metav1.NewTime(Noon), Ready: metav1.NewTime(Noon.Add(40 * time.Minute))}}
		o.Creation.Version = "v1.36.4"
	}, Running)
	o.ScheduledMachine.Status = v1alpha1.ScheduledMachineStatus{}
	observer := newObserver(fake.NewClientBuilder().WithScheme(NewScheme()).WithObjects(o.Machine).Build(), nil)
	o, err := observer.All(t.Context(), state.Evaluate(inputs.Objects{ScheduledMachine: o.ScheduledMachine, Cluster: o.Cluster}, Noon.Add(-30*time.Minute)), state.Cached)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(o.Reason).To(Equal(v1alpha1.StartingEarlyReason))
}
