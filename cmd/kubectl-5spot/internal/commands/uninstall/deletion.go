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

package uninstall

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// giveUpAfter is how long the manager may try to clean a Cluster that is given up. It may reach a Cluster that the user cannot.
const giveUpAfter = 10 * time.Second

func (r *run) deleteScheduledMachines(ctx context.Context) error {
	listAgain(ctx, r.Management, asObjects(r.plan.scheduledMachines)...)
	err := r.deleteAll(ctx, asObjects(r.plan.scheduledMachines), &v1alpha1.ScheduledMachineList{})
	r.printLosses(ctx)
	return r.blameDrains(ctx, err)
}

// listLosses returns the Events about Pods and volumes that remained on a deleted host.
func (c *Command) listLosses(ctx context.Context) (losses []corev1.Event, _ error) {
	for _, reason := range []string{v1alpha1.DrainTimedOutReason, v1alpha1.VolumeDetachTimedOutReason} {
		events := &corev1.EventList{}
		if err := c.Management.List(ctx, events, client.MatchingFields{"reason": reason}); err != nil {
			return nil, err
		}
		losses = append(losses, events.Items...)
	}
	return losses, nil
}

// printLosses repeats the losses of ScheduledMachines since the start of the uninstall, because no status remains to show them.
func (r *run) printLosses(ctx context.Context) {
	losses, err := r.listLosses(ctx)
	if err != nil {
		fmt.Fprintf(r.Out, "Warning: cannot check whether a drain timed out: %v\n", err)
		return
	}
	for _, sm := range r.plan.scheduledMachines {
		messages := sets.New[string]() // The Events about one host share their message.
		for _, event := range losses {
			if event.InvolvedObject.UID == sm.UID && !r.isEarlierLoss(event) {
				messages.Insert(event.Message)
			}
		}
		for _, message := range sets.List(messages) {
			fmt.Fprintf(r.Out, "Warning: %s: %q\n", describe(sm), message)
		}
	}
}

// isEarlierLoss compares no times, because the user's clock can differ from the manager's. A repeated Event has a higher count.
func (r *run) isEarlierLoss(event corev1.Event) bool {
	return slices.ContainsFunc(r.earlierLosses, func(earlier corev1.Event) bool {
		return client.ObjectKeyFromObject(&earlier) == client.ObjectKeyFromObject(&event) && earlier.Count == event.Count
	})
}

func (r *run) deleteGates(ctx context.Context) error {
	return r.deleteAll(ctx, asObjects(r.plan.gates), &v1alpha1.NodeGateList{})
}

// deleteAll deletes objects, and waits until they are gone. lists has an empty list for each of their kinds.
func (r *run) deleteAll(ctx context.Context, objects []client.Object, lists ...client.ObjectList) error {
	deleted := sets.New[types.UID]()
	for _, o := range objects {
		deleted.Insert(o.GetUID())
	}

	err := writeAll(r.Progress, "deleting", objects, func(o client.Object) error { return remove(ctx, r.Management, o, r.plan.propagationFor(o)) })
	if err != nil {
		return err
	}

	giveUpAt := time.Now().Add(giveUpAfter)
	return r.waitUntilDone(ctx, func(ctx context.Context) (pending []string, err error) {
		l := &lister{client: r.Management}
		remaining := items[client.Object](ctx, l, lists...)
		for _, o := range remaining {
			if !deleted.Has(o.GetUID()) {
				return nil, errCreatedMeanwhile(o)
			}
			pending = append(pending, describeDeletion(o))
		}

		err = writeAll(r.Progress, "finishing the deletion of", remaining, func(o client.Object) error {
			_, err := edit(ctx, r.Management, o, fieldManager, func() { r.plan.unblockDeletion(o, time.Now().After(giveUpAt)) })
			return err
		})
		return pending, cmp.Or(l.err, err)
	})
}

func errCreatedMeanwhile(o client.Object) error {
	return fmt.Errorf("%s was applied during the uninstall: pause the tool that applies it", describe(o))
}

func (p *plan) propagationFor(o client.Object) metav1.DeletionPropagation {
	sm, isMachine := o.(*v1alpha1.ScheduledMachine)
	if isMachine && p.orphans(sm) {
		return metav1.DeletePropagationOrphan
	}
	return metav1.DeletePropagationBackground
}

// unblockDeletion ends the pause of a terminating object, whose schedule can no longer act. If givesUp is true, it also
// removes a finalizer that waits only for Clusters that are given up.
func (p *plan) unblockDeletion(o client.Object, givesUp bool) {
	switch o := o.(type) {
	case *v1alpha1.ScheduledMachine:
		pause.Clear(o)
		if givesUp && p.givenUp.Has(clusterOf(o)) {
			controllerutil.RemoveFinalizer(o, v1alpha1.ScheduledMachineFinalizer)
		}
	case *v1alpha1.NodeGate:
		pause.Clear(o)
		remaining := gatedClusters(o)
		if givesUp && len(remaining) > 0 && p.givenUp.HasAll(remaining...) {
			controllerutil.RemoveFinalizer(o, v1alpha1.NodeGateFinalizer)
		}
	}
}

// describeDeletion names a terminating object, and what it waits for.
func describeDeletion(o client.Object) string {
	var cause string
	switch o := o.(type) {
	case *v1alpha1.ScheduledMachine:
		c := conditions.Get(o, v1alpha1.MachineReadyCondition)
		if c != nil && c.Status == metav1.ConditionFalse && c.ObservedGeneration == o.Generation {
			cause = strings.Join(strings.Fields(c.Message), " ")
		}
	case *v1alpha1.NodeGate:
		names := lists.Map(gatedClusters(o), func(cluster client.ObjectKey) string { return cluster.Name })
		if len(names) > 0 && slices.Contains(o.Finalizers, v1alpha1.NodeGateFinalizer) {
			cause = "the manager has not removed its taint in these Clusters: " + status.JoinTruncated(names)
		}
	}
	return describe(o) + ": " + cmp.Or(cause, "it has the finalizers "+strings.Join(o.GetFinalizers(), ", "))
}
