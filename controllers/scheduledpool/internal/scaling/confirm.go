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

package scaling

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// errStale means that a write was skipped because the cache lags behind the API server.
var errStale = errors.New("the cached objects are out of date")

func isStale(err error) bool { return errors.Is(err, errStale) }

const (
	// staleRetry is the requeue delay after errStale. Not every change triggers a reconcile.
	staleRetry = time.Second
	// shareTime is how long pools share a live read. Otherwise, each of the pools of one transition would list all
	// ScheduledPools of its namespace.
	shareTime = time.Second
)

// confirmInputs reads the Cluster and the schedules of a pool from the API server, and returns errStale if they differ
// from the cached ones. It precedes each removal, because the timers of a manager that was frozen or has lost its
// connection fire before its cache catches up. The resourceVersion of each write protects the pool and its Machines.
func (r *Reconciler) confirmInputs(ctx context.Context, o *observed) error {
	if r.APIReader == nil {
		return nil
	}
	live := inputs.Live(r.Client, r.APIReader)
	if r.recent != nil && r.compareInputs(ctx, r.recent.reader(live, r.Clock.Now()), o) == nil {
		return nil
	}
	return r.compareInputs(ctx, live, o) // A shared read can be older than the cache.
}

func (r *Reconciler) compareInputs(ctx context.Context, live client.Reader, o *observed) error {
	cluster, err := inputs.ReadCluster(ctx, live, o.cluster.Namespace, o.cluster.Name)
	if err != nil {
		return err
	}
	if cluster == nil || cluster.Generation != o.cluster.Generation {
		return errStale
	}
	sources, err := r.readSources(ctx, live, cluster, o.pool, o.now)
	if err != nil {
		return err
	}
	if !slices.EqualFunc(sources, o.sources, isSameSource) {
		return errStale
	}
	return nil
}

func isSameSource(a, b pool.Source) bool {
	return a.Revision == b.Revision && a.Paused == b.Paused && a.State.Wants == b.State.Wants
}

// recentReads holds the live reads that began less than shareTime ago.
type recentReads struct {
	results memo.Cache[string, runtime.Object]
}

func (r *recentReads) reader(live client.Reader, now time.Time) client.Reader {
	r.results.Expire(now, shareTime)
	return &sharingReader{live: live, results: &r.results}
}

// sharingReader sends each request once. Its results share memory, so they must not be modified.
type sharingReader struct {
	live    client.Reader
	results *memo.Cache[string, runtime.Object]
}

func (s *sharingReader) Get(ctx context.Context, key client.ObjectKey, into client.Object, options ...client.GetOption) error {
	return s.once(key.String(), into, func(o runtime.Object) error { return s.live.Get(ctx, key, o.(client.Object), options...) })
}

func (s *sharingReader) List(ctx context.Context, into client.ObjectList, options ...client.ListOption) error {
	all := (&client.ListOptions{}).ApplyOptions(options)
	request := fmt.Sprintln(all.Namespace, all.LabelSelector, all.FieldSelector)
	return s.once(request, into, func(o runtime.Object) error { return s.live.List(ctx, o.(client.ObjectList), options...) })
}

func (s *sharingReader) once(request string, into runtime.Object, read func(runtime.Object) error) error {
	found, err := s.results.Get(fmt.Sprintf("%T %s", into, request), func() (runtime.Object, error) {
		fresh := into.DeepCopyObject()
		return fresh, read(fresh)
	})
	if err == nil {
		reflect.ValueOf(into).Elem().Set(reflect.ValueOf(found).Elem())
	}
	return err
}
