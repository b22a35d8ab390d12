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

package sequences

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

func TestControlPlaneKeepsItsReplicasAndBounds(t *testing.T) {
	g := NewWithT(t)
	s := newSequence(3, between(1, 3))
	s.makeControlPlane()
	s.apply(write{0, hibernation.withGracePeriod().withNotice()}, write{variableSlot, spec{hours: byDay, inside: exactly(1), outside: exactly(0)}})
	s.waitUntil("23:00:00")
	expectSizes(t, s)
	last := expectHosts(t, s)
	g.Expect(last.Ready[0]).To(Equal("False/" + v1alpha1.PoolNotFoundReason))
	g.Expect(last.Scheduled).To(Equal(sizing.ControlPlanePoolReason))
	g.Expect(last.Annotations).To(Equal(between(1, 3).Annotations()))
}

func TestControlPlaneThatWasScaledDownReturnsToItsDaytimeSize(t *testing.T) {
	for name, row := range map[string]struct {
		schedule write
		bounds   Size
		want     []string
	}{
		"hibernation":             {write{0, hibernation}, Size{}, []string{"18:00:00 0", "20:01:00 3"}},
		"hibernation with bounds": {write{0, hibernation}, between(1, 3), []string{"18:00:00 0 in 0-0", "20:01:00 3 in 1-3"}},
		"both sizes":              {write{0, sized(byDay, exactly(3))}, Size{}, []string{"18:00:00 0", "20:00:00 3"}},
		"the variable":            {write{variableSlot, spec{hours: byDay, inside: exactly(3), outside: exactly(1)}}, Size{}, []string{"18:00:00 1", "20:00:00 3"}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSequence(3, row.bounds)
			s.apply(row.schedule)
			s.waitUntil("20:00:00")
			s.makeControlPlane()
			s.waitUntil("19:00:00")
			expectSizes(t, s, row.want...)
		})
	}
}
