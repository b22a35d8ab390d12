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

package uninstall

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/types"
	clienttesting "k8s.io/client-go/testing"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	bootstrapv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// These are the names of the Clusters in a world. Only the reachable Cluster has an API server.
const reachable, unreachable = "shop", "lost"

// world is a management cluster and one workload cluster in memory. It runs the real controller that scales pools, and
// simulates the controllers that remove finalizers. It must be used in a synctest bubble.
type world struct {
	*WithT
	ctx                  context.Context
	management, workload client.WithWatch

	// writes counts the writes of the command. Write number failAt takes effect but returns an error. All later writes
	// fail without effect.
	writes, failAt int
	// conflicts counts the writes of an outdated version.
	conflicts int
	// connections counts how often the command has read the kubeconfig of the reachable Cluster.
	connections int
	// mu runs the concurrent requests of the command one at a time.
	mu sync.Mutex
	// forbidden is a resource that the user may not write.
	forbidden        string
	managerIsStopped bool
	// managerIsFast lets the manager scale the pools whenever the command lists them.
	managerIsFast bool
	// scaleDowns has one entry for each scale-down by the manager.
	scaleDowns []string
}

var errInterrupted = errors.New("the connection was closed")

var testScheme = func() *runtime.Scheme {
	scheme := kinds.NewScheme()
	if err := errors.Join(apiextensionsv1.AddToScheme(scheme), bootstrapv1.AddToScheme(scheme)); err != nil {
		panic(err)
	}
	return scheme
}()

func newWorld(t *testing.T, objects ...client.Object) *world {
	w := &world{WithT: NewWithT(t), ctx: ctrl.LoggerInto(t.Context(), logr.Discard())}
	kinds := []schema.GroupVersionKind{clusterv1.GroupVersion.WithKind("Cluster"), takeOverKinds[1].WithVersion("v1")}
	var nodes, others []client.Object
	for _, o := range objects {
		o = o.DeepCopyObject().(client.Object)
		o.SetUID(uidOf(o))
		switch o.(type) {
		case *corev1.Node, *corev1.ConfigMap:
			nodes = append(nodes, o)
		default:
			others = append(others, o)
			if kind := o.GetObjectKind().GroupVersionKind(); !kind.Empty() {
				kinds = append(kinds, kind)
			}
		}
	}
	kinds = append(kinds, bootstrapv1.GroupVersion.WithKind("KubeadmConfig"), bootstrapv1.GroupVersion.WithKind("KubeadmConfigTemplate"))
	var versions []schema.GroupVersion
	for _, kind := range kinds {
		if !slices.Contains(versions, kind.GroupVersion()) {
			versions = append(versions, kind.GroupVersion())
		}
	}
	mapper := meta.NewDefaultRESTMapper(versions)
	for _, kind := range kinds {
		mapper.Add(kind, meta.RESTScopeNamespace)
	}
	builder := newBuilder(others).WithRESTMapper(mapper).WithStatusSubresource(&clusterv1.MachineDeployment{}, &clusterv1.MachinePool{}, &clusterv1.Machine{})
	for _, kind := range []client.Object{&v1alpha1.ScheduledPool{}, &v1alpha1.Booking{}, &clusterv1.MachineSet{}, &clusterv1.Machine{}} {
		builder = builder.WithIndex(kind, pool.IndexName, schedules.IndexKeys)
	}
	builder = builder.WithIndex(&corev1.Event{}, "reason", func(o client.Object) []string { return []string{o.(*corev1.Event).Reason} })
	w.management = builder.WithIndex(&coordinationv1.Lease{}, "metadata.name", func(o client.Object) []string { return []string{o.GetName()} }).Build()
	w.workload = newBuilder(nodes).Build()
	return w
}

// newBuilder returns a builder for a client without managedFields, which would make each write slow.
func newBuilder(objects []client.Object) *fake.ClientBuilder {
	tracker := clienttesting.NewObjectTracker(testScheme, serializer.NewCodecFactory(testScheme).UniversalDecoder())
	return fake.NewClientBuilder().WithScheme(testScheme).WithObjectTracker(tracker).WithObjects(objects...)
}

func uidOf(o client.Object) types.UID { return types.UID(describe(o)) }

// uninstall runs the command, and returns its output.
func (w *world) uninstall(options Options, confirm ...func() error) (string, error) {
	var out strings.Builder
	options.Timeout = time.Minute
	c := &Command{Options: options, Management: w.asUser(w.management), Out: &out, Progress: cli.Progress{Out: io.Discard, Clock: clock.RealClock{}}}
	c.Connect = func(_ context.Context, cluster client.ObjectKey) (client.Client, error) {
		if cluster.Name != reachable {
			return nil, errors.New("connection refused")
		}
		w.connections++
		return w.asUser(w.workload), nil
	}
	if len(confirm) > 0 {
		c.Confirm = confirm[0]
	}
	err := c.Run(w.ctx)
	return out.String(), err
}

// run is like uninstall without the output.
func (w *world) run(options Options, confirm ...func() error) error {
	_, err := w.uninstall(options, confirm...)
	return err
}

func (w *world) write(send func() error) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.failAt > 0 && w.writes >= w.failAt {
		return errInterrupted
	}
	w.writes++
	err := send()
	if apierrors.IsConflict(err) {
		w.conflicts++
	}
	if w.writes == w.failAt {
		return errInterrupted
	}
	return err
}

// asUser returns the client that the command uses. The simulated controllers run whenever the command lists
// ScheduledMachines or NodeGates, as it does while it waits for their deletion.
func (w *world) asUser(c client.WithWatch) client.Client {
	return interceptor.NewClient(c, interceptor.Funcs{
		Create: func(_ context.Context, _ client.WithWatch, o client.Object, _ ...client.CreateOption) error {
			review := o.(*authorizationv1.SelfSubjectAccessReview)
			review.Status.Allowed = review.Spec.ResourceAttributes.Resource != w.forbidden
			return nil
		},
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			switch list.(type) {
			case *v1alpha1.ScheduledMachineList, *v1alpha1.NodeGateList:
				w.mu.Lock()
				defer w.mu.Unlock()
				w.finalize()
			case *clusterv1.MachineDeploymentList:
				if w.managerIsFast {
					w.runManager()
				}
			}
			return c.List(ctx, list, options...)
		},
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, options ...client.PatchOption) error {
			return w.write(func() error { return c.Patch(ctx, o, patch, options...) })
		},
		SubResourcePatch: func(ctx context.Context, c client.Client, _ string, o client.Object, patch client.Patch, options ...client.SubResourcePatchOption) error {
			return w.write(func() error { return c.Status().Patch(ctx, o, patch, options...) })
		},
		Delete: func(ctx context.Context, c client.WithWatch, o client.Object, options ...client.DeleteOption) error {
			return w.write(func() error {
				if !slices.Contains(options, client.DeleteOption(client.PropagationPolicy(metav1.DeletePropagationOrphan))) {
					return c.Delete(ctx, o, options...)
				}
				stored := o.DeepCopyObject().(client.Object)
				controllerutil.AddFinalizer(stored, metav1.FinalizerOrphanDependents)
				if err := c.Update(ctx, stored); err != nil {
					return err
				}
				return c.Delete(ctx, stored)
			})
		},
	})
}

func all[T client.Object](w *world, c client.Client, lists ...client.ObjectList) []T {
	l := &lister{client: c}
	found := items[T](w.ctx, l, lists...)
	w.Expect(l.err).NotTo(HaveOccurred())
	return found
}

// finalize completes pending deletions, as the manager, Cluster API and the garbage collector would. Deletions in the
// unreachable Cluster never complete.
func (w *world) finalize() {
	w.removeUndeclaredTaints()
	for _, o := range all[client.Object](w, w.management, &v1alpha1.ScheduledMachineList{}, &v1alpha1.NodeGateList{}) {
		if !isTerminating(o) || annotations.HasPaused(o) || w.managerIsStopped {
			continue
		}
		before := o.DeepCopyObject()
		switch o := o.(type) {
		case *v1alpha1.ScheduledMachine:
			w.finalizeMachine(o)
		case *v1alpha1.NodeGate:
			w.finalizeGate(o)
		}
		if !equality.Semantic.DeepEqual(before, o) {
			w.Expect(w.management.Update(w.ctx, o)).To(Succeed())
		}
	}
}

// removeUndeclaredTaints removes the manager's taints from the Nodes of each pool whose ScheduledPool was deleted. In
// these tests, a ScheduledPool has the name of its pool.
func (w *world) removeUndeclaredTaints() {
	for _, node := range all[*corev1.Node](w, w.workload, &corev1.NodeList{}) {
		name, isInPool := node.Labels[clusterv1.MachineDeploymentNameLabel]
		plan := taints.For(node, nil)
		if !isInPool || plan.Empty() {
			continue
		}
		err := w.management.Get(w.ctx, client.ObjectKey{Namespace: environment.Namespace, Name: name}, &v1alpha1.ScheduledPool{})
		if apierrors.IsNotFound(err) {
			node.Spec.Taints = plan.Taints
			node.Annotations[v1alpha1.AppliedTaintsAnnotation] = taints.EncodeRecord(plan.Owned)
			w.Expect(w.workload.Update(w.ctx, node)).To(Succeed())
		}
	}
}

func (w *world) finalizeMachine(sm *v1alpha1.ScheduledMachine) {
	if sm.Spec.ClusterName == unreachable && controllerutil.ContainsFinalizer(sm, v1alpha1.ScheduledMachineFinalizer) {
		return
	}
	machine := &clusterv1.Machine{}
	err := w.management.Get(w.ctx, client.ObjectKeyFromObject(sm), machine)
	switch {
	case err != nil:
		w.Expect(client.IgnoreNotFound(err)).To(Succeed())
	case controllerutil.ContainsFinalizer(sm, metav1.FinalizerOrphanDependents):
		machine.OwnerReferences = nil
		w.Expect(w.management.Update(w.ctx, machine)).To(Succeed())
	default:
		w.Expect(w.management.Delete(w.ctx, machine)).To(Succeed())
		w.Expect(client.IgnoreNotFound(w.workload.Delete(w.ctx, node(sm.Name)))).To(Succeed())
	}
	sm.Finalizers = nil
}

func (w *world) finalizeGate(g *v1alpha1.NodeGate) {
	for _, node := range all[*corev1.Node](w, w.workload, &corev1.NodeList{}) {
		gate.Key(g.Spec.Taint.Key).RemoveTaint(node)
		w.Expect(w.workload.Update(w.ctx, node)).To(Succeed())
	}
	if strings.Contains(g.Annotations[v1alpha1.NodeGateClustersAnnotation], unreachable) {
		g.Annotations[v1alpha1.NodeGateClustersAnnotation] = unreachable + "=2000-01-01T00:00:00Z"
	} else {
		g.Finalizers = nil
	}
}

// runManager lets the manager scale the pools until all settling times and grace periods have passed.
func (w *world) runManager() {
	c := interceptor.NewClient(w.management, interceptor.Funcs{
		Apply: func(ctx context.Context, c client.WithWatch, o runtime.ApplyConfiguration, _ ...client.ApplyOption) error {
			content := o.(runtime.Unstructured).UnstructuredContent()
			return c.Patch(ctx, &unstructured.Unstructured{Object: content}, client.Merge)
		},
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, options ...client.PatchOption) error {
			if !slices.Contains(options, client.PatchOption(client.DryRunAll)) {
				return c.Patch(ctx, o, patch, options...)
			}
			o.SetAnnotations(map[string]string{sizing.TakeOverAnnotation: ownership.PolicyAnswer})
			return nil
		},
	})
	scaler := &scaling.Reconciler{Client: c, APIReader: c, Nodes: workloadtest.UnknownNodes{}, Recorder: &record.FakeRecorder{}, Clock: clock.RealClock{}, SettlingTime: time.Minute}
	scaler.Init()
	before := w.deployments()
	for range 3 {
		for _, md := range before {
			for range 2 { // One reconcile writes the pool, and the next one its conditions.
				w.Expect(scaler.Reconcile(w.ctx, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(md)})).Error().NotTo(HaveOccurred())
			}
		}
		<-time.After(time.Hour)
	}
	for i, md := range w.deployments() {
		if *md.Spec.Replicas < *before[i].Spec.Replicas {
			w.scaleDowns = append(w.scaleDowns, md.Name)
		}
	}
	w.finalize()
}

func (w *world) deployments() []*clusterv1.MachineDeployment {
	return all[*clusterv1.MachineDeployment](w, w.management, &clusterv1.MachineDeploymentList{})
}

// sizes returns the size of each pool by name.
func (w *world) sizes() map[string]string {
	sizes := map[string]string{}
	for _, o := range all[client.Object](w, w.management, &clusterv1.MachineDeploymentList{}, &clusterv1.MachinePoolList{}) {
		sizes[o.GetName()] = pool.Of(o).State().Describe()
	}
	return sizes
}

// objects returns all objects of both clusters.
func (w *world) objects() []client.Object {
	f, err := readFleet(w.ctx, w.management)
	w.Expect(err).NotTo(HaveOccurred())
	return slices.Concat(f.ownObjects(), f.others,
		all[client.Object](w, w.management, &clusterv1.ClusterList{}, &clusterv1.MachineDeploymentList{}, &clusterv1.MachinePoolList{}, &clusterv1.MachineList{},
			&admissionregistrationv1.MutatingAdmissionPolicyList{}, &apiextensionsv1.CustomResourceDefinitionList{}),
		all[client.Object](w, w.workload, &corev1.NodeList{}, &corev1.ConfigMapList{}))
}

// manifests returns the YAML of all objects by their description.
func (w *world) manifests() map[string]string {
	manifests := map[string]string{}
	for _, o := range w.objects() {
		o.SetResourceVersion("")
		text, err := yaml.Marshal(o)
		w.Expect(err).NotTo(HaveOccurred())
		manifests[describe(o)] = string(text)
	}
	return manifests
}

// change edits an object of the management cluster.
func change[T client.Object](w *world, o T, do func(T)) {
	w.Expect(w.management.Get(w.ctx, client.ObjectKeyFromObject(o), o)).To(Succeed())
	do(o)
	w.Expect(w.management.Update(w.ctx, o)).To(Succeed())
}

func named(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: environment.Namespace, Name: name}
}

func with[T any](o T, changes ...func(T)) T {
	for _, do := range changes {
		do(o)
	}
	return o
}

// parse unmarshals formatted YAML into an object, and returns the object.
func parse[T any](o T, text string, args ...any) T {
	if err := yaml.Unmarshal(fmt.Appendf(nil, text, args...), o); err != nil {
		panic(err)
	}
	return o
}

func crd(name, labels string) client.Object {
	return parse(&apiextensionsv1.CustomResourceDefinition{}, `{metadata: {name: %s, labels: {%s}}}`, name, labels)
}

// installation returns the CRDs and the Cluster that all tests need.
func installation() []client.Object {
	const contract = "cluster.x-k8s.io/v1beta2: v1beta2"
	return []client.Object{
		crd("scheduledpools.5spot.finos.org", contract), crd("machinedeployments.cluster.x-k8s.io", ""),
		crd("kubeadmconfigs.bootstrap.cluster.x-k8s.io", contract), crd("kubeadmconfigtemplates.bootstrap.cluster.x-k8s.io", contract),
		cluster(reachable),
	}
}

func cluster(name string) *clusterv1.Cluster {
	return parse(&clusterv1.Cluster{ObjectMeta: named(name)}, `{status: {initialization: {controlPlaneInitialized: true}}}`)
}

func node(name string) *corev1.Node {
	return &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Annotations: map[string]string{clusterv1.MachineAnnotation: name}}}
}

func deployment(name string, replicas int32) *clusterv1.MachineDeployment {
	return environment.MachineDeployment(reachable, name, "workers", replicas)
}

func bounded(md *clusterv1.MachineDeployment, lower, upper string) *clusterv1.MachineDeployment {
	md.Annotations = map[string]string{clusterv1.AutoscalerMinSizeAnnotation: lower, clusterv1.AutoscalerMaxSizeAnnotation: upper}
	return md
}

// closed returns a ScheduledPool whose window is closed. fields holds the sizes and other fields of its spec.
func closed(name, md, fields string) *v1alpha1.ScheduledPool {
	sp := &v1alpha1.ScheduledPool{ObjectMeta: named(name)}
	sp.Spec = v1alpha1.ScheduledPoolSpec{ClusterName: reachable, MachineDeployment: md, Schedule: v1alpha1.Schedule{OnDemand: true}}
	parse(&sp.Spec, "{%s}", fields)
	return sp
}

func open(name, md, fields string) *v1alpha1.ScheduledPool {
	return with(closed(name, md, fields), func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule = environment.AlwaysOpen() })
}

// runningMachine returns a ScheduledMachine and its Machine.
func runningMachine(cluster, name string) (*v1alpha1.ScheduledMachine, *clusterv1.Machine) {
	sm := environment.ScheduledMachine(cluster, name)
	sm.UID = uidOf(sm)
	sm.Finalizers = []string{v1alpha1.ScheduledMachineFinalizer}
	machine := parse(&clusterv1.Machine{ObjectMeta: named(name)}, `{spec: {clusterName: %s}, status: {nodeRef: {name: %s}}}`, cluster, name)
	machine.Labels = map[string]string{v1alpha1.ScheduledMachineLabel: name}
	machine.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(sm, v1alpha1.GroupVersion.WithKind("ScheduledMachine"))}
	return sm, machine
}

// runningGate returns a NodeGate with the taint example.com/cni-not-ready.
func runningGate(clusters string) *v1alpha1.NodeGate {
	g := environment.ConditionGate("cni", "NetworkReady")
	g.Annotations = map[string]string{v1alpha1.NodeGateClustersAnnotation: clusters}
	g.Finalizers = []string{v1alpha1.NodeGateFinalizer}
	return g
}
