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

// Package pause reads and writes the record that `kubectl 5spot pause` leaves on an object, and words all pauses.
//
// The record is the value of Cluster API's paused annotation. Every release of the manager therefore honors the pause,
// and a record cannot outlive it.
package pause

import (
	"encoding/json"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
)

// FieldManager writes the annotation. Its name must not start with "kubectl", because Flux removes the fields of those
// field managers.
const FieldManager = "5spot-pause"

// origin tells a record from the values that other users and tools give the annotation. It is stored, so it must not change.
const origin = "kubectl 5spot pause"

// Record describes who paused an object, when and why.
type Record struct {
	By     string      `json:"by"`
	Reason string      `json:"reason,omitempty"`
	Since  metav1.Time `json:"since"`
}

type stored struct {
	Origin string `json:"origin"`
	Record
}

// Of returns the record of an object, or nil if the object is not paused or was paused in another way.
// Its texts are safe to print.
func Of(o metav1.Object) *Record {
	var value stored
	err := json.Unmarshal([]byte(o.GetAnnotations()[clusterv1.PausedAnnotation]), &value)
	if err != nil || value.Origin != origin {
		return nil
	}
	value.By = printable.Line(value.By)
	value.Reason = printable.Line(value.Reason)
	return &value.Record
}

// Change is a kind of change that a pause can forbid.
type Change int

const (
	// Upkeep keeps running Nodes usable: their taints, notices and cordons, and the cancellation of a shutdown.
	Upkeep Change = iota
	// Lifecycle starts or ends something: a Machine, a size, an eviction, a reclaim, or a Node without a Machine.
	Lifecycle
)

// Forbids reports whether a pause of the Cluster or of one of the objects forbids a change. cluster may be nil.
//
// The pause of `kubectl 5spot pause` forbids only [Lifecycle], so its Nodes keep working. Every other pause forbids all
// changes, as a move or a restore needs.
func Forbids(change Change, cluster *clusterv1.Cluster, objects ...metav1.Object) bool {
	isClusterPaused := cluster != nil && ptr.Deref(cluster.Spec.Paused, false)
	return isClusterPaused || slices.ContainsFunc(objects, func(o metav1.Object) bool {
		return annotations.HasPaused(o) && (change == Lifecycle || Of(o) == nil)
	})
}

// Set pauses an object in memory.
func Set(o metav1.Object, r Record) {
	annotations.AddAnnotations(o, map[string]string{clusterv1.PausedAnnotation: codec.Encode(stored{Origin: origin, Record: r})})
}

// Clear unpauses an object in memory.
func Clear(o metav1.Object) {
	remaining := o.GetAnnotations()
	delete(remaining, clusterv1.PausedAnnotation)
	o.SetAnnotations(remaining)
}
