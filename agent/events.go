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

// These constants describe the agent's Events that the manager reads from workload clusters.
const (
	// PodsBypassedEvent is the reason of the Event that an agent emits on its Node while Pods run
	// there that the agent has not attached.
	PodsBypassedEvent = "PodsBypassed"
	// PodsAnnotation is the annotation on a PodsBypassed Event that holds the number of Pods.
	PodsAnnotation = "aether.io/pods"
	// EventRepeatInterval is how often an agent repeats an Event while the problem persists.
	// Kubernetes deletes Events after one hour by default.
	EventRepeatInterval = 30 * time.Minute
)
