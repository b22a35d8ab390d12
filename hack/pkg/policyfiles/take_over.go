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

package policyfiles

import "bytes"

// TakeOverSource is the path in the repository of the policies that ScheduledPools with takeOver need.
const TakeOverSource = "config/take-over/policy.yaml"

// ForBetaAPI returns a manifest for Kubernetes 1.34 and 1.35, which serve mutating policies and their bindings only
// as v1beta1.
func ForBetaAPI(manifest []byte) []byte {
	const mutatingKind = "\nkind: MutatingAdmissionPolicy"
	return bytes.ReplaceAll(manifest, []byte("/v1"+mutatingKind), []byte("/v1beta1"+mutatingKind))
}
