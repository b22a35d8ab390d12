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
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/annotations"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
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
	if err := codec.Decode(text, t); err != nil {
		return &Taints{}, fmt.Errorf("annotation %s of %s: %w", TaintsAnnotation, p, err)
	}
	return t, nil
}

// SetOn writes the annotation, or removes it if t is nil.
func (t *Taints) SetOn(all map[string]string) {
	if delete(all, TaintsAnnotation); t != nil {
		all[TaintsAnnotation] = codec.Encode(t)
	}
}

// All returns the taints, also if t is nil.
func (t *Taints) All() []v1alpha1.NodeTaint { return ptr.Deref(t, Taints{}).List }

// Applied returns the start of the NodeTainted message of a Machine whose Node has these taints. It changes with
// them, so that the update of the Machine triggers a new status of its ScheduledPools.
func (t *Taints) Applied() string {
	return "The Node has the taints of its ScheduledPools (revision " + codec.Hash(codec.Encode(t.All())) + ")"
}

// TaintDecision is the result of [Pool.DecideTaints].
type TaintDecision struct {
	// Taints is the value to store.
	*Taints
	// Conflict describes a taint for which the ScheduledPools have different values.
	Conflict string
	// Blocked explains why a taint keeps its stored value instead of the declared one. It is nil if none does.
	Blocked *sizing.Obstacle
}

// DecideTaints merges the taints of the pool's ScheduledPools. New taints and values apply at once. A taint
// is removed only when these objects have been unchanged for the settling time. While one of them is paused or invalid,
// taints are only added.
func (p Pool) DecideTaints(schedules []*v1alpha1.ScheduledPool, now time.Time, settlingTime time.Duration) TaintDecision {
	stored, _ := p.Taints() // An invalid value is replaced.
	valid, obstacle := taintSources(schedules)
	declared, conflict := declaredTaints(valid, stored.All())
	d := TaintDecision{Taints: declared, Conflict: conflict}
	switch {
	case stored == nil:
	case obstacle != nil:
		d.Taints = mergeTaints(stored, declared)
		d.Blocked = blockedValue(declared, d.Taints, obstacle)
	default:
		d.Taints = settleTaints(stored, declared, taintRevision(valid), now, settlingTime)
	}

	slices.SortFunc(d.All(), func(a, b v1alpha1.NodeTaint) int { return strings.Compare(taints.Format(a), taints.Format(b)) })
	return d
}

// taintSources returns the ScheduledPools whose taints apply, and an obstacle if any one is paused or invalid.
func taintSources(schedules []*v1alpha1.ScheduledPool) (valid []*v1alpha1.ScheduledPool, obstacle *sizing.Obstacle) {
	for _, sp := range schedules {
		if !sp.DeletionTimestamp.IsZero() {
			continue
		}
		if annotations.HasPaused(sp) {
			obstacle = &sizing.Obstacle{Reason: sizing.SchedulePausedReason, Message: "ScheduledPool " + sp.Name + " is paused: unpause it"}
		}
		switch {
		case pause.Forbids(pause.Upkeep, nil, sp):
		case inputs.HasInvalidSelector(sp) || len(taints.Validate(sp.Spec.NodeTaints, nil)) > 0:
			obstacle = &sizing.Obstacle{Reason: v1alpha1.InvalidTaintsReason, Message: "ScheduledPool " + sp.Name + " is invalid: fix it"}
		default:
			valid = append(valid, sp)
		}
	}
	return valid, obstacle
}

func taintRevision(schedules []*v1alpha1.ScheduledPool) (revision string) {
	for _, sp := range schedules {
		revision = codec.Hash(fmt.Sprint(revision, sp.UID, sp.Generation))
	}
	return revision
}

// declaredTaints merges the taints of the ScheduledPools. It returns nil if they have neither taints nor notices.
func declaredTaints(schedules []*v1alpha1.ScheduledPool, stored []v1alpha1.NodeTaint) (declared *Taints, conflict string) {
	managesTaints := func(sp *v1alpha1.ScheduledPool) bool { return len(sp.Spec.NodeTaints)+len(sp.Spec.ShutdownNotice) > 0 }
	if !slices.ContainsFunc(schedules, managesTaints) {
		return nil, ""
	}

	declared = &Taints{}
	var owners []string
	for _, sp := range schedules {
		if len(sp.Spec.NodeTaints) > 0 {
			declared.From = append(declared.From, sp.Name)
		}
		for _, taint := range taints.WithoutStartupKeys(sp.Spec.NodeTaints) {
			i := taints.Index(declared.List, taint)
			switch {
			case i < 0:
				declared.List = append(declared.List, taint)
				owners = append(owners, sp.Name)
			case declared.List[i] != taint:
				conflict = fmt.Sprintf("Taint %s:%s has the value %q in ScheduledPool %s but %q in ScheduledPool %s: give both the same value",
					taint.Key, taint.Effect, declared.List[i].Value, owners[i], taint.Value, sp.Name)
				if slices.Contains(stored, taint) { // Another value could evict Pods.
					declared.List[i] = taint
					owners[i] = sp.Name
				}
			}
		}
	}
	return declared, conflict
}

// settleTaints returns the declared taints, together with the stored ones until their removal has settled.
func settleTaints(stored, declared *Taints, revision string, now time.Time, settlingTime time.Duration) *Taints {
	kept := mergeTaints(declared, stored)
	switch {
	case declared == nil || len(kept.From) > len(declared.From): // The lost source may have won a conflict.
		kept = mergeTaints(stored, declared)
	case len(kept.List) == len(declared.List):
		return declared
	}

	kept.Revision = revision
	kept.Until = now.Add(settlingTime).UTC()
	if stored.Revision == revision {
		kept.Until = instants.Earliest(kept.Until, stored.Until)
	}
	if now.Before(kept.Until) {
		return kept
	}
	return declared
}

// mergeTaints returns the taints and sources of both arguments, which may be nil. The values of the first one win.
func mergeTaints(first, second *Taints) *Taints {
	from := slices.Concat(ptr.Deref(first, Taints{}).From, ptr.Deref(second, Taints{}).From)
	slices.Sort(from)
	list, _ := taints.Merge(first.All(), second.All())
	return &Taints{List: list, From: slices.Compact(from)}
}

// blockedValue explains the first declared value that an obstacle keeps from being applied, or returns nil.
func blockedValue(declared, kept *Taints, obstacle *sizing.Obstacle) *sizing.Obstacle {
	for _, taint := range declared.All() {
		if !slices.Contains(kept.List, taint) {
			return &sizing.Obstacle{Reason: obstacle.Reason, Message: fmt.Sprintf("taint %s:%s keeps its previous value because %s", taint.Key, taint.Effect, obstacle.Message)}
		}
	}
	return nil
}
