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
	"context"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/pages"
)

// webhookTimeout is how long a webhook may take to admit a Pod before it counts as down. Such a webhook would otherwise use
// up the time for all requests about a Node.
const webhookTimeout = 2 * time.Second

// reads holds the objects of a workload cluster that its starting Nodes share. Each method sends its request once, when a
// Node first needs the result.
type reads struct {
	clusters workload.Clusters
	cluster  client.ObjectKey
	// startedAt is no later than the first request.
	startedAt time.Time

	allDaemonSets  *result[[]appsv1.DaemonSet]
	waiting        map[bool]*result[[]corev1.Pod]
	nodesWithPod   map[types.UID]*result[sets.Set[string]]
	rejectedByHook map[types.UID]bool
}

type result[T any] struct {
	value T
	err   error
}

func newReads(clusters workload.Clusters, cluster client.ObjectKey, now time.Time) *reads {
	return &reads{
		clusters:       clusters,
		cluster:        cluster,
		startedAt:      now,
		waiting:        map[bool]*result[[]corev1.Pod]{},
		nodesWithPod:   map[types.UID]*result[sets.Set[string]]{},
		rejectedByHook: map[types.UID]bool{},
	}
}

func (r *reads) daemonSets(ctx context.Context) ([]appsv1.DaemonSet, error) {
	if r.allDaemonSets == nil {
		list := &appsv1.DaemonSetList{}
		err := r.clusters.Do(ctx, r.cluster, func(live client.Client) error { return live.List(ctx, list) })
		if err != nil {
			err = fmt.Errorf("listing DaemonSets: %w", err)
		}
		r.allDaemonSets = &result[[]appsv1.DaemonSet]{list.Items, err}
	}
	return r.allDaemonSets.value, r.allDaemonSets.err
}

// waitingPods returns the Pods without a Node that use the host network, or may be a cloud controller manager.
func (r *reads) waitingPods(ctx context.Context, onlyHostNetwork bool) ([]corev1.Pod, error) {
	if r.waiting[onlyHostNetwork] == nil {
		selector := client.MatchingFields{"spec.nodeName": "", "status.phase": string(corev1.PodPending)}
		if onlyHostNetwork {
			selector["spec.hostNetwork"] = "true"
		}

		read := &result[[]corev1.Pod]{}
		read.err = r.forEachPod(ctx, func(pod *corev1.Pod) {
			if pod.Spec.HostNetwork || toleratesCloudTaint(pod) {
				read.value = append(read.value, *pod)
			}
		}, selector)
		r.waiting[onlyHostNetwork] = read
	}
	return r.waiting[onlyHostNetwork].value, r.waiting[onlyHostNetwork].err
}

func toleratesCloudTaint(pod *corev1.Pod) bool {
	return gate.ToleratesAll(pod.Spec.Tolerations, []corev1.Taint{{Key: taints.CloudTaint, Value: "true", Effect: corev1.TaintEffectNoSchedule}})
}

// nodesWithPodOf returns the names of the Nodes to which a Pod of the DaemonSet is bound.
func (r *reads) nodesWithPodOf(ctx context.Context, ds *appsv1.DaemonSet) (sets.Set[string], error) {
	if r.nodesWithPod[ds.UID] == nil {
		selector, _ := metav1.LabelSelectorAsSelector(ds.Spec.Selector) // The API server has validated it.
		read := &result[sets.Set[string]]{value: sets.New[string]()}
		read.err = r.forEachPod(ctx, func(pod *corev1.Pod) {
			if metav1.IsControlledBy(pod, ds) && pod.DeletionTimestamp.IsZero() {
				read.value.Insert(pod.Spec.NodeName)
			}
		}, client.InNamespace(ds.Namespace), client.MatchingLabelsSelector{Selector: selector})
		r.nodesWithPod[ds.UID] = read
	}
	return r.nodesWithPod[ds.UID].value, r.nodesWithPod[ds.UID].err
}

func (r *reads) forEachPod(ctx context.Context, visit func(*corev1.Pod), options ...client.ListOption) error {
	return r.clusters.Do(ctx, r.cluster, func(live client.Client) error {
		for page, err := range pages.List[corev1.PodList](ctx, live, options...) {
			if err != nil {
				return fmt.Errorf("listing Pods: %w", err)
			}
			for i := range page.Items {
				visit(&page.Items[i])
			}
		}
		return nil
	})
}

// awaitsWebhook reports whether a webhook that does not answer rejects the DaemonSet's Pods. It creates such a Pod in a
// dry run, because only the API server knows which webhooks match it. Any other rejection, as by a quota, has another code.
func (r *reads) awaitsWebhook(ctx context.Context, ds *appsv1.DaemonSet) bool {
	isRejected, isKnown := r.rejectedByHook[ds.UID]
	if isKnown {
		return isRejected
	}

	pod := &corev1.Pod{ObjectMeta: *ds.Spec.Template.ObjectMeta.DeepCopy(), Spec: *ds.Spec.Template.Spec.DeepCopy()}
	pod.Namespace = ds.Namespace
	pod.GenerateName = ds.Name + "-"

	ctx, cancel := context.WithTimeout(ctx, webhookTimeout)
	defer cancel()
	err := r.clusters.Do(ctx, r.cluster, func(live client.Client) error { return live.Create(ctx, pod, client.DryRunAll) })

	r.rejectedByHook[ds.UID] = apierrors.IsInternalError(err) || workload.TimedOut(err)
	return r.rejectedByHook[ds.UID]
}
