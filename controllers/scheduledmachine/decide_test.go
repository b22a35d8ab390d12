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

package scheduledmachine

import (
	"errors"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func inZone(name string) change { return func(o *observed) { o.sm.Spec.FailureDomain = name } }

func withHook(o *observed) {
	o.sm.Spec.MachineTemplate = &v1alpha1.MachineTemplate{Annotations: map[string]string{clusterv1.PreDrainDeleteHookAnnotationPrefix + "/backup": ""}}
}

func updateFailed(o *observed) {
	o.attempted.add(actionUpdateMachine)
	o.failed.add(actionUpdateMachine)
}

func justRestored(o *observed) { o.children.Infrastructure.SetCreationTimestamp(metav1.NewTime(noon)) }

// withRestoredHost adds the objects of a Machine that had a host, and that a backup omitted.
func withRestoredHost(o *observed) {
	withChildren(o)
	o.restoredHost = &restoredHost{Unstructured: o.children.Infrastructure, providerID: "host://1"}
}

// The table lists each state of a ScheduledMachine with the expected action.
func TestDecideChoosesTheActionForEachState(t *testing.T) {
	const waits, deleting, shutsDown = v1alpha1.WaitingForPreviousReason, v1alpha1.MachineDeletingReason, v1alpha1.WaitingForShutdownGraceReason
	const keepsHost = v1alpha1.NodeWithoutMachineReason
	for _, row := range []struct {
		there  string
		o      observed
		do     action
		reason string // of the wait
	}{
		{"open: no objects exist", newObserved(schedule.On), actionCreate, ""},
		{"open: up-to-date objects without a Machine", newObserved(schedule.On, withChildren), actionCreate, ""},
		{"open: an outdated infrastructure object", newObserved(schedule.On, withChildren, outdatedInfrastructure), actionDeleteChildren, waits},
		{"open: a terminating bootstrap object", newObserved(schedule.On, withChildren, terminatingBootstrap), actionNone, waits},
		{"open: a leftover Secret", newObserved(schedule.On, func(o *observed) { o.leftover = "Secret worker" }), actionNone, waits},
		{"open: a name conflict", newObserved(schedule.On, withNameConflict), actionNone, ""},
		{"open: a read error", newObserved(schedule.On, withReadError), actionNone, ""},
		{"open: an up-to-date Machine", newObserved(schedule.On, running), actionNone, ""},
		{"open: a Machine with an outdated timeout", newObserved(schedule.On, running, shortDrainTimeout), actionUpdateMachine, ""},
		{"open: a new Machine without its bootstrap object", newObserved(schedule.On, running, func(o *observed) {
			o.machine.Status.Initialization.InfrastructureProvisioned, o.children.Bootstrap = nil, nil
		}), actionCreate, ""},
		{"open: its Machine, moved after its host was gone", newObserved(schedule.On, running, func(o *observed) {
			o.machine.Status.Initialization.InfrastructureProvisioned, o.machine.Spec.ProviderID, o.children.Infrastructure = nil, "host://1", nil
		}), actionDeleteMachine, deleting},
		{"open: its Machine, marked by a MachineHealthCheck", newObserved(schedule.On, unhealthy), actionDeleteMachine, deleting},
		{"open: a Machine without a host", newObserved(schedule.On, provisioning, checked()), actionNone, ""},
		{"open: an outdated Machine without a host", newObserved(schedule.On, provisioning, outdatedInfrastructure, checked()), actionDeleteMachine, deleting},
		{"open: the same, before the new spec is checked", newObserved(schedule.On, provisioning, outdatedInfrastructure), actionNone, ""},
		{"open: the same, and the new spec is rejected", newObserved(schedule.On, provisioning, outdatedInfrastructure, checked(errors.New("no"))), actionNone, ""},
		{"open: an outdated Machine that lost its status in a move", newObserved(schedule.On, provisioning, outdatedInfrastructure, checked(), func(o *observed) {
			o.machine.Spec.ProviderID = "host://1"
		}), actionNone, ""},
		{"open: an adopted Machine without a host", newObserved(schedule.On, provisioning, adoptedChildren, checked()), actionNone, ""},
		{"open: no host, and the failure domain was removed", newObserved(schedule.On, inZone("a"), provisioning, inZone(""), checked()), actionDeleteMachine, deleting},
		{"open: no host, and a webhook changed the failure domain", newObserved(schedule.On, inZone("a"), provisioning, checked(), func(o *observed) {
			o.machine.Spec.FailureDomain = "b"
		}), actionNone, ""},
		{"open: a terminating Machine", newObserved(schedule.On, terminating), actionNone, deleting},
		{"open: a terminating Machine with an outdated timeout", newObserved(schedule.On, terminating, shortDrainTimeout), actionUpdateMachine, deleting},

		{"closed: no objects exist", newObserved(schedule.Off), actionNone, ""},
		{"closed: objects without a Machine", newObserved(schedule.Off, withChildren), actionDeleteChildren, waits},
		{"closed: the grace period starts", newObserved(schedule.Off, running), actionRecordShutdown, shutsDown},
		{"closed: the grace period continues", newObserved(schedule.Off, running, shutdownRecorded), actionNone, shutsDown},
		{"closed: a hook is added during the grace period", newObserved(schedule.Off, running, shutdownRecorded, withHook), actionUpdateMachine, shutsDown},
		{"closed: a hook is added before the deletion", newObserved(schedule.Off, running, gracePeriodExpired, withHook), actionUpdateMachine, deleting},
		{"closed: a missing hook blocks the deletion", newObserved(schedule.Off, running, gracePeriodExpired, withHook, updateFailed), actionRecordShutdown, deleting},
		{"closed: a restored Machine is adopted while its deletion is rejected", newObserved(schedule.Off, running, gracePeriodExpired, func(o *observed) {
			o.machine.OwnerReferences = nil
			o.failed.add(actionDeleteMachine)
		}), actionUpdateMachine, deleting},
		{"killed: a failed update does not block the deletion", newObserved(schedule.Gone, running, shortDrainTimeout, updateFailed), actionDeleteMachine, deleting},
		{"closed: objects were restored before their Machine", newObserved(schedule.Off, withChildren, justRestored), actionNone, waits},
		{"closed: the Machine of restored objects never arrives", newObserved(schedule.Off, withChildren, justRestored, func(o *observed) {
			o.now = noon.Add(restoreTime)
		}), actionDeleteChildren, waits},
		{"closed: an unhealthy Machine in its grace period", newObserved(schedule.Off, unhealthy), actionDeleteMachine, deleting},
		{"closed: the grace period has expired", newObserved(schedule.Off, running, gracePeriodExpired), actionDeleteMachine, deleting},
		{"closed: a terminating Machine", newObserved(schedule.Off, terminating), actionNone, deleting},
		{"closed: a name conflict", newObserved(schedule.Off, withNameConflict), actionNone, ""},

		{"closed: a restored host", newObserved(schedule.Off, withRestoredHost), actionNone, keepsHost},
		{"closed: a restored host whose name is taken", newObserved(schedule.Off, withRestoredHost, withNameConflict), actionNone, keepsHost},
		{"open: a restored host", newObserved(schedule.On, withRestoredHost), actionCreate, ""},
		{"open: a restored host whose name is taken", newObserved(schedule.On, withRestoredHost, outdatedInfrastructure, withNameConflict), actionNone, ""},
		{"open: another Machine uses the restored host", newObserved(schedule.On, withRestoredHost, func(o *observed) { o.hostBusy = "in use" }), actionNone, waits},
		{"open: a restored host is outdated", newObserved(schedule.On, withRestoredHost, outdatedInfrastructure), actionCreate, ""},
		{"open: an outdated host was restored before its Machine", newObserved(schedule.On, withRestoredHost, outdatedInfrastructure, justRestored), actionNone, waits},
		{"killed: a restored host", newObserved(schedule.Gone, withRestoredHost), actionNone, keepsHost},
		{"killed: a host was restored before its Cluster", newObserved(schedule.Gone, withRestoredHost, func(o *observed) { o.cluster = nil }), actionNone, keepsHost},
		{"deleted: a restored host", newObserved(schedule.Gone, deleted, withRestoredHost), actionNone, keepsHost},
		{"deleted after its Cluster: a restored host", newObserved(schedule.Gone, deleted, withRestoredHost, func(o *observed) {
			o.cluster = nil
			o.sm.Status.ClusterRef = clusterReference(o.sm)
		}), actionDeleteChildren, waits},
		{"reclaimed: a restored host", newObserved(schedule.Gone, withRestoredHost, func(o *observed) {
			o.inputs.Override = &v1alpha1.ScheduleOverride{Spec: v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideReclaimed}}
		}), actionDeleteChildren, waits},
		{"its Cluster is being deleted: a restored host", newObserved(schedule.WithCluster, withRestoredHost, func(o *observed) {
			o.cluster.DeletionTimestamp = timeOrNil(noon)
		}), actionDeleteChildren, waits},

		{"killed: its Machine", newObserved(schedule.Gone, running), actionDeleteMachine, deleting},
		{"killed: no objects exist", newObserved(schedule.Gone), actionNone, ""},
		{"deleted: no objects exist", newObserved(schedule.Gone, deleted), actionRemoveFinalizer, ""},
		{"deleted: its Machine", newObserved(schedule.Gone, deleted, running), actionDeleteMachine, deleting},
		{"deleted with --cascade=orphan: its Machine", newObserved(schedule.Gone, deleted, running, func(o *observed) {
			o.sm.Finalizers = append(o.sm.Finalizers, "orphan")
		}), actionRemoveFinalizer, ""},
		{"deleted, with only another finalizer left: its orphaned Machine", newObserved(schedule.Gone, deleted, running, func(o *observed) {
			o.sm.Finalizers = []string{"example.com/backup"}
		}), actionNone, ""},
		{"deleted: a read error", newObserved(schedule.Gone, deleted, withReadError), actionNone, ""},
		{"deleted: a name conflict", newObserved(schedule.Gone, deleted, withNameConflict), actionRemoveFinalizer, ""},

		{"its Cluster is being deleted: its Machine", newObserved(schedule.WithCluster, running), actionNone, deleting},
		{"its Cluster is being deleted: its Machine, which the Cluster does not own", newObserved(schedule.WithCluster, running, func(o *observed) {
			o.machine.OwnerReferences = o.machine.OwnerReferences[:1]
		}), actionUpdateMachine, deleting},
		{"its Cluster is being deleted in the foreground: its Machine", newObserved(schedule.WithCluster, running, foreground), actionDeleteMachine, deleting},
		{"its Cluster is being deleted: its objects", newObserved(schedule.WithCluster, withChildren), actionDeleteChildren, waits},

		{"disabled or invalid: its Machine", newObserved(schedule.Keep, running), actionNone, ""},
		{"disabled or invalid: a Machine with an outdated timeout", newObserved(schedule.Keep, running, shortDrainTimeout), actionNone, ""},
		{"disabled or invalid: its objects", newObserved(schedule.Keep, withChildren), actionNone, ""},
	} {
		t.Run(row.there, func(t *testing.T) {
			g := NewWithT(t)
			next := decide(row.o)
			g.Expect(next.action).To(Equal(row.do))
			g.Expect(next.reason).To(Equal(row.reason))
			g.Expect(next.problem != nil).To(Equal(row.o.want == schedule.On && row.o.nameConflict != nil))
			g.Expect(next.err != nil).To(Equal(row.o.readErr != nil))
		})
	}
}
