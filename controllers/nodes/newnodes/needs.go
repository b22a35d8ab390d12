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

package newnodes

import (
	"cmp"
	"context"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// obstacles divides the taints of a starting Node.
type obstacles struct {
	node *corev1.Node
	// own holds the taints that give way: those of NodeGates, and the automatic hold and Aether's taint if the Node has or
	// should get them.
	own []corev1.Taint
	// others holds the remaining taints. They include those with which Kubernetes keeps Pods off the Node.
	others []corev1.Taint
}

func obstaclesOf(s situation) obstacles {
	o := obstacles{node: s.node}
	if s.wantsHold() {
		o.own = append(o.own, taints.AutomaticHold())
	}
	if s.aetherGivesWay {
		o.own = append(o.own, gate.Aether.Taint())
	}

	for _, t := range s.node.Spec.Taints {
		isOfAether := gate.Aether.Matches(t) && s.aetherGivesWay
		if isOfAether || taints.IsAutomaticHold(t) || gate.IsTaintOfNodeGate(s.node, t) {
			o.own = append(o.own, t)
		} else {
			o.others = append(o.others, t)
		}
	}
	return o
}

// keepOut reports whether the own taints keep out a Pod that can help the Node to start. Without a CNI, only a Pod on the
// host network can run. name identifies the Pod or its DaemonSet.
func (o obstacles) keepOut(name string, pod *corev1.PodSpec) bool {
	mayHelp := pod.HostNetwork || taints.HasCloudTaint(o.node)
	isAwaited := name == o.node.Annotations[v1alpha1.OpenForAnnotation] // The gates have removed their taints for it.
	return mayHelp && (isAwaited || !gate.ToleratesAll(pod.Tolerations, o.own))
}

// findNeeded names a DaemonSet or a Pod that a starting Node may need, and that its own taints keep out, or returns "".
// Nothing declares which Pods make a Node usable, but they tolerate Kubernetes' taints of a starting Node.
func (r *reads) findNeeded(ctx context.Context, o obstacles, tried attempts, now time.Time) (string, error) {
	if len(o.own) == 0 && !gate.IsOpen(o.node) {
		return "", nil
	}

	queued, stuck, err := r.findDaemonSets(ctx, o)
	if err != nil {
		return "", err
	}

	pods, err := r.findPods(ctx, o)
	return cmp.Or(queued, tried.firstDue(append(stuck, pods...), now)), err
}

// findDaemonSets is the part of [reads.findNeeded] for DaemonSets. Their Pod is made for the Node, so the Node stays open
// while that Pod is queued. A DaemonSet whose Pod was rejected, or does not fit, gets only attempts.
func (r *reads) findDaemonSets(ctx context.Context, o obstacles) (queued string, stuck []string, err error) {
	daemonSets, err := r.daemonSets(ctx)
	for i := range daemonSets {
		ds := &daemonSets[i]
		name := describe("DaemonSet", ds)
		if !o.keepOut(name, &ds.Spec.Template.Spec) || !gate.WouldRunWithTaints(ds, o.node, o.others) {
			continue
		}

		pods, err := r.podsOf(ctx, ds)
		switch {
		case err != nil:
			return "", nil, err
		case len(pods[o.node.Name]) > 0:
		case r.isStuck(ctx, ds, pods[""], o.node):
			stuck = append(stuck, name)
		default:
			queued = cmp.Or(queued, name)
		}
	}
	return queued, stuck, err
}

// isStuck reports whether the scheduler has refused a DaemonSet's Pod for a Node, or the API server would reject that Pod.
func (r *reads) isStuck(ctx context.Context, ds *appsv1.DaemonSet, waiting []corev1.Pod, node *corev1.Node) bool {
	for i := range waiting {
		if mayRunOn(&waiting[i], node) {
			return slices.ContainsFunc(waiting[i].Status.Conditions, func(c corev1.PodCondition) bool { return c.Type == corev1.PodScheduled })
		}
	}

	err := r.dryRun(ctx, ds)
	return err != nil && !workload.TimedOut(err)
}

func mayRunOn(pod *corev1.Pod, node *corev1.Node) bool {
	fits, _ := nodeaffinity.GetRequiredNodeAffinity(pod).Match(node) // An invalid term matches no Node.
	return fits
}

// findPods is the part of [reads.findNeeded] for the Pods that wait for any Node.
func (r *reads) findPods(ctx context.Context, o obstacles) (names []string, err error) {
	pods, err := r.waitingPods(ctx, !taints.HasCloudTaint(o.node))
	for i := range pods {
		pod := &pods[i]
		name := describe("Pod", pod)
		if !mayRunOn(pod, o.node) || !o.keepOut(name, &pod.Spec) || !gate.ToleratesAll(pod.Spec.Tolerations, o.others) {
			continue
		}

		isSpare, err := r.isSpare(ctx, pod)
		if err != nil {
			return nil, err
		}
		if !isSpare {
			names = append(names, name)
		}
	}
	return names, err
}

// findWebhook describes a webhook that is down, and that must admit the Pod of one of the agents. It returns "" if there is
// none. After a night without Nodes, the webhook's own Pod waits for a Node that would wait for the agent.
//
// A slow answer counts only if the agent's Pod is overdue, because a webhook that fails open admits it after a timeout.
func (r *reads) findWebhook(ctx context.Context, node *corev1.Node, agents []client.ObjectKey, isOverdue bool) (string, error) {
	if len(agents) == 0 {
		return "", nil
	}

	daemonSets, err := r.daemonSets(ctx)
	if err != nil {
		return "", err
	}

	for i := range daemonSets {
		ds := &daemonSets[i]
		if !slices.Contains(agents, client.ObjectKeyFromObject(ds)) {
			continue
		}

		pods, err := r.podsOf(ctx, ds)
		if err != nil {
			return "", err
		}
		if len(pods[node.Name]) > 0 {
			continue
		}

		// Any other rejection, as by a quota, has another code.
		err = r.dryRun(ctx, ds)
		if apierrors.IsInternalError(err) || (isOverdue && workload.TimedOut(err)) {
			return "the webhook that must admit the Pod of " + describe("DaemonSet", ds), nil
		}
	}
	return "", nil
}

// aetherGivesWay reports whether a Node waits for Aether's agent, and either is open or has a taint that an opening removes.
func (r *reads) aetherGivesWay(ctx context.Context, node *corev1.Node) (bool, error) {
	hasGuardsTaint := gate.Aether.TaintedByGate(node)
	isKeptOpen := gate.IsOpen(node) && !gate.Tainted(node)
	if !hasGuardsTaint && !isKeptOpen {
		return false, nil
	}

	daemonSets, err := r.daemonSets(ctx)
	i := slices.IndexFunc(daemonSets, func(ds appsv1.DaemonSet) bool { return client.ObjectKeyFromObject(&ds) == gate.AetherDaemonSet })
	if i < 0 {
		return false, err
	}

	// The end of an opening must not taint a Node that was in use before the installation. The guard decides about it.
	ds := &daemonSets[i]
	if isKeptOpen && node.CreationTimestamp.Before(&ds.CreationTimestamp) {
		return false, nil
	}

	pods, err := r.podsOf(ctx, ds)
	return gate.NeedsAetherTaint(ds, pods[node.Name], node), err
}

func describe(kind string, o client.Object) string {
	return kind + " " + client.ObjectKeyFromObject(o).String()
}
