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

import "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/reclaim"

// ReclaimReconciler configures FINOS 5-Spot's reclaim agent, and turns its requests into ScheduleOverrides. Programs that
// embed it should call controllers.Setup.
type ReclaimReconciler = reclaim.Reconciler
