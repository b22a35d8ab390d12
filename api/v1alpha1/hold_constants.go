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

package v1alpha1

// NodeHeldCondition is True while the Node has the pending taint of holdUntilTainted. Its message gives the
// cause. It is False if holdUntilTainted is true but the Node registered without that taint, and absent otherwise.
const NodeHeldCondition = "NodeHeld"

// Reasons of NodeHeld.
const (
	// WaitingForTaintsReason: the Node has had the pending taint for less than 5 minutes. This is normal for a new Node.
	WaitingForTaintsReason = "WaitingForTaints"
	// NodeHeldTooLongReason: the Node has had the pending taint for more than 5 minutes. The manager emits a
	// Warning Event, and the ScheduledMachine is not Ready.
	NodeHeldTooLongReason = "NodeHeldTooLong"
	// PendingTaintMissingReason: holdUntilTainted is true, but the Node registered without the pending taint. The
	// manager emits a Warning Event. Add the taint to the bootstrap configuration.
	PendingTaintMissingReason = "PendingTaintMissing"
)
