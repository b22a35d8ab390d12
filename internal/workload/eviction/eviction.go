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

// Package eviction evicts the Pods that came too early: those that reached a Node before its taints, and those that
// started without Aether. It also judges what a closing takes from a Pod.
package eviction

import (
	"context"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// patience is how long a caller waits for the evictions of one Node. Slower ones continue without it.
const patience = 2 * time.Second

// Evictor evicts the Pods of each Node in series. Concurrent requests conflict under one disruption budget, and can pass a
// webhook that would allow only one of them. The zero value is ready to use.
type Evictor struct {
	// busy holds the UID of each Node whose evictions are running.
	busy sync.Map
}

// Request names the Pods of one Node that came too early.
type Request struct {
	Cluster client.ObjectKey
	Node    *corev1.Node
	Pods    []corev1.Pod
	// Now is compared with the times of the Pods.
	Now time.Time
	// OnEviction receives the name of each evicted Pod, possibly after [Evictor.Evict] has returned.
	OnEviction func(pod string)
}

// Result names the Pods of a Request as namespace/name. It omits those that were already gone.
type Result struct {
	Evicted []string
	// Kept holds the Pods that could lose something.
	Kept []string
	// Refused holds the Pods whose eviction has failed, usually because of a disruption budget.
	Refused []string
	// Unanswered holds the Pods whose eviction is still running, or waits for its turn.
	Unanswered []string
}

// Blocked names the Pods that lose nothing, but have not been evicted yet.
func (r *Result) Blocked() []string { return slices.Concat(r.Refused, r.Unanswered) }

// answer is the response to one eviction.
type answer struct {
	pod string
	err error
}

// Evict evicts those of the Pods that lose nothing. A slow or failed eviction does not stop the others, and is no error,
// because one webhook can cause it in a healthy cluster.
func (e *Evictor) Evict(ctx context.Context, clusters workload.Clusters, r Request) (result Result, err error) {
	var harmless []corev1.Pod
	for i := range r.Pods {
		if LosesNothing(&r.Pods[i], r.Node, r.Now) {
			harmless = append(harmless, r.Pods[i])
			result.Unanswered = append(result.Unanswered, nameOf(&r.Pods[i]))
		} else {
			result.Kept = append(result.Kept, nameOf(&r.Pods[i]))
		}
	}
	if len(harmless) == 0 {
		return result, nil
	}

	sender, err := NewClient(ctx, clusters, r.Cluster)
	if err != nil {
		return result, err
	}

	_, isBusy := e.busy.LoadOrStore(r.Node.UID, true)
	if isBusy {
		return result, nil
	}

	answers := make(chan answer, len(harmless))
	go func() {
		defer close(answers)
		defer e.busy.Delete(r.Node.UID)
		r.evictAll(context.WithoutCancel(ctx), sender, harmless, answers) // ctx ends with the reconcile.
	}()
	result.collect(answers)
	return result, nil
}

// evictAll sends one request for each Pod, unless the Pod has become too old while it waited for its turn.
func (r Request) evictAll(ctx context.Context, sender Client, pods []corev1.Pod, answers chan<- answer) {
	began := time.Now()
	for i := range pods {
		pod := &pods[i]
		if !LosesNothing(pod, r.Node, r.Now.Add(time.Since(began))) {
			continue
		}

		log := ctrl.LoggerFrom(ctx, "Pod", klog.KObj(pod), "Node", klog.KObj(r.Node))
		err := evict(ctx, sender, pod)
		if err == nil {
			log.Info("Evicted a Pod that came too early")
			r.OnEviction(nameOf(pod))
		} else {
			log.V(1).Info("Failed to evict a Pod that came too early", "error", err.Error())
		}
		answers <- answer{pod: nameOf(pod), err: err}
	}
}

func evict(ctx context.Context, sender Client, pod *corev1.Pod) error {
	ctx, cancel := context.WithTimeout(ctx, workload.RequestTimeout)
	defer cancel()
	return sender.Send(ctx, pod, &policyv1.Eviction{
		ObjectMeta:    metav1.ObjectMeta{Namespace: pod.Namespace, Name: pod.Name},
		DeleteOptions: metav1.NewPreconditionDeleteOptions(string(pod.UID)), // A StatefulSet reuses the name.
	})
}

// collect adds the answers that arrive within the caller's patience.
func (r *Result) collect(answers <-chan answer) {
	timeout := time.After(patience)
	for {
		select {
		case <-timeout:
			return
		case a, isOpen := <-answers:
			if !isOpen {
				return
			}
			r.add(a)
		}
	}
}

func (r *Result) add(a answer) {
	r.Unanswered = slices.DeleteFunc(r.Unanswered, func(pod string) bool { return pod == a.pod })
	switch {
	case a.err == nil:
		r.Evicted = append(r.Evicted, a.pod)
	case apierrors.IsNotFound(a.err) || apierrors.IsConflict(a.err): // The Pod is gone, or was replaced.
	default:
		r.Refused = append(r.Refused, a.pod)
	}
}

func nameOf(pod *corev1.Pod) string { return client.ObjectKeyFromObject(pod).String() }
