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

package drains

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// reconcilerWith returns a Reconciler that uses one fake client for the management and the workload cluster.
func reconcilerWith(objects ...client.Object) *Reconciler {
	scheme := runtime.NewScheme()
	utilruntime.Must(errors.Join(clientgoscheme.AddToScheme(scheme), clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme)))
	c := fake.NewClientBuilder().WithScheme(scheme).
		WithObjects(objects...).WithObjects(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "jobs"}}).
		WithIndex(&v1alpha1.ScheduledPool{}, pool.IndexName, schedules.IndexKeys).
		WithIndex(&corev1.Pod{}, "spec.nodeName", func(o client.Object) []string { return []string{o.(*corev1.Pod).Spec.NodeName} }).Build()
	r := &Reconciler{Client: c, APIReader: c, Recorder: &record.FakeRecorder{}, Nodes: &workload.Nodes{}}
	r.Confirm = confirmWith(limitOf(time.Hour))
	r.Drainer.Nodes = r.Nodes
	r.Drainer.ClusterAPI = handover.ClusterAPI{Client: c, APIReader: c}
	return r
}

func limitOf(timeout time.Duration) *shutdown.DrainLimit {
	return &shutdown.DrainLimit{Timeout: metav1.Duration{Duration: timeout}}
}

func confirmWith(limit *shutdown.DrainLimit) func(context.Context, *clusterv1.Machine, bool) (*shutdown.DrainLimit, error) {
	return func(context.Context, *clusterv1.Machine, bool) (*shutdown.DrainLimit, error) { return limit, nil }
}

func TestReconcileEndsADrainWhenThePodIsGone(t *testing.T) {
	p := newDrainingPool(t, func(*drainingPool) {})
	p.reconcile()
	p.g.Expect(shutdown.PoolRecordOf(p.machine).Attempt).To(And(HaveField("IsOver", false), HaveField("Message", ContainSubstring("jobs/build"))))

	p.pod.Status.Phase = corev1.PodSucceeded
	p.g.Expect(p.Client.Status().Update(t.Context(), p.pod)).To(Succeed())
	p.reconcile()
	p.g.Expect(shutdown.PoolRecordOf(p.machine).Attempt).To(Equal(shutdown.Attempt{Request: shutdown.DrainOf(p.machine).Started, IsOver: true, CordonedNode: "a"}))

	p.g.Expect(p.Client.Patch(t.Context(), &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "a"}}, client.RawPatch(types.MergePatchType, []byte(`{"spec":null}`)))).To(Succeed())
	p.reconcile()
	p.g.Expect(shutdown.PoolRecordOf(p.machine).Attempt).To(BeZero(), "the Node has lost its cordon")
}

func TestReconcileEvictsNoPodUnlessTheScalerConfirmsTheDrain(t *testing.T) {
	p := newDrainingPool(t, func(*drainingPool) {})
	p.Confirm = confirmWith(nil)
	p.reconcile()
	p.g.Expect(p.pod.DeletionTimestamp).To(BeNil())
}

func TestReconcileDeletesAPodOnlyAfterThePresentTimeout(t *testing.T) {
	for name, row := range map[string]struct {
		// The Machine has a timeout of one hour. The cache has the first of these, and the API server the second.
		cached, live, elapsed time.Duration
		isDeleted             bool
	}{
		"it is unchanged":                  {time.Hour, time.Hour, 2 * time.Hour, true},
		"it was raised":                    {10 * time.Hour, 10 * time.Hour, 2 * time.Hour, false},
		"it was removed":                   {0, 0, 2 * time.Hour, false},
		"it was lowered":                   {time.Minute, time.Minute, 2 * time.Minute, true},
		"it was raised during the attempt": {time.Hour, 10 * time.Hour, 2 * time.Hour, false},
	} {
		t.Run(name, func(t *testing.T) {
			p := newDrainingPool(t, func(p *drainingPool) {
				p.pod.Labels = map[string]string{clusterv1.PodDrainLabel: "wait-completed"}
				shutdown.Drain{Started: time.Now().Add(-row.elapsed)}.SetOn(&p.machine.ObjectMeta)
			})
			p.Confirm = func(_ context.Context, _ *clusterv1.Machine, withoutCache bool) (*shutdown.DrainLimit, error) {
				if withoutCache {
					return limitOf(row.live), nil
				}
				return limitOf(row.cached), nil
			}

			p.reconcile()
			p.g.Expect(p.pod.DeletionTimestamp != nil).To(Equal(row.isDeleted))
		})
	}
}

func TestAttemptOfKeepsTheWholeLoss(t *testing.T) {
	var pods []string
	for i := range 30 {
		pods = append(pods, fmt.Sprintf("payments/ledger-worker-6d4b75cb6d-%05d", i))
	}

	remains := shutdown.Remains{Pods: true, Volumes: true, WaitsEndedAt: time.Now()}
	loss := shutdown.LossOf(shutdown.Timeouts{Pods: time.Minute, Volumes: time.Minute}, &clusterv1.Machine{}, remains, pods)
	NewWithT(t).Expect(attemptOf(closing.DrainReport{IsOver: true, Loss: loss})).To(And(
		HaveField("LossReason", v1alpha1.VolumeDetachTimedOutReason), HaveField("OtherLossReasons", ConsistOf(v1alpha1.DrainTimedOutReason)),
		HaveField("EventMessage", ContainSubstring(strings.Join(pods, ", ")))))
}

// drainingPool is a pool whose only Machine is in the stage Draining. Its Node runs one Pod.
type drainingPool struct {
	t *testing.T
	g Gomega
	*Reconciler
	md      *clusterv1.MachineDeployment
	sp      *v1alpha1.ScheduledPool
	machine *clusterv1.Machine
	pod     *corev1.Pod
}

// newDrainingPool gives the Pod a finalizer, so that it stays after its eviction.
func newDrainingPool(t *testing.T, change func(*drainingPool)) *drainingPool {
	p := &drainingPool{
		t: t, g: NewWithT(t), md: fixtures.NewFixture(1).MD, sp: fixtures.DayShift("hours"),
		machine: &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Name: "a"}, Spec: clusterv1.MachineSpec{ClusterName: "office", ProviderID: "host://a"}},
		pod:     &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "jobs", Name: "build", Finalizers: []string{"example.com/slow"}}, Spec: corev1.PodSpec{NodeName: "a"}},
	}
	p.machine.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: p.md.Name}
	p.machine.Status.NodeRef.Name = "a"
	shutdown.PoolRecord{Stage: shutdown.Draining, DrainLimit: limitOf(time.Hour)}.SetOn(&p.machine.ObjectMeta)
	shutdown.Drain{Started: time.Now()}.SetOn(&p.machine.ObjectMeta)
	change(p)

	cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Name: "office"}}
	cluster.Status.Initialization.InfrastructureProvisioned = new(true)
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "a"}, Spec: corev1.NodeSpec{Unschedulable: true}}
	node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
	p.Reconciler = reconcilerWith(cluster, node, p.md, p.sp, p.machine, p.pod)
	workloadtest.Connect(p.Nodes, client.ObjectKeyFromObject(cluster), p.Client)
	return p
}

// reconcile makes two attempts, and reads the Machine and the Pod.
func (p *drainingPool) reconcile() {
	for range 2 {
		p.g.Expect(p.Reconcile(p.t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(p.machine)})).Error().NotTo(HaveOccurred())
	}
	for _, o := range []client.Object{p.machine, p.pod} {
		p.g.Expect(p.Client.Get(p.t.Context(), client.ObjectKeyFromObject(o), o)).To(Succeed())
	}
}

func TestReconcileEvictsNoPodDuringAPauseOrForARequestFromBeforeIt(t *testing.T) {
	type owner interface {
		client.Object
		conditions.Setter
	}
	for name, ownerOf := range map[string]func(*drainingPool) owner{
		"the pool":        func(p *drainingPool) owner { return p.md },
		"a ScheduledPool": func(p *drainingPool) owner { return p.sp },
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := newDrainingPool(t, func(p *drainingPool) {
					ownerOf(p).SetAnnotations(map[string]string{clusterv1.PausedAnnotation: ""})
				})
				time.Sleep(2 * time.Hour)
				p.reconcile()
				p.g.Expect(p.pod.DeletionTimestamp).To(BeNil())

				ownerOf(p).SetAnnotations(nil)
				conditions.Set(ownerOf(p), metav1.Condition{Type: clusterv1.PausedCondition, Status: metav1.ConditionFalse, Reason: clusterv1.NotPausedReason})
				p.g.Expect(p.Client.Update(t.Context(), ownerOf(p))).To(Succeed())
				p.reconcile()
				p.g.Expect(p.pod.DeletionTimestamp).To(BeNil())

				shutdown.Drain{Started: time.Now()}.SetOn(&p.machine.ObjectMeta)
				p.g.Expect(p.Client.Update(t.Context(), p.machine)).To(Succeed())
				p.reconcile()
				p.g.Expect(p.pod.DeletionTimestamp).NotTo(BeNil())
			})
		})
	}
}

func TestReconcileStoresTheLossOfADrainAMinuteAfterItsTimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newDrainingPool(t, func(*drainingPool) {})
		p.reconcile()
		time.Sleep(time.Hour)
		p.reconcile()
		time.Sleep(shutdown.TimeToStop - time.Second)
		p.reconcile()
		p.g.Expect(shutdown.PoolRecordOf(p.machine).Attempt).To(HaveField("IsOver", false))

		time.Sleep(time.Second)
		p.reconcile()
		p.g.Expect(shutdown.PoolRecordOf(p.machine).Attempt).To(And(
			HaveField("IsOver", true), HaveField("LossReason", v1alpha1.DrainTimedOutReason), HaveField("Message", ContainSubstring("jobs/build"))))
	})
}

func TestReconcileEndsTheDrainOfClusterAPIWhenAllPodsHaveFinished(t *testing.T) {
	for name, row := range map[string]struct {
		phase          corev1.PodPhase
		byOthers, ends bool
	}{
		"the Pod runs":                    {phase: corev1.PodRunning},
		"the Pod has finished":            {phase: corev1.PodSucceeded, ends: true},
		"no schedule removed the Machine": {phase: corev1.PodSucceeded, byOthers: true},
	} {
		p := newDrainingPool(t, func(p *drainingPool) {
			p.pod.Status.Phase = row.phase
			fixtures.SetDeleting(p.machine, clusterv1.MachineDeletingDrainingNodeReason, time.Minute)
			if row.byOthers {
				p.machine.Annotations = nil
			}
		})
		p.reconcile()
		p.g.Expect(metav1.HasAnnotation(p.machine.ObjectMeta, clusterv1.ExcludeNodeDrainingAnnotation)).To(Equal(row.ends), name)
		p.g.Expect(p.machine.Annotations).NotTo(HaveKey(clusterv1.ExcludeWaitForNodeVolumeDetachAnnotation), name)
	}
}
