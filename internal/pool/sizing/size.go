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
	"fmt"
	"math"
	"strconv"
	"strings"

	"k8s.io/utils/ptr"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// Size is a number of replicas, or a range within which the cluster-autoscaler scales a pool.
type Size struct {
	Min, Max int32
	// Bounds is true if Min and Max are autoscaler bounds. Otherwise they are equal.
	Bounds bool
}

// Exactly returns the size for a number of replicas.
func Exactly(replicas int32) Size { return Size{Min: replicas, Max: replicas} }

// SizeOf converts a size in the spec of a ScheduledPool.
func SizeOf(size v1alpha1.PoolSize) Size {
	if size.Replicas != nil {
		return Exactly(*size.Replicas)
	}
	return Size{Min: ptr.Deref(size.Min, 0), Max: ptr.Deref(size.Max, 0), Bounds: true}
}

// Largest combines the sizes of two schedules into the larger minimum and the larger maximum.
func Largest(a, b Size) Size {
	return Size{Min: max(a.Min, b.Min), Max: max(a.Max, b.Max), Bounds: a.Bounds || b.Bounds}
}

// Sum returns the size of two pools together. Each bound is limited to the largest int32.
func Sum(a, b Size) Size {
	add := func(x, y int32) int32 { return x + min(y, math.MaxInt32-x) }
	return Range(add(a.Min, b.Min), add(a.Max, b.Max))
}

// Clamp returns the number within the size that is closest to replicas.
func (s Size) Clamp(replicas int32) int32 { return min(max(replicas, s.Min), s.Max) }

// String formats replicas as "10" and bounds as "2-20".
func (s Size) String() string {
	if s.Bounds {
		return fmt.Sprintf("%d-%d", s.Min, s.Max)
	}
	return fmt.Sprint(s.Min)
}

// Covers reports whether neither bound is lower than that of the other size.
func (s Size) Covers(other Size) bool { return s.Min >= other.Min && s.Max >= other.Max }

// ParseSize parses the result of [Size.String].
func ParseSize(text string) (Size, bool) {
	if lower, upper, found := strings.Cut(text, "-"); found {
		return Bounds{Min: lower, Max: upper}.Size()
	}
	replicas, valid := parseReplicas(text)
	return Exactly(replicas), valid
}

// parseReplicas parses a number of replicas. It returns false if the text is not a non-negative int32.
func parseReplicas(text string) (int32, bool) {
	n, err := strconv.ParseUint(text, 10, 31)
	return int32(n), err == nil
}
