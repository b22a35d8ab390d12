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

import "slices"

func (s Setup) hasNotice() bool { return s.longest().notice > 0 }

// fewestReplicasSoon returns the lowest maximum size that any transition within the notice period sets. It returns
// false if there is no such transition, so that no notice can have begun.
func (s Setup) fewestReplicasSoon() (fewest int32, found bool) {
	return s.lowestSoon(func(w wish) int32 { return w.size.Max })
}

// mostNodesThatStay is like [Setup.fewestReplicasSoon], except that a pool which returns to its own size keeps at least
// replicasBeforePeak.
func (h *history) mostNodesThatStay() (most int32, found bool) {
	return h.now.lowestSoon(func(w wish) int32 {
		if w.own {
			return max(w.size.Max, h.replicasBeforePeak)
		}
		return w.size.Max
	})
}

// lowestSoon returns the lowest result of limitOf for the transitions within the notice period.
func (s Setup) lowestSoon(limitOf func(wish) int32) (fewest int32, found bool) {
	for end := s.Now.Add(s.longest().notice); s.hasNotice() && !s.nextTransition().After(end); {
		s.Now = s.nextTransition()
		if limit := limitOf(s.wish()); !found || limit < fewest {
			fewest, found = limit, true
		}
	}
	return fewest, found
}

func (h *history) mayHoldMaximum() bool {
	fewest, found := h.now.fewestReplicasSoon()
	return found && h.now.Bounds.Set && h.now.Bounds.Max >= min(fewest, h.wish.size.Max)
}

func (h *history) trackNotices() {
	grew := h.now.Replicas > h.before.Replicas || len(h.now.running()) > len(h.before.running())
	if h.now.Text != "" || grew { // The model boots new Machines at once, so count growth as an action.
		h.acted = h.now.Now
	}
	if previous := h.before.wish(); previous.own && !previous.raised {
		h.replicasBeforePeak = h.before.Replicas
	}
	staying, mayHaveBegun := h.mostNodesThatStay()
	woke := h.before.ReadyNodes <= staying && (h.now.Bounds.Max > h.before.Bounds.Max || h.now.Replicas > h.before.Replicas)
	if woke && mayHaveBegun {
		h.wakingNoticeEnd = h.now.Now.Add(h.now.longest().notice)
	}
	h.wokeDuringNotice = mayHaveBegun && (h.wokeDuringNotice || h.now.Now.Before(h.wakingNoticeEnd))
	for _, m := range h.before.machines {
		if !m.notified {
			h.openUntil[m.uid] = h.now.Now
		}
	}
}

func removedNodesHadNotice(h *history) string {
	notice := h.now.longest().notice
	if h.now.disconnected {
		return ""
	}
	if !h.beganRemoval() || !h.now.hasNotice() || h.now.Now.Sub(h.acted) < notice+SettlingTime {
		return ""
	}
	for _, m := range h.chosen() {
		if m.failed { // A scale-down removes a failed Node first, even if another Node had the notice.
			continue
		}
		if m.idle || !h.now.Busy || h.now.noBoots { // shutdownWhenIdle may remove an idle Node early.
			continue
		}
		if h.now.Now.Sub(h.openUntil[m.uid]) < notice {
			return "a Node was removed without its whole notice"
		}
	}
	return ""
}

func noticesHaveACause(h *history) string {
	notified := int32(len(slices.DeleteFunc(slices.Clone(h.now.machines), func(m machine) bool { return !m.notified || !m.isKept() })))
	switch fewest, found := h.now.lowestSoon(h.surelyWanted); {
	case notified == 0:
	case !found || notified > h.now.keptReplicas()-fewest:
		return "a Node that stays has a notice"
	case h.wokeDuringNotice:
	case h.now.Bounds.Max > max(h.now.Replicas, h.now.Bounds.Min) && !h.scaledByHand:
		return "the autoscaler can replace the Nodes that have a notice"
	case h.now.Bounds.Set && h.now.Bounds.Min < h.now.Replicas && !h.scaledByHand && h.now.Replicas <= h.now.Bounds.Max:
		return "the autoscaler can remove a Node that has a notice, and add it again"
	}
	return ""
}
