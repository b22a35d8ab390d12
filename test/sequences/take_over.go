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

package sequences

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"pgregory.net/rapid"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// In these sequences, all ScheduledPools have takeOver, and a tool applies the pool's manifest at any time. The model
// simulates the admission policy for a server-side apply, which sends both bounds. test/integration/takeover runs the
// real policy in an API server, also with tools that send only one bound.

// generateWithTakeOver draws a sequence with takeOver. The manifest has autoscaler bounds if the pool starts with
// bounds, and replicas otherwise.
func generateWithTakeOver(t *rapid.T) *Sequence {
	g := generator{newSequence(rapid.Int32Range(1, 3).Draw(t, "replicas"), anyBounds.Draw(t, "bounds")), true}
	g.lazyStatus = true
	g.Actions[0].takeOver = true
	g.apply(write{0, g.spec(t, 0)})
	t.Repeat(map[string]func(*rapid.T){
		"apply the manifest":        g.applyManifest,
		"apply around a transition": g.applyAroundTransition,
		"change the policy":         g.changePolicy,
		"change the schedules":      g.changeSchedules,
		"try a change":              g.tryChange,
		"scale":                     func(t *rapid.T) { g.scale(anyCount.Draw(t, "replicas")) },
		"advance the clock":         g.advanceClock,
		"override":                  g.changeOverride,
		"book":                      g.changeBooking,
		"interrupt":                 g.interrupt,
		"restore":                   func(t *rapid.T) { g.restoreOldBackup(func() { g.advanceClock(t) }, 0) },
		"copy":                      func(*rapid.T) { g.do("copy the pool").event = copyPool },
	})
	g.do("preview the pool").event = predict
	g.wait(g.restTime() + 26*time.Hour)
	return g.Sequence
}

// changePolicy deletes or installs the admission policy.
func (g generator) changePolicy(*rapid.T) {
	if g.setup().policyMissing {
		g.do("install the policy for takeOver").policyMissing = false
		return
	}
	g.do("delete the policy for takeOver").policyMissing = true
}

// applyManifest lets a tool apply a size. It does nothing while the policy is missing, because the model has no
// managedFields that would make the tool the owner of the size.
func (g generator) applyManifest(t *rapid.T) {
	if g.setup().policyMissing {
		return
	}
	size := exactly(anyCount.Draw(t, "replicas"))
	if g.Bounds.Set {
		size = rapid.SampledFrom([]Size{g.Bounds, between(0, 2), between(2, 6)}).Draw(t, "bounds")
	}
	g.applySize(size)
}

func (s *Sequence) applySize(size Size) {
	a := s.do("a tool applies the size %s", size)
	a.event = applyManifest
	a.manifest = size
}

func (g generator) applyAroundTransition(t *rapid.T) {
	transition := g.setup().nextTransition()
	for _, offset := range []time.Duration{-20 * time.Minute, 0, 7 * time.Minute} {
		g.wait(transition.Add(offset).Sub(g.setup().Now))
		if rapid.Bool().Draw(t, "apply") {
			g.applyManifest(t)
		}
	}
}

// admit applies the size in a manifest to the pool, and simulates the admission policy's mutation of that request. It
// returns the replicas that it has set, or the zero Size.
func (m *model) admit(size Size) Size {
	md := m.pool().DeepCopy()
	defer m.put(md)
	held := md.Annotations[sizing.TakeOverAnnotation]
	holdsBounds := held == sizing.HoldsSize || held == sizing.HoldsBounds
	switch {
	case size.Bounds && !holdsBounds:
		maps.Copy(md.Annotations, size.Annotations())
	case size.Bounds && sizing.BoundsOf(md.Annotations) != sizing.BoundsOf(size.Annotations()):
		md.Annotations[sizing.SavedBoundsAnnotation] = fmt.Sprintf(`{"min":"%d","max":"%d"}`, size.Min, size.Max)
	case size.Bounds, size.Min == *md.Spec.Replicas:
	case held == sizing.HoldsSize:
		md.Annotations[sizing.SavedReplicasAnnotation] = size.String()
	default:
		*md.Spec.Replicas = size.Min
		return size
	}
	return Size{}
}

// noteManifest records the size that a tool applied as the pool's own size, unless the pool already has that size.
func (h *history) noteManifest() {
	switch size := h.now.manifest; {
	case !size.Set:
	case size.Bounds && size != h.before.Bounds:
		h.scaledByHand = h.scaledByHand || h.now.Bounds != h.before.Bounds
		h.ownBounds = size
		h.ownMax = max(h.ownMax, size.Min)
	case !size.Bounds && size.Min != h.before.Replicas:
		h.hasCause = h.hasCause || size.Min < h.wish.ceiling.Max
		h.ownMin = size.Min
		h.ownMax = max(h.ownMax, size.Min)
	}
}

func toolsDoNotResize(h *history) string {
	follows := h.wish.scheduled && !h.wish.own && !h.wish.frozen && h.now.Now.Sub(h.runningSince) >= SettlingTime
	if !h.now.manifest.Set || !h.now.hasTakeOver() || !follows {
		return ""
	}
	// A hibernating pool follows its own size, up to its outside size or that of an active peak.
	isWithinCeiling := func(n int32) bool { return h.wish.ceiling.Set && n <= h.wish.size.Max }
	schedulesBounds := !h.now.enabled()[variableSlot].exists() // The variable sets no bounds, and can supersede the other schedules.
	switch {
	case h.now.manifest.Bounds && h.shrank():
		return "the bounds of a tool have removed Machines"
	case h.now.Replicas != h.before.Replicas && !isWithinCeiling(max(h.now.Replicas, h.before.Replicas)):
		return "a tool has resized a pool that its schedules hold"
	case schedulesBounds && h.now.Bounds != h.before.Bounds && !isWithinCeiling(h.now.Bounds.Max):
		return "a tool has changed bounds that the schedules hold"
	}
	return ""
}

// hasTakeOver reports whether an enabled ScheduledPool takes the pool over.
func (s Setup) hasTakeOver() bool {
	enabled := s.enabled()
	return s.takeOver && slices.ContainsFunc(enabled[:variableSlot], spec.exists)
}
