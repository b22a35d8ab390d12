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
	"time"

	"github.com/prometheus/client_golang/prometheus"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// machineSeconds accumulates Machine uptime and downtime. It does not decrease when a ScheduledMachine is
// deleted, and it starts at zero in each process, as rate() and increase() expect. Time without a leader is
// not counted.
var machineSeconds = prometheus.NewCounterVec(prometheus.CounterOpts{
	Namespace: "caap5spot",
	Name:      "machine_seconds_total",
	Help:      "Total time that ScheduledMachines have spent with a Machine (on) and without a Machine (off).",
}, []string{"state"})

func addUptime(all []v1alpha1.ScheduledMachine, elapsed time.Duration) {
	on := 0
	for i := range all {
		if all[i].Status.MachineRef != nil {
			on++
		}
	}
	machineSeconds.WithLabelValues("on").Add(float64(on) * elapsed.Seconds())
	machineSeconds.WithLabelValues("off").Add(float64(len(all)-on) * elapsed.Seconds())
}
