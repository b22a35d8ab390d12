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

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/diagnosis"
)

var (
	objectMachines = prometheus.NewDesc("caap5spot_object_machines",
		"Number of hosts of a ScheduledMachine or scheduled pool: wanted by the schedule, existing, ready (a Ready, schedulable Node), and baseline (without a schedule).",
		[]string{"kind", "object_namespace", "name", "cluster_name", "state"}, nil)
	objectSeconds = prometheus.NewDesc("caap5spot_object_machine_seconds_total",
		"Total machine time of a ScheduledMachine or scheduled pool, by account: used, saved, missed or wasted.",
		[]string{"kind", "object_namespace", "name", "cluster_name", "account"}, nil)
	observedSeconds = prometheus.NewDesc("caap5spot_observed_seconds_total",
		"Total time in which machine time was measured. Gaps of more than 30 seconds between samples are not counted.", nil, nil)
)

// The label values, in the order of the arrays in an entry.
var (
	machineStates = [...]string{"wanted", "existing", "ready", "baseline"}
	accounts      = [...]string{"used", "saved", "missed", "wasted"}
)

// ledger holds the machine time that this process has measured.
type ledger struct {
	entries  map[diagnosis.Subject]entry
	observed time.Duration
}

type entry struct {
	machines [len(machineStates)]float64
	// rates holds the number of hosts that count toward each account until the next sample.
	rates, seconds [len(accounts)]float64
}

// after returns the ledger of the next sample. The counters of a new object start at zero, and those of a deleted
// one are dropped. Each object is measured before any sum, so that a surplus in one cannot hide a shortage in another.
func (l ledger) after(elapsed time.Duration, all []*usage, omitNames bool) ledger {
	next := ledger{make(map[diagnosis.Subject]entry, len(l.entries)), l.observed + elapsed}
	for _, u := range all {
		key := u.Subject
		if omitNames {
			key.Name = ""
		}
		before, e := l.entries[key], next.entries[key]
		for i, hosts := range [...]int32{u.wanted, u.existing, u.ready, u.baseline} {
			e.machines[i] += float64(hosts)
		}
		for i, hosts := range [...]int32{u.existing, u.saved(), u.missed(), u.wasted} {
			e.rates[i] += float64(hosts)
			e.seconds[i] = before.seconds[i] + before.rates[i]*elapsed.Seconds()
		}
		next.entries[key] = e
	}
	return next
}

func (l ledger) collect(metrics chan<- prometheus.Metric) {
	metrics <- prometheus.MustNewConstMetric(observedSeconds, prometheus.CounterValue, l.observed.Seconds())
	for who, e := range l.entries {
		for i, state := range machineStates {
			metrics <- gauge(objectMachines, e.machines[i], labelsOf(who, state)...)
		}
		for i, account := range accounts {
			metrics <- prometheus.MustNewConstMetric(objectSeconds, prometheus.CounterValue, e.seconds[i], labelsOf(who, account)...)
		}
	}
}
