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
	"errors"
	"maps"
	"regexp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	capidrain "sigs.k8s.io/cluster-api/core/reconcilers/machine/drain"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// evictionTime is how long an attempt starts further evictions, so that slow answers do not keep its worker.
const evictionTime = 5 * time.Second

// maxEvictionReportBytes leaves half of a message for the volumes, however long the refusals of evictions are.
const maxEvictionReportBytes = 2048

// evictPods evicts the Pods that are next in the drain order. Cluster API's own drain package chooses them, so the same labels and
// MachineDrainRules apply. It also runs after the timeout, so Pods are evicted even if the manager was down until then.
func (a *attempt) evictPods(ctx context.Context) error {
	if a.Skips.Pods {
		return nil
	}

	pods, err := a.visit.readWork(ctx, a.memory, a.hasTimedOut(a.found))
	if err != nil {
		return err
	}
	if len(pods.Pods()) > 0 {
		if err := a.memory.confirm(a.DrainRequest); err != nil {
			return err
		}
	}

	a.found.running = a.visit.running(ctx, pods.PodDeleteList)
	result := a.drainer.requestEvictions(ctx, a.visit, pods.PodDeleteList)
	if !pods.isCurrent { // A list that still has a deleted Pod can also lack a new one, so the drain waits for a later list.
		result.PodsDeletionTimestampSet = append(result.PodsDeletionTimestampSet, result.PodsNotFound...)
	}
	if pods.onlyReturned { // Their replacements would return too, so the drain ends as soon as their evictions are accepted.
		result.PodsDeletionTimestampSet = nil
	}

	a.noteEvictions(ctx, pods.Pods(), result)
	a.judgeEvicted(ctx)
	return nil
}

// noteEvictions adds the Pods that remain after the evictions to the findings.
func (a *attempt) noteEvictions(ctx context.Context, pods []*corev1.Pod, result capidrain.EvictionResult) {
	found, failures := &a.found, a.memory.failures
	found.podsAreGone = result.DrainCompleted()
	found.awaited = result.PodsToWaitCompletedNow
	found.unevictable = a.memory.unevictable(pods)
	found.IsRefused = slices.ContainsFunc(slices.Collect(maps.Values(failures)), isRefusal)

	// Nothing announces that a budget allows the next eviction, or that the Pod of an unreachable Node may be skipped.
	waitsOnlyForStops := slices.ContainsFunc(result.PodsDeletionTimestampSet, isInGracePeriod) && len(failures) == 0 && !found.isNodeUnreachable
	found.isFollowed = waitsOnlyForStops && a.drainer.follow(ctx, a.visit, result.PodsDeletionTimestampSet)

	started := metav1.NewTime(shutdown.DrainOf(a.Machine).Started)
	found.podReport = status.Shorten(result.ConditionMessage(started), maxEvictionReportBytes)
	found.addObstacle(found.podReport)
}

// isInGracePeriod reports whether an evicted Pod still has time to stop. Its deletionTimestamp is the end of that time,
// and is missing if this attempt has evicted it. The kubelet gets one more interval to remove the Pod.
func isInGracePeriod(pod *corev1.Pod) bool {
	return pod.DeletionTimestamp == nil || time.Since(pod.DeletionTimestamp.Time) < PollInterval && !awaitsOnlyFinalizers(pod)
}

// evictionRequest is the eviction of one Pod. listedIn is the resource version of the list that had the Pod.
type evictionRequest struct {
	pod      *corev1.Pod
	body     *policyv1.Eviction
	listedIn string
}

// evictFunc stands in for the request that evicts a Pod.
type evictFunc func(*corev1.Pod, *policyv1.Eviction) error

// requestEvictions evicts the Pods that are next in the drain order, until evictionTime is over. If a budget refuses one
// replica, that answer also counts for the others.
//
// Cluster API's package first chooses the Pods, and then describes the answers. It does not send the requests, because
// it would skip the remaining Pods after one slow answer.
func (d *Drainer) requestEvictions(ctx context.Context, v visit, pods *capidrain.PodDeleteList) capidrain.EvictionResult {
	var requests []evictionRequest
	v.walkEvictions(ctx, pods, func(pod *corev1.Pod, body *policyv1.Eviction) error {
		body.DeleteOptions.Preconditions = metav1.NewUIDPreconditions(string(pod.UID)) // A StatefulSet reuses the name.
		requests = append(requests, evictionRequest{pod: pod, body: body, listedIn: v.pods.ResourceVersion})
		return nil
	})

	r := d.roundOf(v.machine)
	r.beginAttempt()
	limited, cancel := context.WithTimeout(ctx, evictionTime)
	defer cancel()

	answers := map[podKey]error{}
	for i, next := range requests {
		key := keyOf(next.pod)
		isRefusedTwin := func(earlier evictionRequest) bool {
			return isRefusalOfBudget(answers[keyOf(earlier.pod)]) && eviction.AreAlikeForBudgets(earlier.pod, next.pod)
		}
		if twin := slices.IndexFunc(requests[:i], isRefusedTwin); twin >= 0 {
			answers[key] = answers[keyOf(requests[twin].pod)]
		} else {
			answers[key] = r.evict(limited, v.sender, next)
		}

		if client.IgnoreNotFound(answers[key]) != nil {
			r.failures[key] = answers[key]
		}
	}
	return v.walkEvictions(ctx, pods, func(pod *corev1.Pod, _ *policyv1.Eviction) error { return answers[keyOf(pod)] })
}

// walkEvictions calls a function in place of each eviction that Cluster API's package would request.
func (v visit) walkEvictions(ctx context.Context, pods *capidrain.PodDeleteList, evict evictFunc) capidrain.EvictionResult {
	helper := *v.helper
	helper.RemoteClient = evictingClient{Client: v.remote, evict: evict}
	return helper.EvictPods(ctx, pods)
}

// refusal matches the answer of a disruption budget, several budgets, a webhook or an admission policy. Their status codes
// do not tell them from an overloaded or failing API server.
var refusal = regexp.MustCompile(`violate the pod's disruption budget|more than one PodDisruptionBudget|denied (the )?request`)

func isRefusal(answer error) bool {
	var rejection apierrors.APIStatus
	return errors.As(answer, &rejection) && refusal.MatchString(rejection.Status().Message)
}

func isRefusalOfBudget(answer error) bool {
	return apierrors.HasStatusCause(answer, policyv1.DisruptionBudgetCause)
}

// evictingClient passes the evictions of Cluster API's package to a function.
type evictingClient struct {
	client.Client
	evict evictFunc
}

func (c evictingClient) SubResource(name string) client.SubResourceClient {
	if name != "eviction" {
		return c.Client.SubResource(name)
	}
	return evictions{SubResourceClient: c.Client.SubResource(name), evict: c.evict}
}

type evictions struct {
	client.SubResourceClient
	evict evictFunc
}

func (e evictions) Create(_ context.Context, pod, request client.Object, _ ...client.SubResourceCreateOption) error {
	return e.evict(pod.(*corev1.Pod), request.(*policyv1.Eviction))
}
