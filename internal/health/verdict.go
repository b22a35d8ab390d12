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

package health

import (
	"fmt"
	"hash/fnv"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// severities has the name of each [Health].
var severities = []v1alpha1.Severity{
	v1alpha1.SeverityOK, v1alpha1.SeverityProgressing, v1alpha1.SeverityWarning, v1alpha1.SeverityUnknown, v1alpha1.SeverityProblem,
}

// FindingOf converts a published verdict. An absent verdict is an empty finding, and a severity of a later release is Unknown.
func FindingOf(v v1alpha1.Verdict) Finding {
	rank := slices.Index(severities, v.Severity)
	switch {
	case v.Severity == "":
		return Finding{}
	case rank < 0:
		return Unknown.Because(v.Reason, v.Message)
	}
	return Health(rank).Because(v.Reason, v.Message)
}

// Stored returns a pointer to status.verdict, or nil if the object's kind has none.
func Stored(o conditions.Getter) *v1alpha1.Verdict {
	switch o := o.(type) {
	case *v1alpha1.ScheduledMachine:
		return &o.Status.Verdict
	case *v1alpha1.ScheduledPool:
		return &o.Status.Verdict
	case *v1alpha1.SharedSchedule:
		return &o.Status.Verdict
	case *v1alpha1.Booking:
		return &o.Status.Verdict
	case *v1alpha1.NodeGate:
		return &o.Status.Verdict
	case *v1alpha1.AetherAddon:
		return &o.Status.Verdict
	case *v1alpha1.AetherInstallation:
		return &o.Status.Verdict
	}
	return nil
}

// Basis returns the value of status.verdict.basis. The Headlamp plugin and scripts compare it with the conditions.
func Basis(all []metav1.Condition) string {
	hash := fnv.New32a()
	for _, c := range all {
		hash.Write([]byte(c.Type + string(c.Status) + c.Reason))
	}
	return fmt.Sprintf("%08x", hash.Sum32())
}

// Published returns the verdict that the manager has published. It returns false if there is none yet.
func Published(o conditions.Getter) (Finding, bool) {
	v := Stored(o)
	if v == nil || v.Severity == "" {
		return Finding{}, false
	}
	return FindingOf(*v), true
}
