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

package simulated

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/utils/ptr"
)

const byNode = "spec.nodeName"

// These labels make the simulated kubelet wait at one step of the end of a terminating Pod, until the label is removed.
const (
	// KeepPodLabel marks a Pod whose containers stop slowly.
	KeepPodLabel = "example.com/keeps-running"
	// KeepMountsLabel marks a Pod whose volumes unmount slowly. The Pod already has its final phase.
	KeepMountsLabel = "example.com/keeps-mounts"
)

// FailsOnSignalLabel marks a Pod whose containers exit with an error when they are stopped.
const FailsOnSignalLabel = "example.com/fails-on-signal"

// podInformer watches the cluster's Pods, so that the fleet can remove terminating Pods as a kubelet does. Otherwise, a drain would never finish.
func (f *fleet) podInformer() (toolscache.Indexer, toolscache.Controller) {
	assigned := func(o *metav1.ListOptions) { o.FieldSelector = "spec.nodeName!=" }
	store, informer := toolscache.NewInformerWithOptions(toolscache.InformerOptions{
		ListerWatcher: &toolscache.ListWatch{
			ListWithContextFunc: func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
				assigned(&o)
				c, err := f.conn.get(ctx)
				if err != nil {
					return nil, err
				}
				list, err := c.CoreV1().Pods(corev1.NamespaceAll).List(ctx, o)
				f.conn.answered(err)
				return list, err
			},
			WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
				assigned(&o)
				c, err := f.conn.get(ctx)
				if err != nil {
					return nil, err
				}
				w, err := c.CoreV1().Pods(corev1.NamespaceAll).Watch(ctx, o)
				f.conn.answered(err)
				return w, err
			},
		},
		ObjectType: &corev1.Pod{},
		Logger:     &f.log,
		Handler: toolscache.ResourceEventHandlerFuncs{
			AddFunc:    func(o any) { f.seePod(o) },
			UpdateFunc: func(_, o any) { f.seePod(o) },
		},
		Indexers: toolscache.Indexers{byNode: func(o any) ([]string, error) {
			pod, ok := o.(*corev1.Pod)
			if !ok {
				return nil, fmt.Errorf("%T is no pod", o)
			}
			return []string{pod.Spec.NodeName}, nil
		}},
		Transform: func(o any) (any, error) {
			if pod, ok := o.(*corev1.Pod); ok {
				return &corev1.Pod{ObjectMeta: pod.ObjectMeta, Spec: corev1.PodSpec{NodeName: pod.Spec.NodeName}, Status: corev1.PodStatus{Phase: pod.Status.Phase}}, nil
			}
			return o, nil
		},
	})
	return store.(toolscache.Indexer), informer
}

// seePodsOf queues the terminating Pods of a Node that the fleet has just learned about.
func (f *fleet) seePodsOf(node string) {
	pods, err := f.pods.ByIndex(byNode, node)
	if err != nil {
		panic(err) // The index always exists.
	}
	for _, pod := range pods {
		f.seePod(pod)
	}
}

// seePod queues a terminating Pod on a simulated Node. A grace period of zero means that the kubelet is done, and only finalizers remain.
func (f *fleet) seePod(o any) {
	pod, ok := o.(*corev1.Pod)
	if !ok || pod.DeletionTimestamp == nil || ptr.Deref(pod.DeletionGracePeriodSeconds, 0) == 0 {
		return
	}
	if f.machine(pod.Spec.NodeName) == nil || metav1.HasLabel(pod.ObjectMeta, KeepPodLabel) {
		return
	}
	f.queue.Add(item{
		node: pod.Spec.NodeName,
		pod:  types.NamespacedName{Namespace: pod.Namespace, Name: pod.Name},
		uid:  pod.UID,
	})
}

// endPod lets a terminating Pod go, and retries after an error.
func (f *fleet) endPod(ctx context.Context, i item) {
	m := f.machine(i.node)
	cached, exists, _ := f.pods.GetByKey(i.pod.String()) // A store in memory returns no error.
	if m == nil || m.removed.Load() || !exists || cached.(*corev1.Pod).UID != i.uid {
		return
	}

	ctx, cancel := context.WithTimeout(ctx, stepTimeout)
	defer cancel()
	c, err := f.conn.get(ctx)
	if err == nil {
		err = stopUnmountAndRemove(ctx, c.CoreV1().Pods(i.pod.Namespace), cached.(*corev1.Pod))
		f.conn.answered(err)
	}
	if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsConflict(err) && ctx.Err() == nil {
		f.log.Info("Cannot let a pod go", "Pod", i.pod, "error", err.Error())
		f.queue.AddAfter(i, lastBackoff)
	}
}

// stopUnmountAndRemove takes the steps of a real kubelet: it reports the final phase, unmounts the volumes, and only then
// removes the Pod.
func stopUnmountAndRemove(ctx context.Context, pods typedcorev1.PodInterface, pod *corev1.Pod) error {
	if pod.Status.Phase != corev1.PodSucceeded && pod.Status.Phase != corev1.PodFailed {
		phase := corev1.PodSucceeded
		if metav1.HasLabel(pod.ObjectMeta, FailsOnSignalLabel) {
			phase = corev1.PodFailed
		}

		stopped := fmt.Appendf(nil, `{"metadata":{"uid":%q},"status":{"phase":%q,"conditions":[{"type":"Ready","status":"False"}]}}`, pod.UID, phase)
		if _, err := pods.Patch(ctx, pod.Name, types.StrategicMergePatchType, stopped, metav1.PatchOptions{}, "status"); err != nil {
			return err
		}
	}

	if metav1.HasLabel(pod.ObjectMeta, KeepMountsLabel) {
		return nil
	}
	return pods.Delete(ctx, pod.Name, metav1.DeleteOptions{GracePeriodSeconds: new(int64(0)), Preconditions: metav1.NewUIDPreconditions(string(pod.UID))})
}
