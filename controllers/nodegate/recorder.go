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

package nodegate

import (
	"context"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/tools/record"
)

// recorderIdleTime is longer than client-go retries an Event.
const recorderIdleTime = 5 * time.Minute

type eventEmitter interface {
	Eventf(object runtime.Object, eventType, reason, format string, args ...any)
}

// onDemandRecorder emits Events in a workload cluster. It runs a broadcaster only while there are Events, because
// each one has large buffers, and most clusters are quiet most of the time.
type onDemandRecorder struct {
	lifetime context.Context
	sink     record.EventSink

	mu sync.Mutex
	// recorder is nil while no broadcaster runs. idle stops the broadcaster.
	recorder record.EventRecorder
	idle     *time.Timer
}

func (r *onDemandRecorder) Eventf(object runtime.Object, eventType, reason, format string, args ...any) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if running := r.recorder != nil && r.idle.Reset(recorderIdleTime); !running {
		r.start()
	}
	r.recorder.Eventf(object, eventType, reason, format, args...)
}

// start starts a broadcaster. The caller must hold the lock.
func (r *onDemandRecorder) start() {
	broadcaster := record.NewBroadcaster(record.WithContext(r.lifetime))
	broadcaster.StartRecordingToSink(r.sink)
	started := broadcaster.NewRecorder(clientgoscheme.Scheme, corev1.EventSource{Component: fieldManager})
	r.recorder = started
	r.idle = time.AfterFunc(recorderIdleTime, func() {
		broadcaster.Shutdown()
		r.mu.Lock()
		defer r.mu.Unlock()
		if r.recorder == started {
			r.recorder = nil
			r.idle = nil
		}
	})
}
