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

package scaledown

import (
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// DrainLimitOf returns the limit for one of the Machines from [ScaledAway].
func DrainLimitOf(s sizing.State, m *clusterv1.Machine) sizing.DrainLimit {
	return s.DrainLimit(ShutdownOf(m).DrainLimit)
}

// RemainsOf returns what the timeouts have left on the host of a terminating Machine. now must be the real time.
func RemainsOf(l sizing.DrainLimit, m *clusterv1.Machine, now time.Time) shutdown.Remains {
	remains := l.Policy().RemainsOf(m, now)
	recorded := ShutdownOf(m)
	if recorded.TimedOut == "" {
		return remains
	}
	remains.Pods = !recorded.OutlivedItsPods()
	if !remains.Volumes {
		remains.Report = recorded.TimedOut
	}
	return remains
}

// DeletionTimeout returns how long the drain of a Machine and the wait for its volumes may take.
func DeletionTimeout(l sizing.DrainLimit, m *clusterv1.Machine) time.Duration {
	return shutdown.ShorterTimeout(l.Timeout.Duration, shutdown.OwnDrainTimeout(&m.Spec)) + l.Policy().VolumeTimeout(m)
}
