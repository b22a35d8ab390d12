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

package observe

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestMustDrain(t *testing.T) {
	skips := []string{clusterv1.ExcludeNodeDrainingAnnotation, clusterv1.ExcludeWaitForNodeVolumeDetachAnnotation}
	reclaimSkips := Annotated(v1alpha1.EmergencyReclaimEvent, skips...)
	unknownNode := func(o *state.Snapshot) { o.Machine.Spec.ProviderID = "host://1" }
	deletingCluster := func(o *state.Snapshot) { o.Cluster.DeletionTimestamp = &metav1.Time{Time: Noon} }
	for name, row := range map[string]struct {
		o    state.Snapshot
		want bool
	}{
		"the grace period has ended":            {NewSnapshot(schedule.Off, Running, Joined, GracePeriodExpired), true},
		"the ScheduledMachine is deleted":       {NewSnapshot(schedule.Gone, Running, Joined, Deleted), true},
		"a health check has marked it":          {NewSnapshot(schedule.On, Unhealthy, Joined), true},
		"Cluster API has not found the Node":    {NewSnapshot(schedule.Off, Running, GracePeriodExpired, unknownNode, UncheckedNode), true},
		"a restore is in progress":              {NewSnapshot(schedule.Off, Running, GracePeriodExpired, unknownNode), true},
		"a reclaim has ended":                   {NewSnapshot(schedule.Gone, Running, Joined, reclaimSkips), true},
		"the grace period is running":           {NewSnapshot(schedule.Off, Running, Joined), false},
		"it has no host":                        {NewSnapshot(schedule.Gone, Provisioning), false},
		"it is excluded from both steps":        {NewSnapshot(schedule.Gone, Running, Joined, Annotated("", skips...)), false},
		"it is reclaimed during its deletion":   {NewSnapshot(schedule.Gone, Running, Joined, Deleted, reclaimSkips), false},
		"the Cluster is deleted":                {NewSnapshot(schedule.Gone, Running, Joined, Deleted, deletingCluster), false},
		"its deletion has failed after a drain": {NewSnapshot(schedule.Gone, Running, Joined, Annotated(shutdown.AfterOwnDrain, skips...)), true},
	} {
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(newObserver(nil, nil).mustDrain(row.o)).To(Equal(row.want))
		})
	}
}
