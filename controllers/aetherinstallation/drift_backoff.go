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
)

const (
	// fightPause is the least time between two corrections in a workload cluster, where
	// something changes again what we put back.
	fightPause = time.Second
	// longestPause is how long one object is left as another writer has it. Each correction
	// makes the agents roll twice.
	longestPause = time.Hour
	// truce is how long an object has to stay ours for the next change to be the first one.
	backoffReset = 24 * time.Hour
	// told is the correction from which on a person hears of a fight: sooner it may be one who tries
	// something out.
	reportDriftAfter = 3
)

// fights remembers what is changed in a workload cluster again and again. A manager that starts anew
// finds out once more.
type driftBackoff struct {
	// last is when something was corrected there.
	last time.Time
	// all are by the IDs of the objects.
	all map[string]*driftHistory
}

// fight is about one object, with one other writer.
type driftHistory struct {
	object string
	drift  drift
	// source is what we want, and theirs what the other writer makes of it.
	source, theirs string
	// rounds are our corrections, the next of which is not made before a time.
	rounds int
	until  time.Time
}

// note takes down a correction.
func (f *driftBackoff) note(id string, there, corrected client.Object, d drift) {
	now := time.Now()
	f.last = now
	if d.fields == "" {
		return // What is deleted comes back each time: without an agent no Pod starts.
	}
	next := driftHistory{object: displayName(corrected), drift: d, source: sourceHash(corrected), theirs: appliedDigest(there), rounds: 1}
	if before := f.all[id]; before != nil && before.source == next.source && before.drift.by == d.by && now.Before(before.until.Add(backoffReset)) {
		next.rounds += before.rounds
	}
	next.until = now.Add(driftDelay(next.rounds))
	f.all[id] = &next
}

// pauseAfter doubles with each correction.
func driftDelay(rounds int) time.Duration {
	const enough = 16 // So many doublings are more than the longest pause, and do not overflow.
	return min(fightPause<<min(rounds-1, enough), longestPause)
}

// leave has what is there pass for what is wanted, where another writer has changed it again and
// its time to be corrected has not come.
func (f *driftBackoff) leave(inv *inventory, want []*unstructured.Unstructured) {
	inv.left = sets.New[string]()
	for _, o := range want {
		id := objectID(o.GroupVersionKind().GroupKind(), o)
		driftHistory, there := f.all[id], inv.members[id]
		switch {
		case driftHistory == nil:
		case driftHistory.source != sourceHash(o): // It is about what we want no more.
			delete(f.all, id)
		case there != nil && there.GetDeletionTimestamp().IsZero() && driftHistory.theirs == appliedDigest(there) &&
			inv.parent != nil && !inv.has(o) && time.Now().Before(driftHistory.until):
			inv.left.Insert(id)
		}
	}
}

// tell says who changes what again and again, or nothing where nobody does, and has the cluster looked
// at when the next correction may be made.
func (f *driftBackoff) tell(requeueAfter func(time.Duration)) string {
	var said []string
	for _, id := range slices.Sorted(maps.Keys(f.all)) {
		driftHistory := f.all[id]
		left := time.Until(driftHistory.until)
		if left <= 0 {
			continue
		}
		requeueAfter(left)
		if driftHistory.rounds >= reportDriftAfter {
			said = append(said, fmt.Sprintf("%s changes %s of %s", cmp.Or(driftHistory.drift.by, "somebody"), driftHistory.drift.fields, driftHistory.object))
		}
	}
	if len(said) == 0 {
		return ""
	}
	return strings.Join(said, "; ") + " again and again, and is corrected ever more seldom, as agents are replaced each time. " +
		"Have it leave out the objects of Aether, or say what it wants in spec.patches of the AetherAddon"
}
