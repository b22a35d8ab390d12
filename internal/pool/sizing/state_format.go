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

package sizing

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// The previous release reads these formats after a rollback, so they must not change.
const sinceSeparator, awakeText, pinnedSuffix = " since ", "awake", " pinned"

// parse sets the field that an annotation holds. An invalid value never causes a scale-down without a grace
// period, and never ends a drain.
func (s *State) parse(key, text string) {
	switch key {
	case RecordAnnotation:
		s.Applied = parseApplied(text)
	case SavedReplicasAnnotation:
		s.Saved.Replicas = invalidReplicas
		if replicas, valid := parseReplicas(text); valid {
			s.Saved.Replicas = &replicas
		}
	case SavedBoundsAnnotation:
		if s.Saved.Bounds = (&Bounds{}); json.Unmarshal([]byte(text), s.Saved.Bounds) != nil {
			s.Saved.Bounds = invalidBounds
		}
	case GracePeriodAnnotation:
		s.GracePeriod = &GracePeriod{}
		if replicas, start, valid := parseCountSince(text); valid {
			s.GracePeriod = &GracePeriod{Replicas: replicas, Start: start}
		}
	case ScaleDownAnnotation:
		if remaining, until, valid := parseCountSince(text); valid {
			s.ScaleDown = &ScaleDown{Remaining: remaining, CreatedUntil: until}
		}
	case ScaleDownExcludesAnnotation: // It follows ScaleDownAnnotation in OwnKeys.
		if s.ScaleDown != nil {
			s.ScaleDown.Excluded = strings.Split(text, ",")
		}
	case SchedulesAnnotation: // It follows GracePeriodAnnotation in OwnKeys.
		s.seen = parseSeen(s, text)
	case OpeningAnnotation, NoticeAnnotation:
		s.hold = codec.DecodeOrZero[hold](text)
		s.hold.annotation = key
	case TakeOverAnnotation:
		s.TakenOver = true
	}
}

// encode returns the value of an annotation, or "" if it should be absent.
func (s *State) encode(key string) string {
	switch key {
	case clusterv1.AutoscalerMinSizeAnnotation:
		return s.Bounds.Min
	case clusterv1.AutoscalerMaxSizeAnnotation:
		return s.Bounds.Max
	case RecordAnnotation:
		return s.Applied.String()
	case SavedReplicasAnnotation:
		return encodeIfSet(s.Saved.Replicas, func(n int32) string { return fmt.Sprint(n) })
	case SavedBoundsAnnotation:
		return encodeIfSet(s.Saved.Bounds, func(b Bounds) string { return codec.Encode(b) })
	case GracePeriodAnnotation:
		return encodeIfSet(s.GracePeriod, func(g GracePeriod) string { return withSince(fmt.Sprint(g.Replicas), g.Start) })
	case ScaleDownAnnotation:
		return encodeIfSet(s.ScaleDown, func(d ScaleDown) string { return withSince(fmt.Sprint(d.Remaining), d.CreatedUntil) })
	case ScaleDownExcludesAnnotation:
		return encodeIfSet(s.ScaleDown, func(d ScaleDown) string { return strings.Join(d.Excluded, ",") })
	case SchedulesAnnotation:
		return encodeSeen(s)
	case TakeOverAnnotation:
		if s.TakenOver {
			return s.held()
		}
	}

	if key == s.hold.annotation && !s.hold.Until.IsZero() {
		return codec.Encode(s.hold)
	}
	return ""
}

func encodeIfSet[T any](value *T, encode func(T) string) string {
	if value == nil {
		return ""
	}
	return encode(*value)
}

// storedSeen reads all formats of [SchedulesAnnotation].
type storedSeen struct {
	seen
	// Removed stands for Gone and Drain in v0.1.3. It applies if it is longer than the policy of the schedules.
	Removed storedPolicy `json:"removed,omitzero"`
}

func parseSeen(s *State, text string) seen {
	stored := codec.DecodeOrZero[storedSeen](text)
	hasCurrentFormat := stored.Gone != nil || stored.Drain != nil
	if stored.Removed == (storedPolicy{}) || hasCurrentFormat {
		return stored.seen
	}
	if stored.Settling.inProgress() || s.GracePeriod != nil {
		stored.Gone = []seenSchedule{{storedPolicy: stored.Removed}}
	}

	timeout := longestPolicy(stored.Schedules).orLonger(stored.Removed).drainTimeout()
	stored.Drain = &shutdown.DrainLimit{Timeout: metav1.Duration{Duration: timeout}}
	return stored.seen
}

func encodeSeen(s *State) string {
	if !s.seen.exists() && s.seen.Pool == "" {
		return ""
	}

	stored := s.seen
	if s.ScaleDown == nil {
		stored.Drain = nil
	}
	return codec.Encode(stored)
}

// String formats the value as "3 pinned", "awake" or "2-20 since 2026-12-17T08:00:00Z".
func (a Applied) String() string {
	switch a.Mode {
	case Sized:
		return withSince(a.Size.String(), a.Since)
	case Awake:
		return withSince(awakeText, a.Since)
	case Pinned:
		return a.Size.String() + pinnedSuffix
	}
	return ""
}

func parseApplied(text string) Applied {
	if replicas, pinned := strings.CutSuffix(text, pinnedSuffix); pinned {
		size, _ := ParseSize(replicas)
		return Applied{Mode: Pinned, Size: size}
	}

	text, since := cutSince(text)
	if text == awakeText {
		return Applied{Mode: Awake, Since: since}
	}
	if size, valid := ParseSize(text); valid {
		return Applied{Mode: Sized, Size: size, Since: since}
	}
	return Applied{}
}

func parseCountSince(text string) (count int32, since time.Time, valid bool) {
	text, since = cutSince(text)
	count, valid = parseReplicas(text)
	return count, since, valid
}

// cutSince splits off the time of a text such as "10 since 2026-12-17T08:00:00Z". It returns the whole text if
// that has no valid time.
func cutSince(text string) (string, time.Time) {
	value, rest, _ := strings.Cut(text, sinceSeparator)
	if since, err := time.Parse(time.RFC3339, rest); err == nil && withSince(value, since) == text {
		return value, since
	}
	return text, time.Time{}
}

func withSince(value string, since time.Time) string {
	if since.IsZero() {
		return value
	}
	return value + sinceSeparator + since.UTC().Format(time.RFC3339)
}
