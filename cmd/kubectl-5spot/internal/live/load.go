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

package live

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/listing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

var (
	// inputKinds are the kinds that can affect any schedule.
	inputKinds = []schema.GroupVersionKind{kinds.SharedSchedule, kinds.ScheduleOverride, kinds.Booking}
	// fleetKinds are the other kinds that most commands read. Machines are left out, because they are many and large.
	fleetKinds = slices.Concat(kinds.Groups, []schema.GroupVersionKind{
		kinds.ScheduledMachine, kinds.ScheduledPool, kinds.NodeGate, kinds.AetherAddon, kinds.AetherInstallation,
	})
)

// Needs tells [Reader.Load] what a command will read. It affects only the time at which an object is read.
type Needs struct {
	// Host is the name of the command's only object, if that can be a ScheduledMachine.
	Host string
	// Manager is true if the command checks that the manager is running.
	Manager bool
	// Templates is true if the command calls [Reader.Missing].
	Templates bool
}

// Load starts the reads of a command concurrently, and waits for the first response. It returns an error only if the
// cluster is unreachable, so that the command does not wait for a second timeout.
func (r Reader) Load(ctx context.Context, needs Needs) error {
	if needs.Manager {
		go r.readManager(ctx)
	}

	results := r.snapshot.lists.Prefetch(ctx, r.namespace, inputKinds...)
	if needs.Host == "" {
		r.Prefetch(ctx, r.namespace, fleetKinds...)
		return awaitResponse(results)
	}

	if needs.Templates { // The versions of the providers' kinds are not known at compile time.
		go func() { _, _ = r.direct.RESTMapper().RESTMapping(kinds.Machine.GroupKind()) }()
	}

	sm := r.findHost(ctx, needs.Host)
	if sm != nil {
		r.prefetchReferences(ctx, sm, needs)
		return nil
	}

	if err := awaitResponse(results); err != nil {
		return err
	}
	r.Prefetch(ctx, r.namespace, fleetKinds...)
	return nil
}

// awaitResponse returns an error if none of the requests gets a response.
func awaitResponse(results <-chan error) error {
	var err error
	for err = range results {
		if !isConnectionError(err) {
			return nil
		}
	}
	return wrapReadError("the schedules", err)
}

// prefetchReferences starts to read the objects that a ScheduledMachine names. Later reads return any error.
func (r Reader) prefetchReferences(ctx context.Context, sm *v1alpha1.ScheduledMachine, needs Needs) {
	go func() { _, _ = inputs.ReadCluster(ctx, r.management, sm.Namespace, sm.Spec.ClusterName) }()
	if needs.Templates {
		r.prefetchTemplates(ctx, sm)
	}
}

// findHost returns the named ScheduledMachine, or nil if it cannot be read. A list of the fleet then reports the error.
func (r Reader) findHost(ctx context.Context, name string) *v1alpha1.ScheduledMachine {
	if name == "" {
		return nil
	}
	sm, _ := object.Find[v1alpha1.ScheduledMachine](ctx, r.management, client.ObjectKey{Namespace: r.namespace, Name: name})
	return sm
}

// fleetOfHost lists a fleet that has only one ScheduledMachine, its Cluster and the [inputKinds].
type fleetOfHost struct {
	*listing.Client
	host *v1alpha1.ScheduledMachine
}

// List implements [client.Reader].
func (f fleetOfHost) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	switch list := list.(type) {
	case *v1alpha1.SharedScheduleList, *v1alpha1.ScheduleOverrideList, *v1alpha1.BookingList:
		return f.Client.List(ctx, list, options...)
	case *v1alpha1.ScheduledMachineList:
		list.Items = []v1alpha1.ScheduledMachine{*f.host}
	case *clusterv1.ClusterList:
		cluster, err := inputs.ReadCluster(ctx, f.Client, f.host.Namespace, f.host.Spec.ClusterName)
		if cluster == nil {
			return err
		}
		list.Items = []clusterv1.Cluster{*cluster}
	}
	return nil
}
