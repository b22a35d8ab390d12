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

package handover

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

func TestJudgeFailsAShutdownOnlyIfItsHostIsDeletedWithPodsOrVolumes(t *testing.T) {
	const (
		draining = clusterv1.MachineDeletingDrainingNodeReason
		waiting  = clusterv1.MachineDeletingWaitingForVolumeDetachReason
		deleting = clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason
	)
	// In each row, the drain lasts 540 seconds, so a drain timeout of 540 has expired and one of 600 has not.
	for name, row := range map[string]struct {
		step                        string
		drainSeconds, volumeSeconds int32
		attached                    bool
		want                        string
	}{
		"nothing remains":                      {deleting, 600, 60, false, ""},
		"the drain is overdue":                 {draining, 540, 60, false, ""},
		"a volume keeps the host and its Pods": {waiting, 540, 7200, true, ""},
		"Pods remain":                          {deleting, 540, 60, false, v1alpha1.DrainTimedOutReason},
		"the wait for volumes is overdue":      {waiting, 600, 60, true, v1alpha1.VolumeDetachTimedOutReason},
		"Cluster API ended the volume wait":    {deleting, 600, 60, true, v1alpha1.VolumeDetachTimedOutReason},
		"Pods and volumes remain":              {waiting, 540, 60, true, v1alpha1.VolumeDetachTimedOutReason},
		"the user waits for no Pod or volume":  {deleting, 1, 1, true, ""},
		"the user waits only for Pods":         {deleting, 540, 1, true, v1alpha1.DrainTimedOutReason},
	} {
		t.Run(name, func(t *testing.T) {
			m := terminating(row.step, &row.volumeSeconds)
			m.Spec.Deletion.NodeDrainTimeoutSeconds = &row.drainSeconds
			detached := clusterv1.Condition{Type: clusterv1.VolumeDetachSucceededV1Beta1Condition, Status: corev1.ConditionTrue}
			if row.attached {
				detached.Status = corev1.ConditionFalse
			}
			m.SetV1Beta1Conditions(clusterv1.Conditions{detached})

			failed := Judge(shutdown.Policy{}, m, RemainsOf(shutdown.Policy{}, m, noon.Add(time.Hour))).Failure
			NewWithT(t).Expect(ptr.Deref(failed, v1alpha1.FailedWindow{}).Reason).To(Equal(row.want))
		})
	}
}
