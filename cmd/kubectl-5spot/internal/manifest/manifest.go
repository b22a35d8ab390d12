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

// Package manifest reads the files that a command gets, and validates their objects without a cluster.
package manifest

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/distinct"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// Set holds the objects in the files of -f that have a schedule.
type Set struct {
	// Source names the files in messages.
	Source  string
	Objects []*unstructured.Unstructured
	// Shared holds all SharedSchedules, because the selected objects may reference them.
	Shared schedule.Shared
	// bookings holds all Bookings, which add hours to the selected objects.
	bookings []*unstructured.Unstructured
	// all also holds the objects of other kinds.
	all []*unstructured.Unstructured
	// Namespace is the current namespace.
	Namespace string
	// WithoutNamespace holds the objects whose manifests name no namespace.
	WithoutNamespace sets.Set[*unstructured.Unstructured]
	// needsConversion is true if the files have kinds that only FINOS 5-Spot serves.
	needsConversion bool
}

// Read reads manifest files. Objects without a namespace get the given one.
func Read(cmd *cobra.Command, files []string, namespace string) (*Set, error) {
	infos, err := ReadObjects(cmd, files)
	if err != nil {
		return nil, err
	}

	m := &Set{Source: InputName(strings.Join(files, " with ")), Shared: schedule.Shared{}, Namespace: namespace}
	m.WithoutNamespace = sets.New[*unstructured.Unstructured]()
	for _, info := range infos {
		object := info.Object.(*unstructured.Unstructured)
		if object.GetNamespace() == "" {
			m.WithoutNamespace.Insert(object)
			object.SetNamespace(namespace)
		}
		m.all = append(m.all, object)
		kind := KindOf(object)
		m.needsConversion = m.needsConversion || strings.HasSuffix(kind.Group, "."+v1alpha1.GroupVersion.Group)
		if kind.Group == v1alpha1.GroupVersion.Group && crdSchemas()[kind.Kind] == nil {
			cmd.PrintErrf("Warning: ignoring %q in %s, because this provider has no kind %q\n", object.GetName(), info.Source, kind.Kind)
		}
		if slices.Contains(kinds.Schedules, kind) {
			m.Objects = append(m.Objects, object)
		}
		if kind == kinds.Booking {
			m.bookings = append(m.bookings, object)
		}
		if kind == kinds.SharedSchedule {
			if m.Shared[client.ObjectKeyFromObject(object)], err = DecodeSharedSchedule(object); err != nil {
				return nil, m.wrapError(object, err)
			}
		}
	}
	return m, nil
}

// CopyTo returns a copy of a manifest in a namespace. Like `kubectl apply -n`, it also puts the SharedSchedules that
// name no namespace there.
func (m *Set) CopyTo(namespace string, manifest *unstructured.Unstructured) *unstructured.Unstructured {
	for object := range m.WithoutNamespace {
		key := client.ObjectKey{Namespace: namespace, Name: object.GetName()}
		if KindOf(object) == kinds.SharedSchedule && m.Shared[key] == nil {
			m.Shared[key] = m.Shared[client.ObjectKeyFromObject(object)].DeepCopy()
			m.Shared[key].Namespace = namespace
		}
	}
	copied := manifest.DeepCopy()
	copied.SetNamespace(namespace)
	return copied
}

// AddsPool reports whether the files have the pool in templatesFrom, as an object or in the Cluster's topology. m may be nil.
func (m *Set) AddsPool(sm *v1alpha1.ScheduledMachine) bool {
	name := sm.Spec.TemplatesFrom.MachineDeployment
	return m != nil && slices.ContainsFunc(m.all, func(o *unstructured.Unstructured) bool {
		cluster := &clusterv1.Cluster{}
		_ = runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, cluster) // Other kinds have no topology.
		isInTopology := o.GetName() == sm.Spec.ClusterName && variables.HasPool(cluster, variables.Pool{Kind: variables.MachineDeployment, Name: name})
		isPool := o.GetKind() == variables.MachineDeployment && o.GetName() == name
		return o.GetNamespace() == sm.Namespace && (isPool || isInTopology)
	})
}

// KindOf returns the kind of a manifest regardless of its API version, which is validated later.
func KindOf(object *unstructured.Unstructured) schema.GroupVersionKind {
	return object.GroupVersionKind().GroupKind().WithVersion(v1alpha1.GroupVersion.Version)
}

func (m *Set) wrapError(object *unstructured.Unstructured, err error) error {
	return fmt.Errorf("%s %s in %s: %w", object.GetKind(), object.GetName(), m.Source, err)
}

// Find returns the selected objects, and an error for each name that matches none. If enforceNamespace is true, an
// object outside the current namespace is an error, as in kubectl.
func (m *Set) Find(s selection.Selection, enforceNamespace bool) ([]*unstructured.Unstructured, error) {
	var found []*unstructured.Unstructured
	var errs []error
	if len(s.Refs) > 1 {
		for _, ref := range s.Refs {
			objects, err := m.Find(selection.Selection{Refs: []selection.Ref{ref}}, enforceNamespace)
			found, errs = append(found, objects...), append(errs, err)
		}
		return found, errors.Join(errs...)
	}

	matches := m.Matching(s)
	if len(matches) == 0 {
		return nil, m.notFound(s)
	}
	if s.AllNamespaces {
		return matches, nil
	}

	var order []selection.Ref
	byName := map[selection.Ref][]*unstructured.Unstructured{}
	for _, object := range matches {
		ref := selection.Ref{Kind: KindOf(object), Name: object.GetName()}
		byName[ref] = append(byName[ref], object)
		order = append(order, ref)
	}

	for _, ref := range distinct.Values(order) {
		objects, n := byName[ref], len(byName[ref])
		if n > 1 { // The same name can occur in several namespaces.
			objects = slices.DeleteFunc(objects, func(o *unstructured.Unstructured) bool { return o.GetNamespace() != m.Namespace })
		}
		switch {
		case len(objects) != 1:
			errs = append(errs, fmt.Errorf("%s has %d %ss named %s: select a namespace with -n, or rename one", m.Source, n, ref.Kind.Kind, ref.Name))
		case enforceNamespace && objects[0].GetNamespace() != m.Namespace:
			errs = append(errs, m.wrapError(objects[0], fmt.Errorf("its namespace %q does not match -n %s: omit -n, or change the manifest", objects[0].GetNamespace(), m.Namespace)))
		default:
			found = append(found, objects[0])
		}
	}
	return found, errors.Join(errs...)
}

// Matching returns the objects that match a selection. Unless the user asked for SharedSchedules, it returns them only
// if nothing else matches, because they usually accompany the objects that reference them.
func (m *Set) Matching(s selection.Selection) []*unstructured.Unstructured {
	var found, fallback []*unstructured.Unstructured
	for _, object := range m.Objects {
		switch kind := KindOf(object); {
		case !s.Matches(kind, object.GetName(), object.GetLabels()):
		case kind == kinds.SharedSchedule && len(s.Kinds) == 0:
			fallback = append(fallback, object)
		default:
			found = append(found, object)
		}
	}

	if len(found) == 0 {
		return fallback
	}
	return found
}

func (m *Set) notFound(s selection.Selection) error {
	wanted, remedy := "ScheduledMachine, ScheduledPool or SharedSchedule", "specify a file that contains one"
	switch {
	case s.Single():
		wanted = cmp.Or(s.Refs[0].Kind.Kind, wanted) + " named " + s.Refs[0].Name
	case s.Selector != nil:
		wanted = "object that matches the type and labels"
	}

	if m.needsConversion {
		remedy = convertHint
	}
	return fmt.Errorf("%s has no %s: %s", m.Source, wanted, remedy)
}

// Decode validates a manifest and converts it to its Go type.
func (m *Set) Decode(object *unstructured.Unstructured) (decoded client.Object, err error) {
	switch KindOf(object) {
	case kinds.ScheduledMachine:
		decoded, err = DecodeScheduledMachine(object)
	case kinds.ScheduledPool:
		decoded, err = decodeScheduledPool(object)
	default:
		decoded = m.Shared[client.ObjectKeyFromObject(object)]
	}

	if err != nil {
		return nil, m.wrapError(object, err)
	}
	return decoded, nil
}

// DecodeBookings returns the valid Bookings, and an error for each of the others.
func (m *Set) DecodeBookings() ([]*v1alpha1.Booking, error) {
	var valid []*v1alpha1.Booking
	var errs []error
	for i, object := range m.bookings {
		if object.GetName() == "" && object.GetGenerateName() != "" {
			object.SetName(object.GetGenerateName() + strconv.Itoa(i+1))
		}
		b, err := decodeBooking(object)
		if err != nil {
			errs = append(errs, m.wrapError(object, err))
			continue
		}
		valid = append(valid, b)
	}
	return valid, errors.Join(errs...)
}
