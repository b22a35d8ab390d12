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

// Package snapshots builds the snapshots for the tests of the ScheduledMachine controller's parts.
package snapshots

import (
	"errors"
	"os"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/desired"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// Noon is the time of a new snapshot, on both clocks.
var Noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// Change modifies the snapshot for a test case.
type Change func(*state.Snapshot)

// NewSnapshot returns a Cluster and a ScheduledMachine at noon, with the changes applied.
func NewSnapshot(w schedule.Wants, changes ...Change) state.Snapshot {
	o := state.Snapshot{
		ScheduledMachine: &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "worker", UID: "1"}, Spec: ValidSpec()},
		Cluster:          &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Name: "workload", UID: "2"}},
		Clock:            state.Clock{Now: Noon, RealNow: Noon},
		Schedule:         state.Schedule{Want: w, LastTransition: Noon.Add(-time.Minute)},
	}
	o.ScheduledMachine.Generation = 1
	for _, c := range changes {
		c(&o)
	}
	o.Sources = providers.Sources(o.ScheduledMachine.Spec)
	return o
}

// ValidSpec returns a spec with bootstrap and infrastructure sources but no schedule.
func ValidSpec() v1alpha1.ScheduledMachineSpec {
	return v1alpha1.ScheduledMachineSpec{
		ClusterName:       "workload",
		NodeDrainTimeout:  "5m",
		BootstrapSpec:     &v1alpha1.EmbeddedObject{APIVersion: "bootstrap.cluster.x-k8s.io/v1beta2", Kind: "KubeadmConfig"},
		InfrastructureRef: &v1alpha1.TemplateReference{APIGroup: "infrastructure.cluster.x-k8s.io", Kind: "DockerMachineTemplate", Name: "t"},
	}
}

// NewScheme has the types of a management cluster.
func NewScheme() *runtime.Scheme {
	scheme := runtime.NewScheme()
	utilruntime.Must(errors.Join(corev1.AddToScheme(scheme), clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme)))
	return scheme
}

// WithChildren adds bootstrap and infrastructure objects that match the spec.
func WithChildren(o *state.Snapshot) {
	for _, c := range providers.Sources(o.ScheduledMachine.Spec).All() {
		obj := &unstructured.Unstructured{}
		obj.SetGroupVersionKind(c.Kind.WithVersion("v1"))
		obj.SetName(o.ScheduledMachine.Name)
		obj.SetAnnotations(map[string]string{v1alpha1.SourceHashAnnotation: c.Hash.String()})
		o.Children.Set(c.Role, obj)
	}
}

// Running adds a provisioned Machine that matches the spec.
func Running(o *state.Snapshot) {
	WithChildren(o)
	o.Sources = providers.Sources(o.ScheduledMachine.Spec)
	o.Machine = desired.NewMachine(*o)
	o.Machine.Status.Initialization.InfrastructureProvisioned = ptr.To(true)
	o.Machine.ManagedFields = nil
}

// Provisioning adds a Machine that has no host yet.
func Provisioning(o *state.Snapshot) {
	Running(o)
	o.Machine.Status.Initialization.InfrastructureProvisioned = nil
}

// Checked sets the ObjectsValid condition to the result of a preflight check with the given errors.
func Checked(errs ...error) Change {
	c := NewCondition(v1alpha1.ObjectsValidCondition, metav1.ConditionTrue, v1alpha1.ObjectsAcceptedReason, "")
	if len(errs) > 0 {
		c.Status, c.Reason = metav1.ConditionFalse, v1alpha1.CreateFailedReason
	}
	return func(o *state.Snapshot) { conditions.Set(o.ScheduledMachine, c) }
}

// AdoptedChildren removes the source hashes, which objects created by FINOS 5-Spot do not have.
func AdoptedChildren(o *state.Snapshot) {
	for _, obj := range o.Children.All() {
		obj.SetAnnotations(nil)
	}
}

// Terminating adds a Machine that is being deleted.
func Terminating(o *state.Snapshot) {
	Running(o)
	o.Machine.DeletionTimestamp = ptr.To(metav1.NewTime(Noon))
}

// Unhealthy adds a Machine that a MachineHealthCheck has marked.
func Unhealthy(o *state.Snapshot) {
	Running(o)
	o.Machine.Status.Conditions = []metav1.Condition{
		{Type: clusterv1.MachineHealthCheckSucceededCondition, Status: metav1.ConditionFalse},
		{Type: clusterv1.MachineOwnerRemediatedCondition, Status: metav1.ConditionFalse},
	}
}

// OutdatedInfrastructure makes the infrastructure object differ from the spec.
func OutdatedInfrastructure(o *state.Snapshot) {
	o.Children.Infrastructure.SetAnnotations(map[string]string{v1alpha1.SourceHashAnnotation: "0"})
}

// Deleted marks the ScheduledMachine for deletion.
func Deleted(o *state.Snapshot) {
	o.ScheduledMachine.DeletionTimestamp, o.ScheduledMachine.Finalizers = ptr.To(metav1.NewTime(Noon)), []string{v1alpha1.ScheduledMachineFinalizer}
}

// ShortDrainTimeout edits nodeDrainTimeout to one second.
func ShortDrainTimeout(o *state.Snapshot) { o.ScheduledMachine.Spec.NodeDrainTimeout = "1s" }

// NoDrainTimeout removes nodeDrainTimeout.
func NoDrainTimeout(o *state.Snapshot) { o.ScheduledMachine.Spec.NodeDrainTimeout = "" }

// GracePeriodExpired edits gracefulShutdownTimeout to zero.
func GracePeriodExpired(o *state.Snapshot) { o.ScheduledMachine.Spec.GracefulShutdownTimeout = "0s" }

// Joined gives the Machine a Node.
func Joined(o *state.Snapshot) { o.Machine.Status.NodeRef.Name = "node" }

// DrainedByManager stores a drain that the manager has to perform.
func DrainedByManager(progress shutdown.Drain) Change {
	return func(o *state.Snapshot) {
		o.Node.NeedsDrain = true
		progress.SetOn(&o.Machine.ObjectMeta)
	}
}

// Annotated sets annotations on the Machine.
func Annotated(value string, keys ...string) Change {
	return func(o *state.Snapshot) {
		for _, key := range keys {
			metav1.SetMetaDataAnnotation(&o.Machine.ObjectMeta, key, value)
		}
	}
}

// UncheckedNode adds a Ready and tainted Node, and the conditions that Cluster API sets without a control plane.
func UncheckedNode(o *state.Snapshot) {
	o.Cluster.Status.Conditions = []metav1.Condition{
		{Type: clusterv1.ClusterControlPlaneMachinesReadyCondition, Status: metav1.ConditionTrue, Reason: clusterv1.NoReplicasReason},
	}
	o.Machine.Status.Conditions = []metav1.Condition{
		{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionUnknown, Reason: clusterv1.MachineReadyUnknownReason},
		{Type: clusterv1.MachineBootstrapConfigReadyCondition, Status: metav1.ConditionTrue},
		{Type: clusterv1.MachineInfrastructureReadyCondition, Status: metav1.ConditionTrue},
	}
	conditions.Set(o.ScheduledMachine, NewCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionTrue, v1alpha1.TaintsAppliedReason, ""))
}

// AtDeletionStage adds a terminating Machine whose current deletion stage started at noon.
func AtDeletionStage(reason string) Change {
	return func(o *state.Snapshot) {
		Terminating(o)
		begun := metav1.NewTime(Noon)
		o.Machine.Status.Deletion = &clusterv1.MachineDeletionStatus{
			NodeDrainStartTime: begun, WaitForNodeVolumeDetachStartTime: begun, WaitForPreDrainHookStartTime: begun,
		}
		o.Machine.Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineDeletingCondition, Status: metav1.ConditionTrue, Reason: reason, Message: "* Pod x"}}
	}
}

// OverrideUntil returns an override that starts the ScheduledMachine.
func OverrideUntil(end time.Time) *v1alpha1.ScheduleOverride {
	return &v1alpha1.ScheduleOverride{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "worker.scheduledmachine"},
		Spec:       v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStarted, Until: metav1.NewTime(end)},
	}
}

// After moves the real clock forward.
func After(d time.Duration) Change { return func(o *state.Snapshot) { o.RealNow = o.RealNow.Add(d) } }

// WithShutdownAnnotation returns the Machine as the step RecordShutdown would leave it, or nil if there is none.
func WithShutdownAnnotation(o state.Snapshot) *clusterv1.Machine {
	machine := o.Machine.DeepCopy()
	if machine != nil {
		machine.Annotations = desired.ShutdownAnnotations(o)
	}
	return machine
}

// ShutdownRecorded stores the start of the grace period on the Machine.
func ShutdownRecorded(o *state.Snapshot) { o.Machine = WithShutdownAnnotation(*o) }

// NewCondition returns a condition without a time or a generation.
func NewCondition(conditionType string, is metav1.ConditionStatus, reason, message string) metav1.Condition {
	return metav1.Condition{Type: conditionType, Status: is, Reason: reason, Message: message}
}

// TimeOrNil returns the value of an optional time in the status.
func TimeOrNil(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	return new(metav1.NewTime(t))
}

// Stored returns the YAML documents of a file that a release wrote. It works in the tests of a package in internal.
func Stored(t *testing.T, file string) []string {
	t.Helper()
	data, err := os.ReadFile("../../../../hack/compatibility/released/stored/" + file)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(string(data), "\n---\n")
}
