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

package scheduledmachine

import (
	"time"

	"k8s.io/apimachinery/pkg/util/validation/field"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// Validate repeats the admission checks, for clusters whose CRD or admission policy is outdated or
// missing. Each error names the field and explains how to fix it.
//
// Deprecated: Only Go programs written for an earlier release call it.
func Validate(sm *v1alpha1.ScheduledMachine) field.ErrorList { return inputs.Validate(sm) }

// Leaving reports whether a ScheduledMachine's Machine should be shut down at the given time, with or
// without a grace period. The machine must belong to sm, and cluster is nil if the Cluster does not exist.
// Leaving has no side effects.
//
// Deprecated: Only Go programs written for an earlier release call it.
func Leaving(sm *v1alpha1.ScheduledMachine, cluster *clusterv1.Cluster, machine *clusterv1.Machine, now time.Time) bool {
	return inputs.Objects{ScheduledMachine: sm, Cluster: cluster, Machine: machine}.Leaving(now)
}
