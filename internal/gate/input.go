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
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

// Input holds everything that [Decide] needs to evaluate one Node.
type Input struct {
	Policy
	Node *corev1.Node
	// Agents has an entry for each DaemonSet of the gate that exists.
	Agents []Agent
	State  NodeState
	// Counts holds the cluster-wide Node counts that MaxGated is checked against.
	Counts Counts
	Now    time.Time

	// InReadyHistory is true if any guard replica has recorded that the Node once had a Ready agent.
	InReadyHistory bool
	// GivesWay is true while the Node is open for a Pod that it needs to start, such as a webhook or the operator of its CNI.
	GivesWay bool

	// The remaining fields are set only for a NodeGate.

	// DaemonSetMissing is true if one of the gate's DaemonSets does not exist.
	DaemonSetMissing bool
	// NotTolerated is true if the taint would block a Pod that is needed to remove it.
	NotTolerated bool
	// Held is true if the Node still has the pending taint.
	Held bool
	// PeerReady is the result of [Store.HasReadyPeer].
	PeerReady bool
	// PeersUnknown is true until all Nodes have been evaluated once.
	PeersUnknown bool
	// ClusterDaemonSets holds all DaemonSets of the cluster. They do not affect [Decide].
	ClusterDaemonSets []*appsv1.DaemonSet
	// Requirements names all DaemonSets and Node conditions of the gate.
	Requirements Names
}

// Agent is the state of one DaemonSet on one Node.
type Agent struct {
	DaemonSet *appsv1.DaemonSet
	// Pods are the DaemonSet's Pods on the Node.
	Pods []Pod
	// MinReady is how long a Pod must have been Ready before it counts.
	MinReady time.Duration
	// MissingCSIDriver is the name of a required CSI driver that the Node's CSINode does not list, or empty.
	MissingCSIDriver string
}

// NewAgent returns an Agent with those of a Node's Pods that the DaemonSet controls.
func NewAgent(ds *appsv1.DaemonSet, pods []corev1.Pod) Agent {
	agent := Agent{DaemonSet: ds}
	for i := range pods {
		if metav1.IsControlledBy(&pods[i], ds) {
			agent.Pods = append(agent.Pods, NewPod(&pods[i]))
		}
	}
	return agent
}

// RequireCSIDriver sets MissingCSIDriver unless the Node's CSINode, which may be nil, lists the driver. An empty
// name requires nothing.
func (a *Agent) RequireCSIDriver(name string, csiNode *storagev1.CSINode) {
	if csiNode == nil || !slices.ContainsFunc(csiNode.Spec.Drivers, func(d storagev1.CSINodeDriver) bool { return d.Name == name }) {
		a.MissingCSIDriver = name
	}
}

// IsDown reports whether the agent has no Ready Pod, or its CSI driver is not registered.
func (a Agent) IsDown() bool {
	return a.MissingCSIDriver != "" || !slices.ContainsFunc(a.Pods, func(pod Pod) bool { return pod.Ready })
}

// Predates reports whether the Node was created before the gate, or before the DaemonSet of one of the agents.
func (in Input) Predates(agents []Agent) bool {
	if in.Node.CreationTimestamp.Time.Before(in.Since) {
		return true
	}
	return slices.ContainsFunc(agents, func(a Agent) bool {
		return in.Node.CreationTimestamp.Before(&a.DaemonSet.CreationTimestamp)
	})
}

// eligibleAgents returns the agents that should run on the Node.
func (in Input) eligibleAgents() []Agent {
	return lists.Filter(in.Agents, in.shouldRun)
}

// shouldRun reports whether an agent should run on the Node. Aether's guard asks only whether the DaemonSet
// would place a Pod there. A NodeGate also counts a Pod that is already bound.
func (in Input) shouldRun(agent Agent) bool {
	switch {
	case !agent.DaemonSet.DeletionTimestamp.IsZero():
		return false
	case in.IsAetherGuard:
		return ShouldRunAgent(agent.DaemonSet, WithoutTemporaryTaints(in.Node))
	default:
		return in.Key.WaitsFor(agent, in.Node)
	}
}

// collectEvidence returns a Decision that lists what the Node waits for. Its state is updated from the current Node
// and its eligible agents.
func (in Input) collectEvidence(agents []Agent) (d Decision) {
	s := in.State
	s.HeldOpenBy = ""
	s.EventEmitted = false

	s.Eligible = in.Applies(in.Node, agents)
	if s.Eligible {
		d.UnmetConditions, d.down = in.unmetConditions()
		// A Node that spec.nodeSelector matches waits even if none of the DaemonSets targets it yet.
		d.Untargeted = len(agents) == 0 && !in.ConditionsOnly
	} else {
		agents = nil
	}

	// Once per boot, note which Ready status is left over from before it.
	if !s.Startup.staleReadyKnown {
		s.Startup.staleReadyKnown = true
		s.Startup.staleReadyAt = in.lastStaleReadyTime()
	}

	// The Node also waits for an agent whose Ready status is younger than minReadySeconds or, until startupWindow has
	// passed, predates the boot. Such an agent is not down, so it does not start the grace period.
	var down []Agent
	for _, agent := range agents {
		countsAsReady := func(pod Pod) bool { return pod.Ready && s.Startup.untilPodCounts(agent, pod, in.Now) == 0 }
		if agent.IsDown() {
			down = append(down, agent)
		}
		if agent.IsDown() || !slices.ContainsFunc(agent.Pods, countsAsReady) {
			d.WaitingFor = append(d.WaitingFor, agent)
		}
	}

	lacksAgent := d.Untargeted || len(down) > 0
	d.down = d.down || lacksAgent
	everythingCounts := len(d.WaitingFor) == 0 && len(d.UnmetConditions) == 0
	meetsRequirements := !d.down && everythingCounts
	s.AgentReady = s.Eligible && meetsRequirements
	if s.AgentReady {
		s.EverReady = true
		s.removals = 0
	}

	// A restart can lose EverReady. Aether's guard stores a history, and a NodeGate infers it from the Pods' timestamps.
	wasReadyUnobserved := !s.evaluated && in.failedSinceInstallation(down)
	if in.InReadyHistory || wasReadyUnobserved {
		s.EverReady = true
	}

	if s.Eligible {
		s.IneligibleSince = time.Time{}
	} else if s.IneligibleSince.IsZero() {
		s.IneligibleSince = in.Now
	}

	// The grace period does not run while the Node itself is not Ready.
	s.MissingSince = time.Time{}
	if d.down && !HasNotReadyTaint(in.Node) {
		s.MissingSince = in.missingSince(down)
	}

	s.evaluated = true
	d.State = s
	return d
}

// failedSinceInstallation reports whether the agents' Pods became unready after both the NodeGate and their
// DaemonSets were installed. If the Node has no record, then after a restart of the manager this is the
// evidence that the Node has had Ready agents.
func (in Input) failedSinceInstallation(down []Agent) bool {
	for _, agent := range down {
		// The first Pods of a DaemonSet start as unready.
		installed := instants.Latest(in.Since, agent.DaemonSet.CreationTimestamp.Add(startupWindow))
		if !slices.ContainsFunc(agent.Pods, func(pod Pod) bool { return pod.since.After(installed) }) {
			return false
		}
	}
	return len(down) > 0 && !in.Since.IsZero() // Aether's guard has no Since, and uses InReadyHistory instead.
}

// Startup describes the most recent time that a Node joined the cluster or rebooted.
type Startup struct {
	At     time.Time
	Reason Reason
	// tainted is true if the Node has had the startup taint since it joined or rebooted.
	tainted bool
	// staleReadyAt is the cutoff for outdated Pod status: a Ready condition set at or before this time is left
	// over from before the Node joined or rebooted. staleReadyKnown is true once staleReadyAt is computed.
	staleReadyKnown bool
	staleReadyAt    time.Time

	wait
}

// NeedsTaint reports whether the guard still has to taint a new or rebooted Node. It returns false
// once startupWindow has passed. From then on, the Node is tainted only if it has no Ready agent.
func (s Startup) NeedsTaint(now time.Time) bool {
	return !s.tainted && now.Before(s.At.Add(startupWindow))
}

// untilPodCounts returns the time until a Ready Pod counts as Ready, or zero if it does. A Pod that became Ready
// before the Node joined or rebooted counts only after startupWindow.
//
// The kubelet marks a Pod unready before restarting its containers, so a restarted agent gets a newer
// Ready timestamp. staleReadyAt misses a status that a watch delivers late, so the timestamp is also compared
// with the first heartbeat of the boot. All three come from the Node's clock, so clock skew does not matter.
func (s Startup) untilPodCounts(agent Agent, pod Pod, now time.Time) time.Duration {
	from := now
	isLeftOver := !pod.since.After(s.staleReadyAt) || pod.since.Before(s.firstHeartbeat)
	if isLeftOver {
		from = instants.Latest(from, s.At.Add(startupWindow))
	}
	if agent.MinReady > 0 {
		from = instants.Latest(from, pod.since.Add(agent.MinReady))
	}
	return from.Sub(now)
}

// lastStaleReadyTime returns the latest Ready transition among the agent Pods whose Ready status is left
// over from before the Node joined or rebooted. It returns the zero time if there is no such Pod.
// It runs at the first evaluation of a boot, and assumes that a status that is already Ready then is left over.
// If that status does not change, the Pod counts only after startupWindow.
func (in Input) lastStaleReadyTime() (latest time.Time) {
	for _, agent := range in.Agents {
		for _, pod := range agent.Pods {
			// A Pod created after the Node joined was started by the current kubelet, so its status is fresh.
			fresh := in.State.Startup.Reason == ReasonNewNode && !pod.created.Before(in.Node.CreationTimestamp.Time)
			if pod.Ready && !fresh {
				latest = instants.Latest(latest, pod.since)
			}
		}
	}
	return latest
}

// missingSince returns the time since which the given agents have been down, which is the start of the grace period.
func (in Input) missingSince(down []Agent) time.Time {
	switch {
	case !in.State.MissingSince.IsZero():
		return in.State.MissingSince
	case in.State.evaluated || len(down) == 0:
		return in.Now // The failure is new, or it involves no Pod, as with an unmet Node condition.
	}

	// This is the Node's first evaluation, so only the Pods can tell when the agents went down.
	created := in.Node.CreationTimestamp.Time
	since := created
	for _, agent := range down {
		hasNoTimestamp := len(agent.Pods) == 0 || agent.MissingCSIDriver != ""
		if hasNoTimestamp && in.Now.Sub(created) > in.GracePeriod {
			// The Pod or the driver may have been removed a moment ago, so allow a full grace period.
			return in.Now
		}
		for _, pod := range agent.Pods {
			since = instants.Latest(since, pod.since)
		}
	}

	if since.After(in.Now) {
		return in.Now // Clock skew can put the timestamp in the future.
	}
	return since
}
