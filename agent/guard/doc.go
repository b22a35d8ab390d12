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

// Package guard adds the startup taint to Nodes that have no Ready Aether agent. A Node with that
// taint is "gated". A Node is "eligible" if the agent DaemonSet would run a Pod on it.
//
// The guard taints an eligible Node immediately if the Node is new or has rebooted, and otherwise
// after it has had no Ready agent for a 30-second grace period. An agent counts as Ready if the
// DaemonSet controls its Pod, the Pod is Ready, and the Pod is not terminating. The agent removes the
// taint based on the same signal, so the two never undo each other's writes. The function gate.Decide
// holds all of these rules.
//
// The agent removes the taint from an eligible Node. However, a patch or an upgrade can make a
// gated Node ineligible, and then no agent is left to remove the taint. In that case the guard removes
// its own taint after the grace period. It leaves a taint without timeAdded in place, because another
// user or controller added that one and might add it again.
//
// After a night without workers, a webhook that must admit the agent's Pod may itself wait for a Node. The
// manager then opens the new Node with an annotation. While the Node has it, the guard adds no taint, and
// removes its own.
//
// # The maxClosed limit
//
// By default, the guard taints every Node that lacks an agent. With a lower maxClosed, it stops tainting
// Nodes for missing agents once the number of gated Nodes reaches that limit.
// It counts each taint as soon as it is written,
// without waiting for the watch, because many grace periods can end at the same time. Only the leader
// adds these taints, and only after it has evaluated every Node: two replicas that count independently
// would exceed the limit.
//
// New and rebooted Nodes are tainted regardless of the limit, but count toward it. A Node that is older
// than the DaemonSet is not tainted until it has had a Ready agent, so installing Aether never takes an
// existing Node out of service.
//
// # Replicas and restarts
//
// By default the guard runs two replicas with leader election. Both watch and evaluate Nodes, so a new
// leader knows how long each agent has been missing. Normally only the leader writes. If the leader has
// not tainted a new or rebooted Node within a second, the standby does, because the leader may have been
// running on that Node. If both try, the second finds the taint already present.
//
// In a Cluster with an AetherInstallation, the manager is a further replica, which needs no Node. See controllers/nodes/standby.
//
// A replica that observes an agent failing measures the grace period with its own clock, like the node
// lifecycle controller, because kubelet clocks may be skewed. A replica that starts later derives the
// last time at which an agent could have been Ready from the API objects: when a Pod became unready, when
// its deletion was requested, or when the Pod or Node was created. A deleted Pod leaves no trace, so a
// Node without agent Pods gets a full grace period, unless the Node itself is newer than that. A recreated
// Node has a different UID and starts with no state.
//
// The API objects do not show whether a Node has had a Ready agent in the past. The guard stores that
// in the ConfigMap aether-system/aether-guard; see [replica.History].
//
// # New Nodes and reboots
//
// A Node keeps its taints and Pods across a reboot, and the agent Pod may still be reported Ready until
// the kubelet updates it. So after status.nodeInfo.bootID changes, an agent counts only if it has become
// Ready since. The Node is tainted once per boot, so that the taint does not come back after the agent
// removes it. A replica considers a boot handled when one of the following happens:
//
//   - It observes the taint on the Node, regardless of who added it. Every change to the taints is
//     processed, so the standby notices the leader's taint even if the agent removes it quickly.
//   - Its own write succeeds.
//   - The grace period ends, after which only a missing agent leads to the taint. This covers writes that
//     keep failing, and a watch that was interrupted while the taint was present.
//
// A replica cannot tell when the first boot ID that it sees for a Node took effect, so it treats that boot
// as handled. A reboot is therefore missed if no replica runs both before and after it. A new Node is
// treated like a rebooted one, because an agent Pod that is older than the Node may also have
// an outdated Ready status.
package guard
