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

package aetherinstallation

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestDriftDelayBacksOffExponentially(t *testing.T) {
	for rounds, pause := range map[int]time.Duration{
		1: time.Second, 2: 2 * time.Second, 3: 4 * time.Second, 12: 2048 * time.Second, 13: time.Hour, 1000: time.Hour,
	} {
		NewWithT(t).Expect(driftDelay(rounds)).To(Equal(pause), "after %d corrections", rounds)
	}
}

// Pods cannot start while the DaemonSet is missing, and the backoff can last an hour.
func TestDeferCorrectionsDoesNotDelayRestoringADeletedDaemonSet(t *testing.T) {
	g := NewWithT(t)
	desired := renderWithDirs(g, usual)
	ds := desired[indexOf(desired, agentsID)]
	backoff := newClusterState().drift
	backoff.objects[agentsID] = &driftHistory{desiredHash: sourceHash(ds), driftedDigest: appliedDigest(ds), notBefore: time.Now().Add(maxDriftDelay)}
	inv := &inventory{parent: &corev1.ConfigMap{}, members: map[string]client.Object{agentsID: ds}}
	backoff.deferCorrections(inv, desired)
	g.Expect(inv.canSkipApply(ds)).To(BeTrue(), "the correction of a change is deferred")

	delete(inv.members, agentsID)
	backoff.deferCorrections(inv, desired)
	g.Expect(inv.canSkipApply(ds)).To(BeFalse())
}
