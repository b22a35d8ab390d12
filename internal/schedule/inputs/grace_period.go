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

package inputs

import (
	"cmp"
	"time"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// DefaultGracePeriod is the default of a ScheduledMachine's spec.gracefulShutdownTimeout.
const DefaultGracePeriod = "5m"

// GracePeriod returns spec.gracefulShutdownTimeout or its default. It returns zero if the value is invalid.
func GracePeriod(sm *v1alpha1.ScheduledMachine) time.Duration {
	d, _ := parseDuration(cmp.Or(sm.Spec.GracefulShutdownTimeout, DefaultGracePeriod))
	return d
}
