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

package providers

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// SourceHash identifies the spec fields that an object was created from. The zero value means that they are
// unknown, as for an adopted object.
type SourceHash struct {
	// Spec is a hash of these fields, except for holdUntilTainted.
	Spec string
	// Hold is true if a KubeadmConfig was created with holdUntilTainted. See [hashRecordsHold].
	Hold bool
}

// pendingTaintSuffix is appended to the spec hash of a bootstrap object that was created with
// holdUntilTainted. Hashing that field instead would change every hash, so objects created by earlier
// releases would look outdated.
const pendingTaintSuffix = "-hold"

// HashOf reads the source-hash annotation of an object. An invalid value matches no spec.
func HashOf(o metav1.Object) SourceHash {
	spec, hold := strings.CutSuffix(o.GetAnnotations()[v1alpha1.SourceHashAnnotation], pendingTaintSuffix)
	return SourceHash{Spec: spec, Hold: hold}
}

// MachineHash returns the hash of the spec fields that are only copied to a Machine when it is created.
func MachineHash(spec v1alpha1.ScheduledMachineSpec) SourceHash {
	return SourceHash{Spec: HashJSON([]string{spec.Version, spec.FailureDomain})}
}

// IsKnown reports whether the object had the annotation.
func (h SourceHash) IsKnown() bool { return h != SourceHash{} }

// String returns the value of the annotation.
func (h SourceHash) String() string {
	if h.Hold {
		return h.Spec + pendingTaintSuffix
	}
	return h.Spec
}

// HashJSON returns a short hash of the JSON encoding of a value.
func HashJSON(value any) string {
	data, err := json.Marshal(value)
	if err != nil {
		return "" // Values decoded from an API server response can always be marshalled.
	}
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:8])
}
