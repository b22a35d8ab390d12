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
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

const minSizeKey, maxSizeKey = clusterv1.AutoscalerMinSizeAnnotation, clusterv1.AutoscalerMaxSizeAnnotation

// The annotations that the controller writes on a pool: the autoscaler's, its own, and both.
var (
	boundKeys = []string{minSizeKey, maxSizeKey}
	ownKeys   = []string{pool.RecordAnnotation, pool.SavedReplicasAnnotation, pool.SavedBoundsAnnotation, pool.GracePeriodAnnotation, pool.ScaleDownAnnotation}
	stateKeys = slices.Concat(boundKeys, ownKeys)
)

// state holds the fields of a pool that the controller writes together in one request.
type state struct {
	replicas int32
	// annotations has only keys from stateKeys.
	annotations map[string]string
}

func stateOf(p pool.Pool) state {
	s := state{replicas: p.Replicas(), annotations: map[string]string{}}
	for _, key := range stateKeys {
		if value, found := p.GetAnnotations()[key]; found {
			s.annotations[key] = value
		}
	}
	return s
}

func (s *state) equal(other state) bool {
	return s.replicas == other.replicas && maps.Equal(s.annotations, other.annotations)
}

func (s *state) has(key string) bool {
	_, found := s.annotations[key]
	return found
}

func (s *state) hasBounds() bool { return s.has(minSizeKey) && s.has(maxSizeKey) }

func (s *state) remove(keys ...string) {
	for _, key := range keys {
		delete(s.annotations, key)
	}
}

// savedBounds is the value of pool.SavedBoundsAnnotation. It keeps the text of the user's annotations, even if
// that is invalid.
type savedBounds struct {
	Min string `json:"min,omitempty"`
	Max string `json:"max,omitempty"`
}

// setBounds sets the autoscaler bounds. It first saves the user's bounds, unless that has been done.
func (s *state) setBounds(size pool.Size) {
	if !s.has(pool.SavedBoundsAnnotation) {
		text, err := json.Marshal(savedBounds{Min: s.annotations[minSizeKey], Max: s.annotations[maxSizeKey]})
		utilruntime.Must(err) // Strings can always be encoded.
		s.annotations[pool.SavedBoundsAnnotation] = string(text)
	}
	s.annotations[minSizeKey], s.annotations[maxSizeKey] = fmt.Sprint(size.Min), fmt.Sprint(size.Max)
}

// saveReplicas saves the size to which a hibernating pool returns. It never overwrites a saved size, because
// the pool may already have shrunk.
func (s *state) saveReplicas() {
	if !s.has(pool.SavedReplicasAnnotation) {
		s.annotations[pool.SavedReplicasAnnotation] = fmt.Sprint(s.replicas)
	}
}

// restore returns to the saved replicas and bounds, if there are any.
func (s *state) restore() error {
	if text, saved := s.annotations[pool.SavedReplicasAnnotation]; saved {
		replicas, valid := pool.ParseReplicas(text)
		if !valid {
			return fmt.Errorf("annotation %s has the invalid value %q: set it to the number of replicas to restore, or remove it", pool.SavedReplicasAnnotation, text)
		}
		s.replicas = replicas
		s.remove(pool.SavedReplicasAnnotation)
	}
	return s.restoreBounds()
}

// restoreBounds returns to the saved bounds, if there are any. It also moves the replicas into these bounds,
// which the autoscaler would not do.
func (s *state) restoreBounds() error {
	text, found := s.annotations[pool.SavedBoundsAnnotation]
	if !found {
		return nil
	}
	var saved savedBounds
	if err := json.Unmarshal([]byte(text), &saved); err != nil {
		return fmt.Errorf(`annotation %s has the invalid value %q: set it to the bounds to restore, such as {"min":"1","max":"4"}, or remove it`, pool.SavedBoundsAnnotation, text)
	}
	s.remove(pool.SavedBoundsAnnotation, minSizeKey, maxSizeKey)
	for key, value := range map[string]string{minSizeKey: saved.Min, maxSizeKey: saved.Max} {
		if value != "" {
			s.annotations[key] = value
		}
	}
	if bounds, valid := pool.BoundsOf(s.annotations); valid {
		s.replicas = bounds.Clamp(s.replicas)
	}
	return nil
}
