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

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes"
	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/record"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/manager"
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
func newRecorder(mgr ctrl.Manager) (record.EventRecorder, error) {
	api, err := kubernetes.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return nil, fmt.Errorf("creating the client for Events: %w", err)
	}
	broadcaster := record.NewBroadcaster(record.WithCorrelatorOptions(record.CorrelatorOptions{
		MaxEvents: eventsBeforeAggregation, BurstSize: eventBurst, QPS: eventsPerSecond,
	}))
	broadcaster.StartRecordingToSink(&typedcorev1.EventSinkImpl{Interface: api.CoreV1().Events("")})
	if err := mgr.Add(manager.RunnableFunc(func(ctx context.Context) error {
		<-ctx.Done()
		broadcaster.Shutdown()
		return nil
	})); err != nil {
		return nil, err
	}
	return broadcaster.NewRecorder(mgr.GetScheme(), corev1.EventSource{Component: "5spot"}), nil
}
