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

package main

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// manifests holds the objects in the files of -f that have a schedule.
type manifests struct {
	// source names the files in messages.
	source  string
	objects []*unstructured.Unstructured
	// shared holds all SharedSchedules, because the selected objects may reference them.
	shared schedule.Shared
	// bookings holds all Bookings, which add hours to the selected objects.
	bookings []*unstructured.Unstructured
	// namespace is the current namespace.
	namespace string
	// withoutNamespace holds the objects whose manifests name no namespace.
	withoutNamespace sets.Set[*unstructured.Unstructured]
	// needsConversion is true if the files have kinds that only FINOS 5-Spot serves.
	needsConversion bool
}

// readManifests reads manifest files. Objects without a namespace get the given one.
func readManifests(cmd *cobra.Command, files []string, namespace string) (*manifests, error) {
	infos, err := readObjects(cmd, files)
	if err != nil {
		return nil, err
	}
	m := &manifests{source: inputName(strings.Join(files, " with ")), shared: schedule.Shared{}, namespace: namespace}
	m.withoutNamespace = sets.New[*unstructured.Unstructured]()
	for _, info := range infos {
		object := info.Object.(*unstructured.Unstructured)
		if object.GetNamespace() == "" {
			m.withoutNamespace.Insert(object)
			object.SetNamespace(namespace)
		}
		kind := manifestKind(object)
		m.needsConversion = m.needsConversion || strings.HasSuffix(kind.Group, "."+v1alpha1.GroupVersion.Group)
		if kind.Group == v1alpha1.GroupVersion.Group && crdSchemas()[kind.Kind] == nil {
			cmd.PrintErrf("Warning: ignoring %q in %s, because this provider has no kind %q\n", object.GetName(), info.Source, kind.Kind)
		}
		if slices.Contains(scheduleKinds, kind) {
			m.objects = append(m.objects, object)
		}
		if kind == bookingKind {
			m.bookings = append(m.bookings, object)
		}
		if kind == sharedScheduleKind {
			if m.shared[client.ObjectKeyFromObject(object)], err = decodeSharedSchedule(object); err != nil {
				return nil, m.wrapError(object, err)
			}
		}
	}
	return m, nil
}

// copyTo returns a copy of a manifest in a namespace. Like `kubectl apply -n`, it also puts the SharedSchedules that
// name no namespace there.
func (m *manifests) copyTo(namespace string, manifest *unstructured.Unstructured) *unstructured.Unstructured {
	for object := range m.withoutNamespace {
		key := client.ObjectKey{Namespace: namespace, Name: object.GetName()}
		if manifestKind(object) == sharedScheduleKind && m.shared[key] == nil {
			m.shared[key] = m.shared[client.ObjectKeyFromObject(object)].DeepCopy()
			m.shared[key].Namespace = namespace
		}
	}
	copied := manifest.DeepCopy()
	copied.SetNamespace(namespace)
	return copied
}

// manifestKind returns the kind of a manifest regardless of its API version, which is validated later.
func manifestKind(object *unstructured.Unstructured) schema.GroupVersionKind {
	return object.GroupVersionKind().GroupKind().WithVersion(v1alpha1.GroupVersion.Version)
}

func (m *manifests) wrapError(object *unstructured.Unstructured, err error) error {
	return fmt.Errorf("%s %s in %s: %w", object.GetKind(), object.GetName(), m.source, err)
}

// find returns the selected objects, and an error for each name that matches none. If enforceNamespace is true, an
// object outside the current namespace is an error, as in kubectl.
func (m *manifests) find(s selection, enforceNamespace bool) ([]*unstructured.Unstructured, error) {
	var found []*unstructured.Unstructured
	var errs []error
	if len(s.refs) > 1 {
		for _, ref := range s.refs {
			objects, err := m.find(selection{refs: []objectRef{ref}}, enforceNamespace)
			found, errs = append(found, objects...), append(errs, err)
		}
		return found, errors.Join(errs...)
	}
	matches := m.matching(s)
	if len(matches) == 0 {
		return nil, m.notFound(s)
	}
	if s.allNamespaces {
		return matches, nil
	}
	var order []objectRef
	byName := map[objectRef][]*unstructured.Unstructured{}
	for _, object := range matches {
		ref := objectRef{kind: manifestKind(object), name: object.GetName()}
		if byName[ref] = append(byName[ref], object); len(byName[ref]) == 1 {
			order = append(order, ref)
		}
	}
	for _, ref := range order {
		objects, n := byName[ref], len(byName[ref])
		if n > 1 { // The same name can occur in several namespaces.
			objects = slices.DeleteFunc(objects, func(o *unstructured.Unstructured) bool { return o.GetNamespace() != m.namespace })
		}
		switch {
		case len(objects) != 1:
			errs = append(errs, fmt.Errorf("%s has %d %ss named %s: select a namespace with -n, or rename one", m.source, n, ref.kind.Kind, ref.name))
		case enforceNamespace && objects[0].GetNamespace() != m.namespace:
			errs = append(errs, m.wrapError(objects[0], fmt.Errorf("its namespace %q does not match -n %s: omit -n, or change the manifest", objects[0].GetNamespace(), m.namespace)))
		default:
			found = append(found, objects[0])
		}
	}
	return found, errors.Join(errs...)
}

// matching returns the objects that match a selection. Unless the user asked for SharedSchedules, it returns them only
// if nothing else matches, because they usually accompany the objects that reference them.
func (m *manifests) matching(s selection) []*unstructured.Unstructured {
	var found, fallback []*unstructured.Unstructured
	for _, object := range m.objects {
		switch kind := manifestKind(object); {
		case !s.matches(kind, object.GetName(), object.GetLabels()):
		case kind == sharedScheduleKind && len(s.kinds) == 0:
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

func (m *manifests) notFound(s selection) error {
	wanted, remedy := "ScheduledMachine, ScheduledPool or SharedSchedule", "specify a file that contains one"
	switch {
	case s.single():
		wanted = cmp.Or(s.refs[0].kind.Kind, wanted) + " named " + s.refs[0].name
	case s.selector != nil:
		wanted = "object that matches the type and labels"
	}
	if m.needsConversion {
		remedy = convertHint
	}
	return fmt.Errorf("%s has no %s: %s", m.source, wanted, remedy)
}

// decode validates a manifest and converts it to its Go type.
func (m *manifests) decode(object *unstructured.Unstructured) (decoded client.Object, err error) {
	switch manifestKind(object) {
	case scheduledMachineKind:
		decoded, err = decodeScheduledMachine(object)
	case scheduledPoolKind:
		decoded, err = decodeScheduledPool(object)
	default:
		decoded = m.shared[client.ObjectKeyFromObject(object)]
	}
	if err != nil {
		return nil, m.wrapError(object, err)
	}
	return decoded, nil
}

// decodeBookings returns the valid Bookings, and an error for each of the others.
func (m *manifests) decodeBookings() ([]*v1alpha1.Booking, error) {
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
