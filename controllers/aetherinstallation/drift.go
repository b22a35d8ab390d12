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

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/fields"
)

// drift is what somebody had done to an object, as far as the API server's account of fields tells.
type drift struct {
	// fields are ours that had another value, or were gone. There are none of an object that is
	// gone itself, or that does not say any more that it is ours.
	fields string
	// by names the field managers that set them.
	by string
}

func driftOf(there, corrected client.Object) drift {
	if there == nil {
		return drift{}
	}
	lost := fields.Of(appliedEntry(corrected).FieldsV1).Difference(fields.Of(appliedEntry(there).FieldsV1)).Leaves()
	var what []string
	who := sets.New[string]()
	for _, entry := range there.GetManagedFields() {
		if !isAppliedEntry(entry) && !fields.Of(entry.FieldsV1).Intersection(lost).Empty() {
			who.Insert(entry.Manager)
		}
	}
	for path := range lost.All() {
		what = append(what, path.String())
	}
	const most = 5
	if more := len(what) - most; more > 0 {
		what = append(what[:most], fmt.Sprintf("%d more", more))
	}
	return drift{strings.Join(what, ", "), strings.Join(sets.List(who), ", ")}
}

func (d drift) String() string {
	switch {
	case d.fields == "":
		return "it was deleted, or had lost its label " + memberLabel
	case d.by == "":
		return "put back " + d.fields
	default:
		return "put back " + d.fields + ", changed by " + d.by
	}
}
