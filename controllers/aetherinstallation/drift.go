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

package aetherinstallation

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/fields"
)

// drift describes how another user or controller changed an object, according to its managedFields.
type drift struct {
	// fields lists the owned fields that were changed or removed. It is empty if the object was deleted or
	// lost its ApplySet label.
	fields string
	// managers lists the field managers that changed the fields.
	managers string
}

func detectDrift(drifted, corrected client.Object) drift {
	if drifted == nil {
		return drift{}
	}

	lost := fields.Of(appliedEntry(corrected).FieldsV1).Difference(fields.Of(appliedEntry(drifted).FieldsV1)).Leaves()
	var paths []string
	managers := sets.New[string]()
	for _, entry := range drifted.GetManagedFields() {
		if !isAppliedEntry(entry) && !fields.Of(entry.FieldsV1).Intersection(lost).Empty() {
			managers.Insert(entry.Manager)
		}
	}

	for path := range lost.All() {
		paths = append(paths, path.String())
	}

	const maxPaths = 5
	if more := len(paths) - maxPaths; more > 0 {
		paths = append(paths[:maxPaths], fmt.Sprintf("%d more", more))
	}
	return drift{strings.Join(paths, ", "), strings.Join(sets.List(managers), ", ")}
}

func (d drift) String() string {
	switch {
	case d.fields == "":
		return "restored after it was deleted or lost its label " + memberLabel
	case d.managers == "":
		return "restored " + d.fields
	default:
		return "restored " + d.fields + ", changed by " + d.managers
	}
}
