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

package closing

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// fixture uses one fake client for the management and the workload cluster. Evictions are recorded, but delete no Pod.
type fixture struct {
	cluster *clusterv1.Cluster
	machine *clusterv1.Machine
	node    *corev1.Node
	// listErr, if set, returns the error for a List call, or nil to allow the call.
	listErr func(client.ObjectList) error
	// listDelay is the time that each list of Pods takes.
	listDelay time.Duration
	// daemonSetErr is the result of each read of a DaemonSet.
	daemonSetErr error
	// evictionErr is the result of each eviction.
	evictionErr error
	// uncomputedPod is the name of a Pod whose disruption budget Kubernetes cannot compute.
	uncomputedPod string
	// hangingPod is the name of a Pod whose eviction gets no response.
	hangingPod string
	// evictionDelay is the time that each eviction takes.
	evictionDelay time.Duration

	// evicted maps the name of a Pod to the grace period of its eviction.
	evicted map[string]*int64
	// evictedUIDs holds the precondition of each eviction.
	evictedUIDs []types.UID
}

func newFixture() *fixture {
	f := &fixture{
		cluster: &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "prod"}},
		machine: &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "desk"}, Spec: clusterv1.MachineSpec{ClusterName: "prod", ProviderID: "host://1"}},
		node:    &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "pc-1"}, Spec: corev1.NodeSpec{ProviderID: "host://1"}},
		listErr: func(client.ObjectList) error { return nil },
		evicted: map[string]*int64{},
	}
	shutdown.Drain{Started: time.Now().Add(-time.Minute)}.SetOn(&f.machine.ObjectMeta)
	f.node.Spec.Unschedulable = true
	return f
}

func (f *fixture) drainer(objects ...client.Object) *Drainer {
	scheme := runtime.NewScheme()
	utilruntime.Must(errors.Join(clientgoscheme.AddToScheme(scheme), clusterv1.AddToScheme(scheme)))
	c := fake.NewClientBuilder().WithScheme(scheme).
		WithObjects(f.node, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "jobs"}}, &appsv1.DaemonSet{ObjectMeta: inJobs("agent")}).WithObjects(objects...).
		WithIndex(&corev1.Pod{}, "spec.nodeName", func(o client.Object) []string { return []string{o.(*corev1.Pod).Spec.NodeName} }).
		WithInterceptorFuncs(interceptor.Funcs{
			Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
				if _, isDaemonSet := o.(*appsv1.DaemonSet); isDaemonSet && f.daemonSetErr != nil {
					return f.daemonSetErr
				}
				return c.Get(ctx, key, o, options...)
			},
			List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
				if _, isPods := list.(*corev1.PodList); isPods {
					<-time.After(f.listDelay)
				}
				if err := cmp.Or(ctx.Err(), f.listErr(list)); err != nil {
					return err
				}
				return c.List(ctx, list, options...)
			},
			SubResourceCreate: func(ctx context.Context, _ client.Client, _ string, pod, eviction client.Object, _ ...client.SubResourceCreateOption) error {
				if pod.GetName() == f.hangingPod {
					<-ctx.Done()
					return ctx.Err()
				}
				if pod.GetName() == f.uncomputedPod {
					return apierrors.NewTooManyRequests("Cannot evict pod as it would violate the pod's disruption budget.", 10)
				}
				select {
				case <-ctx.Done():
					return ctx.Err()
				case <-time.After(f.evictionDelay):
				}

				f.evicted[pod.GetName()] = eviction.(*policyv1.Eviction).DeleteOptions.GracePeriodSeconds
				f.evictedUIDs = append(f.evictedUIDs, *eviction.(*policyv1.Eviction).DeleteOptions.Preconditions.UID)
				return f.evictionErr
			},
		}).Build()
	return &Drainer{ClusterAPI: handover.ClusterAPI{Client: c, APIReader: c}, Nodes: workloadtest.Connect(&workload.Nodes{}, client.ObjectKeyFromObject(f.cluster), c)}
}

// request has no timeouts.
func (f *fixture) request() DrainRequest {
	return DrainRequest{Cluster: f.cluster, Machine: f.machine, Now: time.Now(), Confirm: func(bool) (bool, error) { return true, nil }}
}

// overdue returns a request whose drain timeout has expired, and whose wait for volumes has no limit.
func (f *fixture) overdue() DrainRequest {
	r := f.request()
	r.Timeouts.Pods = 2 * time.Second
	return r
}

func (f *fixture) loseNode() {
	f.node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionUnknown}}
}

func inJobs(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "jobs", Name: name} }

func pod(name string) *corev1.Pod {
	p := &corev1.Pod{ObjectMeta: inJobs(name), Spec: corev1.PodSpec{NodeName: "pc-1"}}
	p.Labels = map[string]string{"app": name}
	return p
}

// terminating gives a Pod a grace period that ended a minute ago.
func terminating(p *corev1.Pod) *corev1.Pod {
	p.Finalizers = []string{"example.com/stuck"}
	p.DeletionTimestamp = &metav1.Time{Time: time.Now().Add(-time.Minute)}
	return p
}

func daemonPod() *corev1.Pod {
	p := pod("agent")
	p.OwnerReferences = []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "DaemonSet", Name: "agent", Controller: new(true)}}
	return p
}

func ruleThatSkips(app string) *clusterv1.MachineDrainRule {
	return &clusterv1.MachineDrainRule{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "skip"}, Spec: clusterv1.MachineDrainRuleSpec{
		Drain: clusterv1.MachineDrainRuleDrainConfig{Behavior: clusterv1.MachineDrainRuleDrainBehaviorSkip},
		Pods:  []clusterv1.MachineDrainRulePodSelector{{Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": app}}}},
	}}
}

func rejecting[List client.ObjectList](err error) func(client.ObjectList) error {
	return func(list client.ObjectList) error {
		if _, matches := list.(List); matches {
			return err
		}
		return nil
	}
}

var errForbidden = apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("no permission"))

func TestDrainSkipsThePodsThatTheIdleWaitSkips(t *testing.T) {
	g := NewWithT(t)
	f := newFixture()
	static := pod("static")
	static.Annotations = map[string]string{corev1.MirrorPodAnnotationKey: ""}
	labeled := pod("labeled")
	labeled.Labels[clusterv1.PodDrainLabel] = "skip"

	report := f.drainer(pod("web"), daemonPod(), static, labeled, pod("cache"), ruleThatSkips("cache")).Drain(t.Context(), f.request())
	g.Expect(f.evicted).To(Equal(map[string]*int64{"web": nil}))
	g.Expect(report).To(And(HaveField("IsOver", false), HaveField("Obstacle", ContainSubstring("Pod jobs/web"))))
}

func TestDrainIsConfirmedOnlyBeforeEvictionsAndOnceWithoutTheCache(t *testing.T) {
	g, f := NewWithT(t), newFixture()
	var uncached []bool
	r := f.request()
	r.Confirm = func(withoutCache bool) (bool, error) {
		uncached = append(uncached, withoutCache)
		return len(uncached) > 1, nil
	}
	g.Expect(f.drainer(daemonPod()).Drain(t.Context(), r).IsOver).To(BeTrue())

	d := f.drainer(pod("web"))
	g.Expect(d.Drain(t.Context(), r).Postponed).To(BeTrue())
	g.Expect(f.evicted).To(BeEmpty())
	for range 2 {
		g.Expect(d.Drain(t.Context(), r).Obstacle).To(ContainSubstring("jobs/web"))
	}
	g.Expect(uncached).To(HaveExactElements(true, true, false))
}

func TestDrainEvictsTheOtherPodsIfABudgetAsksForARetry(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		f := newFixture()
		f.uncomputedPod = "batch"
		started := time.Now()

		report := f.drainer(pod("batch"), pod("web-1"), pod("web-2")).Drain(t.Context(), f.request())
		g.Expect(f.evicted).To(Equal(map[string]*int64{"web-1": nil, "web-2": nil}))
		g.Expect(report.Obstacle).To(ContainSubstring("Pod jobs/batch: cannot evict pod as it would violate the pod's disruption budget"))
		g.Expect(time.Since(started)).To(BeZero())
	})
}

func TestDrainDoesNotWaitForThePodsOfAnUnreachableNode(t *testing.T) {
	g := NewWithT(t)
	f := newFixture()
	f.loseNode()

	report := f.drainer(pod("web"), terminating(pod("stuck"))).Drain(t.Context(), f.request())
	g.Expect(f.evicted).To(Equal(map[string]*int64{"web": new(int64(1))}))
	g.Expect(report.Obstacle).NotTo(ContainSubstring("stuck"))
}

func TestDrainIsDoneIfAnUnreachableNodeHasOnlyEvictedPods(t *testing.T) {
	f := newFixture()
	f.loseNode()
	NewWithT(t).Expect(f.drainer(terminating(pod("job"))).Drain(t.Context(), f.request()).IsOver).To(BeTrue())
}

func TestDrainContinuesIfTheEvictedPodsOfAnUnreachableNodeCannotBeClassified(t *testing.T) {
	g := NewWithT(t)
	f := newFixture()
	f.loseNode()
	orphan := terminating(pod("orphan"))
	orphan.Namespace = "deleted"

	a := f.drainer(pod("web"), orphan).newAttempt(t.Context(), f.request())
	a.runOnNode(t.Context(), a.evictPods)
	g.Expect(f.evicted).To(HaveKey("web"))
	g.Expect(a.found.running.Names).To(ConsistOf("jobs/web"))
}

func TestDrainLeavesTheNodeOfAnotherMachineAlone(t *testing.T) {
	g := NewWithT(t)
	f := newFixture()
	f.node.Annotations = map[string]string{clusterv1.MachineAnnotation: "other"}
	g.Expect(f.drainer(pod("web")).Drain(t.Context(), f.request()).IsOver).To(BeTrue())
	g.Expect(f.evicted).To(BeEmpty())
}

func TestDrainFindsANodeWithoutAProviderIDByItsName(t *testing.T) {
	created := metav1.NewTime(time.Now().Add(-time.Hour).Truncate(time.Second))
	hasHostName := func(f *fixture) {
		f.machine.Status.Addresses = clusterv1.MachineAddresses{{Type: clusterv1.MachineHostName, Address: "pc-1"}}
	}
	showsNoHost := func(f *fixture) { f.machine.Spec.ProviderID = "" }
	isOlder := func(f *fixture) { f.node.CreationTimestamp.Time = created.Add(-time.Hour) }
	becameReady := func(f *fixture) {
		f.node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.Now()}}
	}

	for name, row := range map[string]struct {
		changes []func(*fixture)
		drains  bool
	}{
		"the Machine has its name":                   {[]func(*fixture){func(f *fixture) { f.machine.Name = "pc-1" }}, true},
		"the host has its name":                      {[]func(*fixture){hasHostName}, true},
		"the Machine was recreated by a move":        {[]func(*fixture){hasHostName, isOlder}, true},
		"the provider copies the ID from the Node":   {[]func(*fixture){hasHostName, showsNoHost}, true},
		"a reused host has found its earlier Node":   {[]func(*fixture){hasHostName, showsNoHost, isOlder, becameReady}, true},
		"an older Node, and a Machine with no host":  {[]func(*fixture){hasHostName, showsNoHost, isOlder}, false},
		"it has another name":                        {nil, false},
		"it has another name, and neither has an ID": {[]func(*fixture){showsNoHost}, false},
		"it has the ID of another host":              {[]func(*fixture){hasHostName, func(f *fixture) { f.node.Spec.ProviderID = "host://2" }}, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture()
			f.machine.CreationTimestamp, f.node.CreationTimestamp = created, created
			f.node.Spec.ProviderID = ""
			for _, change := range row.changes {
				change(f)
			}

			d := f.drainer(pod("web"))
			g.Expect(d.Nodes.MayHaveNode(f.machine)).To(Equal(row.drains || f.machine.Spec.ProviderID != ""))
			g.Expect(d.Drain(t.Context(), f.request()).IsOver).To(Equal(!row.drains))
			g.Expect(len(f.evicted) > 0).To(Equal(row.drains))
		})
	}
}

func TestFindsNoNodeIsFalseIfTheNodesCannotBeRead(t *testing.T) {
	g := NewWithT(t)
	f := newFixture()
	f.machine.Spec = clusterv1.MachineSpec{ClusterName: f.cluster.Name, ProviderID: "host://2"}
	d := f.drainer()
	g.Expect(d.Nodes.FindsNoNode(f.machine)).To(BeTrue())
	f.listErr = rejecting[*corev1.NodeList](errForbidden)
	g.Expect(d.Nodes.FindsNoNode(f.machine)).To(BeFalse())
}

func TestDrainNeedsNoPermissionForMachineDrainRules(t *testing.T) {
	f := newFixture()
	f.listErr = rejecting[*clusterv1.MachineDrainRuleList](errForbidden)
	f.drainer(pod("web")).Drain(t.Context(), f.request())
	NewWithT(t).Expect(f.evicted).To(HaveKey("web"))
}

func TestDrainReportsAFailedReadAndEvictsNothing(t *testing.T) {
	for want, listErr := range map[string]func(client.ObjectList) error{
		"listing MachineDrainRules: busy":           rejecting[*clusterv1.MachineDrainRuleList](apierrors.NewServiceUnavailable("busy")),
		"The workload cluster rejected the request": rejecting[*corev1.PodList](errForbidden),
		"Workload cluster prod is unreachable":      rejecting[*corev1.NodeList](errors.New("connection refused")),
	} {
		t.Run(want, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture()
			f.listErr = listErr
			report := f.drainer(pod("web")).Drain(t.Context(), f.overdue())
			g.Expect(report).To(And(HaveField("IsOver", false), HaveField("Postponed", false), HaveField("Obstacle", ContainSubstring(want))))
			g.Expect(f.evicted).To(BeEmpty())
		})
	}
}

func TestDrainSharesTheListOfNamespaces(t *testing.T) {
	f := newFixture()
	lists := 0
	f.listErr = func(list client.ObjectList) error {
		if _, isNamespaces := list.(*corev1.NamespaceList); isNamespaces {
			lists++
		}
		return nil
	}
	d := f.drainer(pod("web"))
	d.Drain(t.Context(), f.request())
	second := d.Drain(t.Context(), f.request())
	g := NewWithT(t)
	g.Expect(second.Obstacle).To(ContainSubstring("Pod jobs/web"))
	g.Expect(lists).To(Equal(1))
}

func TestDrainKeepsTheSharedReadsOfTwoClustersApart(t *testing.T) {
	for name, other := range map[string]metav1.ObjectMeta{
		"another name":      {Namespace: "team", Name: "test"},
		"another namespace": {Namespace: "other", Name: "prod"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			first := newFixture()
			d := first.drainer(daemonPod())
			g.Expect(d.Drain(t.Context(), first.request()).IsOver).To(BeTrue())

			// The second Cluster has a volume and one more Namespace, and lacks the DaemonSet.
			second := newFixture()
			second.cluster.ObjectMeta = other
			second.machine.Namespace, second.machine.Spec.ClusterName = other.Namespace, other.Name
			web := pod("web")
			web.Namespace = "shop"
			connected := second.drainer(daemonPod(), attachedTo("pc-1"), web, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "shop"}})
			g.Expect(connected.APIReader.(client.Client).Delete(t.Context(), &appsv1.DaemonSet{ObjectMeta: inJobs("agent")})).To(Succeed())
			d.Nodes = connected.Nodes

			g.Expect(d.Drain(t.Context(), second.request()).Obstacle).To(ContainSubstring("Still attached: data"))
			g.Expect(second.evicted).To(And(HaveKey("agent"), HaveKey("web")))
		})
	}
}

func TestDrainSkipsPodsOrVolumesOnRequest(t *testing.T) {
	g := NewWithT(t)
	f := newFixture()
	d := f.drainer(pod("web"), attachedTo("pc-1"))
	r := f.request()

	r.Skips = Skips{Pods: true}
	g.Expect(d.Drain(t.Context(), r)).To(And(HaveField("Progress.Ended", Not(BeZero())), HaveField("Obstacle", "Still attached: data")))
	g.Expect(f.evicted).To(BeEmpty())

	r.Skips = Skips{Volumes: true}
	g.Expect(d.Drain(t.Context(), r)).To(And(HaveField("Progress.Ended", BeZero()), HaveField("Obstacle", And(ContainSubstring("jobs/web"), Not(ContainSubstring("data"))))))
}

func TestDrainRepeatsAFailedEvictionBeforeItGivesUpThePodUnlessItWasRefused(t *testing.T) {
	for message, isRefused := range map[string]bool{
		"Cannot evict pod as it would violate the pod's disruption budget.":                                   true,
		"This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.":    true,
		`admission webhook "eviction.example.com" denied the request: the Pod is being moved`:                 true,
		`pods "web" is forbidden: ValidatingAdmissionPolicy 'keep' with binding 'keep' denied request: never`: true,
		`Internal error occurred: failed calling webhook "eviction.example.com": connection refused`:          false,
		"Too many requests, please try again later.":                                                          false,
		"etcdserver: request timed out": false,
	} {
		t.Run(message, func(t *testing.T) {
			g, f := NewWithT(t), newFixture()
			f.evictionErr = &apierrors.StatusError{ErrStatus: metav1.Status{Status: metav1.StatusFailure, Code: http.StatusInternalServerError, Message: message}}
			d := f.drainer(pod("web"))

			first := d.Drain(t.Context(), f.overdue())
			g.Expect(first.IsRefused).To(Equal(isRefused))
			g.Expect(len(first.Progress.Stop.GivenUp) > 0).To(Equal(isRefused))
			g.Expect(d.Drain(t.Context(), f.overdue()).Progress.Stop.GivenUp).To(ConsistOf("jobs/web"))
		})
	}
}

func TestDrainFailsOnlyTheEvictionThatHangs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		f := newFixture()
		f.hangingPod = "database"
		neighbor := f.machine.DeepCopy()
		neighbor.Name = "neighbor"
		neighbor.Status.NodeRef.Name = "pc-2"
		web := pod("web")
		web.Spec.NodeName = "pc-2"
		d := f.drainer(pod("database"), pod("job"), attachedTo("pc-1"), web, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "pc-2"}, Spec: corev1.NodeSpec{Unschedulable: true}})

		d.Drain(t.Context(), f.request())
		d.Drain(t.Context(), DrainRequest{Cluster: f.cluster, Machine: neighbor, Confirm: f.request().Confirm})
		g.Expect(f.evicted).To(HaveKey("web"), "the neighbor is being drained")

		last := d.Drain(t.Context(), f.request())
		g.Expect(f.evicted).To(HaveKey("job"), "the second attempt continues after the Pod that hangs")
		g.Expect(last.Obstacle).To(And(
			MatchRegexp("Pod jobs/database: .*deadline exceeded"), ContainSubstring("Still attached: data"), Not(ContainSubstring("unreachable"))))
	})
}

func attachedTo(node string) *storagev1.VolumeAttachment {
	return &storagev1.VolumeAttachment{
		ObjectMeta: metav1.ObjectMeta{Name: "attachment"},
		Spec:       storagev1.VolumeAttachmentSpec{NodeName: node, Source: storagev1.VolumeAttachmentSource{PersistentVolumeName: new("data")}},
		Status:     storagev1.VolumeAttachmentStatus{Attached: true},
	}
}

func TestDrainChecksTheVolumes(t *testing.T) {
	inStatus := func(f *fixture) {
		f.node.Status.VolumesAttached = []corev1.AttachedVolume{{Name: "kubernetes.io/csi/disk^42"}}
	}
	agent := daemonPod()
	agent.Spec.Volumes = []corev1.Volume{{VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "logs"}}}}
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: inJobs("logs"), Spec: corev1.PersistentVolumeClaimSpec{VolumeName: "data"}}
	volume := &corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: "data"}}
	volume.Spec.CSI = &corev1.CSIPersistentVolumeSource{Driver: "disk", VolumeHandle: "42"}

	for name, row := range map[string]struct {
		change  func(*fixture)
		objects []client.Object
		want    string
	}{
		"waits for a volume in the Node's status":     {inStatus, nil, "Still attached: kubernetes.io/csi/disk^42"},
		"waits for a volume that is being detached":   {func(*fixture) {}, []client.Object{attachedTo("pc-1")}, "Still attached: data"},
		"ignores the volume of another Node":          {func(*fixture) {}, []client.Object{attachedTo("pc-2")}, ""},
		"ignores the volume of an unreachable Node":   {(*fixture).loseNode, []client.Object{attachedTo("pc-1")}, ""},
		"ignores the volume of a Pod that is skipped": {inStatus, []client.Object{attachedTo("pc-1"), agent, claim, volume}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture()
			row.change(f)
			report := f.drainer(row.objects...).Drain(t.Context(), f.request())
			NewWithT(t).Expect(report).To(And(HaveField("Obstacle", row.want), HaveField("IsOver", row.want == "")))
		})
	}
}
