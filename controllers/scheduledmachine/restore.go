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
	"context"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// restoreTime is how long a restore may take between a bootstrap or infrastructure object and its Machine.
const restoreTime = 10 * time.Minute

// isRestored reports whether a bootstrap or infrastructure object comes from a backup, which drops owner references.
func (o observed) isRestored(obj *unstructured.Unstructured) bool {
	return obj != nil && !o.isOwnerOf(obj) && !isDeleting(obj)
}

// restoreDeadline returns the time until which the Machine of restored objects may still arrive, or the zero time.
func (o observed) restoreDeadline(objects []*unstructured.Unstructured) (deadline time.Time) {
	if isDeleting(o.sm) {
		return time.Time{}
	}
	for _, obj := range objects {
		end := obj.GetCreationTimestamp().Add(restoreTime)
		if o.isRestored(obj) && end.After(deadline) {
			deadline = end
		}
	}
	return deadline
}

func (o observed) waitForRestore(obj *unstructured.Unstructured, deadline time.Time) step {
	afterwards := "The " + obj.GetKind() + " will then be deleted"
	if o.adoptsRestoredHost() {
		afterwards = "A new Machine will then adopt its host"
	}
	next := waitFor(v1alpha1.WaitingForPreviousReason, "%s %s has no Machine. Waiting until %s for a restore to create it. %s",
		obj.GetKind(), obj.GetName(), deadline.UTC().Format(time.RFC3339), afterwards)
	next.requeueAt = deadline
	return next
}

// restoredHost is an infrastructure object that has a provider ID, but was restored without its Machine. For example,
// Velero omits a Machine that is being drained, but keeps its objects. The host may or may not still exist.
type restoredHost struct {
	*unstructured.Unstructured
	providerID string
}

// findRestoredHost returns the restored host of a ScheduledMachine that has no Machine, or nil.
func (r *Reconciler) findRestoredHost(ctx context.Context, o observed) (*restoredHost, error) {
	candidates := append([]*unstructured.Unstructured{o.children.Infrastructure}, o.previousKindChildren...)
	for _, obj := range candidates {
		if !o.isRestored(obj) {
			continue
		}
		id, err := r.objects().ProviderID(ctx, obj)
		if err != nil {
			return nil, err
		}
		if id != "" {
			return &restoredHost{Unstructured: obj, providerID: id}, nil
		}
	}
	return nil, nil
}

// keepsRestoredHost reports whether a restored host is left alone. Deleting its objects could stop the host without a
// drain, and with a Machine the provider could start a new host outside the schedule.
func (o observed) keepsRestoredHost() bool {
	return o.restoredHost != nil && o.want != schedule.On && !o.skipsDrain()
}

// skipsDrain reports whether the host was reclaimed or its Cluster was deleted. A Cluster that has never been seen may
// still be restored.
func (o observed) skipsDrain() bool {
	switch {
	case schedule.Reclaimed(o.inputs.Override, o.now):
		return true
	case o.cluster == nil:
		return hadCluster(o.sm)
	default:
		return isDeleting(o.cluster)
	}
}

// describeRestoredHost returns the message about a restored host that is kept.
func (o observed) describeRestoredHost() string {
	next := "The next window adopts the host. To remove it now"
	if isDeleting(o.sm) {
		next = "To finish the deletion of the ScheduledMachine"
	}
	host := o.restoredHost
	return fmt.Sprintf("%[1]s %[2]s was restored without its Machine, so host %[3]s may still be running. "+
		"%[4]s, drain its Node, delete the host and the Node if they exist, and then delete %[1]s %[2]s", host.GetKind(), host.GetName(), host.providerID, next)
}

// reportRestoredHost repeats the next MachineReady condition in NodeLeftBehind while it is about a restored host. At other
// times, the nodetaints controller owns NodeLeftBehind.
func (s *statusBuilder) reportRestoredHost(machineReady metav1.Condition) {
	wasReported := conditions.GetReason(s.sm, v1alpha1.MachineReadyCondition) == v1alpha1.NodeWithoutMachineReason
	switch {
	case machineReady.Reason == v1alpha1.NodeWithoutMachineReason:
		s.setCondition(newCondition(v1alpha1.NodeLeftBehindCondition, metav1.ConditionTrue, machineReady.Reason, s.describeRestoredHost()))
	case wasReported && s.readErr == nil:
		conditions.Delete(s.sm, v1alpha1.NodeLeftBehindCondition)
	}
}

// adoptsRestoredHost reports whether the Machine of an open window should get the restored host, even if the spec has
// changed since the backup.
func (o observed) adoptsRestoredHost() bool {
	return o.machine == nil && o.restoredHost != nil && o.want == schedule.On
}

// adoptRestoredHost creates a Machine for the restored host. The provider ID lets Cluster API find the Node before the
// provider has rebuilt its status.
func (r *Reconciler) adoptRestoredHost(ctx context.Context, o observed) (observed, error) {
	host := o.restoredHost
	machine := o.newMachine()
	machine.Spec.ProviderID = host.providerID
	machine.Spec.InfrastructureRef.APIGroup = host.GroupVersionKind().Group
	machine.Spec.InfrastructureRef.Kind = host.GetKind()
	return r.createMachine(ctx, o, machine, fmt.Sprintf("it adopts %s %s, which was restored without its Machine", host.GetKind(), host.GetName()))
}
