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

package nodes

import (
	"maps"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// restoreHistory counts how often each declared taint was restored after another user or controller removed it. It is
// kept in memory, so the counts start over when the manager restarts. The zero value is ready to use.
type restoreHistory struct {
	mu      sync.Mutex
	entries map[taintOnNode]restores
}

type taintOnNode struct {
	node  types.UID
	taint v1alpha1.NodeTaint
}

type restores struct {
	count int
	last  time.Time
}

func (r restores) forgottenAt() time.Time { return r.last.Add(gate.ConflictMemory) }

// record counts the taints that a plan has restored. node is the Node before the write.
// An added taint counts if the applied-taints annotation already lists it, because someone else has then removed it.
// It also counts if an admission webhook has stripped it from the write.
func (h *restoreHistory) record(node *corev1.Node, plan taints.Plan, stripped []v1alpha1.NodeTaint, now time.Time) {
	applied := recordedTaints(node)
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.entries == nil {
		h.entries = map[taintOnNode]restores{}
	}

	maps.DeleteFunc(h.entries, func(_ taintOnNode, r restores) bool { return !now.Before(r.forgottenAt()) })
	for _, taint := range plan.Added {
		if slices.Contains(applied, taint) || slices.Contains(stripped, taint) {
			key := taintOnNode{node.UID, taint}
			h.entries[key] = restores{count: h.entries[key].count + 1, last: now}
		}
	}
}

// contest describes the declared taints of one Node that another user or controller keeps removing.
type contest struct {
	// conflicts includes taints that are on the Node now, so that the status does not change with each removal.
	conflicts []taints.Conflict
	// delayed lists the taints whose backoff has not ended.
	delayed []v1alpha1.NodeTaint
	// changesAt is when the next backoff or conflict ends, or a stripped taint is written again. It is zero otherwise.
	changesAt time.Time
}

// contestOf returns the taints that were recently restored often enough to count as a conflict, with their backoff.
// owned lists the taints that this provider manages on the Node.
func (h *restoreHistory) contestOf(node *corev1.Node, owned []v1alpha1.NodeTaint, now time.Time) (c contest) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, taint := range owned {
		r := h.entries[taintOnNode{node.UID, taint}]
		isForgotten := !now.Before(r.forgottenAt())
		if r.count < gate.ConflictThreshold || isForgotten {
			continue
		}

		c.conflicts = append(c.conflicts, taints.Conflict{Key: taint.Key, Effect: taint.Effect, Reason: taints.RemovedRepeatedly})
		c.changesAt = instants.Earliest(c.changesAt, r.forgottenAt())

		nextRestore := r.last.Add(gate.ConflictDelay(gate.MinConflictDelay, r.count))
		if now.Before(nextRestore) {
			c.delayed = append(c.delayed, taint)
			c.changesAt = instants.Earliest(c.changesAt, nextRestore)
		}
	}
	return c
}

// afterWrite records a write that has changed node into written, and returns the new contest. A write from which an
// admission webhook has stripped a taint can cause no watch event, so it is repeated until it counts as a conflict.
func (h *restoreHistory) afterWrite(node, written *corev1.Node, plan taints.Plan, now time.Time) contest {
	stripped := taints.For(written, plan.Owned).Added
	h.record(node, plan, stripped, now)

	c := h.contestOf(node, plan.Owned, now)
	if len(stripped) > 0 {
		c.changesAt = instants.Earliest(c.changesAt, now.Add(gate.MinConflictDelay))
	}
	return c
}

// needsWrite reports whether a plan does more than restore delayed taints. Other changes never wait for a backoff.
func (c contest) needsWrite(plan taints.Plan) bool {
	isDelayed := func(t v1alpha1.NodeTaint) bool { return slices.Contains(c.delayed, t) }
	plan.Added = slices.DeleteFunc(slices.Clone(plan.Added), isDelayed)
	return !plan.Empty()
}
