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

package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/forecast"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

func TestExplainPoolNamesThePodThatBlocksADrain(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
	meta := metav1.ObjectMeta{Namespace: "team", Name: "office"}
	sp := &v1alpha1.ScheduledPool{ObjectMeta: meta, Spec: v1alpha1.ScheduledPoolSpec{
		ClusterName: "dev", MachineDeployment: "office", Schedule: v1alpha1.Schedule{Timezone: "Europe/Berlin"}, Outside: v1alpha1.PoolSize{Replicas: new(int32)},
	}}
	md := &clusterv1.MachineDeployment{ObjectMeta: meta, Spec: clusterv1.MachineDeploymentSpec{ClusterName: "dev"}}
	md.Annotations = map[string]string{sizing.SavedReplicasAnnotation: "3"}
	machine := &clusterv1.Machine{ObjectMeta: meta}
	machine.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: md.Name}
	machine.Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineDeletingCondition, Message: "* Pod default/db: cannot evict pod"}}
	r := NewReader(fake.NewClientBuilder().WithScheme(scheme).WithObjects(md, machine).Build(), "")
	g.Expect(r.ExplainPool(t.Context(), sp)).To(ContainElement(HaveField("Says", "ScheduledPool office has not been reconciled.")))

	sp.Status.Pools = new(int32(1))
	sp.Status.Conditions = []metav1.Condition{
		{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionFalse, Reason: v1alpha1.HostNotDeletedReason, Message: "Due since 2026-12-21T17:00:00Z"},
		{Type: v1alpha1.ScheduleActiveCondition, Message: "Off until Tuesday"},
	}
	g.Expect(r.ExplainPool(t.Context(), sp)).To(Equal([]situation.Answer{{
		Says: "ScheduledPool office matches 1 pool.",
		Because: []string{
			"Due since Mon 2026-12-21 18:00 CET.", "Off until Tuesday.", "Each pool should have its previous size inside the schedule and size 0 outside it.",
		},
	}, {
		Says:    "MachineDeployment office of Cluster dev has 0 of 0 Nodes Ready, according to Cluster API.",
		Because: []string{"Cluster API is draining a deleted Machine, and the next window cannot cancel that: Machine office: Pod default/db: cannot evict pod.", "It wakes with 3 Machines."},
	}}))

	since := time.Date(2026, time.December, 22, 7, 0, 0, 0, time.UTC)
	sp.Status.Outcome = &v1alpha1.Outcome{MissingNodes: &v1alpha1.Deviation{Count: 1, Since: metav1.NewTime(since), Deadline: metav1.NewTime(since.Add(20 * time.Minute))}}
	g.Expect(r.ExplainPool(t.Context(), sp)).To(ContainElement(HaveField("Because", ContainElement(HaveSuffix("The deadline is Tue 2026-12-22 08:20 CET.")))))
}

func TestExplainSchedulesOfNamesThePreflightCheckThatBlocksAMachineSet(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(errors.Join(clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme))).To(Succeed())
	meta := metav1.ObjectMeta{Namespace: "team", Name: "office"}
	md := &clusterv1.MachineDeployment{ObjectMeta: meta, Spec: clusterv1.MachineDeploymentSpec{ClusterName: "dev", Replicas: new(int32(2))}}
	set := &clusterv1.MachineSet{ObjectMeta: meta}
	set.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: md.Name}
	set.Status.Conditions = []metav1.Condition{{
		Type:    clusterv1.ScalingUpCondition,
		Message: "Scaling up from 0 to 2 replicas:\n* Blocked because KubeadmControlPlane team/dev is upgrading (\"ControlPlaneIsStable\" preflight check failed)",
	}}
	r := NewReader(fake.NewClientBuilder().WithScheme(scheme).WithObjects(md, set).Build(), "")

	answers, _, err := r.ExplainSchedulesOf(t.Context(), md)

	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(answers[0].Because).To(ContainElement(MatchRegexp("team/dev is upgrading.*skip-preflight-checks")))
}

func TestExplainPoolPromisesTheSavedSizeOnlyIfThePoolNeedNotShrink(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
	meta := metav1.ObjectMeta{Namespace: "team", Name: "office"}
	sp := &v1alpha1.ScheduledPool{ObjectMeta: meta, Spec: v1alpha1.ScheduledPoolSpec{
		ClusterName: "dev", MachineDeployment: "office", Inside: &v1alpha1.PoolSize{Replicas: new(int32(2))},
	}}
	for saved, fact := range map[string]string{
		"1": "Its own size is 1 Machine, but removing its schedules does not shrink it.",
		"3": "Without a schedule, it returns to 3 Machines.",
	} {
		md := &clusterv1.MachineDeployment{ObjectMeta: meta, Spec: clusterv1.MachineDeploymentSpec{ClusterName: "dev", Replicas: new(int32(2))}}
		md.Annotations = map[string]string{sizing.SavedReplicasAnnotation: saved}
		r := NewReader(fake.NewClientBuilder().WithScheme(scheme).WithObjects(md).Build(), "")
		g.Expect(r.ExplainPool(t.Context(), sp)).To(ContainElement(HaveField("Because", ContainElement(fact))))
	}
}

func TestExplainPoolLeadsWithTheManagersCountUnlessPaused(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
	meta := metav1.ObjectMeta{Namespace: "team", Name: "office"}
	sp := &v1alpha1.ScheduledPool{ObjectMeta: meta, Spec: v1alpha1.ScheduledPoolSpec{ClusterName: "dev", MachineDeployment: "office"}}
	sp.Status.Pools = new(int32(1))
	sp.Status.ReadyNodes = new(int32(1))
	md := &clusterv1.MachineDeployment{ObjectMeta: meta, Spec: clusterv1.MachineDeploymentSpec{ClusterName: "dev", Replicas: new(int32(2))}}
	r := NewReader(fake.NewClientBuilder().WithScheme(scheme).WithObjects(md).Build(), "")
	g.Expect(r.ExplainPool(t.Context(), sp)).To(ContainElement(And(
		HaveField("Says", ContainSubstring("has 1 of 2 Nodes Ready and schedulable")),
		HaveField("Because", ContainElement(HavePrefix("Cluster API counts 0."))),
	)))

	sp.Status.Conditions = []metav1.Condition{{Type: v1alpha1.PausedCondition, Status: metav1.ConditionTrue}}
	g.Expect(r.ExplainPool(t.Context(), sp)).To(ContainElement(HaveField("Says", ContainSubstring("has 0 of 2 Nodes Ready, according to Cluster API"))))
}

func TestListScheduledPoolMachinesListsEachKindOnce(t *testing.T) {
	g, scheme, lists := NewWithT(t), runtime.NewScheme(), 0
	g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	objects := fake.NewClientBuilder().WithScheme(scheme).WithInterceptorFuncs(interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			lists++
			return c.List(ctx, list, options...)
		},
	})
	for namespace, scheduled := range map[string]string{"a": "office", "b": "office", "c": "other"} {
		meta := metav1.ObjectMeta{Namespace: namespace, Name: "office", Labels: map[string]string{clusterv1.MachineDeploymentNameLabel: "office"}}
		objects.WithObjects(&clusterv1.MachineDeployment{ObjectMeta: meta}, &clusterv1.Machine{ObjectMeta: meta},
			&v1alpha1.ScheduledPool{ObjectMeta: meta, Spec: v1alpha1.ScheduledPoolSpec{MachineDeployment: scheduled}})
	}
	r := NewReader(objects.Build(), "")
	g.Expect(r.listScheduledPoolMachines(t.Context(), "")).To(ConsistOf(HaveField("Machine.Namespace", "a"), HaveField("Machine.Namespace", "b")))
	g.Expect(lists).To(Equal(4))
}

func TestPoolChangesChecksThePolicyForTakeOver(t *testing.T) {
	const sleeps, pinned = "changes from 5 to 1", "stays at 5: .*helm applies.*takeOver needs the admission policy"
	forbidden := errors.New("forbidden")
	byHelm := metav1.ObjectMeta{ManagedFields: []metav1.ManagedFieldsEntry{{
		Manager: "helm", Operation: metav1.ManagedFieldsOperationApply, APIVersion: clusterv1.GroupVersion.String(),
		FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:replicas":{}}}`),
	}}}
	onClientSide := metav1.ObjectMeta{Annotations: map[string]string{corev1.LastAppliedConfigAnnotation: `{"spec":{"replicas":5}}`}}
	for name, row := range map[string]struct {
		pool             metav1.ObjectMeta
		answer           string
		err              error
		storedTakeOver   bool
		message, warning string
	}{
		"in effect":                        {pool: byHelm, answer: ownership.PolicyAnswer, message: sleeps},
		"missing":                          {pool: byHelm, message: pinned},
		"missing, and no tool":             {message: sleeps},
		"missing, and a client-side apply": {pool: onClientSide, message: sleeps, warning: "will reset the size.*takeOver needs the admission policy"},
		"no permission":                    {pool: byHelm, err: forbidden, message: sleeps, warning: "assumes that the admission policy"},
		"no permission, and no tool":       {err: forbidden, message: sleeps},
		"only the manager could check it":  {pool: byHelm, err: forbidden, storedTakeOver: true, message: pinned},
	} {
		t.Run(name, func(t *testing.T) {
			g, scheme, warnings := NewWithT(t), runtime.NewScheme(), &strings.Builder{}
			g.Expect(errors.Join(clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme))).To(Succeed())
			sp := &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "workers"}, Spec: v1alpha1.ScheduledPoolSpec{
				ClusterName: "dev", MachineDeployment: "workers", TakeOver: true,
				Schedule: v1alpha1.Schedule{OnDemand: true}, Outside: v1alpha1.PoolSize{Replicas: new(int32(1))},
			}}
			stored := sp.DeepCopy()
			stored.Spec.TakeOver = row.storedTakeOver
			md := &clusterv1.MachineDeployment{ObjectMeta: row.pool, Spec: clusterv1.MachineDeploymentSpec{ClusterName: "dev", Replicas: new(int32(5))}}
			md.Namespace = "team"
			md.Name = "workers"
			md.Status.Conditions = []metav1.Condition{{Type: pool.ReplicasScheduledCondition}}
			c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(md, stored).WithReturnManagedFields().WithInterceptorFuncs(interceptor.Funcs{
				Patch: func(_ context.Context, _ client.WithWatch, o client.Object, _ client.Patch, options ...client.PatchOption) error {
					g.Expect(options).To(ContainElement(client.DryRunAll))
					o.SetAnnotations(map[string]string{sizing.TakeOverAnnotation: row.answer})
					return row.err
				},
			}).Build()

			r := NewReader(c, "").WithWarnings(warnings)
			changes, err := r.PoolChanges(t.Context(), sp, Pending{ScheduledPools: []*v1alpha1.ScheduledPool{sp}}, time.Now())

			g.Expect(changes, err).To(ConsistOf(HaveField("Message", MatchRegexp(row.message))))
			g.Expect(warnings.String()).To(MatchRegexp(cmp.Or(row.warning, "^$")))
			g.Expect(changes[0].Message + warnings.String()).NotTo(ContainSubstring("set takeOver"))
		})
	}
}

func TestPoolChangesCombinesManifestsWithTheSchedulesInTheCluster(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(errors.Join(clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme))).To(Succeed())
	scheduled := func(name, tier string, replicas int32) *v1alpha1.ScheduledPool {
		return &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: name}, Spec: v1alpha1.ScheduledPoolSpec{
			Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"tier": tier}},
			Schedule: v1alpha1.Schedule{OnDemand: true}, Outside: v1alpha1.PoolSize{Replicas: &replicas},
		}}
	}
	r := NewReader(fake.NewClientBuilder().WithScheme(scheme).WithObjects(scheduled("base", "dev", 2), scheduled("office", "dev", 5), &clusterv1.MachineDeployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "workers", Labels: map[string]string{"tier": "dev"}},
		Spec:       clusterv1.MachineDeploymentSpec{ClusterName: "dev", Replicas: new(int32(5))},
	}).Build(), "")
	see := func(sp *v1alpha1.ScheduledPool) *forecast.Preview {
		p, err := forecast.Pool(inputs.PoolObjects{ScheduledPool: sp}, nil, time.Now(), "", 1)
		g.Expect(err).NotTo(HaveOccurred())
		changes, err := r.PoolChanges(t.Context(), sp, Pending{ScheduledPools: []*v1alpha1.ScheduledPool{sp}}, time.Now())
		p.SeePools(changes, err, func() []string { return r.PoolNames(t.Context(), "team", "") })
		return p
	}
	g.Expect(fmt.Sprint(see(scheduled("office", "dev", 0)).Pools)).To(Equal("[MachineDeployment workers of Cluster dev changes from 5 to 2 (ScheduledPool base sets the size)]"))
	g.Expect(see(scheduled("new", "dve", 0)).Notes).To(ContainElement(MatchRegexp("^No pool matches.* has MachineDeployment workers of Cluster dev.$")))
	g.Expect(see(scheduled("new", "dve", 0)).Pool.Lines()).NotTo(ContainElement(ContainSubstring("saved")))
}

func TestPreviewAndExplainNameAControlPlaneThatIsNotScheduled(t *testing.T) {
	g := NewWithT(t)
	const notScheduled = "MachineDeployment etcd is not scheduled, because the label rke.cattle.io/etcd-role"
	sp := &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Name: "nightly"}}
	sp.Spec.ClusterName = "dev"
	sp.Spec.Selector = &metav1.LabelSelector{}
	md := &clusterv1.MachineDeployment{ObjectMeta: metav1.ObjectMeta{Name: "etcd"}}
	md.Spec.ClusterName = "dev"
	md.Spec.Template.Labels = map[string]string{"rke.cattle.io/etcd-role": "true"}
	c, _ := countingClient(g, []client.Object{sp, md})
	var warnings strings.Builder
	r := NewReader(c, "").WithWarnings(&warnings)

	g.Expect(r.PoolChanges(t.Context(), sp, Pending{}, time.Now())).To(BeEmpty())
	g.Expect(warnings.String()).To(ContainSubstring(notScheduled))
	answers, _, err := r.ExplainSchedulesOf(t.Context(), md)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(answers).To(ContainElement(HaveField("Says", HavePrefix(notScheduled))))
}
