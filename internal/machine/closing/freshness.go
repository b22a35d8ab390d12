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
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	capidrain "sigs.k8s.io/cluster-api/core/reconcilers/machine/drain"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/nodepods"
)

// An attempt takes the Pods from the API server's cache while that shows work, because the next attempt finds a Pod that
// this one misses. A list that ends the drain, or permits a step of its order, must be newer than the cordon.

// maxAgeAfterTimeout limits the age of a list that decides which Pods are deleted and reported as lost.
const maxAgeAfterTimeout = time.Second

// work holds the Pods for which a drain waits.
type work struct {
	*capidrain.PodDeleteList
	// onlyReturned is true if all of them have come through the cordon.
	onlyReturned bool
	// isCurrent is true if the list is new enough to end the drain.
	isCurrent bool
}

// witness is a Pod whose eviction was accepted after the cordon. It existed then, so a later list without it is newer than
// the cordon. A drain that has evicted a Pod therefore needs no current list.
type witness struct {
	uid       types.UID
	evictedAt time.Time
	// listedIn is the resource version of a list that had the Pod.
	listedIn string
}

// showsNewer reports whether a list is known to include every change before the given time.
func (w witness) showsNewer(pods *corev1.PodList, since time.Time) bool {
	isListed := slices.ContainsFunc(pods.Items, func(pod corev1.Pod) bool { return pod.UID == w.uid })
	return w.evictedAt.After(since) && nodepods.HasReached(pods.ResourceVersion, w.listedIn) && !isListed
}

// readWork reads the Pods of the cordoned Node into v, and returns those for which the drain waits.
func (v *visit) readWork(ctx context.Context, memory *round, hasTimedOut bool) (work, error) {
	now := time.Now()
	memory.cordonedSince = cmp.Or(memory.cordonedSince, now)
	if hasTimedOut {
		return v.readWorkSince(ctx, instants.Latest(memory.cordonedSince, now.Add(-maxAgeAfterTimeout)))
	}

	if err := v.readCachedPods(ctx); err != nil {
		return work{}, err
	}
	cached, err := v.findWork(ctx)
	if err != nil {
		return work{}, err
	}

	since := instants.Latest(memory.cordonedSince, now.Add(-nodepods.MaxAge)) // A Pod that tolerates the cordon can arrive hours later.
	cached.isCurrent = memory.witness.showsNewer(v.pods, since)
	if cached.isCurrent || !v.dependsOnAllPods(cached) {
		return cached, nil
	}
	return v.readWorkSince(ctx, since)
}

// dependsOnAllPods reports whether a missing Pod could make an attempt end the drain, or evict a Pod before its turn.
func (v visit) dependsOnAllPods(w work) bool {
	mayEvict := slices.ContainsFunc(w.Pods(), func(pod *corev1.Pod) bool { return pod.DeletionTimestamp.IsZero() })
	return len(w.Pods()) == 0 || w.onlyReturned || mayEvict && v.hasOrder
}

func (v *visit) readWorkSince(ctx context.Context, since time.Time) (work, error) {
	if err := v.readPodsSince(ctx, since); err != nil {
		return work{}, err
	}

	current, err := v.findWork(ctx)
	current.isCurrent = true
	return current, err
}

// readUnskipped reads the Pods of the Node into v, and classifies them. It confirms only an answer without work, with a list
// that is newer than since.
func (v *visit) readUnskipped(ctx context.Context, since time.Time) (*capidrain.PodDeleteList, error) {
	if err := v.readCachedPods(ctx); err != nil {
		return nil, err
	}
	pods, err := v.classify(ctx, *v.helper)
	if err != nil || len(pods.Pods()) > 0 {
		return pods, err
	}

	if err := v.readPodsSince(ctx, since); err != nil {
		return nil, err
	}
	return v.classify(ctx, *v.helper)
}

func (v *visit) readCachedPods(ctx context.Context) (err error) {
	v.pods, err = v.query.Cached(ctx, v.remote)
	return err
}

func (v *visit) readPodsSince(ctx context.Context, since time.Time) (err error) {
	v.pods, err = v.lister.Since(ctx, v.remote, v.query, since)
	return err
}
