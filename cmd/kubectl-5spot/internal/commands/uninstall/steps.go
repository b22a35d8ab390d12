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
	"context"
	"fmt"
	"slices"
	"time"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// run carries out a plan.
type run struct {
	*Command
	plan     *plan
	deadline time.Time
	// earlierLosses holds the Events about losses that precede the uninstall.
	earlierLosses []corev1.Event
}

// execute runs the steps. Their order keeps every size and Machine, however long the command is interrupted between two writes.
func (c *Command) execute(ctx context.Context, p *plan) error {
	r := &run{Command: c, plan: p, deadline: time.Now().Add(c.Timeout)}
	r.earlierLosses, _ = c.listLosses(ctx) // After an error, printLosses prints all losses, or its own error.
	steps := []struct {
		title string
		do    func(context.Context) error
	}{
		// A pool would follow its remaining schedules while the others are deleted. One paused ScheduledPool prevents that.
		{"Pausing the schedules", r.pauseSchedules},
		// If the API server rejects a size, no schedule has been deleted yet.
		{"Giving the pools their final sizes", r.resizePools},
		// The variable cannot be paused, so it goes while the paused ScheduledPools still hold its pools.
		{"Removing the variable schedule", r.removeVariables},
		{"Keeping the taints of the pools on their Nodes", r.keepPoolTaints},
		{"Deleting the ScheduledPools", r.deleteScheduledPools},
		{"Releasing the pools", r.unschedulePools},
		{"Deleting the ScheduledMachines", r.deleteScheduledMachines},
		{"Deleting the NodeGates", r.deleteGates},
		// Until now, these objects could be the reason why a Machine runs.
		{"Deleting the Bookings, ScheduleOverrides and SharedSchedules", r.deleteInputs},
		{"Deleting the policy for takeOver", r.deleteTakeOverPolicy},
		{"Removing annotations, labels, conditions and temporary taints", r.cleanUp},
	}

	for i, step := range steps {
		fmt.Fprintf(c.Out, "[%d/%d] %s\n", i+1, len(steps), step.title)
		if err := step.do(ctx); err != nil {
			return err
		}
	}
	return nil
}

func (r *run) pauseSchedules(ctx context.Context) error {
	record := pause.Record{By: "kubectl 5spot uninstall", Reason: "run that command again if it was interrupted", Since: metav1.Now()}
	return writeAll(r.Progress, "pausing", slices.Concat(asObjects(r.plan.scheduledPools), asObjects(r.plan.scheduledMachines)), func(o client.Object) error {
		if isTerminating(o) || annotations.HasPaused(o) {
			return nil
		}
		_, err := edit(ctx, r.Management, o, fieldManager, func() { pause.Set(o, record) })
		return err
	})
}

func (r *run) resizePools(ctx context.Context) error {
	pools := lists.Map(r.plan.sizes, func(planned poolPlan) client.Object { return planned.pool.Object })
	listAgain(ctx, r.Management, pools...)
	return writeAll(r.Progress, "resizing", r.plan.sizes, func(planned poolPlan) error {
		_, err := edit(ctx, r.Management, planned.pool.Object, fieldManagerFor(planned.pool), planned.resizeAndRecord)
		return err
	})
}

func (r *run) removeVariables(ctx context.Context) error {
	clusters := r.plan.clustersWithScheduleVariable()
	listAgain(ctx, r.Management, asObjects(clusters)...)
	return writeAll(r.Progress, "removing the variable schedule from", clusters, func(cluster *clusterv1.Cluster) error {
		return withCurrent(ctx, r.Management, cluster, func() error {
			return r.Management.Patch(ctx, cluster, scheduleRemoval(cluster), client.FieldOwner(fieldManager))
		})
	})
}

func (r *run) deleteScheduledPools(ctx context.Context) error {
	return r.deleteAll(ctx, asObjects(r.plan.scheduledPools), &v1alpha1.ScheduledPoolList{})
}

// deleteInputs also deletes the objects that users have created since the plan, because they have no effect anymore.
func (r *run) deleteInputs(ctx context.Context) error {
	l := &lister{client: r.Management}
	current := items[client.Object](ctx, l, inputLists()...)
	if l.err != nil {
		return l.err
	}
	return r.deleteAll(ctx, current, inputLists()...)
}

type policyKind struct {
	schema.GroupKind
	resource string
}

// takeOverKinds are the kinds of the objects in config/take-over. No installer knows them, because users apply them.
var takeOverKinds = []policyKind{
	{schema.GroupKind{Group: admissionregistrationv1.GroupName, Kind: "MutatingAdmissionPolicyBinding"}, "mutatingadmissionpolicybindings"},
	{schema.GroupKind{Group: admissionregistrationv1.GroupName, Kind: "MutatingAdmissionPolicy"}, "mutatingadmissionpolicies"},
	{schema.GroupKind{Group: admissionregistrationv1.GroupName, Kind: "ValidatingAdmissionPolicyBinding"}, "validatingadmissionpolicybindings"},
	{schema.GroupKind{Group: admissionregistrationv1.GroupName, Kind: "ValidatingAdmissionPolicy"}, "validatingadmissionpolicies"},
}

func (r *run) deleteTakeOverPolicy(ctx context.Context) error {
	for _, kind := range takeOverKinds {
		mapping, err := r.Management.RESTMapper().RESTMapping(kind.GroupKind)
		if meta.IsNoMatchError(err) {
			continue
		}
		if err != nil {
			return fmt.Errorf("finding the version of %s: %w", kind.GroupKind, err)
		}
		o := &unstructured.Unstructured{}
		o.SetGroupVersionKind(mapping.GroupVersionKind)
		o.SetName(ownership.PolicyName)
		err = r.Management.Delete(ctx, o)
		if client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("deleting %s: %w", describe(o), err)
		}
	}
	return nil
}
