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

package shutdown

import (
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// PoolAnnotation holds the [PoolRecord] of a Machine as JSON.
const PoolAnnotation = "5spot.finos.org/pool-shutdown"

// PoolRecord is the progress of a pool's Machine toward its removal. The controller that scales pools sets Stage, Since, Asked, Drain,
// Notices, IsEarly, DrainLimit and TimedOut. The controllers that write and drain Nodes set the other fields, so that an unreachable workload
// cluster cannot delay the scaling of other pools. The zero value means that the Machine is not being shut down.
type PoolRecord struct {
	Stage Stage `json:"stage"`
	// Since is the start of the Machine's grace period, in RFC 3339 format. Counts of another period are ignored.
	Since string `json:"since,omitempty"`
	// Asked is the start of the stage Counting.
	Asked time.Time `json:"asked,omitzero"`
	// Notices holds the keys of the Node's shutdownNotice taints, and Drain is the time that they announce.
	Notices []string  `json:"notices,omitempty"`
	Drain   time.Time `json:"drain,omitzero"`
	// IsEarly is true if the drain precedes the end of the grace period, because the Node was idle.
	IsEarly bool `json:"early,omitempty"`
	// DrainLimit is set in the stage Draining, and on a terminating Machine that a schedule removed.
	DrainLimit *DrainLimit `json:"drainLimit,omitempty"`
	// TimedOut is set once the drain has timed out, and holds Cluster API's last report. Pods is then counted during the
	// wait for volumes.
	TimedOut string `json:"timedOut,omitempty"`
	// Attempt is the result of the latest attempt in the stage Draining. It is kept in the stage Removing.
	Attempt Attempt `json:"attempt,omitzero"`
	// Protected is true if the Node is annotated against a scale-down by the cluster-autoscaler.
	Protected bool `json:"protected,omitempty"`
	// Pods is the number of Pods that keep the Node from being idle. It is nil if the number is unknown.
	Pods *int32 `json:"pods,omitempty"`
	// Example names one of these Pods.
	Example string `json:"example,omitempty"`
	// Effect is the worst that a closing would do to a Pod of the Node, and Effects counts the Pods of each effect. They are
	// set in the stage Counting.
	Effect  eviction.Effect `json:"effect,omitempty"`
	Effects eviction.Tally  `json:"effects,omitzero"`
	// Problem explains why the Node could not be checked or updated.
	Problem string `json:"problem,omitempty"`
	// IsUnreachable is true if the Problem is that of the whole workload cluster. It is set in the stage Counting.
	IsUnreachable bool `json:"unreachable,omitempty"`
}

// PoolRecordOf reads the annotation of a Machine. An invalid value counts as Reopening, so that no taint is left
// on the Node.
func PoolRecordOf(machine metav1.Object) PoolRecord {
	var s PoolRecord
	text, found := machine.GetAnnotations()[PoolAnnotation]
	if !found {
		return s
	}

	isReadable := codec.Decode(text, &s) == nil && s.Stage != Running
	isForeignKey := func(key string) bool { return !strings.HasPrefix(key, v1alpha1.NoticeTaintPrefix) }
	if !isReadable || slices.ContainsFunc(s.Notices, isForeignKey) {
		return PoolRecord{Stage: Reopening}
	}
	return s
}

// OutlivedItsPods reports whether all Pods have stopped after the drain timed out.
func (s PoolRecord) OutlivedItsPods() bool { return s.TimedOut != "" && s.Pods != nil && *s.Pods == 0 }

// SetOn writes the annotation to a Machine's metadata, or removes it if s has no stage.
func (s PoolRecord) SetOn(machine *metav1.ObjectMeta) {
	if s.Stage == Running {
		delete(machine.Annotations, PoolAnnotation)
		return
	}
	metav1.SetMetaDataAnnotation(machine, PoolAnnotation, codec.Encode(s))
}
