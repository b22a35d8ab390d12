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
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

const (
	// minDriftDelay is the minimum time between two drift corrections in a workload cluster.
	minDriftDelay = time.Second
	// maxDriftDelay caps the backoff between drift corrections of one object. It is long because each change
	// to the DaemonSet restarts the agents, and so does each correction.
	maxDriftDelay = time.Hour
	// backoffReset is how long an object must stay free of drift for its backoff to be reset.
	backoffReset = 24 * time.Hour
	// reportDriftAfter is the number of corrections after which the Applied condition reports the drift.
	// Fewer changes may come from an administrator who is experimenting.
	reportDriftAfter = 3
)

// driftBackoff slows down the correction of objects that another field manager keeps changing.
// It is kept in memory, so the backoff starts over when the manager restarts.
type driftBackoff struct {
	// lastCorrection is when any object in the cluster was last corrected.
	lastCorrection time.Time
	// objects holds the history of each drifted object, by ID.
	objects map[string]*driftHistory
}

// driftHistory tracks the repeated changes that one field manager makes to one object.
type driftHistory struct {
	displayName string
	drift       drift
	// desiredHash is the hash of the object's desired manifest.
	desiredHash string
	// driftedDigest is the object's appliedDigest after the other field manager's change.
	driftedDigest string
	corrections   int
	// notBefore is the earliest time for the next correction.
	notBefore time.Time
}

// recordCorrection increases the backoff of an object that was just corrected.
func (b *driftBackoff) recordCorrection(drifted, corrected client.Object, d drift) {
	now, id := time.Now(), memberID(corrected)
	b.lastCorrection = now
	if d.fields == "" {
		return // Deleted objects are recreated without backoff, because Pods cannot start without an agent.
	}

	next := driftHistory{displayName: displayName(corrected), drift: d, desiredHash: sourceHash(corrected), driftedDigest: appliedDigest(drifted), corrections: 1}
	if last := b.objects[id]; last != nil && last.desiredHash == next.desiredHash && last.drift.managers == d.managers && now.Before(last.notBefore.Add(backoffReset)) {
		next.corrections += last.corrections
	}

	next.notBefore = now.Add(driftDelay(next.corrections))
	b.objects[id] = &next
}

// driftDelay returns the backoff after the given number of corrections. It doubles with each one.
func driftDelay(corrections int) time.Duration {
	const maxDoublings = 16 // Enough to exceed maxDriftDelay without overflowing.
	return min(minDriftDelay<<min(corrections-1, maxDoublings), maxDriftDelay)
}

// deferCorrections sets inv.deferred to the objects that have drifted in the same way again and whose
// backoff has not expired.
func (b *driftBackoff) deferCorrections(inv *inventory, desired []*unstructured.Unstructured) {
	inv.deferred = sets.New[string]()
	for _, o := range desired {
		id := memberID(o)
		history, current := b.objects[id], inv.members[id]
		switch {
		case history == nil:
		case history.desiredHash != sourceHash(o): // A spec change resets the backoff.
			delete(b.objects, id)
		case current != nil && current.GetDeletionTimestamp().IsZero() && history.driftedDigest == appliedDigest(current) &&
			inv.parent != nil && !inv.canSkipApply(o) && time.Now().Before(history.notBefore):
			inv.deferred.Insert(id)
		}
	}
}

// report returns a message that describes repeated drift, or "" if there is none. It also returns the
// time until the next backoff expires, or zero.
func (b *driftBackoff) report() (message string, nextCorrection time.Duration) {
	var conflicts []string
	for _, id := range slices.Sorted(maps.Keys(b.objects)) {
		history := b.objects[id]
		remaining := time.Until(history.notBefore)
		if remaining <= 0 {
			continue
		}
		nextCorrection = gate.Sooner(nextCorrection, remaining)
		if history.corrections >= reportDriftAfter {
			conflicts = append(conflicts, fmt.Sprintf("%s keeps changing %s of %s",
				cmp.Or(history.drift.managers, "Another user or controller"), history.drift.fields, history.displayName))
		}
	}

	if len(conflicts) == 0 {
		return "", nextCorrection
	}
	return strings.Join(conflicts, "; ") + ". Drift correction is backing off, because each correction can restart the agents. " +
		"Exclude Aether's objects from that controller, or add its change to spec.patches of the AetherAddon", nextCorrection
}
