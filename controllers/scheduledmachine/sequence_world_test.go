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

package scheduledmachine_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/reclaim"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

var (
	worker      = metav1.ObjectMeta{Namespace: "team", Name: "worker"}
	clusterKey  = client.ObjectKey{Namespace: "team", Name: "prod"}
	adminTaint  = corev1.Taint{Key: "example.com/admin", Effect: corev1.TaintEffectNoSchedule}
	editedTaint = corev1.Taint{Key: declaredTaint, Value: "edited", Effect: corev1.TaintEffectNoSchedule}

	// managementKinds is in the order of a restore, which ends with the Cluster.
	managementKinds = slices.Concat(bookingNames, []string{"HostConfig", "HostMachine", "Machine", "SharedSchedule", "ScheduleOverride", "ScheduledMachine", "Cluster"})
)

// world runs the scheduledmachine, nodetaints and reclaim controllers for one ScheduledMachine, and simulates Cluster
// API. It must run in a synctest bubble, in which time.Sleep advances the clock at once.
type world struct {
	management, workload *server
	controllers          []*loop
	history              []string
	eventReasons         []string
	// requests lists what the manager has sent to the management cluster, including Events.
	requests []string
	kind     clusterKind
	// followsPool is true if the spec has templatesFrom. rotations counts the versions of that pool.
	followsPool bool
	rotations   int
	// drainable records since when the manager has been able to remove the Machine. A change of the wish or the spec resets
	// it.
	drainable observation
	// leavingSeen is like stopSeen, but includes killSwitch.
	leavingSeen time.Time
	// logger receives the log of the manager.
	logger logr.Logger

	// These fields are the faults that steps turn on and off.
	managerDown, rejectsDeletions, refusesPodList, hostsFail, restoring bool
	writesUntilFailure                                                  int
	stale                                                               map[string]client.Object

	// frozen is true while the manager is suspended. Unlike a restart, this keeps its in-memory state.
	frozen bool
	// disconnected keeps Cluster API from finding the Node of a restored Machine.
	disconnected bool
	// budgetBlocks simulates a PodDisruptionBudget that prevents the eviction of the Pod.
	budgetBlocks bool

	// windowHours lists the hours of a schedule that uses windows, because the checks read only hoursOfDay.
	windowHours []string
	// restored is the time of the last restore.
	restored time.Time
	// editedNode is the Node on which an administrator has changed the value of the declared taint.
	editedNode types.UID
	// noticeUntil is the time until which the Node must keep its notice if the schedule is lost.
	noticeUntil time.Time

	// stopSeen is the first time at which the manager could see that the Machine should stop. It is reset when the
	// manager sees that the Machine should run.
	stopSeen time.Time
	// Each field is the time since which the manager could see a state without interruption: the Machine should stop
	// (offSince), the Node is idle (idleSince), its Pods cannot be listed (refusedSince), or it is missing (missingSince).
	offSince, idleSince, refusedSince, missingSince time.Time
	// pausedNode is a copy of the Node from the previous step. It is set only while the manager must not change the Node.
	pausedNode *corev1.Node
	witness    witness
	// switchedOffBy is the field with which the manager last saw the schedule switched off, or "".
	switchedOffBy    string
	possibleFailures possibleFailures
}

// loop is a controller with the state of its work queue.
type loop struct {
	reconcile.Reconciler
	// minDelay is the shortest requeue delay. Without it, polling would take most of the test's time.
	minDelay time.Duration
	// watches lists the kinds whose changes wake the controller, and seen holds the objects of its last run.
	watches []string
	seen    []client.Object
	due     time.Time
}

func newWorld(spec v1alpha1.ScheduledMachineSpec) *world { return newWorldIn(withControlPlane, spec) }

func newWorldIn(kind clusterKind, spec v1alpha1.ScheduledMachineSpec) *world {
	w := &world{kind: kind, stale: map[string]client.Object{}}
	w.management, w.workload = newServer(w.admit), newServer(w.admit)
	embed := func(kind schema.GroupVersionKind) *v1alpha1.EmbeddedObject {
		return &v1alpha1.EmbeddedObject{APIVersion: kind.GroupVersion().String(), Kind: kind.Kind}
	}
	spec.ClusterName = clusterKey.Name
	if kind == withHook {
		spec.MachineTemplate = &v1alpha1.MachineTemplate{Annotations: map[string]string{hook: ""}}
	}
	w.followsPool = spec.TemplatesFrom != nil
	if w.followsPool {
		w.rotatePool()
	} else {
		spec.BootstrapSpec = embed(providerKinds[0])
		spec.InfrastructureSpec = embed(providerKinds[1])
		spec.Version = "v1.36.0" // Without a version, the verdict would be a Warning instead of OK.
	}
	w.management.put(&clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: clusterKey.Namespace, Name: clusterKey.Name}})
	w.management.put(&v1alpha1.ScheduledMachine{ObjectMeta: worker, Spec: spec})
	w.startManager()
	return w
}

func (w *world) sm() *v1alpha1.ScheduledMachine { return get[v1alpha1.ScheduledMachine](w.management) }
func (w *world) machine() *clusterv1.Machine    { return get[clusterv1.Machine](w.management) }
func (w *world) node() *corev1.Node             { return get[corev1.Node](w.workload) }
func (w *world) version() int                   { return w.management.version + w.workload.version }

func (w *world) log(format string, args ...any) {
	w.history = append(w.history, time.Now().UTC().Format("Mon 15:04:05 ")+fmt.Sprintf(format, args...))
}

func (w *world) startManager() {
	clear(w.stale)
	w.frozen = false
	live := countingClient{Client: w.management, requests: &w.requests}
	cached := countingClient{Client: controlPlaneClient{laggingClient{w.management, w.stale}, w.kind}, requests: &w.requests, isCached: true}
	recorder := countingRecorder{requests: &w.requests, reasons: &w.eventReasons}
	statusCache := status.NewWriteCache()
	keeper := &nodes.Keeper{PendingGates: workloadtest.NoPendingGates, APIReader: live, Recorder: recorder, StatusCache: statusCache}
	workloadtest.Connect(&keeper.Nodes, clusterKey, w.workload)
	writer := status.Writer{Client: cached, Live: live, Cache: statusCache, Recorder: recorder}
	tainter := &nodes.Reconciler{Client: cached, Nodes: keeper, Clock: clock.RealClock{}}
	w.managerDown, w.controllers = false, []*loop{
		{Reconciler: scheduledmachine.WithoutManager(&scheduledmachine.Reconciler{
			Client: cached, Cache: syncedCache{}, APIReader: live, StatusCache: statusCache, Recorder: recorder, Clock: clock.RealClock{},
			Nodes: workloadtest.Connect(&workload.Nodes{}, clusterKey, w.workload), RecordInitialTaints: tainter.RecordInitialTaints,
			Answers:                func(context.Context, client.ObjectKey) (bool, time.Time) { return true, time.Now() },
			DeletePredecessorNodes: func(context.Context, *v1alpha1.ScheduledMachine) error { return nil },
		}), watches: append([]string{"MachineDeployment", "Node"}, managementKinds...)},
		{Reconciler: tainter, minDelay: time.Minute,
			watches: append([]string{"ScheduledMachine", "Machine", "Cluster", "Node"}, bookingNames...)},
		{Reconciler: &reclaim.Reconciler{Client: cached, Nodes: &keeper.Nodes, Status: writer, Clock: clock.RealClock{}}, minDelay: time.Hour,
			watches: []string{"ScheduledMachine", "Machine", "ScheduleOverride", "Node"}},
	}
}

// admit injects faults into the manager's requests, and checks the writes that succeed.
func (w *world) admit(verb, kind string) error {
	if kind == "Machine" && verb == "delete" {
		hasPod := get[corev1.Pod](w.workload) != nil
		w.allowDrainFailure(w.hasHookToRun() && w.mayHaveUnknownNode() || !w.isLeftToClusterAPI() && (hasPod || w.refusesPodList))
		if w.hasVolume() {
			w.possibleFailures.add(v1alpha1.VolumeDetachTimedOutReason)
		}
	}
	switch {
	case verb == "list" && w.refusesPodList, verb == "delete" && kind == "Machine" && w.rejectsDeletions:
		return apierrors.NewForbidden(schema.GroupResource{Resource: kind}, "", errors.New(refusal))
	case verb == "list":
		return nil
	case verb == "evict" && w.budgetBlocks:
		w.allowDrainFailure(w.hasDrainTimedOut()) // The loss is stored a second before the Pod is deleted.
		return apierrors.NewTooManyRequests("Cannot evict pod as it would violate the pod's disruption budget.", 0)
	}
	if w.writesUntilFailure--; w.writesUntilFailure == 0 {
		w.log("  the manager fails to %s the %s", verb, kind)
		return apierrors.NewServiceUnavailable("overloaded")
	}
	if kind == "Machine" && verb != "update" {
		w.log("  the manager %ss the Machine", verb)
	}
	if kind == "Machine" && verb == "delete" {
		w.witness.isScheduledRemoval = w.wish() == shouldStop || w.sm().Spec.KillSwitch
		w.witness.isExceptionalRemoval = w.isLeftToClusterAPI() || w.isReclaimed()
		w.witness.leftVolume = w.hasVolume() && !w.witness.isExceptionalRemoval && !w.refusesPodList && !w.hasHookToRun()
	}
	if kind == "Pod" && verb == "delete" {
		w.log("  the manager deletes the Pod")
		w.witness.drainThatDeletedPod = w.machine().Annotations[drainStart]
	}
	w.checkWrite(verb, kind)
	return nil
}

const refusal = "denied by policy"

// podTolerations covers the declared taints of the model and of the stored ScheduledMachines.
var podTolerations = []corev1.Toleration{{Key: declaredTaint, Operator: corev1.TolerationOpExists}, {Key: "lent", Operator: corev1.TolerationOpExists}}

// run advances the clock by d. A controller runs only after a watched object changes, or when its requeue is due.
func (w *world) run(d time.Duration) {
	for end := time.Now().Add(d); ; {
		w.watchOutage(time.Now())
		w.settle()
		next := end
		for _, c := range w.controllers {
			if !w.managerDown && c.due.After(time.Now()) && c.due.Before(next) {
				next = c.due
			}
		}
		w.watchHostUntil(next)
		if !time.Now().Before(end) {
			return
		}
		time.Sleep(time.Until(next) - time.Nanosecond)
		w.trackTimes()
		time.Sleep(time.Nanosecond)
	}
}

// settle runs the controllers and Cluster API until nothing changes.
func (w *world) settle() {
	w.workload.removeStoppedPod()
	for round, lagged := 0, 0; ; round++ {
		w.require(round < 30, "It converges", "the manager keeps writing")
		before := w.version()
		for _, c := range w.controllers {
			w.trackTimes()
			if !w.managerDown && (c.hasNews(w.cached(c.watches)) || !c.due.IsZero() && !c.due.After(time.Now())) {
				w.reconcile(c)
			}
		}
		w.playClusterAPI()
		if !w.frozen && w.isCacheBehind() {
			lagged++
			if lagged > 1 {
				clear(w.stale)
			}
			continue
		}
		if w.version() == before {
			return
		}
	}
}

func (w *world) isCacheBehind() bool {
	for kind, old := range w.stale {
		if old != w.management.objects[kind] {
			return true
		}
	}
	return false
}

// cached returns the objects that the manager's caches hold.
func (w *world) cached(kinds []string) (objects []client.Object) {
	for _, kind := range kinds {
		o, isStale := w.stale[kind]
		if !isStale {
			o = cmp.Or(w.management.objects[kind], w.workload.objects[kind])
		}
		objects = append(objects, o)
	}
	return objects
}

// freeze stops the manager, as SIGSTOP does.
func (w *world) freeze() {
	w.frozen = true
	w.managerDown = true
	for _, kind := range managementKinds {
		w.stale[kind] = w.management.objects[kind]
	}
}

// thaw lets a frozen manager continue. Its timers fire before its cache catches up.
func (w *world) thaw() {
	w.frozen = false
	w.managerDown = false
}

func (w *world) reconcile(c *loop) {
	c.seen = w.cached(c.watches)
	c.due = time.Time{}
	ctx := logr.NewContext(context.Background(), w.logger)
	result, err := c.Reconcile(ctx, reconcile.Request{NamespacedName: client.ObjectKey{Namespace: worker.Namespace, Name: worker.Name}})
	switch {
	case err != nil && strings.Contains(err.Error(), refusal) && !strings.Contains(err.Error(), "overloaded"):
		c.due = time.Now().Truncate(time.Minute).Add(time.Minute)
	case err != nil:
		c.due = time.Now().Add(50 * time.Millisecond)
	case result.RequeueAfter > 0:
		c.due = time.Now().Add(max(result.RequeueAfter, c.minDelay))
	}
}

// playClusterAPI gives a new Machine a Node, finds the Node of a restored Machine, and finishes deletions.
func (w *world) playClusterAPI() {
	w.reportMissingControlPlane()
	switch m := w.machine(); {
	case w.restoring, w.isMachinePaused():
	case m == nil:
		if w.node() != nil && !w.hasHostObject() { // Some providers stop a host when its object is deleted.
			w.removeHost()
		}
	case w.isDrainBlocked():
		w.reportDrain()
	case m.DeletionTimestamp != nil:
		w.finishDrain()
		w.management.remove("Machine", "HostConfig", "HostMachine")
		w.removeHost()
	case w.node() == nil && !w.hostsFail:
		w.workload.put(&corev1.Node{
			ObjectMeta: metav1.ObjectMeta{Name: "node"},
			Spec:       corev1.NodeSpec{ProviderID: "host://1", Taints: []corev1.Taint{adminTaint}},
			Status:     corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}},
		})
		w.startPod()
		w.reportProviderID()
		fallthrough
	case w.isNodeUnknown() && !w.disconnected:
		edit(w.management, func(m *clusterv1.Machine) {
			m.Spec.ProviderID, m.Status.NodeRef.Name, m.Status.Initialization.InfrastructureProvisioned = "host://1", "node", ptr.To(true)
			m.Status.LastUpdated = metav1.Now()
			conditions.Set(m, metav1.Condition{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionTrue, Reason: "Ready"})
		})
	case w.node() != nil && !w.isNodeUnknown():
		w.reportNodeHealth()
	}
}

func (w *world) removeHost() { w.workload.remove("Node", "Pod", "ConfigMap") }

func (w *world) reportProviderID() {
	host := clone(w.management.objects["HostMachine"]).(*unstructured.Unstructured)
	host.Object["spec"] = map[string]any{"providerID": "host://1"}
	w.management.put(host)
}

// hasHostObject reports whether there is an infrastructure object that has had a host.
func (w *world) hasHostObject() bool {
	host, exists := w.management.objects["HostMachine"].(*unstructured.Unstructured)
	if !exists {
		return false
	}
	id, _, _ := unstructured.NestedString(host.Object, "spec", "providerID")
	return id != ""
}

func (w *world) hasHostWithoutMachine() bool { return w.machine() == nil && w.hasHostObject() }

// loseMachine removes the Machine and keeps its other objects, like a Velero backup that is taken during a drain.
func (w *world) loseMachine(hostIsGone bool) {
	w.log("the backup lacks the Machine; its host is gone: %t", hostIsGone)
	w.management.remove("Machine")
	if hostIsGone {
		w.removeHost()
	}
}

func (w *world) isNodeUnknown() bool {
	return w.machine() != nil && w.node() != nil && !w.machine().Status.NodeRef.IsDefined()
}

// mayHaveUnknownNode reports whether the Machine has a Node or a provider ID, but no nodeRef. The host of a restored
// Machine may be gone, but the manager cannot know that until Cluster API reports it.
func (w *world) mayHaveUnknownNode() bool {
	m := w.machine()
	return w.isNodeUnknown() || m != nil && m.Spec.ProviderID != "" && !m.Status.NodeRef.IsDefined()
}

func (w *world) isTerminating() bool {
	return w.machine() != nil && w.machine().DeletionTimestamp != nil
}

func (w *world) isDrainBlocked() bool {
	m := w.machine()
	if w.kind == withoutControlPlane || !w.budgetBlocks || !w.isTerminating() || get[corev1.Pod](w.workload) == nil {
		return false
	}
	skipped := w.isNodeUnknown() || metav1.HasAnnotation(m.ObjectMeta, clusterv1.ExcludeNodeDrainingAnnotation)
	return !skipped && !hasDrainTimedOut(m)
}

// hasDrainTimedOut counts from the start of the drain, as Cluster API does. A pause of the Machine delays that start.
func hasDrainTimedOut(m *clusterv1.Machine) bool {
	return m.Status.Deletion != nil && time.Since(m.Status.Deletion.NodeDrainStartTime.Time) >= drainTimeoutOf(m)
}

func (w *world) isNodeReady() bool {
	return w.node() != nil && w.node().Status.Conditions[0].Status == corev1.ConditionTrue
}

func (w *world) startPod() {
	if w.node() != nil && !w.hasTaint(v1alpha1.ClosingTaint) && !w.hasDrainCordon() {
		w.workload.put(&corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Namespace: "jobs", Name: "build"},
			Spec:       corev1.PodSpec{Tolerations: podTolerations, TerminationGracePeriodSeconds: new(int64(podGracePeriod.Seconds()))},
		})
	}
}

func (w *world) hasTaint(key string) bool {
	return slices.ContainsFunc(w.node().Spec.Taints, func(t corev1.Taint) bool { return t.Key == key })
}

// restore recreates the objects in a new management cluster without status and owners, as Velero does. The
// backup has the given age.
func (w *world) restore(order []string, age time.Duration) {
	backup := maps.Clone(w.management.objects)
	clear(w.management.objects)
	time.Sleep(age)
	w.restored = time.Now()
	w.witness = witness{}
	w.possibleFailures.usableNode = ""
	w.startManager()
	for _, kind := range order {
		if backup[kind] == nil {
			continue
		}
		o := clone(backup[kind])
		o.SetOwnerReferences(nil)
		if field := fieldOf(o, "Status"); field.IsValid() {
			field.SetZero()
		}
		w.management.put(o)
		w.restoring = kind != order[len(order)-1]
		w.settle()
	}
}

// book creates or replaces a Booking of a ScheduledMachine in the Cluster.
func (w *world) book(name, scheduledMachine string, delay, length time.Duration) {
	w.log("%s books %s for %s, starting in %s", name, scheduledMachine, length, delay)
	from := time.Now().Truncate(time.Minute).Add(delay)
	b := &v1alpha1.Booking{
		ObjectMeta: metav1.ObjectMeta{Namespace: worker.Namespace, Name: name},
		Spec:       v1alpha1.BookingSpec{ClusterName: clusterKey.Name, ScheduledMachine: scheduledMachine, Until: metav1.NewTime(from.Add(length))},
	}
	if delay > 0 {
		b.Spec.From = metav1.NewTime(from)
	}
	w.management.remove(name)
	w.management.put(b)
}
