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

package gate

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
)

// record is the part of a [NodeState] that a NodeGate stores on the Node, so that it survives a restart of the
// manager. The JSON names are a stored format.
type record struct {
	BootID    string `json:"bootID"`
	ReadyWith Names  `json:"readyWith,omitempty"`

	// StartedAt is set until the Node has been ready in this boot.
	StartedAt      time.Time `json:"startedAt,omitzero"`
	Rebooted       bool      `json:"rebooted,omitempty"`
	StaleReadyAt   time.Time `json:"staleReadyAt,omitzero"`
	FirstHeartbeat time.Time `json:"firstHeartbeat,omitzero"`

	WaitingSince time.Time `json:"waitingSince,omitzero"`
	PausedAt     time.Time `json:"pausedAt,omitzero"`
	Expired      bool      `json:"expired,omitempty"`
	BlockedPods  string    `json:"blockedPods,omitempty"`
}

// hasEncodableTimes reports whether RFC 3339 can express the times in UTC.
func (r record) hasEncodableTimes() bool {
	return codec.Encode([]time.Time{r.StartedAt.UTC(), r.StaleReadyAt.UTC(), r.FirstHeartbeat.UTC(), r.WaitingSince.UTC(), r.PausedAt.UTC()}) != ""
}

// Annotation returns the name of the Node annotation that holds the record of a NodeGate with this key. It contains
// a hash, because a key can be too long for an annotation's name.
func (k Key) Annotation() string {
	sum := sha256.Sum256([]byte(k))
	return v1alpha1.NodeGateRecordAnnotationPrefix + hex.EncodeToString(sum[:5])
}

// hasRecord reports whether the Node has the record of a NodeGate with this key.
func (k Key) hasRecord(node *corev1.Node) bool { return node.Annotations[k.Annotation()] != "" }

// RemoveRecord removes the record of a NodeGate with this key from the Node.
func (k Key) RemoveRecord(node *corev1.Node) { delete(node.Annotations, k.Annotation()) }

// WasReady reports whether the Node's record shows that the Node has passed the NodeGate before.
func (k Key) WasReady(node *corev1.Node) bool {
	var s NodeState
	s.restore(node.Annotations[k.Annotation()])
	return s.EverReady
}

// Record returns the record that the Node should have after a NodeGate's decision, or "" if it needs none. A Node
// gets a record only when it has to wait, so neither a new gate nor an upgrade writes healthy Nodes.
func (in Input) Record(d Decision) string {
	tainted := d.AddReason != "" || in.Key.Tainted(in.Node)
	hasToWait := tainted || in.waitsWithoutTaint(d)
	if !hasToWait && !in.Key.hasRecord(in.Node) {
		return ""
	}
	return d.State.encode(tainted && !d.Remove)
}

// waitsWithoutTaint reports whether a Node has a wait to remember even if it has no taint: it is starting while
// the gate gives way, or its deadline has passed. The deadline of a Node that predates the gate and has never been ready
// does not count.
func (in Input) waitsWithoutTaint(d Decision) bool {
	if d.Phase == PhaseGivingWay && !d.State.Startup.finished {
		return true
	}
	if !d.State.Startup.expired {
		return false
	}
	return d.State.EverReady || !in.Predates(in.Agents)
}

// encode returns the record for this state, which a NodeGate stores in a Node annotation to survive a restart of the
// manager. tainted is whether the Node has the taint after the decision.
func (s NodeState) encode(tainted bool) string {
	stored := func(t time.Time) time.Time { return t.UTC().Truncate(time.Second) }
	start := s.Startup

	r := record{
		BootID:         s.bootID,
		ReadyWith:      s.readyWith,
		FirstHeartbeat: stored(start.firstHeartbeat),
		Expired:        start.expired,
		BlockedPods:    start.BlockedPods,
	}
	if !start.finished {
		r.StartedAt = stored(start.At)
		r.Rebooted = start.Reason == ReasonReboot
		r.StaleReadyAt = stored(start.staleReadyAt)
	}

	// If an agent fails after the Node's start, the deadline is recorded only with the taint. A rolling update of
	// the agents would otherwise write every Node.
	isWaiting := tainted || !start.finished
	if isWaiting && !start.expired {
		r.WaitingSince = stored(start.since)
		r.PausedAt = stored(start.pausedAt)
	}
	return codec.Encode(r)
}

// restore sets the state of a newly observed Node from its record, which is the text of a NodeGate's annotation.
// It ignores a missing or invalid record.
func (s *NodeState) restore(text string) {
	if text == "" {
		return
	}

	var r record
	err := json.Unmarshal([]byte(text), &r)
	if err != nil || !r.hasEncodableTimes() {
		return
	}

	s.bootID = r.BootID
	s.readyWith = r.ReadyWith
	s.EverReady = r.ReadyWith != ""
	s.Startup.staleReadyKnown = true
	s.Startup.staleReadyAt = r.StaleReadyAt
	s.Startup.wait = wait{
		restored:       true,
		finished:       r.StartedAt.IsZero(),
		expired:        r.Expired,
		since:          r.WaitingSince,
		pausedAt:       r.PausedAt,
		firstHeartbeat: r.FirstHeartbeat,
		BlockedPods:    r.BlockedPods,
	}

	if !r.StartedAt.IsZero() {
		s.Startup.At = r.StartedAt
	}
	if r.Rebooted {
		s.Startup.Reason = ReasonReboot
	}
}
