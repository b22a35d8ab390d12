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

package status

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestRemainingRestGrowsWithTheNumberOfPoolsAndIsZeroAfterASpecChange(t *testing.T) {
	g := NewWithT(t)
	sp := &v1alpha1.ScheduledPool{}
	now := time.Date(2026, 12, 21, 8, 0, 0, 0, time.UTC)
	r := &Reconciler{}
	r.remainingRest(sp, now)
	for pools, want := range map[int32]time.Duration{19: 0, 100: time.Second, 1000: 10 * time.Second} {
		sp.Status.Pools = &pools
		g.Expect(r.remainingRest(sp, now)).To(Equal(want))
	}
	sp.Status.Pools = new(int32(1000))
	sp.Generation++
	g.Expect(r.remainingRest(sp, now)).To(BeZero())
}
