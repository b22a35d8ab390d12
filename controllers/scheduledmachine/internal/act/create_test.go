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

package act

import (
	"context"
	"testing"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/initial"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestCheckMachineAccepted(t *testing.T) {
	remote := func(o *state.Snapshot) { o.ScheduledMachine.Spec.InfrastructureRef.Kind = "RemoteMachineTemplate" }
	for name, row := range map[string]struct {
		o        state.Snapshot
		response string
		rejected bool
	}{
		"no preflight check has run":                     {NewSnapshot(schedule.On), "denied", true},
		"a successful preflight check saves the request": {NewSnapshot(schedule.On, Checked()), "denied", false},
		"k0smotron is always checked":                    {NewSnapshot(schedule.On, Checked(), remote), "denied", true},
		"a webhook has side effects":                     {NewSnapshot(schedule.On), `admission webhook "x" does not support dry run`, false},
	} {
		t.Run(name, func(t *testing.T) {
			a := newActor(fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
				Create: func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error {
					return apierrors.NewBadRequest(row.response)
				},
			}).Build(), nil)
			NewWithT(t).Expect(a.checkMachineAccepted(t.Context(), row.o) != nil).To(Equal(row.rejected))
		})
	}
}

func TestCreateNextAdoptsARestoredHostOfThePreviousKind(t *testing.T) {
	g := NewWithT(t)
	host := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "infrastructure.example.com/v1",
		"kind":       "OldMachine",
		"metadata":   map[string]any{"namespace": "team", "name": "worker"},
		"spec":       map[string]any{"providerID": "host://1"},
	}}
	a := actorWith(host)
	o := NewSnapshot(schedule.On)
	o.PreviousKindChildren = []*unstructured.Unstructured{host}

	o.Host.Restored = &state.RestoredHost{Unstructured: host, ProviderID: "host://1"}
	o, err := a.createNext(t.Context(), o)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(o.Machine.Spec.InfrastructureRef.GroupKind()).To(Equal(host.GroupVersionKind().GroupKind()))
	g.Expect(o.Machine.Spec.ProviderID).To(Equal("host://1"))
}

func TestGetsAutomaticHoldOnlyWithInitialTaintsAndWithoutAHoldOnRequest(t *testing.T) {
	tainted := initial.Declaration{Taints: []v1alpha1.NodeTaint{{Key: "team", Effect: "NoSchedule"}}}
	for name, row := range map[string]struct {
		change   func(*state.Snapshot)
		declared initial.Declaration
		want     bool
	}{
		"nothing keeps Pods off": {func(*state.Snapshot) {}, initial.Declaration{}, false},
		"only a notice does":     {func(*state.Snapshot) {}, initial.Declaration{HasNotice: true}, false},
		"a taint does":           {func(*state.Snapshot) {}, tainted, true},
		"holdUntilTainted":       {func(s *state.Snapshot) { s.ScheduledMachine.Spec.HoldUntilTainted = true }, tainted, false},
		"the pool's pending taint": {func(s *state.Snapshot) {
			s.FromPool.Copied.Taints = []clusterv1.MachineTaint{{Key: v1alpha1.PendingTaint}}
		}, tainted, false},
	} {
		t.Run(name, func(t *testing.T) {
			a := actorWith()
			a.RecordInitialTaints = func(_ context.Context, _ *v1alpha1.ScheduledMachine, _ *clusterv1.Cluster, machine *clusterv1.Machine) {
				row.declared.RecordIn(machine.Annotations, Noon)
			}
			NewWithT(t).Expect(a.getsAutomaticHold(t.Context(), NewSnapshot(schedule.On, row.change))).To(Equal(row.want))
		})
	}
}
