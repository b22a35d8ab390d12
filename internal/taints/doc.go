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

// Package taints applies declared taints to a Node without changing the taints of other users and controllers.
//
// [For] is a pure function that computes a [Plan] from a Node and its declared taints. [Apply] executes a plan,
// and [Write] makes changes that need no plan. Both send a single request, which the API server accepts only if
// the Node has not changed since it was read.
//
// A taint is identified by its key and effect; its value may change. The provider owns the taints that are listed
// in the Node's ownership annotation, v1alpha1.AppliedTaintsAnnotation (called the record in identifiers). The
// annotation stores the applied value of each taint. It is written in the same request as the taints, so the two
// are always consistent.
//
// A taint that is not in the annotation, or whose value differs from the recorded one, belongs to another user or
// controller. It is left unchanged, and is reported if it conflicts with a declared taint. [Rules] lists all
// cases.
package taints
