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

package schedules

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
)

// DrainOwners returns the pool and its ScheduledPools.
func DrainOwners(ctx context.Context, c client.Reader, p pool.Pool) (scaledown.Owners, error) {
	scheduledPools, err := Schedules(ctx, c, p)
	owners := scaledown.Owners{p}
	for _, sp := range scheduledPools {
		owners = append(owners, sp)
	}
	return owners, availability.Ignore(err)
}
