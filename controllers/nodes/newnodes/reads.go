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
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/replicas"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/pages"
)

const (
	// webhookTimeout limits a dry run. A webhook that hangs would otherwise delay the steps of all starting Nodes.
	webhookTimeout = 2 * time.Second
	// maxAdmission is the longest timeout of a webhook, plus the time to create and bind the Pod.
	maxAdmission = 35 * time.Second
)

// reads holds the objects of a workload cluster that its starting Nodes share. Each method sends its request once, when a
// Node first needs the result.
type reads struct {
	clusters workload.Clusters
	cluster  client.ObjectKey
	// startedAt is no later than the first request.
	startedAt time.Time

	allDaemonSets once[struct{}, []appsv1.DaemonSet]
	waiting       once[bool, []corev1.Pod]
	// These have the UID of a DaemonSet or ReplicaSet as their key.
	podsByNode once[types.UID, map[string][]corev1.Pod]
	spare      once[types.UID, bool]
	dryRuns    once[types.UID, struct{}]
}

// once remembers the result of the first read of each key.
type once[K comparable, V any] map[K]func() (V, error)

func (o *once[K, V]) get(key K, read func() (V, error)) (V, error) {
	if *o == nil {
		*o = once[K, V]{}
	}
	if (*o)[key] == nil {
		(*o)[key] = sync.OnceValues(read)
	}
	return (*o)[key]()
}

func (r *reads) daemonSets(ctx context.Context) ([]appsv1.DaemonSet, error) {
	return r.allDaemonSets.get(struct{}{}, func() ([]appsv1.DaemonSet, error) {
		list := &appsv1.DaemonSetList{}
		if err := r.clusters.Do(ctx, r.cluster, func(live client.Client) error { return live.List(ctx, list) }); err != nil {
			return nil, fmt.Errorf("listing DaemonSets: %w", err)
		}
		return list.Items, nil
	})
}

// waitingPods returns the Pods without a Node that use the host network, or may be a cloud controller manager.
func (r *reads) waitingPods(ctx context.Context, onlyHostNetwork bool) ([]corev1.Pod, error) {
	selector := client.MatchingFields{"spec.nodeName": "", "status.phase": string(corev1.PodPending)}
	if onlyHostNetwork {
		selector["spec.hostNetwork"] = "true"
	}

	return r.waiting.get(onlyHostNetwork, func() (pods []corev1.Pod, err error) {
		err = r.forEachPod(ctx, func(pod *corev1.Pod) {
			if pod.Spec.HostNetwork || toleratesCloudTaint(pod) {
				pods = append(pods, *pod)
			}
		}, selector)
		return pods, err
	})
}

func toleratesCloudTaint(pod *corev1.Pod) bool {
	return gate.ToleratesAll(pod.Spec.Tolerations, []corev1.Taint{{Key: taints.CloudTaint, Value: "true", Effect: corev1.TaintEffectNoSchedule}})
}

// podsOf returns the Pods of a DaemonSet that are not terminating, by the name of their Node. That name is "" until they are bound.
func (r *reads) podsOf(ctx context.Context, ds *appsv1.DaemonSet) (map[string][]corev1.Pod, error) {
	return r.podsByNode.get(ds.UID, func() (map[string][]corev1.Pod, error) {
		selector, _ := metav1.LabelSelectorAsSelector(ds.Spec.Selector) // The API server has validated it.
		byNode := map[string][]corev1.Pod{}
		return byNode, r.forEachPod(ctx, func(pod *corev1.Pod) {
			if metav1.IsControlledBy(pod, ds) && pod.DeletionTimestamp.IsZero() {
				byNode[pod.Spec.NodeName] = append(byNode[pod.Spec.NodeName], *pod)
			}
		}, client.InNamespace(ds.Namespace), client.MatchingLabelsSelector{Selector: selector})
	})
}

// isSpare reports whether another replica of a waiting Pod is bound.
func (r *reads) isSpare(ctx context.Context, pod *corev1.Pod) (bool, error) {
	owner := ptr.Deref(metav1.GetControllerOfNoCopy(pod), metav1.OwnerReference{})
	return r.spare.get(owner.UID, func() (bool, error) { return replicas.IsSpare(ctx, r.clusters, r.cluster, pod) })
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

// dryRun returns the API server's answer to a Pod of the DaemonSet. Only the API server knows which webhooks match it.
func (r *reads) dryRun(ctx context.Context, ds *appsv1.DaemonSet) error {
	_, err := r.dryRuns.get(ds.UID, func() (struct{}, error) {
		pod := &corev1.Pod{ObjectMeta: *ds.Spec.Template.ObjectMeta.DeepCopy(), Spec: *ds.Spec.Template.Spec.DeepCopy()}
		pod.Namespace = ds.Namespace
		pod.GenerateName = ds.Name + "-"

		ctx, cancel := context.WithTimeout(ctx, webhookTimeout)
		defer cancel()
		return struct{}{}, r.clusters.Do(ctx, r.cluster, func(live client.Client) error { return live.Create(ctx, pod, client.DryRunAll) })
	})
	return err
}
