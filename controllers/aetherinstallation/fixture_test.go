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
	"context"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/prerequisites"
)

// fixture runs Reconcile for one AetherInstallation. Its workload cluster has Node a, with the taint batch and the
// startup taint. No controller runs there, so the test creates the Pods. The watch cache stays empty, so each
// reconcile reads from live.
type fixture struct {
	*WithT
	ctx        context.Context
	reconciler *Reconciler
	// management and live are the API servers of the management cluster and of the workload cluster.
	management, live client.Client
	// servedKinds is the discovery of the workload cluster.
	servedKinds *meta.DefaultRESTMapper
	// agentWrites counts how often the agent DaemonSet was applied.
	agentWrites int64
	// rejectsAgents makes live reject each apply of the agent DaemonSet.
	rejectsAgents bool
	// lastErr is the error of the last reconcile.
	lastErr error
}

// newFixture returns a fixture whose AetherInstallation has not been reconciled yet.
func newFixture(t *testing.T) *fixture {
	g, r, workloadCluster, state, connect := start(t)
	connect()
	f := &fixture{WithT: g, ctx: t.Context(), reconciler: r, servedKinds: meta.NewDefaultRESTMapper(nil)}

	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{clusterv1.AddToScheme, v1alpha1.AddToScheme} {
		g.Expect(add(scheme)).To(Succeed())
	}
	owner := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name, UID: "1"}}
	i := &v1alpha1.AetherInstallation{
		ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name, Generation: 1},
		Spec:       v1alpha1.AetherInstallationSpec{ClusterName: key.Name, Release: renderer.Release()},
	}
	f.management = fake.NewClientBuilder().WithScheme(scheme).WithObjects(owner, i).WithStatusSubresource(i).Build()

	f.servedKinds.Add(prerequisites.AdmissionPolicy, meta.RESTScopeRoot)
	f.live = fake.NewClientBuilder().WithRESTMapper(f.servedKinds).WithObjects(testNode("a", "batch", gate.TaintKey)).
		WithInterceptorFuncs(interceptor.Funcs{Apply: f.apply}).Build()

	r.Client = f.management
	r.Clusters.Connections = reachable{workloadCluster, f.live}
	r.Renderer = renderer
	r.Recorder = &record.FakeRecorder{}
	r.states.Store(key, state)
	return f
}

// newInstalledFixture returns a fixture in which Aether is installed, and Node a runs a Ready agent.
func newInstalledFixture(t *testing.T) *fixture {
	f := newFixture(t)
	f.reconcile()
	f.Expect(f.lastErr).NotTo(HaveOccurred())
	f.Expect(f.agentWrites).To(BeEquivalentTo(1))
	f.rollOut()
	return f
}

// newFixtureWithKustomizeBase returns a fixture in which a user has installed Aether with kustomize, and Node a runs
// a Ready agent. The AetherInstallation has not been reconciled yet.
func newFixtureWithKustomizeBase(t *testing.T) *fixture {
	f := newFixture(t)
	for _, o := range fromBase(f, "team", "network") {
		f.Expect(f.live.Create(f.ctx, o)).To(Succeed())
	}
	f.rollOut()
	return f
}

// apply counts the writes to the agent DaemonSet, and increments its generation as an API server does.
func (f *fixture) apply(ctx context.Context, c client.WithWatch, o runtime.ApplyConfiguration, options ...client.ApplyOption) error {
	if applied, isObject := o.(client.Object); isObject && memberID(applied) == agentsID {
		if f.rejectsAgents {
			return apierrors.NewBadRequest("spec.selector is immutable")
		}
		f.agentWrites++
		applied.SetGeneration(f.agentWrites)
	}
	return c.Apply(ctx, o, options...)
}

// reconcile calls Reconcile often enough to pass all steps that end with a write to the AetherInstallation.
func (f *fixture) reconcile() {
	for range 5 {
		_, f.lastErr = f.reconciler.Reconcile(f.ctx, ctrl.Request{NamespacedName: key})
	}
}

func (f *fixture) installation() *v1alpha1.AetherInstallation {
	i := &v1alpha1.AetherInstallation{}
	f.Expect(f.management.Get(f.ctx, key, i)).To(Succeed())
	return i
}

func (f *fixture) edit(change func(*v1alpha1.AetherInstallation)) {
	i := f.installation()
	change(i)
	i.Generation++
	f.Expect(f.management.Update(f.ctx, i)).To(Succeed())
}

// uninstall deletes the AetherInstallation and reconciles it.
func (f *fixture) uninstall() {
	f.Expect(f.management.Delete(f.ctx, f.installation())).To(Succeed())
	f.reconcile()
	f.Expect(f.lastErr).NotTo(HaveOccurred())
}

func (f *fixture) isFinalized() bool {
	return apierrors.IsNotFound(f.management.Get(f.ctx, key, &v1alpha1.AetherInstallation{}))
}

// agents returns the agent DaemonSet, which must exist.
func (f *fixture) agents() *appsv1.DaemonSet {
	ds := &appsv1.DaemonSet{}
	f.Expect(f.live.Get(f.ctx, gate.AetherDaemonSet, ds)).To(Succeed())
	return ds
}

func (f *fixture) node() *corev1.Node {
	node := &corev1.Node{}
	f.Expect(f.live.Get(f.ctx, client.ObjectKey{Name: "a"}, node)).To(Succeed())
	return node
}

func (f *fixture) deleteAgentPods() {
	f.Expect(f.live.DeleteAllOf(f.ctx, &corev1.Pod{}, client.InNamespace(agent.Namespace))).To(Succeed())
}

// rollOut gives Node a a Ready Pod from the DaemonSet's current template, and reports that in the DaemonSet's status.
func (f *fixture) rollOut() {
	f.deleteAgentPods()
	ds := f.agents()
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.Name, Labels: ds.Spec.Template.Labels},
		Spec:       *ds.Spec.Template.Spec.DeepCopy(),
		Status:     corev1.PodStatus{Phase: corev1.PodRunning, Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}},
	}
	pod.Spec.NodeName = "a"
	f.Expect(f.live.Create(f.ctx, pod)).To(Succeed())

	ds.Status = appsv1.DaemonSetStatus{
		ObservedGeneration: ds.Generation, DesiredNumberScheduled: 1, CurrentNumberScheduled: 1, UpdatedNumberScheduled: 1, NumberAvailable: 1, NumberReady: 1,
	}
	f.Expect(f.live.Status().Update(f.ctx, ds)).To(Succeed())
}

// patchAgents returns a list of one patch, which merges podSpec into the Pod template of the agents.
func patchAgents(podSpec string) []v1alpha1.Patch {
	return []v1alpha1.Patch{{Patch: `{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: aether-agent, namespace: aether-system},
  spec: {template: {spec: ` + podSpec + `}}}`}}
}

// invalidPatches cannot be rendered.
var invalidPatches = []v1alpha1.Patch{{Patch: `[{"op": "remove", "path": "/spec/nothing"}]`, Target: &v1alpha1.PatchTarget{Kind: "DaemonSet"}}}
