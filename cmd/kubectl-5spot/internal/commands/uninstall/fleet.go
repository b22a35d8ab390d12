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
	"reflect"
	"slices"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	addonsv1 "sigs.k8s.io/cluster-api/api/addons/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/parallel"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/prerequisites"
)

// fleet holds the objects of all namespaces of the management cluster.
type fleet struct {
	clusters map[client.ObjectKey]*clusterv1.Cluster
	machines map[client.ObjectKey]*clusterv1.Machine
	classes  []*clusterv1.ClusterClass
	pools    []pool.Pool
	// others holds the MachineSets, the MachineHealthChecks and the objects of Cluster API's providers.
	others []client.Object

	scheduledPools    []*v1alpha1.ScheduledPool
	scheduledMachines []*v1alpha1.ScheduledMachine
	gates             []*v1alpha1.NodeGate
	// inputs holds the Bookings, ScheduleOverrides and SharedSchedules.
	inputs []client.Object
	// aether holds the AetherAddons and AetherInstallations.
	aether []client.Object

	// crds holds the metadata of all CustomResourceDefinitions.
	crds []*metav1.PartialObjectMetadata
}

// lister lists several kinds, and keeps the first error.
type lister struct {
	client client.Client
	err    error
}

// items returns the objects of the lists' kinds, each kind sorted by namespace and name. A kind without a CRD has none.
func items[T client.Object](ctx context.Context, l *lister, lists ...client.ObjectList) []T {
	if l.err != nil {
		return nil
	}

	found, errs := make([][]client.Object, len(lists)), make([]error, len(lists))
	parallel.Each(slices.All(lists), parallelRequests, func(i int, list client.ObjectList) {
		list = list.DeepCopyObject().(client.ObjectList) // Callers can reuse the empty list.
		if err := l.client.List(ctx, list); err != nil && !meta.IsNoMatchError(err) {
			errs[i] = fmt.Errorf("listing all objects of kind %s: %w", strings.TrimSuffix(kindOf(list), "List"), err)
		}
		found[i] = sortedByKey(object.ItemsOf(list))
	})

	l.err = cmp.Or(errs...)
	if l.err != nil {
		return nil
	}
	return ofType[T](slices.Concat(found...))
}

func ofType[T client.Object](objects []client.Object) (matching []T) {
	for _, o := range objects {
		if typed, matches := o.(T); matches {
			matching = append(matching, typed)
		}
	}
	return matching
}

func sortedByKey[T client.Object](objects []T) []T {
	slices.SortFunc(objects, func(a, b T) int {
		return cmp.Or(cmp.Compare(a.GetNamespace(), b.GetNamespace()), cmp.Compare(a.GetName(), b.GetName()))
	})
	return objects
}

func byKey[T client.Object](objects []T) map[client.ObjectKey]T {
	all := make(map[client.ObjectKey]T, len(objects))
	for _, o := range objects {
		all[client.ObjectKeyFromObject(o)] = o
	}
	return all
}

func asObjects[T client.Object](typed []T) []client.Object {
	return lists.Map(typed, func(o T) client.Object { return o })
}

// listOfKind returns an empty list of a kind in its preferred version, or no list if the cluster lacks the kind.
func (l *lister) listOfKind(kind schema.GroupKind) []client.ObjectList {
	mapping, err := l.client.RESTMapper().RESTMapping(kind)
	if err != nil {
		if !meta.IsNoMatchError(err) {
			l.err = cmp.Or(l.err, err)
		}
		return nil
	}
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(mapping.GroupVersionKind.GroupVersion().WithKind(kind.Kind + "List"))
	return []client.ObjectList{list}
}

// providerLists returns an empty list for each kind of a bootstrap, control plane or infrastructure provider.
func (l *lister) providerLists(crds []*metav1.PartialObjectMetadata) (lists []client.ObjectList) {
	for _, crd := range crds {
		if !isProviderCRD(crd) {
			continue
		}
		kind, err := l.client.RESTMapper().KindFor(schema.ParseGroupResource(crd.Name).WithVersion(""))
		if meta.IsNoMatchError(err) { // The CRD serves no version.
			continue
		}
		if err != nil {
			l.err = cmp.Or(l.err, fmt.Errorf("finding the kind of %s: %w", crd.Name, err))
			return nil
		}
		lists = append(lists, l.listOfKind(kind.GroupKind())...)
	}
	return lists
}

// groupsWithoutProviders are left out although their CRDs may have a contract label. Add-ons name taints in tolerations.
var groupsWithoutProviders = []string{v1alpha1.GroupVersion.Group, clusterv1.GroupVersion.Group, addonsv1.GroupVersion.Group}

func isProviderCRD(crd metav1.Object) bool {
	if slices.Contains(groupsWithoutProviders, schema.ParseGroupResource(crd.GetName()).Group) {
		return false
	}
	for label := range crd.GetLabels() {
		if strings.HasPrefix(label, clusterv1.GroupVersion.Group+"/v1") {
			return true
		}
	}
	return false
}

func readFleet(ctx context.Context, c client.Client) (*fleet, error) {
	_, err := c.RESTMapper().RESTMapping(clusterv1.GroupVersion.WithKind("Cluster").GroupKind(), clusterv1.GroupVersion.Version)
	if err != nil {
		return nil, fmt.Errorf("looking for Cluster API %s or later: select the management cluster with --context or --kubeconfig: %w",
			prerequisites.MinClusterAPI, err)
	}

	l := &lister{client: c}
	f := &fleet{}
	// The pools come before their schedules. If no schedule is found, none can have written the state that was read.
	for _, o := range items[client.Object](ctx, l, &clusterv1.MachineDeploymentList{}, &clusterv1.MachinePoolList{}) {
		f.pools = append(f.pools, pool.Of(o))
	}

	crds := &metav1.PartialObjectMetadataList{}
	crds.SetGroupVersionKind(apiextensionsv1.SchemeGroupVersion.WithKind("CustomResourceDefinitionList"))
	all := items[client.Object](ctx, l, append(inputLists(), &clusterv1.ClusterList{}, &clusterv1.MachineList{}, &clusterv1.ClusterClassList{},
		&v1alpha1.ScheduledPoolList{}, &v1alpha1.ScheduledMachineList{}, &v1alpha1.NodeGateList{},
		&v1alpha1.AetherAddonList{}, &v1alpha1.AetherInstallationList{}, crds)...)
	f.clusters = byKey(ofType[*clusterv1.Cluster](all))
	f.machines = byKey(ofType[*clusterv1.Machine](all))
	f.classes = ofType[*clusterv1.ClusterClass](all)
	f.scheduledPools = ofType[*v1alpha1.ScheduledPool](all)
	f.scheduledMachines = ofType[*v1alpha1.ScheduledMachine](all)
	f.gates = ofType[*v1alpha1.NodeGate](all)
	f.crds = ofType[*metav1.PartialObjectMetadata](all)
	for _, o := range all {
		switch o.(type) {
		case *v1alpha1.Booking, *v1alpha1.ScheduleOverride, *v1alpha1.SharedSchedule:
			f.inputs = append(f.inputs, o)
		case *v1alpha1.AetherAddon, *v1alpha1.AetherInstallation:
			f.aether = append(f.aether, o)
		}
	}

	others := append(l.providerLists(f.crds), &clusterv1.MachineSetList{}, &clusterv1.MachineHealthCheckList{})
	f.others = items[client.Object](ctx, l, others...)
	return f, l.err
}

func inputLists() []client.ObjectList {
	return []client.ObjectList{&v1alpha1.BookingList{}, &v1alpha1.ScheduleOverrideList{}, &v1alpha1.SharedScheduleList{}}
}

// hasCRDInGroup avoids a search for a missing API group, which would repeat the whole discovery.
func (f *fleet) hasCRDInGroup(group string) bool {
	return slices.ContainsFunc(f.crds, func(crd *metav1.PartialObjectMetadata) bool {
		return schema.ParseGroupResource(crd.Name).Group == group
	})
}

// ownObjects returns the objects of this provider that the uninstall deletes.
func (f *fleet) ownObjects() []client.Object {
	return slices.Concat(asObjects(f.scheduledPools), asObjects(f.scheduledMachines), asObjects(f.gates), f.inputs)
}

// machineOf returns the Machine that a ScheduledMachine controls or would adopt, or nil.
func (f *fleet) machineOf(sm *v1alpha1.ScheduledMachine) *clusterv1.Machine {
	machine := f.machines[client.ObjectKeyFromObject(sm)]
	if machine == nil {
		return nil
	}
	if metav1.IsControlledBy(machine, sm) || hasScheduledMachineLabel(machine) {
		return machine
	}
	return nil
}

func hasScheduledMachineLabel(machine *clusterv1.Machine) bool {
	return machine != nil && metav1.HasLabel(machine.ObjectMeta, v1alpha1.ScheduledMachineLabel)
}

// clusterOf returns the key of the Cluster that an object belongs to. The name is empty if there is none.
func clusterOf(o client.Object) client.ObjectKey {
	key := client.ObjectKey{Namespace: o.GetNamespace(), Name: o.GetLabels()[clusterv1.ClusterNameLabel]}
	switch o := o.(type) {
	case *clusterv1.Cluster:
		key.Name = o.Name
	case *clusterv1.MachineDeployment, *clusterv1.MachinePool:
		key.Name = pool.Of(o).ClusterName()
	case *clusterv1.MachineSet:
		key.Name = o.Spec.ClusterName
	case *clusterv1.Machine:
		key.Name = o.Spec.ClusterName
	case *v1alpha1.ScheduledMachine:
		key.Name = o.Spec.ClusterName
	}
	return key
}

func kindOf(o runtime.Object) string {
	// Clients clear the kind of a typed object.
	return cmp.Or(o.GetObjectKind().GroupVersionKind().Kind, reflect.TypeOf(o).Elem().Name())
}

// describe formats an object for messages, such as "Machine default/desk".
func describe(o client.Object) string {
	return kindOf(o) + " " + strings.TrimPrefix(client.ObjectKeyFromObject(o).String(), "/")
}

func isTerminating(o metav1.Object) bool { return !o.GetDeletionTimestamp().IsZero() }
