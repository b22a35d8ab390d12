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
	"context"
	"slices"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1helpers "k8s.io/component-helpers/scheduling/corev1"
	"k8s.io/utils/ptr"
	capidrain "sigs.k8s.io/cluster-api/core/reconcilers/machine/drain"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// findWork returns the Pods for which the drain waits. The Pods that have come through the cordon are evicted only when
// no other is left, because each eviction causes another one of them.
func (v visit) findWork(ctx context.Context) (work, error) {
	started := shutdown.DrainOf(v.machine).Started
	isReturned := func(pod corev1.Pod) bool { return hasReturned(&pod, started) }

	others, err := v.classifyExcept(ctx, *v.helper, isReturned)
	if err != nil || len(others.Pods()) > 0 || !slices.ContainsFunc(v.pods.Items, isReturned) {
		return work{PodDeleteList: others}, err
	}

	returned, err := v.classify(ctx, *v.helper)
	return work{PodDeleteList: returned, onlyReturned: true}, err
}

// hasReturned reports whether a ReplicaSet has created a Pod during the drain that tolerates its cordon.
func hasReturned(pod *corev1.Pod, drainStart time.Time) bool {
	owner := metav1.GetControllerOf(pod)
	isNew := !drainStart.IsZero() && !pod.CreationTimestamp.Time.Before(drainStart.Truncate(time.Second))
	if !isNew || owner == nil || owner.Kind != "ReplicaSet" {
		return false
	}

	cordon := &corev1.Taint{Key: corev1.TaintNodeUnschedulable, Effect: corev1.TaintEffectNoSchedule}
	return corev1helpers.TolerationsTolerateTaint(logr.Discard(), pod.Spec.Tolerations, cordon, false)
}

// isFinished reports whether a Pod needs nothing more from its host. The kubelet reports the final phase of a deleted Pod
// before it unmounts the volumes. Afterwards, it sets the grace period to zero, which removes a Pod without a finalizer.
func isFinished(pod *corev1.Pod) bool {
	hasStopped := pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
	return hasStopped && ptr.Deref(pod.DeletionGracePeriodSeconds, 0) == 0
}

// classify applies the filter of Cluster API's drain to the unfinished Pods that the visit has read.
func (v visit) classify(ctx context.Context, helper capidrain.Helper) (*capidrain.PodDeleteList, error) {
	return v.classifyExcept(ctx, helper, func(corev1.Pod) bool { return false })
}

// classifyExcept also omits the Pods that isIgnored matches. Before 1.15, Cluster API's package would wait forever for a
// finished Pod with the behavior WaitCompleted.
func (v visit) classifyExcept(ctx context.Context, helper capidrain.Helper, isIgnored func(corev1.Pod) bool) (*capidrain.PodDeleteList, error) {
	isOmitted := func(pod corev1.Pod) bool { return isFinished(&pod) || isIgnored(pod) }
	filter := &podFilter{Client: v.remote, pods: slices.DeleteFunc(slices.Clone(v.pods.Items), isOmitted)}
	helper.RemoteClient = filter
	pods, err := helper.GetPodsForEviction(ctx, v.cluster, v.machine, v.node.Name)
	switch {
	case filter.failure != nil:
		return nil, filter.failure
	case err != nil:
		return nil, obstacle{err} // For example, a MachineDrainRule is invalid.
	default:
		return pods, nil
	}
}

// podFilter passes Pods to Cluster API's package. It also completes a shared list of Namespaces, because that package
// fails for a Pod whose Namespace is newer.
type podFilter struct {
	client.Client
	pods []corev1.Pod
	// failure is the error of the first failed request. Cluster API's package ignores that of a DaemonSet, and would evict its Pod.
	failure error
}

func (c *podFilter) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	if c.failure != nil { // The package would let the request for each further Pod time out too.
		return c.failure
	}

	err := c.Client.Get(ctx, key, o, options...)
	c.failure = client.IgnoreNotFound(err)
	return err
}

func (c *podFilter) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	if pods, isPods := list.(*corev1.PodList); isPods {
		pods.Items = c.pods
		return nil
	}

	if err := c.Client.List(ctx, list, options...); err != nil {
		c.failure = err
		return err
	}
	if namespaces, isNamespaces := list.(*corev1.NamespaceList); isNamespaces {
		return c.complete(ctx, namespaces)
	}
	return nil
}

func (c *podFilter) complete(ctx context.Context, list *corev1.NamespaceList) error {
	for i := range c.pods {
		name := c.pods[i].Namespace
		if slices.ContainsFunc(list.Items, func(n corev1.Namespace) bool { return n.Name == name }) {
			continue
		}

		namespace, err := object.Find[corev1.Namespace](ctx, c, client.ObjectKey{Name: name})
		if err != nil {
			return err
		}
		if namespace != nil {
			list.Items = append(slices.Clip(list.Items), *namespace)
		}
	}
	return nil
}

func sortedNames(pods *capidrain.PodDeleteList) (names []string) {
	for _, pod := range pods.Pods() {
		names = append(names, nameOf(pod))
	}
	slices.Sort(names)
	return names
}

func nameOf(pod *corev1.Pod) string { return client.ObjectKeyFromObject(pod).String() }
