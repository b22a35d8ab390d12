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

const (
	// ScheduledMachineFinalizer keeps a ScheduledMachine until its Machine,
	// bootstrap and infrastructure objects are gone.
	ScheduledMachineFinalizer = "5spot.finos.org/scheduledmachine"

	// ScheduledMachineLabel is on the Machine, bootstrap and infrastructure
	// objects; its value is the ScheduledMachine's name, hashed where that is
	// longer than a label value may be.
	ScheduledMachineLabel = "5spot.finos.org/scheduled-machine"

	// AppliedTaintsAnnotation is on Nodes: a JSON array of {key, value, effect},
	// the taints that this provider applied there and therefore owns. It is
	// written in the same request as the taints and is the record that counts.
	AppliedTaintsAnnotation = "5spot.finos.org/applied-taints"

	// ShutdownSinceAnnotation is on a ScheduledMachine that is shutting down: the
	// instant (RFC 3339) from which gracefulShutdownTimeout counts. It lives in
	// metadata because status does not survive `clusterctl move`.
	ShutdownSinceAnnotation = "5spot.finos.org/shutdown-since"

	// SourceHashAnnotation is on bootstrap and infrastructure objects: a hash of the
	// part of the spec that they were made from, so that a spec corrected before the
	// Machine exists is not met with objects of the old one. On Aether's objects in a
	// workload cluster it is a hash of the object as it was last applied.
	SourceHashAnnotation = "5spot.finos.org/source-hash"

	// BoundPassedAnnotation is on a Machine that is going: at which stage of its deletion the time for
	// that ran out. Writing it has Cluster API look at once, though a workload cluster is silent.
	BoundPassedAnnotation = "5spot.finos.org/bound-passed"

	// ClosingTaint is the key of the taint that keeps new Pods off a Node whose Machine goes once
	// that is idle. It is ours, whoever set it.
	ClosingTaint = "5spot.finos.org/closing"

	// PendingTaint is the key of the taint that keeps Pods off a new Node until its declared taints are
	// applied. The manager removes it from every Node whose taints it manages, regardless of who set it.
	// The cluster-autoscaler treats taints with this prefix as temporary.
	PendingTaint = "startup-taint.cluster-autoscaler.kubernetes.io/5spot-pending"

	// FieldManager is the field manager of what is written for a ScheduledMachine: its
	// objects in the management cluster, and the taints that it declares.
	FieldManager = "5spot-controller"

	// NodeFieldManager is the field manager of declared taints. Aether's has others.
	NodeFieldManager = FieldManager
)

// Condition types of a ScheduledMachine. Polarity is positive except for Stalled,
// TaintOwnershipConflict and Paused.
const (
	// ReadyCondition says whether all is as the schedule asks, which may be no Machine at all, or one
	// that is starting: MachineReady is what to wait for where a Machine is wanted.
	ReadyCondition = "Ready"
	// StalledCondition is True where a person has to mend what Ready tells of. It is False for the first
	// minute of what somebody else may still mend, such as a template that is not there, and is absent
	// otherwise. SharedSchedules, AetherAddons and AetherInstallations have it as well.
	StalledCondition = "Stalled"
	// ScheduleActiveCondition says whether the schedule asks for the Machine now.
	ScheduleActiveCondition = "ScheduleActive"
	// ScheduleValidCondition says whether the spec can be acted upon at all.
	ScheduleValidCondition = "ScheduleValid"
	// ObjectsValidCondition says whether the management cluster would take what is made for the
	// next Machine, as the spec has it now. It is asked once for each change of the spec, also
	// while the window is closed, and again until it would.
	ObjectsValidCondition = "ObjectsValid"
	// MachineReadyCondition mirrors the Machine, or says why there is none.
	MachineReadyCondition = "MachineReady"
	// MachineUpToDateCondition says whether the Machine is what the spec would make now. It is absent
	// where there is none.
	MachineUpToDateCondition = "MachineUpToDate"
	// NodeTaintedCondition says whether spec.nodeTaints are on the Node.
	NodeTaintedCondition = "NodeTainted"
	// TaintOwnershipConflictCondition names the declared taints that somebody
	// else holds with another value.
	TaintOwnershipConflictCondition = "TaintOwnershipConflict"
	// PausedCondition says whether the ScheduledMachine or its Cluster is paused.
	PausedCondition = "Paused"
)

// Reasons of ScheduleActive and ScheduleValid.
const (
	// InWindowReason: the wall clock is within the days and hours, or in a window.
	InWindowReason = "InWindow"
	// OutOfWindowReason: the wall clock is outside of them.
	OutOfWindowReason = "OutOfWindow"
	// ForcedOnReason: an exception forces this day on.
	ForcedOnReason = "ForcedOnByException"
	// ForcedOffReason: an exception forces this day off.
	ForcedOffReason = "ForcedOffByException"
	// OverriddenOnReason: somebody started it until a given time, whatever the schedule says.
	OverriddenOnReason = "OverriddenOn"
	// OverriddenOffReason: somebody stopped it until a given time, whatever the schedule says.
	OverriddenOffReason = "OverriddenOff"
	// StartingEarlyReason: the window opens soon, and the Machine starts early to be Ready by then.
	StartingEarlyReason = "StartingEarly"
	// DisabledReason: schedule.enabled is false. What runs stays, nothing new starts.
	DisabledReason = "Disabled"
	// KillSwitchReason: killSwitch is true. The Machine goes without a grace.
	KillSwitchReason = "KillSwitch"
	// DeletingReason: the ScheduledMachine is being deleted, and its Machine with it.
	DeletingReason = "Deleting"
	// ClusterDeletingReason: the Cluster is being deleted, and what belongs to it.
	ClusterDeletingReason = "ClusterDeleting"
	// ClusterNotFoundReason: no Cluster has the name that spec.clusterName gives.
	ClusterNotFoundReason = "ClusterNotFound"
	// ScheduleNotFoundReason: there is no SharedSchedule of a name that the schedule gives. What runs
	// stays, nothing new starts.
	ScheduleNotFoundReason = "ScheduleNotFound"
	// InvalidSpecReason: the message names the field and what to write instead. What runs
	// stays, nothing new starts.
	InvalidSpecReason = "InvalidSpec"
	// ScheduleValidReason: the spec can be acted upon.
	ScheduleValidReason = "Valid"
)

// Reasons of MachineReady. While nothing of ours is in the way it repeats the Machine's own
// condition Ready, with Cluster API's reasons.
const (
	// MachineReadyReason: the ScheduledMachine is as its schedule asks. It is a reason of Ready.
	MachineReadyReason = "Ready"
	// MachineStartingReason: the Machine is starting, for 20 minutes at most. It is a reason of Ready, which
	// is True meanwhile; the message says what is waited for.
	MachineStartingReason = "Starting"
	// MachineNotReadyReason: the Machine has not said yet whether it is Ready.
	MachineNotReadyReason = "NotReady"
	// NoMachineReason: there is no Machine, and the schedule asks for none.
	NoMachineReason = "NoMachine"
	// MachineDeletingReason: the Machine is being deleted; Cluster API drains its Node.
	MachineDeletingReason = "Deleting"
	// NameTakenReason: an object of that name exists and is not ours, or a Secret that the bootstrap
	// provider would write. Rename one of the two.
	NameTakenReason = "NameTaken"
	// CreateFailedReason: the management cluster refused an object; the message tells why.
	CreateFailedReason = "CreateFailed"
	// DeleteFailedReason: the management cluster refused a deletion; the message tells why.
	DeleteFailedReason = "DeleteFailed"
	// TemplateNotFoundReason: bootstrapRef or infrastructureRef names a template that is not
	// there.
	TemplateNotFoundReason = "TemplateNotFound"
	// VersionMissingReason: the bootstrap provider needs spec.version, and the Cluster tells of no
	// version of its control plane that could stand for it.
	VersionMissingReason = "VersionMissing"
	// WaitingForPreviousReason: the last window's Machine is still going.
	WaitingForPreviousReason = "WaitingForPreviousMachine"
	// WaitingForShutdownGraceReason: the window closed, and gracefulShutdownTimeout runs. As a reason of
	// Ready, which is True meanwhile, it stands until the Machine is gone, or should be.
	WaitingForShutdownGraceReason = "ShuttingDown"
)

// Reasons of ObjectsValid, beside NameTaken, CreateFailed, TemplateNotFound and VersionMissing, with
// which no Machine could be made.
const (
	// ObjectsAcceptedReason: the management cluster would take them all.
	ObjectsAcceptedReason = "Accepted"
	// UnknownFieldReason: bootstrapSpec or infrastructureSpec has a field that its kind does not know,
	// such as a misspelt one. Machines are made without it.
	UnknownFieldReason = "UnknownField"
	// TemplateWillGoReason: they would be taken, but a template is one that somebody else deletes when he
	// needs it no more, or that does not fit. The message says what to do in time.
	TemplateWillGoReason = "TemplateWillGo"
	// ObjectsNotCheckedReason: the management cluster could not tell, most often because a
	// provider's webhook does not answer. It is asked again.
	ObjectsNotCheckedReason = "NotChecked"
)

// Reasons of MachineUpToDate.
const (
	// MachineUpToDateReason: another Machine would be no different.
	MachineUpToDateReason = "UpToDate"
	// NextMachineReason: the message names what was edited since the Machine was made, and how to have
	// it now.
	NextMachineReason = "NextMachine"
)

// Reasons of NodeTainted and TaintOwnershipConflict.
const (
	// TaintsAppliedReason: every declared taint is on the Node.
	TaintsAppliedReason = "Applied"
	// NodeNotReadyReason: the Node is not Ready, so nothing is applied yet.
	NodeNotReadyReason = "NodeNotReady"
	// PatchFailedReason: the API server refused the write; the message tells why.
	PatchFailedReason = "PatchFailed"
	// TaintOwnershipConflictReason: somebody else holds a declared taint.
	TaintOwnershipConflictReason = "TaintOwnershipConflict"
	// NoNodeYetReason: there is no Machine, or Cluster API has found no Node for it.
	NoNodeYetReason = "NoNodeYet"
	// NoConflictReason: no declared taint is held by somebody else.
	NoConflictReason = "NoConflict"
	// ClusterUnreachableReason: the workload cluster cannot be reached. What status
	// says of the Node was true when last seen.
	ClusterUnreachableReason = "ClusterUnreachable"
	// InvalidTaintsReason: spec.nodeTaints breaks a rule; nothing is applied.
	InvalidTaintsReason = "InvalidTaints"
)

// Reasons of Events on a ScheduledMachine. What a person has to mend is a Warning, with the
// reason of the condition that tells it.
const (
	// NodeTaintsAppliedEvent lists what one write changed, as key=value:Effect.
	NodeTaintsAppliedEvent = "NodeTaintsApplied"
	// TaintConflictEvent names the taints that somebody else holds.
	TaintConflictEvent = "TaintOwnershipConflict"
	// MachineCreatedEvent: the window opened and the Machine was created.
	MachineCreatedEvent = "MachineCreated"
	// OverriddenEvent: somebody started or stopped it, until when, and why.
	OverriddenEvent = "Overridden"
	// MachineTakenBackEvent: the Machine had lost its owner, as where a backup is restored, and
	// belongs to the ScheduledMachine again.
	MachineTakenBackEvent = "MachineTakenBack"
	// MachineDeletedEvent: the Machine was asked to go, and why.
	MachineDeletedEvent = "MachineDeleted"
	// ShutdownStartedEvent: the window closed and the grace runs.
	ShutdownStartedEvent = "ShutdownStarted"
	// ShutdownCancelledEvent: the window opened again within the grace.
	ShutdownCancelledEvent = "ShutdownCancelled"
)
