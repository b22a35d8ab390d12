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
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestRestGrowsWithTheNumberOfPoolsAndHosts(t *testing.T) {
	for _, row := range []struct {
		pools, hosts int
		want         time.Duration
	}{
		{19, 39, 0},
		{100, 0, time.Second},
		{1000, 5000, 10 * time.Second},
		{1, 100, 500 * time.Millisecond},
		{1, 5000, time.Second},
	} {
		NewWithT(t).Expect(restAfter(row.pools, row.hosts)).To(Equal(row.want), "%+v", row)
	}
}

func TestRemainingRestIsZeroAfterASpecChange(t *testing.T) {
	g := NewWithT(t)
	sp := &v1alpha1.ScheduledPool{}
	now := time.Date(2026, 12, 21, 8, 0, 0, 0, time.UTC)
	r := &Reconciler{}
	r.restEnds.Store(client.ObjectKeyFromObject(sp), now.Add(time.Second))
	g.Expect(r.remainingRest(sp, now)).To(Equal(time.Second))
	g.Expect(r.remainingRest(sp, now.Add(time.Minute))).To(BeZero())
	sp.Generation++
	g.Expect(r.remainingRest(sp, now)).To(BeZero())
}
