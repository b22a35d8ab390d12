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

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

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
	if o.hostNeedsMachine() {
		afterwards = "The Machine will then be recreated, so that its Node can be drained"
	}
	next := waitFor(v1alpha1.WaitingForPreviousReason, "%s %s has no Machine. Waiting until %s for a restore to create it. %s",
		obj.GetKind(), obj.GetName(), deadline.UTC().Format(time.RFC3339), afterwards)
	next.requeueAt = deadline
	return next
}

// restoredHost is an infrastructure object that has a host, but was restored without its Machine. For example, Velero
// omits a Machine that is being drained, but keeps its objects.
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

// hostNeedsMachine reports whether a restored host must get a Machine, without which its Node cannot be drained.
func (o observed) hostNeedsMachine() bool {
	skipsDrain := o.cluster == nil || isDeleting(o.cluster) || schedule.Reclaimed(o.inputs.Override, o.now)
	return o.machine == nil && o.restoredHost != nil && !skipsDrain
}

// decideRestoredHost returns the step that recreates the Machine. The host is kept for as long as that is impossible.
func decideRestoredHost(o observed) step {
	if o.nameConflict == nil {
		return o.createOrWaitForHost()
	}
	problem := nameTaken(o.nameConflict)
	problem.Message += "; " + o.restoredHost.manualRemoval()
	return step{problem: problem}
}

func (h *restoredHost) manualRemoval() string {
	return fmt.Sprintf("to remove the restored host without a Machine, drain its Node and delete %s %s", h.GetKind(), h.GetName())
}

// recreateMachine creates the Machine of a restored host, which then has the lifecycle of a restored Machine. The
// provider ID lets Cluster API find the Node before the provider has rebuilt its status.
func (r *Reconciler) recreateMachine(ctx context.Context, o observed) (observed, error) {
	host := o.restoredHost
	machine := o.newMachine()
	machine.Spec.ProviderID = host.providerID
	machine.Spec.InfrastructureRef.APIGroup = host.GroupVersionKind().Group
	machine.Spec.InfrastructureRef.Kind = host.GetKind()
	o, err := r.createMachine(ctx, o, machine, fmt.Sprintf("%s %s has a host, but was restored without its Machine", host.GetKind(), host.GetName()))
	if err != nil {
		return o, fmt.Errorf("%w; %s", err, host.manualRemoval())
	}
	return o, nil
}
