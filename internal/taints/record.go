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

package taints

import (
	"encoding/json"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
)

// recordEntry is one entry of the applied-taints annotation. Unlike v1alpha1.NodeTaint, it distinguishes an
// empty value from a value that was not recorded.
type recordEntry struct {
	Key    string               `json:"key"`
	Value  *string              `json:"value,omitempty"`
	Effect v1alpha1.TaintEffect `json:"effect"`
}

// DecodeRecord parses the ownership annotation, v1alpha1.AppliedTaintsAnnotation. An empty string or null means
// that no taints are owned. Unknown fields are ignored. It returns an error if the text is not a JSON array, if an
// entry lacks a key or a valid effect, or if one taint is listed with two different values.
//
// An entry without a value is returned with the empty value. Older controllers wrote such entries, either
// because they omitted empty values or because they recorded no values at all. Treating the entry as
// matching any value could overwrite or remove a value that a user has set since. With the empty value, the
// worst case is that a taint is kept and reported although it could have been removed. [For] fills in the
// missing value if the Node has the declared value.
func DecodeRecord(text string) ([]v1alpha1.NodeTaint, error) {
	record, _, err := decodeRecord(text)
	return record, err
}

// decodeRecord implements [DecodeRecord]. It also returns the entries that have no value field.
func decodeRecord(text string) (record []v1alpha1.NodeTaint, valueless sets.Set[identity], _ error) {
	if text == "" {
		return nil, nil, nil
	}

	var entries []recordEntry
	if err := json.Unmarshal([]byte(text), &entries); err != nil {
		return nil, nil, fmt.Errorf("reading annotation %s as a JSON array of taints: %w", v1alpha1.AppliedTaintsAnnotation, err)
	}

	values := make(map[identity]string, len(entries))
	valueless = sets.New[identity]()
	for i, entry := range entries {
		taint := v1alpha1.NodeTaint{Key: entry.Key, Value: ptr.Deref(entry.Value, ""), Effect: entry.Effect}
		if taint.Key == "" || !slices.Contains(validEffects, taint.Effect) {
			return nil, nil, fmt.Errorf("reading annotation %s: entry %d (%q) must have a key and one of the effects NoSchedule, PreferNoSchedule or NoExecute",
				v1alpha1.AppliedTaintsAnnotation, i, Format(taint))
		}
		value, seen := values[identityOf(taint)]
		switch {
		case !seen:
			values[identityOf(taint)] = taint.Value
			record = append(record, taint)
			if entry.Value == nil {
				valueless.Insert(identityOf(taint))
			}
		case value != taint.Value:
			return nil, nil, fmt.Errorf("reading annotation %s: %s:%s is recorded with two values, %q and %q",
				v1alpha1.AppliedTaintsAnnotation, taint.Key, taint.Effect, value, taint.Value)
		}
	}
	return record, valueless, nil
}

// EncodeRecord returns the applied-taints annotation for a list of taints. Entries are sorted by key and
// effect, so the same taints always give the same text. An empty list is encoded as "[]".
func EncodeRecord(list []v1alpha1.NodeTaint) string {
	return encodeRecord(list, nil)
}

// encodeRecord implements [EncodeRecord]. It omits the value field of the entries listed in valueless.
func encodeRecord(list []v1alpha1.NodeTaint, valueless []identity) string {
	entries := make([]recordEntry, 0, len(list))
	for _, taint := range slices.SortedStableFunc(slices.Values(list), compareIdentity) {
		entry := recordEntry{Key: taint.Key, Effect: taint.Effect}
		if !slices.Contains(valueless, identityOf(taint)) {
			entry.Value = &taint.Value
		}
		entries = append(entries, entry)
	}
	return codec.Encode(entries)
}
