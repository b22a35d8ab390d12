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

package controllers

import (
	"context"
	"fmt"
	"time"

	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/record"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/internal/events"
)

// Per-object limits for Events. By default, client-go aggregates Events after ten with the same reason,
// which loses their messages, and allows a burst of 25 Events and then one every five minutes. These limits
// are higher, so that every change to a Node's taints is reported and a Warning about a taint conflict is
// not dropped after many other Events.
const (
	eventsBeforeAggregation = 10000
	eventBurst              = 200
	eventsPerSecond         = 1
)

// newRecorder returns an Event recorder that does not aggregate or drop Events under normal load. It uses the
// core/v1 API, because the events.k8s.io recorder merges Events with the same reason into a series and keeps
// only the first message.
func newRecorder(ctx context.Context, mgr ctrl.Manager) (record.EventRecorder, error) {
	api, err := typedcorev1.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return nil, fmt.Errorf("creating the client for Events: %w", err)
	}

	lifetime, stop := context.WithCancel(context.WithoutCancel(ctx))
	recorder := &events.Recorder{
		Lifetime:  ctrl.LoggerInto(lifetime, mgr.GetLogger()),
		Sink:      &typedcorev1.EventSinkImpl{Interface: api.Events("")},
		Scheme:    mgr.GetScheme(),
		Component: "5spot",
		Limits:    record.CorrelatorOptions{MaxEvents: eventsBeforeAggregation, BurstSize: eventBurst, QPS: eventsPerSecond},
	}
	return recorder, mgr.Add(manager.RunnableFunc(func(ctx context.Context) error {
		<-ctx.Done()
		flush(recorder)
		stop()
		flush(recorder) // This logs the Events that are left.
		return nil
	}))
}

// flush waits for the queued Events, but only briefly, because it delays the release of the leader's Lease.
func flush(recorder *events.Recorder) {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
	defer cancel()
	recorder.Flush(ctx)
}
