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

package shutdown

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

func TestStageOfReadsWhatEitherOwnerHasStored(t *testing.T) {
	type setter = func(*metav1.ObjectMeta)
	inGracePeriod, draining := Start{Time: noon}.SetOn, Drain{Started: noon}.SetOn
	deleted := func(m *metav1.ObjectMeta) { m.DeletionTimestamp = &metav1.Time{Time: noon} }
	ofPool := func(stage Stage) setter { return PoolRecord{Stage: stage}.SetOn }
	for name, row := range map[string]struct {
		stored []setter
		want   Stage
	}{
		"nothing":                             {nil, Running},
		"a host's grace period":               {[]setter{inGracePeriod}, GracePeriod},
		"a host's drain":                      {[]setter{inGracePeriod, draining}, Draining},
		"a pool's wait for an idle Node":      {[]setter{ofPool(WaitingForIdle)}, WaitingForIdle},
		"a drain that its pool has cancelled": {[]setter{draining, ofPool(Reopening)}, Reopening},
		"a deletion during a drain":           {[]setter{draining, ofPool(Draining), deleted}, Removing},
	} {
		machine := &clusterv1.Machine{}
		for _, set := range row.stored {
			set(&machine.ObjectMeta)
		}
		NewWithT(t).Expect(StageOf(machine)).To(Equal(row.want), name)
	}
}
