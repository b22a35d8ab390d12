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

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// AfterOwnDrain is the value of the skips that keep Cluster API from repeating the manager's drain.
const AfterOwnDrain = "5spot-drained"

var skipAnnotations = []string{clusterv1.ExcludeNodeDrainingAnnotation, clusterv1.ExcludeWaitForNodeVolumeDetachAnnotation}

// SkipDrain makes Cluster API delete a Machine without a drain, or end a drain that is in progress. Cluster API
// ignores the value of the annotation, so it records who asked for the skip.
func SkipDrain(machine *metav1.ObjectMeta, by string) {
	metav1.SetMetaDataAnnotation(machine, clusterv1.ExcludeNodeDrainingAnnotation, by)
}

// SkipVolumeWait is like [SkipDrain] for the wait for volumes to detach.
func SkipVolumeWait(machine *metav1.ObjectMeta, by string) {
	metav1.SetMetaDataAnnotation(machine, clusterv1.ExcludeWaitForNodeVolumeDetachAnnotation, by)
}

// SetSkipsAfterOwnDrain makes Cluster API skip both steps if the manager has drained the Node, and otherwise undoes that.
// It keeps the skips of others.
func SetSkipsAfterOwnDrain(machine *metav1.ObjectMeta, isDrained bool) {
	if !isDrained {
		UndoSkips(machine, AfterOwnDrain)
		return
	}

	for _, key := range skipAnnotations {
		if !metav1.HasAnnotation(*machine, key) {
			metav1.SetMetaDataAnnotation(machine, key, AfterOwnDrain)
		}
	}
}

// SkipsAfterOwnDrain reports whether a Machine has a skip of [SetSkipsAfterOwnDrain].
func SkipsAfterOwnDrain(machine metav1.Object) bool {
	return slices.ContainsFunc(skipAnnotations, func(key string) bool { return machine.GetAnnotations()[key] == AfterOwnDrain })
}

// UndoSkips removes the skips that were requested with the same value of by, and keeps all others.
func UndoSkips(machine *metav1.ObjectMeta, by string) {
	for _, key := range skipAnnotations {
		if machine.Annotations[key] == by {
			delete(machine.Annotations, key)
		}
	}
}
