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
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// clusterKind determines whether Cluster API would drain the Node.
type clusterKind int

const (
	withControlPlane clusterKind = iota
	withoutControlPlane
	// withHook is like withControlPlane. The Machine starts with a pre-drain hook, so Cluster API drains its Node.
	withHook
)

// hasHookToRun reports whether the Machine has a pre-drain hook in a Cluster in which Cluster API runs it.
func (w *world) hasHookToRun() bool {
	return w.kind != withoutControlPlane && w.machine() != nil && metav1.HasAnnotation(w.machine().ObjectMeta, hook)
}

func (w *world) isLeftToClusterAPI() bool { return w.hasHookToRun() && !w.mayHaveUnknownNode() }

// controlPlaneClient lists a control plane Machine if the kind of Cluster has one. The fake server holds only one Machine.
type controlPlaneClient struct {
	client.Client
	kind clusterKind
}

func (c controlPlaneClient) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	machines, isMachines := list.(*clusterv1.MachineList)
	selectsControlPlane := slices.ContainsFunc(options, func(option client.ListOption) bool {
		required, _ := option.(client.HasLabels)
		return slices.Contains(required, clusterv1.MachineControlPlaneLabel)
	})
	if !isMachines || !selectsControlPlane || c.kind == withoutControlPlane {
		return c.Client.List(ctx, list, options...)
	}

	machines.Items = []clusterv1.Machine{{}}
	return nil
}

func (w *world) reportMissingControlPlane() {
	const machines = clusterv1.ClusterControlPlaneMachinesReadyCondition
	cluster := get[clusterv1.Cluster](w.management)
	if w.kind != withoutControlPlane || cluster == nil || conditions.Has(cluster, machines) {
		return
	}
	edit(w.management, func(c *clusterv1.Cluster) {
		conditions.Set(c, metav1.Condition{Type: machines, Status: metav1.ConditionTrue, Reason: clusterv1.NoReplicasReason})
	})
}

func (w *world) hasDrainCordon() bool {
	return metav1.HasAnnotation(w.node().ObjectMeta, "5spot.finos.org/drain-cordon")
}

func (w *world) hasVolume() bool { return w.node() != nil && len(w.node().Status.VolumesAttached) > 0 }

func (w *world) toggleVolume() {
	edit(w.workload, func(n *corev1.Node) { toggle(&n.Status.VolumesAttached, []corev1.AttachedVolume{{Name: "data"}}) })
	w.log("a volume is attached: %t", w.hasVolume())
}

// observation records since when the wish and the generation of the ScheduledMachine have been unchanged.
type observation struct {
	wish       wish
	generation int64
	since      time.Time
	// neededTime is the last time at which a volume was attached, or the Pods were unknown.
	neededTime time.Time
	hasHadPod  bool
}

func (w *world) trackDrain(wanted wish) {
	isLeaving := wanted == shouldStop || wanted == shouldStopNow
	switch {
	case !isLeaving, !w.canAct(), w.isMachinePaused():
		w.drainable = observation{}
	case w.drainable.wish != wanted, w.drainable.generation != w.sm().Generation:
		w.drainable = observation{wish: wanted, generation: w.sm().Generation, since: time.Now()}
	}
	if w.arePodsUnknown() || w.hasVolume() {
		w.drainable.neededTime = time.Now()
	}
	w.drainable.hasHadPod = w.drainable.hasHadPod || get[corev1.Pod](w.workload) != nil
	switch {
	case !w.canAct():
	case wanted == shouldRun && !w.requestsReclaim():
		w.leavingSeen = time.Time{}
	case isLeaving && w.leavingSeen.IsZero():
		w.leavingSeen = time.Now()
	}
}

// gracePeriod returns the time by which the user wants to delay the drain.
func (w *world) gracePeriod() time.Duration {
	if w.wish() == shouldStopNow {
		return 0
	}
	return duration(w.sm().Spec.GracefulShutdownTimeout)
}

func (w *world) isReclaimed() bool { return w.overrideAt(time.Now()) == "Reclaimed" }

// requestsReclaim reports whether killIfCommands is set and the Node has requested a reclaim. Such a reclaim overwrites a
// Started override before the override can cancel a shutdown.
func (w *world) requestsReclaim() bool {
	isArmed := len(w.sm().Spec.KillIfCommands) > 0
	return isArmed && w.node() != nil && metav1.HasAnnotation(w.node().ObjectMeta, "5spot.finos.org/reclaim-requested")
}

const (
	podGracePeriod = time.Minute
	// drainTime includes the interval after which the manager notices that the Pod has stopped.
	drainTime = podGracePeriod + 10*time.Second
	// timeToStop is how long a host waits for its Pods after the timeout of the drain.
	timeToStop = time.Minute
	// noLimit outlasts every sequence.
	noLimit = 100_000 * time.Hour
)

func (w *world) drainTimeout() time.Duration {
	if override := get[v1alpha1.ScheduleOverride](w.management); w.overrideAt(time.Now()) != "" && override.Spec.NodeDrainTimeout != "" {
		return duration(override.Spec.NodeDrainTimeout)
	}
	return cmp.Or(duration(cmp.Or(w.sm().Spec.NodeDrainTimeout, "0s")), noLimit)
}

func (w *world) volumeTimeout() time.Duration {
	if w.drainTimeout() == noLimit {
		return noLimit
	}
	return 30 * time.Minute
}

func drainTimeoutOf(m *clusterv1.Machine) time.Duration {
	return cmp.Or(time.Duration(*m.Spec.Deletion.NodeDrainTimeoutSeconds)*time.Second, noLimit)
}

// hasDrainTimedOut reports whether the Machine has been unwanted for at least the timeout of its drain.
func (w *world) hasDrainTimedOut() bool {
	return !w.leavingSeen.IsZero() && time.Since(w.leavingSeen) >= w.drainTimeout()
}

// arePodsUnknown reports whether the Pods cannot be listed, or a hook waits for Cluster API to find the Node. The drain must
// then continue as if a volume were attached.
func (w *world) arePodsUnknown() bool {
	awaitsLookup := w.hasHookToRun() && w.mayHaveUnknownNode()
	return awaitsLookup || w.node() != nil && w.refusesPodList
}

// isDrainOverdue reports whether the manager should have ended the drain and deleted the Machine by now. It allows 10
// seconds for a last attempt after each timeout.
func (w *world) isDrainOverdue() bool {
	const attempt = 10 * time.Second
	limit := w.gracePeriod() + w.drainTimeout() + attempt
	if !w.drainable.neededTime.IsZero() && !exceeds(w.drainable.neededTime, attempt+timeToStop) {
		limit += w.volumeTimeout()
	}
	if w.drainable.hasHadPod {
		limit += timeToStop
	}
	hasNewNode := w.node() != nil && !exceeds(w.node().CreationTimestamp.Time, limit)
	return w.isReclaimed() || exceeds(w.drainable.since, limit) && !hasNewNode
}

func (w *world) checkEvictionIsDue() {
	const guarantee = "Work is protected"
	w.require(w.wish() == shouldStop || w.wish() == shouldStopNow, guarantee, "a Pod is evicted, but the Machine should %s", w.wish())
	w.require(!w.isPaused() && !w.isMachinePaused(), guarantee, "a Pod is evicted during a pause")
	w.require(!w.hasHookToRun(), guarantee, "a Pod is evicted before the pre-drain hook")
	w.require(time.Since(w.leavingSeen) >= w.gracePeriod(), guarantee, "a Pod is evicted during the grace period")
	w.require(w.node().Spec.Unschedulable, guarantee, "a Pod is evicted from a Node that accepts new Pods")
}

func (w *world) checkNodeWasDrained() {
	if w.isLeftToClusterAPI() || w.isReclaimed() {
		return
	}
	const guarantee = "Work is protected"
	w.require(!w.hasVolume() || time.Since(w.leavingSeen) >= w.volumeTimeout(), guarantee, "a volume is attached, and did not get its time to detach")
	pod := get[corev1.Pod](w.workload)
	if pod == nil {
		return
	}

	timeout := w.drainTimeout()
	waited := min(time.Since(w.leavingSeen)-w.gracePeriod(), time.Since(w.node().CreationTimestamp.Time))
	if w.arePodsUnknown() && waited >= timeout+w.volumeTimeout() {
		return
	}
	w.require(waited >= timeout+timeToStop, guarantee, "the Node runs a Pod, and its drain lasted only %s", waited)
	w.require(w.node().Spec.Unschedulable, guarantee, "the Node runs a Pod, and is not cordoned")
	w.require(pod.DeletionTimestamp != nil, guarantee, "the Pod was never asked to stop")
}

// checkClosingCostsNoWindow checks that a wanted Machine neither waits for the drain of the last closing nor keeps its
// traces. The exceptions are the drains that only Cluster API can perform, and those after a reclaim.
func (w *world) checkClosingCostsNoWindow() {
	const guarantee = "A closing never costs the next window"
	if w.wish() != shouldRun || !w.canAct() || w.machine() == nil || w.isMachinePaused() {
		return
	}

	if w.isTerminating() {
		w.require(!w.isDrainBlocked() || w.witness.isExceptionalRemoval, guarantee, "the Machine is terminating, and a budget blocks its drain")
		return
	}
	w.require(w.node() == nil || w.isNodeUnknown() || !w.hasDrainCordon(), guarantee, "the Node keeps the cordon of a cancelled drain")
	w.require(w.machine().Annotations[clusterv1.ExcludeNodeDrainingAnnotation] != afterOwnDrain, guarantee, "the next drain would be skipped")
}

const afterOwnDrain, drainStart = "5spot-drained", "5spot.finos.org/shutdown-since.drain-start"

func (w *world) checkCordonEnds() {
	if w.wish() == shouldStay && w.canAct() && w.node() != nil && w.isNodeManaged() {
		w.require(!w.hasDrainCordon(), "It converges", "the Node keeps the cordon of a cancelled drain")
	}
}

// runDrainExample runs steps at 00:50, in a Cluster with and in one without a control plane. The window closes at 01:00, a
// PodDisruptionBudget protects the Pod, and the drain times out after 10 minutes.
func runDrainExample(t *testing.T, steps func(Gomega, *world)) {
	for _, kind := range []clusterKind{withControlPlane, withoutControlPlane} {
		synctest.Test(t, func(t *testing.T) {
			w := newWorldIn(kind, v1alpha1.ScheduledMachineSpec{Schedule: everyOtherHour("even"), GracefulShutdownTimeout: "0s", NodeDrainTimeout: "10m"})
			w.budgetBlocks = true
			w.run(50 * time.Minute)
			steps(NewWithT(t), w)
		})
	}
}

func (w *world) closeWindow() { w.run(10 * time.Minute) }

// expectTimeoutIn checks that the protected Pod is deleted at the timeout, and its Machine when the Pod has stopped.
func (w *world) expectTimeoutIn(g Gomega, remaining time.Duration) {
	w.run(remaining - time.Second)
	g.Expect(get[corev1.Pod](w.workload).DeletionTimestamp).To(BeNil())
	w.run(3 * time.Second)
	g.Expect(get[corev1.Pod](w.workload).DeletionTimestamp).NotTo(BeNil())

	w.run(podGracePeriod - 3*time.Second)
	g.Expect(w.machine()).NotTo(BeNil())
	w.run(3 * time.Second)
	g.Expect(w.machine()).To(BeNil())
}

func (w *world) setKillSwitch() {
	edit(w.management, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.KillSwitch = true })
}

func TestStartDoesNotCancelARemovalWhileTheNodeRequestsAReclaim(t *testing.T) {
	runDrainExample(t, func(g Gomega, w *world) {
		edit(w.management, func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.KillIfCommands = []string{"game"}
			sm.Spec.GracefulShutdownTimeout = "5m"
		})
		w.rejectsDeletions = true
		w.budgetBlocks = false
		edit(w.workload, func(n *corev1.Node) {
			metav1.SetMetaDataAnnotation(&n.ObjectMeta, "5spot.finos.org/reclaim-requested", "true")
		})
		w.run(20 * time.Minute)
		for _, state := range []v1alpha1.OverrideState{v1alpha1.OverrideStarted, v1alpha1.OverrideStopped} {
			w.overrideForAnHour("worker.scheduledmachine", state)
			w.run(3 * time.Second)
			g.Expect(w.isReclaimed()).To(BeTrue())
		}
	})
}

func TestManagerEvictsAPodWhenItsBudgetAllowsAndThenDeletesTheMachine(t *testing.T) {
	for name, remove := range map[string]func(*world){
		"the window closes": (*world).closeWindow,
		"killSwitch is set": (*world).setKillSwitch,
		"a user stops it":   func(w *world) { w.overrideForAnHour("worker.scheduledmachine", v1alpha1.OverrideStopped) },
		"the Machine was restored without its nodeRef": func(w *world) {
			w.disconnected = true
			w.restore(managementKinds, time.Minute)
			w.setKillSwitch()
		},
	} {
		t.Run(name, func(t *testing.T) {
			runDrainExample(t, func(g Gomega, w *world) {
				remove(w)
				w.run(5 * time.Minute)
				g.Expect(w.node().Spec.Unschedulable).To(BeTrue())
				g.Expect(w.isTerminating()).To(BeFalse())
				g.Expect(conditions.GetMessage(w.sm(), v1alpha1.MachineReadyCondition)).To(
					MatchRegexp(`(?s)the manager is draining the Node \(started .*, times out .*Pod jobs/build: cannot evict pod`))

				w.budgetBlocks = false
				w.run(podGracePeriod + 21*time.Second)
				g.Expect(w.machine()).To(BeNil())
			})
		})
	}
}

func TestDrainTimeoutOutlastsARestart(t *testing.T) {
	runDrainExample(t, func(g Gomega, w *world) {
		w.closeWindow()
		w.run(5 * time.Minute)
		w.startManager()
		w.expectTimeoutIn(g, 5*time.Minute)
	})
}

func TestDrainUsesATimeoutThatWasRaisedWhileTheManagerWasDown(t *testing.T) {
	runDrainExample(t, func(g Gomega, w *world) {
		w.closeWindow()
		w.managerDown = true
		edit(w.management, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.NodeDrainTimeout = "40m" })
		w.run(15 * time.Minute)
		w.startManager()
		w.expectTimeoutIn(g, 25*time.Minute)
	})
}

func TestDrainIgnoresTheTimeoutOfAnOverrideThatIsOnlyInTheCache(t *testing.T) {
	runDrainExample(t, func(g Gomega, w *world) {
		w.closeWindow()
		w.overrideForAnHour("worker.scheduledmachine", v1alpha1.OverrideStopped)
		edit(w.management, func(o *v1alpha1.ScheduleOverride) { o.Spec.NodeDrainTimeout = "1m" })
		w.workload.admit = func(verb, kind string) error {
			if verb == "delete" { // The next attempt repeats the deletion.
				return apierrors.NewServiceUnavailable("overloaded")
			}
			return w.admit(verb, kind)
		}
		w.run(65 * time.Second)

		w.freeze()
		w.workload.admit = w.admit
		w.management.remove("ScheduleOverride")
		w.run(15 * time.Second)
		w.thaw()
		w.run(time.Minute)
		g.Expect(get[corev1.Pod](w.workload)).To(HaveField("DeletionTimestamp", BeNil()))
	})
}

func TestLossOfADeletedPodOutlastsARestartAndAPause(t *testing.T) {
	for name, interrupt := range map[string]func(*world){
		"a restart": (*world).startManager,
		"a pause": func(w *world) {
			edit(w.management, func(c *clusterv1.Cluster) { c.Spec.Paused = new(true) })
			w.run(2 * time.Minute)
			edit(w.management, func(c *clusterv1.Cluster) { c.Spec.Paused = nil })
		},
	} {
		t.Run(name, func(t *testing.T) {
			runDrainExample(t, func(g Gomega, w *world) {
				w.closeWindow()
				w.run(10*time.Minute + 30*time.Second)
				g.Expect(conditions.GetMessage(w.sm(), v1alpha1.MachineReadyCondition)).To(ContainSubstring("times out 2000-01-01T01:11:00Z"))

				interrupt(w)
				g.Expect(w.verdictAfter(time.Minute)).To(MatchRegexp(hasLostPods + `Still running \(1\): jobs/build`))
				g.Expect(w.machine()).To(BeNil())
			})
		})
	}
}

func TestLossOfAVolumeIsAddedToThatOfADeletedPod(t *testing.T) {
	runDrainExample(t, func(g Gomega, w *world) {
		w.toggleVolume()
		w.closeWindow()
		g.Expect(w.verdictAfter(11 * time.Minute)).To(MatchRegexp(hasLostPods + "jobs/build"))
		g.Expect(w.verdictAfter(30 * time.Minute)).To(MatchRegexp("^Warning/VolumeDetachTimedOut: .*jobs/build.*Still attached: data"))
	})
}

func TestDrainStartsAgainAfterAnInterruption(t *testing.T) {
	for name, interrupt := range map[string]func(*world){
		"a pause of the Cluster": func(w *world) {
			edit(w.management, func(c *clusterv1.Cluster) { c.Spec.Paused = new(true) })
			w.run(20 * time.Minute)
			edit(w.management, func(c *clusterv1.Cluster) { c.Spec.Paused = nil })
		},
		"a restore": func(w *world) { w.restore(managementKinds, 20*time.Minute) },
		"a restore with killSwitch": func(w *world) {
			w.setKillSwitch()
			w.restore(managementKinds, 20*time.Minute)
		},
		"a window that the manager missed": func(w *world) {
			w.managerDown = true
			w.run(2 * time.Hour)
			w.startManager()
		},
	} {
		t.Run(name, func(t *testing.T) {
			runDrainExample(t, func(g Gomega, w *world) {
				w.closeWindow()
				w.run(5 * time.Minute)
				interrupt(w)
				w.expectTimeoutIn(g, 10*time.Minute)
			})
		})
	}
}

func TestCancelledDrainRemovesOnlyItsOwnCordon(t *testing.T) {
	for name, wasCordoned := range map[string]bool{"the manager cordoned the Node": false, "an administrator cordoned the Node": true} {
		t.Run(name, func(t *testing.T) {
			runDrainExample(t, func(g Gomega, w *world) {
				edit(w.workload, func(n *corev1.Node) { n.Spec.Unschedulable = wasCordoned })
				w.run(time.Second)
				before := w.machine()
				w.closeWindow()
				w.run(time.Minute)
				g.Expect(w.node().Spec.Unschedulable).To(BeTrue())

				w.overrideForAnHour("worker.scheduledmachine", v1alpha1.OverrideStarted)
				w.run(30 * time.Minute)
				g.Expect(w.machine()).To(And(HaveField("UID", before.UID), HaveField("Annotations", before.Annotations)))
				g.Expect(w.node().Spec.Unschedulable).To(Equal(wasCordoned))
				g.Expect(conditions.Has(w.sm(), v1alpha1.NodeCordonedCondition)).To(Equal(wasCordoned))
			})
		})
	}
}

// orphan deletes the ScheduledMachine with --cascade=orphan.
func (w *world) orphan() {
	edit(w.management, func(sm *v1alpha1.ScheduledMachine) {
		sm.DeletionTimestamp = new(metav1.Now())
		sm.Finalizers = append(sm.Finalizers, metav1.FinalizerOrphanDependents)
	})
}

func TestOrphaningRemovesOnlyTheCordonOfTheManagersDrain(t *testing.T) {
	for name, wasCordoned := range map[string]bool{"the manager cordoned the Node": false, "an administrator cordoned the Node": true} {
		t.Run(name, func(t *testing.T) {
			runDrainExample(t, func(g Gomega, w *world) {
				edit(w.workload, func(n *corev1.Node) { n.Spec.Unschedulable = wasCordoned })
				w.closeWindow()
				w.run(time.Minute)
				w.orphan()
				w.run(time.Second)
				g.Expect(w.sm().Finalizers).To(ConsistOf(metav1.FinalizerOrphanDependents))
				g.Expect(w.isTerminating()).To(BeFalse())
				g.Expect(w.node().Spec.Unschedulable).To(Equal(wasCordoned))
			})
		})
	}
}

func TestOrphaningRetriesAFailedUncordon(t *testing.T) {
	runDrainExample(t, func(g Gomega, w *world) {
		w.closeWindow()
		w.run(time.Minute)
		w.orphan()
		w.writesUntilFailure = 1
		w.run(time.Minute)
		g.Expect(w.sm().Finalizers).To(ConsistOf(metav1.FinalizerOrphanDependents))
		g.Expect(w.node().Spec.Unschedulable).To(BeFalse())
	})
}

func TestOrphaningDoesNotWaitForANodeThatCannotBeChanged(t *testing.T) {
	runDrainExample(t, func(g Gomega, w *world) {
		w.closeWindow()
		w.run(time.Minute)
		w.workload.admit = func(string, string) error { return apierrors.NewServiceUnavailable("overloaded") }
		w.orphan()
		w.run(time.Second)
		g.Expect(w.sm().Finalizers).To(ConsistOf(metav1.FinalizerOrphanDependents))

		w.workload.admit = w.admit
		w.run(time.Minute)
		g.Expect(w.node().Spec.Unschedulable).To(BeFalse())
		g.Expect(w.isTerminating()).To(BeFalse())
	})
}

func TestReclaimEndsTheManagersDrain(t *testing.T) {
	runDrainExample(t, func(g Gomega, w *world) {
		w.closeWindow()
		w.run(time.Minute)
		w.overrideForAnHour("worker.scheduledmachine", v1alpha1.OverrideReclaimed)
		w.run(time.Second)
		g.Expect(w.machine() == nil || w.isTerminating()).To(BeTrue())
	})
}

func TestManagerWaitsForVolumesUntilTheirOwnTimeout(t *testing.T) {
	runDrainExample(t, func(g Gomega, w *world) {
		w.toggleVolume()
		w.closeWindow()
		w.run(40*time.Minute - time.Second)
		g.Expect(conditions.GetMessage(w.sm(), v1alpha1.MachineReadyCondition)).To(MatchRegexp(`(?s)times out \S+T01:40:00Z.*Still attached: data`))
		w.run(2 * time.Second)
		g.Expect(w.machine()).To(BeNil())
	})
}

func TestPodIsEvictedAndGetsItsGracePeriodAfterTheDrainTimeout(t *testing.T) {
	for name, delay := range map[string]func(*world){
		"the cluster was unreachable": func(w *world) {
			w.workload.admit = func(string, string) error { return errors.New("connection refused") }
			w.closeWindow()
			w.run(15 * time.Minute)
			w.workload.admit = w.admit
		},
		"a budget blocked a job while a volume was attached": func(w *world) {
			edit(w.workload, func(pod *corev1.Pod) { pod.Spec.RestartPolicy = corev1.RestartPolicyNever })
			w.toggleVolume()
			w.closeWindow()
			w.run(15 * time.Minute)
		},
		"the first eviction after a restart failed": func(w *world) {
			w.closeWindow()
			w.managerDown = true
			w.run(15 * time.Minute)
			w.startManager()
			w.writesUntilFailure = 1
		},
		"the manager was down": func(w *world) {
			w.closeWindow()
			w.managerDown = true
			w.run(45 * time.Minute)
			w.startManager()
		},
	} {
		t.Run(name, func(t *testing.T) {
			runDrainExample(t, func(g Gomega, w *world) {
				delay(w)
				w.budgetBlocks = false
				w.run(podGracePeriod - time.Second)
				g.Expect(w.machine()).NotTo(BeNil())
				g.Expect(get[corev1.Pod](w.workload).DeletionTimestamp).NotTo(BeNil())

				edit(w.workload, func(n *corev1.Node) { n.Status.VolumesAttached = nil })
				w.run(21 * time.Second)
				g.Expect(w.machine()).To(BeNil())
			})
		})
	}
}

// startHostWithoutANode runs until 02:50, when the Machine of the next window has a host that has not joined.
func (w *world) startHostWithoutANode() {
	w.hostsFail = true
	w.run(2 * time.Hour)
	edit(w.management, func(m *clusterv1.Machine) { m.Spec.ProviderID = "host://1" })
}

func TestNodeThatJoinsDuringADelayedDeletionGetsAFullDrain(t *testing.T) {
	runDrainExample(t, func(g Gomega, w *world) {
		w.startHostWithoutANode()
		w.rejectsDeletions = true
		w.closeWindow()
		w.run(20*time.Minute + time.Second)
		w.hostsFail = false
		w.rejectsDeletions = false
		w.run(time.Minute)
		g.Expect(w.node().Spec.Unschedulable).To(BeTrue())
		w.expectTimeoutIn(g, 9*time.Minute)
	})
}

func TestDrainLogsOnlyAChangeByDefault(t *testing.T) {
	runDrainExample(t, func(g Gomega, w *world) {
		w.closeWindow()
		var lines []string
		w.logger = funcr.New(func(_, line string) { lines = append(lines, line) }, funcr.Options{Verbosity: 2})
		w.run(5 * time.Minute)
		w.budgetBlocks = false
		w.run(podGracePeriod)
		g.Expect(lines).To(ConsistOf(ContainSubstring("Pod jobs/build: deletionTimestamp set"), MatchRegexp("Evicted Pods that lose work.*jobs/build")))
	})
}

func TestIdleWaitEndsAtOnceOnlyIfTheHostHasNotJoined(t *testing.T) {
	for name, joins := range map[string]bool{"the host never joined": false, "Cluster API has not found the Node after a restore": true} {
		t.Run(name, func(t *testing.T) {
			runDrainExample(t, func(g Gomega, w *world) {
				if joins {
					w.disconnected = true
					w.restore(managementKinds, time.Minute)
				} else {
					w.startHostWithoutANode()
				}
				edit(w.management, func(sm *v1alpha1.ScheduledMachine) {
					sm.Spec.ShutdownWhenIdle = true
					sm.Spec.GracefulShutdownTimeout = "45m"
				})
				w.budgetBlocks = false
				w.closeWindow()
				g.Expect(w.machine() != nil).To(Equal(joins))
			})
		})
	}
}

func TestStopWithADrainTimeoutGivesUpOnlyOneDrain(t *testing.T) {
	runDrainExample(t, func(g Gomega, w *world) {
		edit(w.management, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.NodeDrainTimeout = "" })
		w.closeWindow()
		w.run(time.Second)
		g.Expect(w.sm().Status.Verdict.Message).To(ContainSubstring("kubectl 5spot stop scheduledmachine/worker -n team --drain-timeout 1m"))

		w.overrideForAnHour("worker.scheduledmachine", v1alpha1.OverrideStopped)
		edit(w.management, func(o *v1alpha1.ScheduleOverride) { o.Spec.NodeDrainTimeout = "1m" })
		w.expectTimeoutIn(g, 59*time.Second)
		g.Expect(w.sm().Status.LastFailedWindow.Message).To(ContainSubstring("jobs/build"))

		w.run(2*time.Hour + 30*time.Minute)
		g.Expect(w.hasDrainCordon()).To(BeTrue(), "the next drain has no limit again")
	})
}

func TestFailedDeletionLeavesNoSkipOnAMachineThatStays(t *testing.T) {
	for name, keep := range map[string]func(*world){
		"the window opens": func(w *world) { w.run(time.Hour) },
		"the ScheduledMachine is deleted with --cascade=orphan": func(w *world) {
			edit(w.management, func(sm *v1alpha1.ScheduledMachine) {
				sm.DeletionTimestamp = new(metav1.Now())
				sm.Finalizers = append(sm.Finalizers, metav1.FinalizerOrphanDependents)
			})
		},
	} {
		t.Run(name, func(t *testing.T) {
			runDrainExample(t, func(g Gomega, w *world) {
				w.budgetBlocks, w.rejectsDeletions = false, true
				w.closeWindow()
				w.run(5 * time.Minute)
				g.Expect(w.machine().Annotations).To(ContainElement(afterOwnDrain))

				keep(w)
				w.run(time.Minute)
				g.Expect(w.machine().Annotations).NotTo(ContainElement(afterOwnDrain))
				g.Expect(w.node().Spec.Unschedulable).To(BeFalse())
			})
		})
	}
}
