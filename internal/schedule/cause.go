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

package schedule

import (
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/sentences"
)

// Request is the user and the reason of a Booking or ScheduleOverride. Both are optional.
type Request struct{ User, Reason string }

// RequestAt returns the request that causes a state, which [Plan.At] returned for t. It is zero if there is none, or if
// the plan is nil.
func (p *Plan) RequestAt(t time.Time, state State) Request {
	if p == nil {
		return Request{}
	}
	switch state.Reason {
	case v1alpha1.ReclaimedReason:
		return Request{User: p.reclaim.Spec.By, Reason: p.reclaim.Spec.Reason}
	case v1alpha1.OverriddenOnReason, v1alpha1.OverriddenOffReason:
		o := p.overrideAt(t.Unix())
		return Request{User: o.By, Reason: o.Reason}
	case v1alpha1.BookedReason:
		return requestOf(p.bookingAt(t.Unix()))
	case v1alpha1.StartingEarlyReason:
		return requestOf(p.bookingAhead(t.Unix()))
	default:
		return Request{}
	}
}

func requestOf(b *v1alpha1.Booking) Request {
	if b == nil {
		return Request{}
	}
	return Request{User: b.Spec.By, Reason: b.Spec.Reason}
}

// IsRequested reports whether a ScheduleActive reason comes from a Booking or a ScheduleOverride.
func IsRequested(reason string) bool {
	return reason == v1alpha1.BookedReason || reason == v1alpha1.ReclaimedReason || Overridden(reason)
}

// Cause explains why Machines are created or deleted. Events and the log have the same text.
type Cause struct {
	Text string
	Request
}

// And returns the cause with another sentence.
func (c Cause) And(sentence string) Cause {
	c.Text = sentences.Join(c.Text, sentence)
	return c
}

// After quotes the stored condition, which may be nil, if that came from a Booking or an override and does not show the current
// state yet. It is the only trace of a request that was deleted.
func (c Cause) After(stored *metav1.Condition, currentMessage string) Cause {
	if stored == nil || !IsRequested(stored.Reason) {
		return c
	}

	isRepetition := strings.Contains(stored.Message, currentMessage)
	if isRepetition {
		return c
	}
	return c.And(fmt.Sprintf("Previously %s: %s", stored.Reason, stored.Message))
}

// LogValues returns the keys and values of a log line. The query in docs/monitoring.md searches for the first key.
// The values quote users, and the text format would continue a value with a line feed on a line that looks like an entry.
func (c Cause) LogValues() []any {
	values := []any{"cause", printable.Line(c.Text)}
	if c.User != "" {
		values = append(values, "user", printable.Line(c.User))
	}
	if c.Reason != "" {
		values = append(values, "userReason", printable.Line(c.Reason))
	}
	return values
}
