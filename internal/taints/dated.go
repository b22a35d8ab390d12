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
	"slices"
	"time"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
)

// Dated is a taint with the time at which it was first added to a running Node. The Pods that the Node had by then may
// stay. The JSON names are a stored format.
type Dated struct {
	v1alpha1.NodeTaint
	// Since is zero if the Node should have had the taint from its start.
	Since time.Time `json:"since,omitzero"`
}

// datedList is the stored format of a list.
type datedList struct {
	Taints []Dated `json:"taints"`
}

// EncodeDated returns the value of the late-taints or the taints-since annotation.
func EncodeDated(list []Dated) string { return codec.Encode(datedList{Taints: list}) }

// DecodeDated parses the result of [EncodeDated], or the plain list that v0.1.16 has stored. An invalid text lists no taint.
func DecodeDated(text string) []Dated {
	plain := codec.DecodeOrZero[[]Dated](text)
	return append(plain, codec.DecodeOrZero[datedList](text).Taints...)
}

// FindDated returns the entry that has the key, value and effect of a taint.
func FindDated(list []Dated, taint v1alpha1.NodeTaint) (_ Dated, found bool) {
	i := slices.IndexFunc(list, func(d Dated) bool { return d.NodeTaint == taint })
	if i < 0 {
		return Dated{}, false
	}
	return list[i], true
}
