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
	"errors"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// DrainReport is the result of one attempt.
type DrainReport struct {
	// IsOver is true if the Machine may be deleted now: nothing remains, the timeouts have expired, or IsLeftToClusterAPI is true.
	IsOver, IsLeftToClusterAPI bool
	// Handover is the message of an Event. It is set if the drain is left to Cluster API because the manager has failed.
	Handover string
	// LostWork is the message of an Event. It names the Pods that have lost work through the evictions of this attempt, if any.
	LostWork string
	// Progress must be stored on the Machine.
	Progress shutdown.Drain
	// TimesOut is the end of the timeout that is running, or zero.
	TimesOut time.Time
	// Loss describes the Pods and volumes that have outlasted the timeouts. It is zero unless IsOver is true.
	Loss shutdown.Loss
	// Postponed is true if no attempt was made although the cluster is healthy, for example while the manager connects.
	Postponed bool
	// Obstacle names the remaining Pods or volumes, or explains why they are unknown.
	Obstacle string
	// IsRefused is true if a disruption budget, a webhook or an admission policy has refused an eviction.
	IsRefused bool
	// RetryAfter is the delay before the next attempt.
	RetryAfter time.Duration
}

// EmitLostWork emits the Event about the Pods that have lost work, if there are any.
func (r DrainReport) EmitLostWork(recorder record.EventRecorder, owner runtime.Object) {
	if r.LostWork != "" {
		recorder.Event(owner, corev1.EventTypeNormal, v1alpha1.PodsLostWorkEvent, r.LostWork)
	}
}

// after completes a report with the result of its attempt.
func (r DrainReport) after(result workload.Result) DrainReport {
	var known obstacle
	switch {
	case result.Outcome == workload.Done && r.Obstacle == "":
		return DrainReport{IsOver: true}
	case errors.Is(result.Err, errNoLongerDue):
		return DrainReport{Postponed: true, RetryAfter: time.Second}
	case errors.As(result.Err, &known):
		r.addObstacle(known.Error())
	case result.Outcome != workload.Waiting:
		r.addObstacle(result.Message)
	case result.Err != nil:
		r.addObstacle(result.Err.Error())
	default:
		return DrainReport{Postponed: true, RetryAfter: result.RetryAfter}
	}

	r.RetryAfter = PollInterval
	return r
}

func (r *DrainReport) addObstacle(text string) {
	r.Obstacle = status.Message(strings.TrimSpace(r.Obstacle + "\n" + text))
}
