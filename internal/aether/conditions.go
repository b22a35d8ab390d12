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

package aether

const (
	// PodsBypassedCondition is present only while Pods run without Aether. It affects neither Ready nor a rollout. It is
	// Unknown, with the reason NotChecked, if agents count such Pods but cannot name them. The manager reads the agents'
	// reports for 2 minutes after the status of their DaemonSet changes, about twice an hour, and while this condition is present.
	PodsBypassedCondition = "PodsBypassed"
	// PodsBypassedReason means that Pods run without Aether although they do not tolerate the startup taint. The message
	// names the first five. The verdict is a Warning until they are gone, and the manager emits a Warning Event.
	PodsBypassedReason = "PodsBypassed"
)
