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

package pool

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/annotations"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// TaintsAnnotation holds the [Taints] of a pool as JSON. Nodes follow this annotation, so they keep their taints
// while a ScheduledPool is renamed, restored or unreadable.
const TaintsAnnotation = "5spot.finos.org/pool-taints"

// Taints holds the merged nodeTaints of a pool's ScheduledPools.
type Taints struct {
	// List also has the removed taints that wait for the settling time. It is empty for a pool that has only a
	// shutdown notice.
	List []v1alpha1.NodeTaint `json:"taints,omitempty"`
	// From names the ScheduledPools that declare or declared them.
	From []string `json:"from,omitempty"`
	// Until is the end of that time. It starts again when Revision, which identifies the ScheduledPools, changes.
	Until    time.Time `json:"until,omitzero"`
	Revision string    `json:"revision,omitempty"`
}

// Taints reads the annotation. It returns nil if no ScheduledPool manages the taints of the pool.
func (p Pool) Taints() (*Taints, error) {
	text, found := p.GetAnnotations()[TaintsAnnotation]
	if !found {
		return nil, nil
	}
	t := &Taints{}
	if err := json.Unmarshal([]byte(text), t); err != nil {
		return &Taints{}, fmt.Errorf("annotation %s of %s: %w", TaintsAnnotation, p, err)
	}
	return t, nil
}

// SetOn writes the annotation, or removes it if t is nil.
func (t *Taints) SetOn(all map[string]string) {
	if delete(all, TaintsAnnotation); t != nil {
		all[TaintsAnnotation] = encodeJSON(t)
	}
}

// All returns the taints, also if t is nil.
func (t *Taints) All() []v1alpha1.NodeTaint { return ptr.Deref(t, Taints{}).List }

// Applied returns the start of the NodeTainted message of a Machine whose Node has these taints. A Machine's generation
// does not change with them, so only the message shows whether the condition is current.
func (t *Taints) Applied() string {
	return "The Node has the taints of its ScheduledPools (revision " + shortHash(encodeJSON(t.All())) + ")"
}

// TaintDecision is the result of [Pool.DecideTaints].
type TaintDecision struct {
	// Taints is the value to store.
	*Taints
	// Conflict describes a taint for which the ScheduledPools have different values.
	Conflict string
	// Blocked explains why a taint keeps its stored value instead of the declared one. It is nil if none does.
	Blocked *Obstacle
}

// DecideTaints merges the taints of the ScheduledPools from [Schedules]. New taints and values apply at once. A taint
// is removed only when these objects have been unchanged for the settling time. While one of them is paused or invalid,
// taints are only added.
func (p Pool) DecideTaints(schedules []*v1alpha1.ScheduledPool, now time.Time, settlingTime time.Duration) (d TaintDecision) {
	stored, _ := p.Taints() // An invalid value is replaced.
	var next Taints
	var owners []string
	var revision string
	var managed bool
	var obstacle *Obstacle
	for _, sp := range schedules {
		switch {
		case !sp.DeletionTimestamp.IsZero():
			continue
		case annotations.HasPaused(sp):
			obstacle = &Obstacle{SchedulePausedReason, "ScheduledPool " + sp.Name + " is paused: unpause it"}
			continue
		case !Matches(sp, p), len(taints.Validate(sp.Spec.NodeTaints, nil)) > 0:
			obstacle = &Obstacle{v1alpha1.InvalidTaintsReason, "ScheduledPool " + sp.Name + " is invalid: fix it"}
			continue
		}
		revision, managed = shortHash(fmt.Sprint(revision, sp.UID, sp.Generation)), managed || len(sp.Spec.NodeTaints)+len(sp.Spec.ShutdownNotice) > 0
		if len(sp.Spec.NodeTaints) > 0 {
			next.From = append(next.From, sp.Name)
		}
		for _, taint := range sp.Spec.NodeTaints {
			switch i := taints.Index(next.List, taint); {
			case i < 0:
				next.List, owners = append(next.List, taint), append(owners, sp.Name)
			case next.List[i] != taint:
				d.Conflict = fmt.Sprintf("Taint %s:%s has the value %q in ScheduledPool %s but %q in ScheduledPool %s: give both the same value",
					taint.Key, taint.Effect, next.List[i].Value, owners[i], taint.Value, sp.Name)
				if slices.Contains(stored.All(), taint) { // Another value could evict Pods.
					next.List[i], owners[i] = taint, sp.Name
				}
			}
		}
	}
	if stored != nil {
		kept := Taints{From: slices.Compact(slices.Sorted(slices.Values(slices.Concat(stored.From, next.From))))}
		frozen, lostSource := obstacle != nil, len(kept.From) > len(next.From)
		if kept.List, _ = taints.Merge(next.List, stored.List); frozen || lostSource { // That source may have won a conflict.
			kept.List, _ = taints.Merge(stored.List, next.List)
		}
		if i := slices.IndexFunc(next.List, func(t v1alpha1.NodeTaint) bool { return !slices.Contains(kept.List, t) }); frozen && i >= 0 {
			d.Blocked = &Obstacle{obstacle.Reason, fmt.Sprintf("taint %s:%s keeps its previous value because %s", next.List[i].Key, next.List[i].Effect, obstacle.Message)}
		}
		if !frozen && (lostSource || !managed || len(kept.List) > len(next.List)) {
			if kept.Until, kept.Revision = now.Add(settlingTime).UTC(), revision; stored.Revision == revision {
				kept.Until = requeue.Earliest(kept.Until, stored.Until)
			}
		}
		if frozen || now.Before(kept.Until) {
			next, managed = kept, true
		}
	}
	if slices.SortFunc(next.List, func(a, b v1alpha1.NodeTaint) int { return strings.Compare(taints.Format(a), taints.Format(b)) }); managed {
		d.Taints = &next
	}
	return d
}
