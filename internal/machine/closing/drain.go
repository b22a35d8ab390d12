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

// Package closing drains the Node of a Machine and waits for its volumes, before the Machine is deleted. Unlike Cluster API's
// drain of a terminating Machine, this one can be cancelled when a window opens. [handover.ClusterAPI.WhoDrains] has the exceptions.
//
// A deletion hook would be no alternative: it also follows the deletion, and blocks it if no manager runs.
//
// The package writes no Node. It evicts nothing until controllers/nodes has cordoned the Node.
//
// The package evicts Pods with Cluster API's own drain package, so the same labels and MachineDrainRules apply. No call
// waits for a Pod: each makes one attempt, and reports what remains.
//
// Unlike Cluster API, the package deletes the Pods that outlast the timeout of a drain, so that they can stop cleanly.
package closing

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/noderefutil"
	capidrain "sigs.k8s.io/cluster-api/core/reconcilers/machine/drain"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/nodepods"
)

// PollInterval is the longest interval between two attempts.
const PollInterval = 10 * time.Second

// maxEvictionReportBytes leaves half of a message for the volumes, however long the refusals of evictions are.
const maxEvictionReportBytes = 2048

// Drainer drains the Nodes of ScheduledMachines and pools. It is safe for concurrent use with different Machines.
type Drainer struct {
	// Nodes limits how many workers each workload cluster can occupy.
	Nodes *workload.Nodes
	// ClusterAPI also lists the MachineDrainRules.
	handover.ClusterAPI

	reads   SharedReads
	rounds  memo.Expiring[drainKey, *round]
	watches memo.Reads[client.ObjectKey, *departures]
}

// DrainReport is the result of one attempt.
type DrainReport struct {
	// IsOver is true if the Machine may be deleted now: nothing remains, the timeouts have expired, or IsLeftToClusterAPI is true.
	IsOver, IsLeftToClusterAPI bool
	// Handover is the message of an Event. It is set if the drain is left to Cluster API because the manager has failed.
	Handover string
	// LostWork is the message of an Event. It names the Pods that have lost work through the evictions of this attempt, if any.
	LostWork string
	// Progress must be stored on the Machine.
	Progress shutdown.Drain
	// TimesOut is the end of the timeout that is running, or zero.
	TimesOut time.Time
	// Loss describes the Pods and volumes that have outlasted the timeouts. It is zero unless IsOver is true.
	Loss shutdown.Loss
	// Postponed is true if no attempt was made although the cluster is healthy, for example while the manager connects.
	Postponed bool
	// Obstacle names the remaining Pods or volumes, or explains why they are unknown.
	Obstacle string
	// IsRefused is true if a disruption budget, a webhook or an admission policy has refused an eviction.
	IsRefused bool
	// RetryAfter is the delay before the next attempt.
	RetryAfter time.Duration
}

// EmitLostWork emits the Event about the Pods that have lost work, if there are any.
func (r DrainReport) EmitLostWork(recorder record.EventRecorder, owner runtime.Object) {
	if r.LostWork != "" {
		recorder.Event(owner, corev1.EventTypeNormal, v1alpha1.PodsLostWorkEvent, r.LostWork)
	}
}

// findings are what an attempt has found on the Node.
type findings struct {
	DrainReport
	// podsAreGone and volumesAreDetached are false if the attempt could not find that out.
	podsAreGone, volumesAreDetached bool
	running                         Running
	hasVolumes                      bool
	// unevictable holds the Pods that are next in the drain order, and whose eviction is refused or keeps failing. awaited
	// holds those that are next, and that the drain never evicts.
	unevictable, awaited []*corev1.Pod
	// podReport is the part of Obstacle that is about Pods.
	podReport string
	deletions deletions
	// nodeCreated is zero if the Node is missing or could not be read.
	nodeCreated       time.Time
	isNodeUnreachable bool
	// isFollowed is true if a watch will trigger the next attempt.
	isFollowed bool
}

// obstacle is an error whose own text is reported.
type obstacle struct{ error }

// visit holds the objects of one attempt.
type visit struct {
	cluster *clusterv1.Cluster
	machine *clusterv1.Machine
	node    *corev1.Node
	remote  client.Client
	// watcher is nil if the client cannot watch.
	watcher client.WithWatch
	sender  eviction.Client
	helper  *capidrain.Helper
	// hasOrder is true if a MachineDrainRule may put one Pod before another.
	hasOrder bool

	query  nodepods.Query
	lister *nodepods.Lister
	// pods is nil until they have been read.
	pods *corev1.PodList
}

// Skips specifies the parts of a drain from which a Machine is excluded. They count as done.
type Skips struct {
	Pods, Volumes bool
}

// SkipsOf reads Cluster API's annotations, except for those that the manager sets after its own drain, and those with
// one of the ignored values.
func SkipsOf(machine *clusterv1.Machine, ignored ...string) Skips {
	isExcludedBy := func(annotation string) bool {
		by, isSet := machine.Annotations[annotation]
		return isSet && by != shutdown.AfterOwnDrain && !slices.Contains(ignored, by)
	}
	return Skips{Pods: isExcludedBy(clusterv1.ExcludeNodeDrainingAnnotation), Volumes: isExcludedBy(clusterv1.ExcludeWaitForNodeVolumeDetachAnnotation)}
}

// DrainRequest describes one attempt. The start of the drain must be stored on the Machine, because that requests the cordon.
type DrainRequest struct {
	Cluster  *clusterv1.Cluster
	Machine  *clusterv1.Machine
	Skips    Skips
	Timeouts shutdown.Timeouts
	// Now is the real time.
	Now time.Time
	// Confirm asks the owner whether the drain is still due, in each attempt that finds Pods. withoutCache is true before the
	// first eviction of a drain, after a restart of the manager, and before deletions.
	Confirm func(withoutCache bool) (bool, error)
}

// Drain evicts the Pods that are next in the drain order from a cordoned Node, and checks the volumes. Only an
// attempt ends a drain, so Pods are evicted even if the manager was down until the timeout.
func (d *Drainer) Drain(ctx context.Context, r DrainRequest) DrainReport {
	removal := handover.RemovalOf(r.Cluster, r.Machine)
	leftToClusterAPI := DrainReport{IsOver: true, IsLeftToClusterAPI: true, Progress: shutdown.DrainOf(r.Machine)}
	switch d.WhoDrains(ctx, removal) {
	case handover.ByClusterAPI:
		return leftToClusterAPI
	case handover.AfterNodeLookup:
		obstacle := "Cluster API has not found the Node yet, and would skip the pre-drain hook and the drain: check the connection to Cluster " + r.Cluster.Name
		return r.judge(findings{DrainReport: DrainReport{Obstacle: obstacle, RetryAfter: PollInterval}})
	}

	memory := d.roundOf(r.Machine)
	if d.awaitsCordon(r, memory) {
		return r.judge(findings{DrainReport: DrainReport{Postponed: true, RetryAfter: time.Second}})
	}

	found, result := d.examine(ctx, r)
	report := r.judge(found)
	report.LostWork = memory.reportLostWork(ctx, r.Machine)
	leftToClusterAPI.LostWork = report.LostWork
	if report.Postponed {
		return report
	}

	if result.Outcome == workload.Done && !report.IsOver {
		report.RetryAfter = r.retryAfter(found, report.Progress, memory)
	}

	shutOutSince := memory.noteAccess(d.isShutOut(r.Cluster, result), r.Now)
	endsWithoutDrain := report.IsOver && result.Failed() && report.Progress.Stop.Deadline.IsZero()
	removal.IsCutOff = isCutOff(r.Cluster, shutOutSince, r.Now, endsWithoutDrain)
	if removal.IsCutOff && d.WhoDrains(ctx, removal) == handover.ByClusterAPI {
		leftToClusterAPI.Handover = describeHandover(r.Machine, report.Obstacle)
		return leftToClusterAPI
	}
	return report
}

// retryAfter returns the delay after a successful attempt that has not ended the drain.
func (r DrainRequest) retryAfter(found findings, progress shutdown.Drain, memory *round) time.Duration {
	delay := memory.nextDelay(len(found.running.Names), r.Now)
	switch {
	case len(found.deletions.givenUp) > 0 || found.deletions.accepted > 0:
		return time.Second
	case found.isFollowed:
		delay = PollInterval
	}

	next := r.Timeouts.Deadline(progress)
	if lastCall := progress.Stop.Deadline.Add(-lastCallLead); lastCall.After(r.Now) {
		next = lastCall
	}
	if next.IsZero() {
		return delay
	}
	return min(delay, max(next.Sub(r.Now), time.Second))
}

// examine sends the requests of one attempt to the workload cluster.
func (d *Drainer) examine(ctx context.Context, r DrainRequest) (findings, workload.Result) {
	found := findings{podsAreGone: r.Skips.Pods, volumesAreDetached: r.Skips.Volumes}
	log := ctrl.LoggerFrom(ctx) // The logger of an attempt is quiet.
	result := d.attempt(ctx, d.Nodes.DoUnhurried, r.Cluster, r.Machine, func(ctx context.Context, v visit) error {
		found.nodeCreated = v.node.CreationTimestamp.Time
		found.isNodeUnreachable = noderefutil.IsNodeUnreachable(v.node)
		if !r.Skips.Pods {
			if err := d.evictPods(ctx, r, &v, &found); err != nil {
				return err
			}
		}

		var volumesErr error
		if !r.Skips.Volumes {
			volumesErr = v.checkVolumes(ctx, &found)
		}
		return cmp.Or(r.deleteOverduePods(ctx, log, v, &found), volumesErr)
	})

	found.DrainReport = found.after(result)
	return found, result
}

func (v visit) checkVolumes(ctx context.Context, found *findings) error {
	attached, err := v.describeAttachedVolumes(ctx)
	found.volumesAreDetached = attached == "" && err == nil
	found.hasVolumes = attached != ""
	found.addObstacle(attached)
	return err
}

func (d *Drainer) evictPods(ctx context.Context, r DrainRequest, v *visit, found *findings) error {
	progress := shutdown.DrainOf(v.machine)
	memory := d.roundOf(v.machine)
	if !progress.Cordon().IsOn(v.node) {
		memory.cordonedSince = time.Time{}
		return obstacle{fmt.Errorf("no Pod is evicted until the manager has cordoned Node %s", v.node.Name)}
	}

	pods, err := v.readWork(ctx, memory, r.hasTimedOut(*found))
	if err != nil {
		return err
	}
	if len(pods.Pods()) > 0 {
		if err := memory.confirm(r); err != nil {
			return err
		}
	}

	found.running = v.running(ctx, pods.PodDeleteList)
	result := d.requestEvictions(ctx, *v, pods.PodDeleteList)
	if !pods.isCurrent { // A list that still has a deleted Pod can also lack a new one, so the drain waits for a later list.
		result.PodsDeletionTimestampSet = append(result.PodsDeletionTimestampSet, result.PodsNotFound...)
	}
	if pods.onlyReturned { // Their replacements would return too, so the drain ends as soon as their evictions are accepted.
		result.PodsDeletionTimestampSet = nil
	}

	found.podsAreGone = result.DrainCompleted()
	found.awaited = result.PodsToWaitCompletedNow
	found.unevictable = memory.unevictable(pods.Pods())
	found.IsRefused = slices.ContainsFunc(slices.Collect(maps.Values(memory.failures)), isRefusal)

	// Nothing announces that a budget allows the next eviction, or that the Pod of an unreachable Node may be skipped.
	waitsOnlyForStops := slices.ContainsFunc(result.PodsDeletionTimestampSet, isInGracePeriod) && len(memory.failures) == 0 && !found.isNodeUnreachable
	found.isFollowed = waitsOnlyForStops && d.follow(ctx, *v, result.PodsDeletionTimestampSet)

	found.podReport = status.Shorten(result.ConditionMessage(metav1.NewTime(progress.Started)), maxEvictionReportBytes)
	found.addObstacle(found.podReport)
	return nil
}

// isInGracePeriod reports whether an evicted Pod still has time to stop. Its deletionTimestamp is the end of that time,
// and is missing if this attempt has evicted it. The kubelet gets one more interval to remove the Pod.
func isInGracePeriod(pod *corev1.Pod) bool {
	return pod.DeletionTimestamp == nil || time.Since(pod.DeletionTimestamp.Time) < PollInterval && !awaitsOnlyFinalizers(pod)
}

// runner is [workload.Nodes.DoUnhurried] or [workload.Nodes.DoAtOnce].
type runner func(context.Context, ctrl.Request, *clusterv1.Cluster, func(context.Context) error) workload.Result

// attempt calls step with the Machine's Node, if there is one.
func (d *Drainer) attempt(ctx context.Context, run runner, cluster *clusterv1.Cluster, machine *clusterv1.Machine, step func(context.Context, visit) error) workload.Result {
	ctx = quiet(ctx)
	rules, err := d.reads.drainRules(ctx, d.APIReader, machine.Namespace)
	if err != nil {
		return workload.Result{Outcome: workload.Waiting, Err: err}
	}

	key := client.ObjectKeyFromObject(cluster)
	return run(ctx, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(machine)}, cluster, func(ctx context.Context) error {
		return d.Nodes.Clusters.Do(ctx, key, func(live client.Client) error {
			node, err := d.readNode(ctx, live, machine)
			if node == nil {
				return err
			}

			v := d.reads.newVisit(rules, live, cluster, machine, node)
			v.watcher, _ = live.(client.WithWatch)
			if v.sender, err = eviction.NewClient(ctx, d.Nodes.Clusters, key); err != nil {
				return err
			}
			return step(ctx, v)
		})
	})
}

// quiet hides what Cluster API's package logs in each attempt. The manager's default level is 2.
func quiet(ctx context.Context) context.Context {
	return ctrl.LoggerInto(ctx, ctrl.LoggerFrom(ctx).V(4))
}

// readNode reads the Machine's Node from the API server, because the cache omits its volumes. It returns nil if there is none.
func (d *Drainer) readNode(ctx context.Context, live client.Client, machine *clusterv1.Machine) (*corev1.Node, error) {
	name := machine.Status.NodeRef.Name
	if name == "" {
		match, err := d.Nodes.Find(machine)
		if match.Link < capi.Likely {
			return nil, err
		}
		name = match.Node.Name
	}
	return object.Find[corev1.Node](ctx, live, client.ObjectKey{Name: name})
}

// after completes a report with the result of its attempt.
func (r DrainReport) after(result workload.Result) DrainReport {
	var known obstacle
	switch {
	case result.Outcome == workload.Done && r.Obstacle == "":
		return DrainReport{IsOver: true}
	case errors.Is(result.Err, errNoLongerDue):
		return DrainReport{Postponed: true, RetryAfter: time.Second}
	case errors.As(result.Err, &known):
		r.addObstacle(known.Error())
	case result.Outcome != workload.Waiting:
		r.addObstacle(result.Message)
	case result.Err != nil:
		r.addObstacle(result.Err.Error())
	default:
		return DrainReport{Postponed: true, RetryAfter: result.RetryAfter}
	}

	r.RetryAfter = PollInterval
	return r
}

func (r *DrainReport) addObstacle(text string) {
	r.Obstacle = status.Message(strings.TrimSpace(r.Obstacle + "\n" + text))
}

// newHelper configures the drain as Cluster API's Machine controller does. The Pods of an unreachable Node never
// finish terminating, so the drain does not wait for them.
func newHelper(rules, remote client.Client, node *corev1.Node) *capidrain.Helper {
	const gracePeriodOfThePod = -1
	if noderefutil.IsNodeUnreachable(node) {
		return &capidrain.Helper{Client: rules, RemoteClient: remote, GracePeriodSeconds: 1, SkipWaitForDeleteTimeoutSeconds: 1}
	}
	return &capidrain.Helper{Client: rules, RemoteClient: remote, GracePeriodSeconds: gracePeriodOfThePod}
}
