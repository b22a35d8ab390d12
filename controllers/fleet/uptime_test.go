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

package fleet

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	dto "github.com/prometheus/client_model/go"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// cached is a fake cache that lists a fixed set of ScheduledMachines.
type cached []v1alpha1.ScheduledMachine

func (c cached) Get(context.Context, client.ObjectKey, client.Object, ...client.GetOption) error {
	return nil
}

func (c cached) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	if machines, ok := list.(*v1alpha1.ScheduledMachineList); ok {
		machines.Items = c
	}
	return nil
}

func TestCollectorAccumulatesUptimeOnlyWhileLeading(t *testing.T) {
	none := v1alpha1.ScheduledMachine{}
	one := v1alpha1.ScheduledMachine{Status: v1alpha1.ScheduledMachineStatus{MachineRef: &v1alpha1.ObjectReference{}}}
	synctest.Test(t, func(t *testing.T) {
		for _, row := range []struct {
			what    string
			there   cached
			on, off float64
		}{
			{"nothing yet", nil, 0, 0},
			{"two run, and one does not", cached{one, one, none}, 120, 60},
			{"one was deleted and one turned off while no manager led", cached{none, none}, 120, 180},
		} {
			g := NewWithT(t)
			leads, stop := context.WithTimeout(t.Context(), time.Minute+time.Second)
			g.Expect((&Collector{Reader: row.there, Clock: clock.RealClock{}}).Start(leads)).To(Succeed())
			stop()
			time.Sleep(time.Hour)
			for state, seconds := range map[string]float64{"on": row.on, "off": row.off} {
				written := &dto.Metric{}
				g.Expect(machineSeconds.WithLabelValues(state).Write(written)).To(Succeed())
				g.Expect(written.GetCounter().GetValue()).To(Equal(seconds), "%s: %s", row.what, state)
			}
		}
	})
}
