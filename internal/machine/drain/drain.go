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

// Package drain drains the Node of a Machine and waits for its volumes, for Clusters in which Cluster API does neither.
//
// It evicts Pods with Cluster API's own drain package, so the same labels and MachineDrainRules apply. No call waits for
// a Pod: each makes one attempt, and reports what remains.
package drain

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/noderefutil"
	capidrain "sigs.k8s.io/cluster-api/core/reconcilers/machine/drain"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// PollInterval is the interval between two attempts. Pods and volumes are not watched.
const PollInterval = 10 * time.Second

// maxEvictionReportBytes leaves half of a message for the volumes, however long the refusals of evictions are.
const maxEvictionReportBytes = 2048

// Drainer drains the Nodes of ScheduledMachines and pools. It is safe for concurrent use with different Machines.
type Drainer struct {
	// Nodes limits how many workers each workload cluster can occupy.
	Nodes *workload.Nodes
	// APIReader lists the MachineDrainRules of the management cluster.
	APIReader client.Reader

	reads  sharedReads
	rounds memo.Expiring[drainKey, *round]
}

// Report is the result of one attempt.
type Report struct {
	// Done is true if no Pod or volume remains, or if the Node does not exist.
	Done bool
	// PodsAreGone and VolumesAreDetached are false if the attempt could not find that out.
	PodsAreGone, VolumesAreDetached bool
	// Running describes the Pods that the attempt has found.
	Running Running
	// HasVolumes is true if the attempt has found an attached volume.
	HasVolumes bool
	// IsEvicting is true if an evicted Pod is within its termination grace period, or if an eviction has failed without
	// being refused, and must be repeated.
	IsEvicting bool
	// NodeCreated is zero if the Node is missing or could not be read.
	NodeCreated time.Time
	// Postponed is true if no attempt was made although the cluster is healthy, for example while the manager connects.
	Postponed bool
	// Obstacle names the remaining Pods or volumes, or explains why they are unknown.
	Obstacle string
	// RetryAfter is the delay before the next attempt.
	RetryAfter time.Duration
}

// NeedsMoreTime reports whether the Machine should stay even after its drain timeout: a Pod is being evicted, or
// volumes may be attached. That includes a Node that could not be checked.
func (r Report) NeedsMoreTime() bool { return r.IsEvicting || !r.VolumesAreDetached }

// visit holds the objects of one attempt.
type visit struct {
	cluster *clusterv1.Cluster
	machine *clusterv1.Machine
	node    *corev1.Node
	remote  client.Client
	sender  eviction.Client
	helper  *capidrain.Helper
}

// Skips specifies the parts of a drain from which a Machine is excluded. They count as done.
type Skips struct {
	Pods, Volumes bool
}

// Drain cordons the Machine's Node, evicts the Pods that are next in the drain order, and checks the volumes.
func (d *Drainer) Drain(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine, skips Skips) Report {
	report := Report{PodsAreGone: skips.Pods, VolumesAreDetached: skips.Volumes}
	result := d.attempt(ctx, d.Nodes.Do, cluster, machine, func(attemptCtx context.Context, v visit) error {
		report.NodeCreated = v.node.CreationTimestamp.Time
		if !skips.Pods {
			if err := d.evictPods(attemptCtx, v, &report); err != nil {
				return err
			}
		}
		if skips.Volumes {
			return nil
		}

		// The volumes have their own timeout, because a webhook can make one eviction use up that of the attempt. Their
		// first request would then fail at once, and mark the whole cluster as unreachable.
		volumesCtx, cancel := context.WithTimeout(ctx, workload.RequestTimeout)
		defer cancel()
		return v.checkVolumes(volumesCtx, &report)
	})
	return report.after(result)
}

func (v visit) checkVolumes(ctx context.Context, report *Report) error {
	attached, err := v.describeAttachedVolumes(ctx)
	report.VolumesAreDetached = attached == "" && err == nil
	report.HasVolumes = attached != ""
	report.addObstacle(attached)
	return err
}

func (d *Drainer) evictPods(ctx context.Context, v visit, report *Report) error {
	progress := shutdown.DrainOf(v.machine)
	if err := progress.Cordon(ctx, v.remote, v.node); err != nil {
		return err
	}

	pods, err := v.listPods(ctx)
	if err != nil {
		return err
	}

	report.Running = v.running(ctx, pods) // The evictions come last, because they can use up the time of the attempt.
	result := d.requestEvictions(ctx, v, pods)
	report.PodsAreGone = result.DrainCompleted()
	report.IsEvicting = slices.ContainsFunc(result.PodsDeletionTimestampSet, isInGracePeriod)
	for failure := range result.PodsFailedEviction {
		if !refusal.MatchString(failure) {
			report.IsEvicting = true
		}
	}

	report.addObstacle(status.Shorten(result.ConditionMessage(metav1.NewTime(progress.Started)), maxEvictionReportBytes))
	return nil
}

// refusal matches the error of an eviction that a disruption budget, several budgets, a webhook or an admission policy
// has refused. Cluster API returns only the text of the API server's error.
var refusal = regexp.MustCompile(`violate the pod's disruption budget|more than one PodDisruptionBudget|denied (the )?request`)

// isInGracePeriod reports whether an evicted Pod still has time to stop. Its deletionTimestamp is the end of that time,
// and is missing if this attempt has evicted it. The kubelet gets one more interval to remove the Pod.
func isInGracePeriod(pod *corev1.Pod) bool {
	return pod.DeletionTimestamp == nil || time.Since(pod.DeletionTimestamp.Time) < PollInterval
}

// Uncordon removes the cordon that Drain has set. It leaves any other cordon in place.
func (d *Drainer) Uncordon(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine) Report {
	result := d.attempt(ctx, d.Nodes.Do, cluster, machine, func(ctx context.Context, v visit) error {
		if !shutdown.HasDrainCordon(v.node) {
			return nil
		}
		return shutdown.Uncordon(ctx, v.remote, v.node)
	})
	return Report{}.after(result)
}

// runner is [workload.Nodes.Do] or [workload.Nodes.DoAtOnce].
type runner func(context.Context, ctrl.Request, *clusterv1.Cluster, func(context.Context) error) workload.Result

// attempt calls step with the Machine's Node, if there is one.
func (d *Drainer) attempt(ctx context.Context, run runner, cluster *clusterv1.Cluster, machine *clusterv1.Machine, step func(context.Context, visit) error) workload.Result {
	ctx = ctrl.LoggerInto(ctx, ctrl.LoggerFrom(ctx).V(4)) // Cluster API's package logs each attempt. The manager's default level is 2.
	rules, err := d.reads.drainRules(ctx, d.APIReader, machine.Namespace)
	if err != nil {
		return workload.Result{Outcome: workload.Waiting, Err: err}
	}

	key := client.ObjectKeyFromObject(cluster)
	return run(ctx, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(machine)}, cluster, func(ctx context.Context) error {
		return d.Nodes.Clusters.Do(ctx, key, func(live client.Client) error {
			node, err := d.readNode(ctx, live, key, machine)
			if node == nil {
				return err
			}

			sender, err := eviction.NewClient(ctx, d.Nodes.Clusters, key)
			if err != nil {
				return err
			}

			remote := sharingClient{Client: live, cluster: key, reads: &d.reads}
			return step(ctx, visit{cluster: cluster, machine: machine, node: node, remote: remote, sender: sender, helper: newHelper(rules, remote, node)})
		})
	})
}

// after completes a report with the result of its attempt.
func (r Report) after(result workload.Result) Report {
	var unlisted unlistedPods
	switch {
	case result.Outcome == workload.Done && r.Obstacle == "":
		return Report{Done: true, PodsAreGone: true, VolumesAreDetached: true}
	case errors.As(result.Err, &unlisted):
		r.addObstacle(unlisted.Error())
	case result.Outcome != workload.Waiting:
		r.addObstacle(result.Message)
	case result.Err != nil:
		r.addObstacle(result.Err.Error())
	default:
		return Report{Postponed: true, RetryAfter: result.RetryAfter}
	}

	r.RetryAfter = PollInterval
	return r
}

func (r *Report) addObstacle(text string) {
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

// unlistedPods is a failure to classify the Pods of a reachable cluster, such as an invalid MachineDrainRule.
type unlistedPods struct{ error }

func (v visit) listPods(ctx context.Context) (*capidrain.PodDeleteList, error) {
	pods, err := v.helper.GetPodsForEviction(ctx, v.cluster, v.machine, v.node.Name)
	if err == nil || ctx.Err() != nil {
		return pods, err
	}

	var transport *url.Error
	var rejection apierrors.APIStatus
	isFailedRequest := errors.As(err, &transport) || errors.As(err, &rejection)
	if isFailedRequest {
		return pods, err
	}
	return nil, unlistedPods{err}
}

// readNode reads the Machine's Node from the API server, because the cache omits its volumes. It returns nil if there is none.
func (d *Drainer) readNode(ctx context.Context, live client.Client, cluster client.ObjectKey, machine *clusterv1.Machine) (*corev1.Node, error) {
	name, err := d.nodeName(cluster, machine)
	if name == "" {
		return nil, err
	}
	return object.Find[corev1.Node](ctx, live, client.ObjectKey{Name: name})
}

// FindsNoNode reports whether the Nodes of the Machine's Cluster are known, and none of them belongs to the Machine.
func (d *Drainer) FindsNoNode(machine *clusterv1.Machine) bool {
	name, err := d.nodeName(client.ObjectKey{Namespace: machine.Namespace, Name: machine.Spec.ClusterName}, machine)
	return name == "" && err == nil
}

// nodeName returns the name of the Machine's Node, or "". A Machine lacks its nodeRef after a restore, and Cluster API
// sets it late in a Cluster without a control plane, whose Nodes it does not watch.
func (d *Drainer) nodeName(cluster client.ObjectKey, machine *clusterv1.Machine) (string, error) {
	if machine.Status.NodeRef.IsDefined() || machine.Spec.ProviderID == "" {
		return machine.Status.NodeRef.Name, nil
	}

	candidates, known := d.Nodes.Lookup(cluster, []string{machine.Spec.ProviderID})
	if !known {
		return "", fmt.Errorf("the Nodes of Cluster %s cannot be read", cluster.Name)
	}

	candidates = slices.DeleteFunc(candidates, func(node corev1.Node) bool {
		owner := node.Annotations[clusterv1.MachineAnnotation]
		isOfOtherMachine := owner != "" && owner != machine.Name
		return node.Spec.ProviderID != machine.Spec.ProviderID || isOfOtherMachine
	})
	if len(candidates) == 0 {
		return "", nil
	}

	newest := slices.MaxFunc(candidates, func(a, b corev1.Node) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	return newest.Name, nil
}
