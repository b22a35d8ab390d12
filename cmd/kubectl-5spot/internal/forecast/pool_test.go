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

package forecast

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

func TestPoolWarnsIfTheSizesAreSwapped(t *testing.T) {
	replicas := func(n int32) v1alpha1.PoolSize { return v1alpha1.PoolSize{Replicas: &n} }
	bounds := func(lower, upper int32) v1alpha1.PoolSize { return v1alpha1.PoolSize{Min: &lower, Max: &upper} }
	for name, row := range map[string]struct {
		inside  *v1alpha1.PoolSize
		outside v1alpha1.PoolSize
		warns   bool
	}{
		"fewer replicas inside":                 {new(replicas(0)), replicas(1), true},
		"a lower maximum inside":                {new(bounds(1, 5)), bounds(1, 20), true},
		"more replicas inside":                  {new(replicas(1)), replicas(0), false},
		"equal sizes":                           {new(replicas(2)), bounds(2, 2), false},
		"a higher minimum with a lower maximum": {new(replicas(5)), bounds(0, 20), false},
		"hibernation":                           {nil, replicas(1), false},
		"a peak":                                {new(replicas(1)), v1alpha1.PoolSize{}, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			sp := &v1alpha1.ScheduledPool{Spec: v1alpha1.ScheduledPoolSpec{
				ClusterName: "dev", MachineDeployment: "workers", Inside: row.inside, Outside: row.outside,
				Schedule: v1alpha1.Schedule{Windows: []v1alpha1.Window{{Days: []string{"mon-fri"}, Start: "08:00", End: "18:00"}}},
			}}
			p, err := Pool(inputs.PoolObjects{ScheduledPool: sp}, nil, time.Date(2026, 12, 7, 0, 0, 0, 0, time.UTC), "", 1)
			g.Expect(err).NotTo(HaveOccurred())
			printed := text(p, false)
			g.Expect(strings.Contains(printed, "spec.inside is smaller than spec.outside")).To(Equal(row.warns), printed)
		})
	}
}

func TestPoolSizesSayThatInsideAloneOnlyRaisesAPool(t *testing.T) {
	g := NewWithT(t)
	sizes := PoolSizes{Inside: &v1alpha1.PoolSize{Replicas: new(int32(0))}}
	g.Expect(sizes.Lines()[0]).To(Equal("On: 0 Machines, or more if the pool is larger: inside alone only raises a pool"))

	sizes.Outside = *sizes.Inside
	g.Expect(sizes.Lines()[0]).To(Equal("On: 0 Machines"))
}
