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

package agent

import "time"

// Reasons of the Events that an agent emits on its Node.
const (
	// AgentReadyEvent means that the agent removed the startup taint from the Node.
	AgentReadyEvent = "AgentReady"
	// AgentUnchainedEvent means that new Pods on the Node do not go through the Aether CNI plugin. The
	// message gives the cause. The agent is not Ready until the cause is fixed.
	AgentUnchainedEvent = "AgentUnchained"
	// MeshNotReadyEvent means that the mesh of a custom agent has not been ready on the Node for 30 seconds. The
	// message gives the cause. The agent is not Ready until the mesh is.
	MeshNotReadyEvent = "MeshNotReady"
	// PodsBypassedEvent means that some Pods on the Node were not set up by the Aether CNI plugin, usually
	// because they started before it was available. The agent keeps one such Event up to date. It includes the Pods
	// that tolerate the startup taint.
	PodsBypassedEvent = "PodsBypassed"
	// TaintConflictEvent means that another controller keeps adding the startup taint after the agent
	// removes it. The agent backs off, so the Node stays tainted most of the time.
	TaintConflictEvent = "TaintConflict"
)

const (
	// PodsAnnotation is the annotation on a PodsBypassed Event that holds the number of Pods that started
	// without the Aether CNI plugin.
	PodsAnnotation = "aether.io/pods"
	// PodNamesAnnotation is the annotation on a PodsBypassed Event that lists those Pods as NAMESPACE/NAME, separated
	// by commas. It is absent if the agent cannot query its container runtime, or is from an earlier release.
	PodNamesAnnotation = "aether.io/pod-names"
	// EventRepeatInterval is how often an agent repeats an Event while the problem persists.
	// Kubernetes deletes Events after one hour by default.
	EventRepeatInterval = 30 * time.Minute
)
