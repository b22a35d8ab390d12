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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestDiffersFindsEachChangeOfAScheduledMachineStatus(t *testing.T) {
	type machineStatus = v1alpha1.ScheduledMachineStatus
	since := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	for name, row := range map[string]struct {
		change func(*machineStatus)
		want   bool
	}{
		"the same time in another zone": {func(s *machineStatus) { s.Conditions[0].LastTransitionTime.Time = since.In(time.FixedZone("", 3600)) }, false},
		"another time":                  {func(s *machineStatus) { s.Conditions[0].LastTransitionTime.Time = since.Add(time.Second) }, true},
		"another message":               {func(s *machineStatus) { s.Conditions[0].Message = "new" }, true},
		"a removed condition":           {func(s *machineStatus) { s.Conditions = nil }, true},
		"another field":                 {func(s *machineStatus) { s.LastNodeName = "node" }, true},
	} {
		t.Run(name, func(t *testing.T) {
			stored := &v1alpha1.ScheduledMachine{}
			stored.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ReadyCondition, LastTransitionTime: metav1.NewTime(since)}}
			updated := stored.DeepCopy()
			row.change(&updated.Status)
			NewWithT(t).Expect(Differs(stored, updated)).To(Equal(row.want))
		})
	}
}
