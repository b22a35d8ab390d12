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
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// A drain with a timeout has three waits:
//
//  1. Until the timeout, Pods are only evicted.
//  2. While a volume keeps the host, the Pods that cannot end by themselves are deleted, in the drain order.
//  3. During [shutdown.TimeToStop], all Pods are deleted, in the drain order until the last call.

// deletions is what an attempt has done about the Pods that have outlasted the timeout of the drain.
type deletions struct {
	// givenUp names the Pods that are due for deletion, and that the Machine does not name yet.
	givenUp []string
	// awaitRecord is true if the deletion of these Pods waits until the Machine names them.
	awaitRecord bool
	// sent counts all requests, and accepted and forbidden those with that answer.
	sent, accepted, forbidden int
	// failure is the error of the first Pod that could not be deleted.
	failure error
}

// deleteOverduePods deletes the Pods that would otherwise stop with their host, without any signal. Cluster API has no such step.
//
// That takes two attempts. The first returns their names, which the caller stores on the Machine. The second deletes
// them, so a restart of the manager cannot hide the loss.
func (a *attempt) deleteOverduePods(ctx context.Context) error {
	due, err := a.podsToDelete(ctx, a.visit, a.found)
	if err != nil || len(due) == 0 {
		return err
	}

	stored := shutdown.DrainOf(a.Machine).Stop
	isRecorded := func(pod *corev1.Pod) bool { return slices.Contains(stored.GivenUp, nameOf(pod)) }
	hasNextAttempt := !shutdown.HasPassed(stored.Deadline, a.Now) && !shutdown.SkipsWait(a.Timeouts.Pods)

	var done deletions
	var pods []*corev1.Pod
	for _, pod := range due {
		if !isRecorded(pod) {
			done.givenUp = append(done.givenUp, nameOf(pod))
		}
		if isRecorded(pod) || !hasNextAttempt {
			pods = append(pods, pod)
		}
	}
	done.awaitRecord = len(pods) < len(due)

	if len(pods) > 0 {
		if err := a.confirm(true); err != nil {
			return err
		}
		done.send(ctx, a.log, a.visit.remote, pods)
	}
	a.found.deletions = done
	return nil
}

// podsToDelete returns the Pods that must be asked to stop now. None of them is terminating.
func (r DrainRequest) podsToDelete(ctx context.Context, v visit, found findings) ([]*corev1.Pod, error) {
	if found.podsAreGone || !r.hasTimedOut(found) {
		return nil, nil
	}

	var pods []*corev1.Pod
	switch {
	case r.isKeptByVolume(found):
		pods = slices.DeleteFunc(slices.Clone(found.unevictable), r.mayKeepRunning)
	case r.Now.Before(r.stopDeadline(found).Add(-lastCallLead)):
		pods = slices.Concat(found.unevictable, found.awaited)
	default:
		if err := v.readPodsSince(ctx, time.Now()); err != nil { // This list shows the evictions of this attempt.
			return nil, err
		}
		all, err := v.classify(ctx, *v.helper) // That includes the Pods that have returned.
		if err != nil {
			return nil, err
		}
		pods = all.Pods()
	}
	return slices.DeleteFunc(pods, func(pod *corev1.Pod) bool { return !pod.DeletionTimestamp.IsZero() }), nil
}

// mayKeepRunning reports whether a Pod is spared while a volume keeps its host anyway. A Pod that can end by itself, such
// as that of a Job or a VM, may still finish. A Pod that has arrived since the timeout would only be replaced by another.
func (r DrainRequest) mayKeepRunning(pod *corev1.Pod) bool {
	canFinish := pod.Spec.RestartPolicy == corev1.RestartPolicyNever || pod.Spec.RestartPolicy == corev1.RestartPolicyOnFailure
	return canFinish || pod.CreationTimestamp.After(r.timeout())
}

// send deletes Pods with their own grace periods. The requests run side by side, because no budget applies to them.
func (d *deletions) send(ctx context.Context, log logr.Logger, remote client.Client, pods []*corev1.Pod) {
	answers := make([]error, len(pods))
	var requests sync.WaitGroup
	for i, pod := range pods {
		requests.Go(func() { answers[i] = disrupt(ctx, log, remote, pod) })
	}
	requests.Wait()

	d.sent = len(pods)
	for i, err := range answers {
		switch {
		case err == nil:
			d.accepted++
			log.Info("Deleted a Pod that has outlasted the timeout of the drain", "Pod", klog.KObj(pods[i]), "reason", v1alpha1.DrainTimedOutReason)
		case apierrors.IsNotFound(err) || apierrors.IsConflict(err): // The Pod is gone, or was replaced.
		case apierrors.IsForbidden(err):
			d.forbidden++
			d.failure = cmp.Or(d.failure, err)
		default:
			d.failure = cmp.Or(d.failure, err)
		}
	}
}
