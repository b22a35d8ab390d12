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

package situation

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

func TestPoolSizeHasTheFailedWindowOfAGroupedPoolOrOfTheVariable(t *testing.T) {
	const want = "The last window failed at 2026-12-21T08:00:00Z: no capacity."
	g := NewWithT(t)
	failed := v1alpha1.FailedWindow{Time: metav1.Date(2026, 12, 21, 8, 0, 0, 0, time.UTC), Reason: v1alpha1.NodeMissingReason, Message: "no capacity"}
	md := &clusterv1.MachineDeployment{ObjectMeta: metav1.ObjectMeta{Name: "workers"}}
	sp := &v1alpha1.ScheduledPool{}
	sp.Status.OmittedPoolGroups = []v1alpha1.PoolGroup{{Kind: "MachineDeployment", Names: []string{md.Name}, LastFailedWindow: &failed}}
	g.Expect(PoolSize(pool.Of(md), pool.Progress{}, Answer{}, sp).Because).To(ConsistOf(want))

	md.Status.Conditions = []metav1.Condition{pool.FailureCondition(failed)}
	g.Expect(PoolSize(pool.Of(md), pool.Progress{}, Answer{}).Because).To(ConsistOf(want))
}
