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

package reclaim

import (
	"context"
	"errors"
	"testing"

	. "github.com/onsi/gomega"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// desk is a fixture with a ScheduledMachine whose Node requests a reclaim. Its Machine runs on 192.0.2.10, and the
// address in its spec has since been changed to 192.0.2.11.
type desk struct {
	*Reconciler
	t              *testing.T
	sm             *v1alpha1.ScheduledMachine
	infrastructure *unstructured.Unstructured
	node           *corev1.Node
	remote         client.Client
}

func newDesk(t *testing.T) *desk {
	kind := schema.GroupVersionKind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta2", Kind: "RemoteMachine"}
	scheme, mapper := runtime.NewScheme(), meta.NewDefaultRESTMapper([]schema.GroupVersion{kind.GroupVersion()})
	NewWithT(t).Expect(errors.Join(clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme), apiextensionsv1.AddToScheme(scheme))).To(Succeed())
	mapper.Add(kind, meta.RESTScopeNamespace)

	name := metav1.ObjectMeta{Namespace: "team", Name: "desk", UID: "1"}
	cluster, machine := &clusterv1.Cluster{ObjectMeta: name}, &clusterv1.Machine{ObjectMeta: name}
	d := &desk{t: t, sm: &v1alpha1.ScheduledMachine{ObjectMeta: name}, node: &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "desk"}}}
	d.sm.Spec = v1alpha1.ScheduledMachineSpec{ClusterName: cluster.Name, KillIfCommands: []string{"java"}, InfrastructureSpec: &v1alpha1.EmbeddedObject{
		APIVersion: kind.GroupVersion().String(), Kind: kind.Kind, Spec: runtime.RawExtension{Raw: []byte(`{"address": "192.0.2.11"}`)},
	}}
	d.infrastructure = &unstructured.Unstructured{Object: map[string]any{
		"metadata": map[string]any{"namespace": name.Namespace, "name": name.Name}, "spec": map[string]any{"address": "192.0.2.10"},
	}}
	d.infrastructure.SetGroupVersionKind(kind)
	d.node.Annotations, d.node.Spec.ProviderID = map[string]string{requestedAnnotation: "true"}, "host://desk"
	machine.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(d.sm, v1alpha1.GroupVersion.WithKind("ScheduledMachine"))}
	machine.Spec.ClusterName, machine.Spec.ProviderID, machine.Status.NodeRef.Name = cluster.Name, d.node.Spec.ProviderID, d.node.Name
	machine.Spec.InfrastructureRef = clusterv1.ContractVersionedObjectReference{APIGroup: kind.Group, Kind: kind.Kind, Name: name.Name}

	management := fake.NewClientBuilder().WithScheme(scheme).WithRESTMapper(mapper).WithObjects(cluster, d.sm, machine, d.infrastructure).WithStatusSubresource(d.sm).
		WithInterceptorFuncs(interceptor.Funcs{Create: func(ctx context.Context, c client.WithWatch, o client.Object, options ...client.CreateOption) error {
			if _, isReview := o.(*authenticationv1.SelfSubjectReview); isReview {
				return nil
			}
			return c.Create(ctx, o, options...)
		}}).Build()
	d.remote = fake.NewClientBuilder().WithObjects(d.node).WithIndex(&corev1.Pod{}, "spec.nodeName", func(client.Object) []string { return nil }).Build()
	d.Reconciler = &Reconciler{
		Client: management, Nodes: workloadtest.Connect(&workload.Nodes{}, client.ObjectKeyFromObject(cluster), d.remote),
		Status: status.Writer{Client: management, Live: management, Recorder: &record.FakeRecorder{}}, Clock: clock.RealClock{},
	}
	return d
}

// settle reconciles the ScheduledMachine, reads its Node again, and returns its override, or nil.
func (d *desk) settle() *v1alpha1.ScheduleOverride {
	g, ctx, override := NewWithT(d.t), d.t.Context(), &v1alpha1.ScheduleOverride{}
	for range 2 {
		g.Expect(d.Reconcile(ctx, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(d.sm)})).Error().NotTo(HaveOccurred())
	}
	g.Expect(d.remote.Get(ctx, client.ObjectKeyFromObject(d.node), d.node)).To(Succeed())
	if err := d.Client.Get(ctx, inputs.OverrideKey(d.sm), override); err != nil {
		g.Expect(client.IgnoreNotFound(err)).To(Succeed())
		return nil
	}
	return override
}

func TestReconcileRecordsTheReclaimedHost(t *testing.T) {
	g, d := NewWithT(t), newDesk(t)
	g.Expect(d.settle()).To(HaveField("Annotations", HaveKeyWithValue(v1alpha1.ReclaimedHostAnnotation, "192.0.2.10:22")))

	d = newDesk(t)
	g.Expect(d.Client.Delete(t.Context(), d.infrastructure)).To(Succeed())
	g.Expect(d.settle()).To(HaveField("Annotations", HaveKeyWithValue(v1alpha1.ReclaimedHostAnnotation, "192.0.2.11:22")), "the spec is the fallback")
}

func TestReconcileReclaimsAgainAfterAResumeUnlessTheRequestWasRemoved(t *testing.T) {
	g, d := NewWithT(t), newDesk(t)
	g.Expect(d.Client.Delete(t.Context(), d.settle())).To(Succeed())
	override := d.settle()
	g.Expect(override).To(HaveField("Spec.State", v1alpha1.OverrideReclaimed))

	delete(d.node.Annotations, requestedAnnotation)
	g.Expect(d.remote.Update(t.Context(), d.node)).To(Succeed())
	g.Expect(d.Client.Delete(t.Context(), override)).To(Succeed())
	g.Expect(d.settle()).To(BeNil())
}

func TestOwnerNeedsReconcileOnlyWithReclaim(t *testing.T) {
	for name, row := range map[string]struct {
		commands  []string
		condition string
		want      bool
	}{
		"killIfCommands": {commands: []string{"java"}, want: true},
		"an armed agent": {condition: v1alpha1.ReclaimArmedCondition, want: true},
		"none of these":  {condition: v1alpha1.ReadyCondition},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			d := newDesk(t)
			d.sm.Spec.KillIfCommands = row.commands
			g.Expect(d.Client.Update(t.Context(), d.sm)).To(Succeed())
			d.sm.Status.Conditions = []metav1.Condition{{Type: row.condition, Status: metav1.ConditionTrue}}
			g.Expect(d.Client.Status().Update(t.Context(), d.sm)).To(Succeed())
			machine := &clusterv1.Machine{}
			g.Expect(d.Client.Get(t.Context(), client.ObjectKeyFromObject(d.sm), machine)).To(Succeed())

			g.Expect(d.ownerNeedsReconcile(t.Context(), machine)).To(Equal(row.want))
		})
	}
}
