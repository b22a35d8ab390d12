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
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const unlimitedDrain = "The drain has no time limit. Move the Pods or relax their disruption budget. "

// DrainRemedy follows the report of a drain that has no timeout, once an eviction is refused or the drain is overdue. kind
// is ScheduledMachine or ScheduledPool.
func DrainRemedy(kind string, o metav1.Object) string {
	return fmt.Sprintf(unlimitedDrain+"To give them up in this one drain, run `kubectl 5spot stop %s/%s -n %s --drain-timeout 1m`",
		strings.ToLower(kind), o.GetName(), o.GetNamespace())
}

// RemedyInField is like [DrainRemedy] for a drain that no override can limit.
func RemedyInField(field string) string {
	return unlimitedDrain + "To give them up in this and each later drain, set " + field
}

// DescribeTimeout tells a user what follows a nodeDrainTimeout, and when the host is deleted.
func DescribeTimeout(timeout string) string {
	when := "within a minute"
	if SkipsWait(durationOr(timeout, 0)) {
		when = "at once"
	}
	return "The remaining Pods are then stopped, and the host is deleted " + when + ", unless a volume is still attached."
}
