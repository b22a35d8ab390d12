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

package decide

import (
	"errors"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

func inZone(name string) Change {
	return func(o *state.Snapshot) { o.ScheduledMachine.Spec.FailureDomain = name }
}

func withHook(o *state.Snapshot) {
	o.ScheduledMachine.Spec.MachineTemplate = &v1alpha1.MachineTemplate{Annotations: map[string]string{clusterv1.PreDrainDeleteHookAnnotationPrefix + "/backup": ""}}
}

func justRestored(o *state.Snapshot) {
	o.Children.Infrastructure.SetCreationTimestamp(metav1.NewTime(Noon))
}

func terminatingBootstrap(o *state.Snapshot) {
	o.Children.Bootstrap.SetDeletionTimestamp(ptr.To(metav1.NewTime(Noon)))
}

func withNameConflict(o *state.Snapshot) { o.NameConflict = &clusterv1.Machine{} }

func foreground(o *state.Snapshot) { o.Cluster.Finalizers = []string{metav1.FinalizerDeleteDependents} }

func withReadError(o *state.Snapshot) { o.ReadErr = errors.New("no answer") }

// withRestoredHost adds the bootstrap and infrastructure objects of a provisioned host, but no Machine. That is the
// state after restoring a backup that omitted the Machine.
func withRestoredHost(o *state.Snapshot) {
	WithChildren(o)
	o.Host.Restored = &state.RestoredHost{Unstructured: o.Children.Infrastructure, ProviderID: "host://1"}
}

// The table lists each state of a ScheduledMachine with the expected action.
func TestNextChoosesTheActionForEachState(t *testing.T) {
	const waits, deleting, shutsDown = v1alpha1.WaitingForPreviousReason, v1alpha1.MachineDeletingReason, v1alpha1.WaitingForShutdownGraceReason
	const keepsHost = v1alpha1.NodeWithoutMachineReason
	for _, row := range []struct {
		name   string
		o      state.Snapshot
		do     Action
		reason string
	}{
		{"open: no objects exist", NewSnapshot(schedule.On), Create, ""},
		{"open: up-to-date objects without a Machine", NewSnapshot(schedule.On, WithChildren), Create, ""},
		{"open: an outdated infrastructure object", NewSnapshot(schedule.On, WithChildren, OutdatedInfrastructure), DeleteChildren, waits},
		{"open: a terminating bootstrap object", NewSnapshot(schedule.On, WithChildren, terminatingBootstrap), None, waits},
		{"open: a leftover Secret", NewSnapshot(schedule.On, func(o *state.Snapshot) { o.Creation.Leftover = "Secret worker" }), None, waits},
		{"open: a name conflict", NewSnapshot(schedule.On, withNameConflict), None, ""},
		{"open: a read error", NewSnapshot(schedule.On, withReadError), None, ""},
		{"open: an up-to-date Machine", NewSnapshot(schedule.On, Running), None, ""},
		{"open: a Machine with an outdated timeout", NewSnapshot(schedule.On, Running, ShortDrainTimeout), UpdateMachine, ""},
		{"open: a new Machine without its bootstrap object", NewSnapshot(schedule.On, Running, func(o *state.Snapshot) {
			o.Machine.Status.Initialization.InfrastructureProvisioned, o.Children.Bootstrap = nil, nil
		}), Create, ""},
		{"open: its Machine, moved after its host was gone", NewSnapshot(schedule.On, Running, func(o *state.Snapshot) {
			o.Machine.Status.Initialization.InfrastructureProvisioned, o.Machine.Spec.ProviderID, o.Children.Infrastructure = nil, "host://1", nil
		}), DeleteMachine, deleting},
		{"open: its Machine, marked by a MachineHealthCheck", NewSnapshot(schedule.On, Unhealthy), DeleteMachine, deleting},
		{"open: a Machine without a host", NewSnapshot(schedule.On, Provisioning, Checked()), None, ""},
		{"open: an outdated Machine without a host", NewSnapshot(schedule.On, Provisioning, OutdatedInfrastructure, Checked()), DeleteMachine, deleting},
		{"open: the same, before the new spec is checked", NewSnapshot(schedule.On, Provisioning, OutdatedInfrastructure), None, ""},
		{"open: the same, and the new spec is rejected", NewSnapshot(schedule.On, Provisioning, OutdatedInfrastructure, Checked(errors.New("no"))), None, ""},
		{"open: an outdated Machine that lost its status in a move", NewSnapshot(schedule.On, Provisioning, OutdatedInfrastructure, Checked(), func(o *state.Snapshot) {
			o.Machine.Spec.ProviderID = "host://1"
		}), None, ""},
		{"open: an adopted Machine without a host", NewSnapshot(schedule.On, Provisioning, AdoptedChildren, Checked()), None, ""},
		{"open: no host, and the failure domain was removed", NewSnapshot(schedule.On, inZone("a"), Provisioning, inZone(""), Checked()), DeleteMachine, deleting},
		{"open: no host, and a webhook changed the failure domain", NewSnapshot(schedule.On, inZone("a"), Provisioning, Checked(), func(o *state.Snapshot) {
			o.Machine.Spec.FailureDomain = "b"
		}), None, ""},
		{"open: no host, and the control plane has the next minor version", NewSnapshot(schedule.On, atVersion("v1.35.2"), Provisioning, atVersion("v1.36.0"), Checked()), DeleteMachine, deleting},
		{"open: no host, and the control plane has a later patch", NewSnapshot(schedule.On, atVersion("v1.36.0"), Provisioning, atVersion("v1.36.3"), Checked()), None, ""},
		{"open: a host, and the control plane has the next minor version", NewSnapshot(schedule.On, atVersion("v1.35.2"), Running, atVersion("v1.36.0"), Checked()), None, ""},
		{"open: a terminating Machine", NewSnapshot(schedule.On, Terminating), None, deleting},
		{"open: a terminating Machine with an outdated timeout", NewSnapshot(schedule.On, Terminating, ShortDrainTimeout), UpdateMachine, deleting},

		{"closed: no objects exist", NewSnapshot(schedule.Off), None, ""},
		{"closed: objects without a Machine", NewSnapshot(schedule.Off, WithChildren), DeleteChildren, waits},
		{"closed: the grace period starts", NewSnapshot(schedule.Off, Running), RecordShutdown, shutsDown},
		{"closed: the grace period continues", NewSnapshot(schedule.Off, Running, ShutdownRecorded), None, shutsDown},
		{"closed: a hook is added during the grace period", NewSnapshot(schedule.Off, Running, ShutdownRecorded, withHook), UpdateMachine, shutsDown},
		{"closed: a hook is added before the deletion", NewSnapshot(schedule.Off, Running, GracePeriodExpired, withHook), UpdateMachine, deleting},
		{"closed: objects were restored before their Machine", NewSnapshot(schedule.Off, WithChildren, justRestored), None, waits},
		{"closed: the Machine of restored objects never arrives", NewSnapshot(schedule.Off, WithChildren, justRestored, func(o *state.Snapshot) {
			o.Now = Noon.Add(restoreTime)
		}), DeleteChildren, waits},
		{"closed: an unhealthy Machine in its grace period", NewSnapshot(schedule.Off, Unhealthy), DeleteMachine, deleting},
		{"closed: the grace period has expired", NewSnapshot(schedule.Off, Running, GracePeriodExpired), DeleteMachine, deleting},
		{"closed: a terminating Machine", NewSnapshot(schedule.Off, Terminating), None, deleting},
		{"closed: a name conflict", NewSnapshot(schedule.Off, withNameConflict), None, ""},

		{"closed: a restored host", NewSnapshot(schedule.Off, withRestoredHost), None, keepsHost},
		{"closed: a restored host whose name is taken", NewSnapshot(schedule.Off, withRestoredHost, withNameConflict), None, keepsHost},
		{"open: a restored host", NewSnapshot(schedule.On, withRestoredHost), Create, ""},
		{"open: a restored host whose name is taken", NewSnapshot(schedule.On, withRestoredHost, OutdatedInfrastructure, withNameConflict), None, ""},
		{"open: a restored host is outdated", NewSnapshot(schedule.On, withRestoredHost, OutdatedInfrastructure), Create, ""},
		{"open: an outdated host was restored before its Machine", NewSnapshot(schedule.On, withRestoredHost, OutdatedInfrastructure, justRestored), None, waits},
		{"killed: a restored host", NewSnapshot(schedule.Gone, withRestoredHost), None, keepsHost},
		{"killed: a host was restored before its Cluster", NewSnapshot(schedule.Gone, withRestoredHost, func(o *state.Snapshot) { o.Cluster = nil }), None, keepsHost},
		{"deleted: a restored host", NewSnapshot(schedule.Gone, Deleted, withRestoredHost), None, keepsHost},
		{"deleted after its Cluster: a restored host", NewSnapshot(schedule.Gone, Deleted, withRestoredHost, func(o *state.Snapshot) {
			o.Cluster = nil
			o.ScheduledMachine.Status.ClusterRef = state.ClusterReference(o.ScheduledMachine)
		}), DeleteChildren, waits},
		{"reclaimed: a restored host", NewSnapshot(schedule.Gone, withRestoredHost, func(o *state.Snapshot) {
			o.Inputs.Override = &v1alpha1.ScheduleOverride{Spec: v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideReclaimed}}
		}), DeleteChildren, waits},
		{"its Cluster is being deleted: a restored host", NewSnapshot(schedule.WithCluster, withRestoredHost, func(o *state.Snapshot) {
			o.Cluster.DeletionTimestamp = TimeOrNil(Noon)
		}), DeleteChildren, waits},

		{"killed: its Machine", NewSnapshot(schedule.Gone, Running), DeleteMachine, deleting},
		{"killed: no objects exist", NewSnapshot(schedule.Gone), None, ""},
		{"deleted: no objects exist", NewSnapshot(schedule.Gone, Deleted), RemoveFinalizer, ""},
		{"deleted: its Machine", NewSnapshot(schedule.Gone, Deleted, Running), DeleteMachine, deleting},
		{"deleted with --cascade=orphan: its Machine", NewSnapshot(schedule.Gone, Deleted, Running, func(o *state.Snapshot) {
			o.ScheduledMachine.Finalizers = append(o.ScheduledMachine.Finalizers, "orphan")
		}), RemoveFinalizer, ""},
		{"deleted, with only another finalizer left: its orphaned Machine", NewSnapshot(schedule.Gone, Deleted, Running, func(o *state.Snapshot) {
			o.ScheduledMachine.Finalizers = []string{"example.com/backup"}
		}), None, ""},
		{"deleted: a read error", NewSnapshot(schedule.Gone, Deleted, withReadError), None, ""},
		{"deleted: a name conflict", NewSnapshot(schedule.Gone, Deleted, withNameConflict), RemoveFinalizer, ""},

		{"its Cluster is being deleted: its Machine", NewSnapshot(schedule.WithCluster, Running), None, deleting},
		{"its Cluster is being deleted: its Machine, which the Cluster does not own", NewSnapshot(schedule.WithCluster, Running, func(o *state.Snapshot) {
			o.Machine.OwnerReferences = o.Machine.OwnerReferences[:1]
		}), UpdateMachine, deleting},
		{"its Cluster is being deleted in the foreground: its Machine", NewSnapshot(schedule.WithCluster, Running, foreground), DeleteMachine, deleting},
		{"its Cluster is being deleted: its objects", NewSnapshot(schedule.WithCluster, WithChildren), DeleteChildren, waits},

		{"disabled or invalid: its Machine", NewSnapshot(schedule.Keep, Running), None, ""},
		{"disabled or invalid: a Machine with an outdated timeout", NewSnapshot(schedule.Keep, Running, ShortDrainTimeout), None, ""},
		{"disabled or invalid: its objects", NewSnapshot(schedule.Keep, WithChildren), None, ""},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			next := Next(row.o, Attempts{})
			g.Expect(next.Action).To(Equal(row.do))
			g.Expect(next.Reason).To(Equal(row.reason))
			g.Expect(next.Problem != nil).To(Equal(row.o.Want == schedule.On && row.o.NameConflict != nil))
			g.Expect(next.Err != nil).To(Equal(row.o.ReadErr != nil))
		})
	}
}

func TestNextDependsOnTheAttemptsSoFar(t *testing.T) {
	const waits, deleting = v1alpha1.WaitingForPreviousReason, v1alpha1.MachineDeletingReason
	var updateFailed, deletionFailed Attempts
	updateFailed.Tried[UpdateMachine] = true
	updateFailed.Failed[UpdateMachine] = true
	deletionFailed.Failed[DeleteMachine] = true
	restored := func(o *state.Snapshot) { o.Machine.OwnerReferences = nil }
	for name, row := range map[string]struct {
		o      state.Snapshot
		done   Attempts
		do     Action
		reason string
	}{
		"closed: a missing hook blocks the deletion":                           {NewSnapshot(schedule.Off, Running, GracePeriodExpired, withHook), updateFailed, RecordShutdown, deleting},
		"closed: a restored Machine is adopted while its deletion is rejected": {NewSnapshot(schedule.Off, Running, GracePeriodExpired, restored), deletionFailed, UpdateMachine, deleting},
		"killed: a failed update does not block the deletion":                  {NewSnapshot(schedule.Gone, Running, ShortDrainTimeout), updateFailed, DeleteMachine, deleting},
		"open: another Machine uses the restored host":                         {NewSnapshot(schedule.On, withRestoredHost), Attempts{BusyHost: "in use"}, None, waits},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			next := Next(row.o, row.done)
			g.Expect(next.Action).To(Equal(row.do))
			g.Expect(next.Reason).To(Equal(row.reason))
			g.Expect(next.Problem).To(BeNil())
			g.Expect(next.Err).NotTo(HaveOccurred())
		})
	}
}
func TestNextReportsBlockingFinalizers(t *testing.T) {
	o := NewSnapshot(schedule.Off, WithChildren, func(o *state.Snapshot) { o.Children.Infrastructure.SetFinalizers([]string{"example.com/mine"}) })
	NewWithT(t).Expect(Next(o, Attempts{}).Message).To(Equal("Waiting for DockerMachine worker to be deleted: it has the finalizers example.com/mine"))
}

func TestPostponedDeletionContinuesWhileExceptionsAreMissing(t *testing.T) {
	o := NewSnapshot(schedule.Off, Running, GracePeriodExpired)
	o.ScheduledMachine.Spec.Schedule = v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"9-10"}, ExceptionsFrom: []v1alpha1.ScheduleReference{{Name: "deleted"}}}
	conditions.Set(o.ScheduledMachine, NewCondition(v1alpha1.MachineReadyCondition, metav1.ConditionFalse, v1alpha1.RequestsBlockedReason, ""))
	o = state.Evaluate(inputs.Objects{ScheduledMachine: o.ScheduledMachine, Cluster: o.Cluster, Machine: o.Machine}, Noon)
	NewWithT(t).Expect(Next(o, Attempts{}).Action).To(Equal(DeleteMachine))
}

// atVersion sets the version of the control plane.
func atVersion(version string) Change {
	return func(o *state.Snapshot) { o.Creation.Version = version }
}
