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

package pause

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/sentences"
)

// Effect describes what a pause delays.
type Effect string

// The effects of a pause on a ScheduledMachine, a pool or a NodeGate.
const (
	DelaysNothing  Effect = "Nothing starts or stops until the pause ends"
	DelaysStart    Effect = "A start is due, and waits for the end of the pause"
	DelaysStop     Effect = "A stop is due, and waits for the end of the pause"
	KeepsNodeGated Effect = "A Node keeps the taint until the pause ends"
)

// Cause describes the pauses of an object and of its Cluster, which may be nil. It returns "" if there are none.
func Cause(cluster *clusterv1.Cluster, kind string, o metav1.Object) string {
	var causes []string
	if cluster != nil && ptr.Deref(cluster.Spec.Paused, false) {
		causes = append(causes, "Cluster "+cluster.Name+" is paused")
	}
	if _, isPaused := o.GetAnnotations()[clusterv1.PausedAnnotation]; !isPaused {
		return sentences.Join(causes...)
	}

	own := kind + " " + o.GetName() + " is paused by the annotation " + clusterv1.PausedAnnotation
	if record := Of(o); record != nil {
		own = record.String()
	}
	return sentences.Join(append(causes, own)...)
}

// String returns text such as "Paused by anna since 2026-12-21T12:00:00Z (suspected bug)". It names no object, so that
// all objects of one command have the same message. Each view converts the time to its own zone.
func (r Record) String() string {
	return "Paused " + r.withTime(r.Since.UTC().Truncate(time.Minute).Format(time.RFC3339))
}

// Describe returns text such as "by anna since Mon 2026-12-21 12:00 UTC (suspected bug)".
func (r Record) Describe(zone *time.Location) string {
	return r.withTime(r.Since.In(zone).Format("Mon 2006-01-02 15:04 MST"))
}

// maxReasonLength leaves room for the effect in the message of a verdict.
const maxReasonLength = 200

func (r Record) withTime(since string) string {
	text := "by " + r.By + " since " + since
	if reason := []rune(r.Reason); len(reason) > maxReasonLength {
		r.Reason = string(reason[:maxReasonLength]) + " …"
	}
	if r.Reason != "" {
		text += " (" + r.Reason + ")"
	}
	return text
}
