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

// Package policyfiles has the admission policies that a release ships in files of their own.
package policyfiles

import (
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/policies"
)

// Copies returns the retained copies of this build's policies and bindings. An administrator can apply them before
// any manager has created them. The manager adds their owner later.
func Copies() []client.Object {
	var objects []client.Object
	for _, p := range policies.Authorization() {
		objects = append(objects, p.Copies()...)
	}
	return objects
}
