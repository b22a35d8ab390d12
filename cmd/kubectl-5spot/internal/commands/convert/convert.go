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

package convert

import (
	"errors"
	"fmt"
	"path"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

const (
	scheduleGroup      = "spotschedules.5spot.finos.org"
	timeBasedKind      = "TimeBasedSpotSchedule"
	capitalMarketsKind = "CapitalMarketsSchedule"
	sharedKind         = "SharedSchedule"

	otherScheduleAdvice = "write its times as a SharedSchedule, or have its controller create ScheduleOverrides"
)

// converter converts one object.
type converter struct {
	object *unstructured.Unstructured
	// schedules holds the original kind of every schedule in the input.
	schedules map[types.NamespacedName]string
	warnings  []string
}

func (c *converter) warnf(format string, args ...any) {
	c.warnings = append(c.warnings, fmt.Sprintf(format, args...))
}

// Objects converts FINOS 5-Spot's objects in place, and checks each result with validate. It leaves other objects
// unchanged. Every warning and error names its object. After an error, the objects must not be used.
func Objects(objects []*unstructured.Unstructured, validate func(*unstructured.Unstructured) error) (warnings []string, err error) {
	schedules, errs := indexSchedules(objects)
	for _, object := range objects {
		name, c := describe(object), converter{object: object, schedules: schedules}
		converted, err := c.convert()
		if converted && err == nil {
			err = validate(object)
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", name, err))
		}
		for _, warning := range c.warnings {
			warnings = append(warnings, name+": "+warning)
		}
	}
	return warnings, errors.Join(errs...)
}

func describe(object *unstructured.Unstructured) string {
	return object.GetKind() + " " + path.Join(object.GetNamespace(), object.GetName())
}

// indexSchedules returns the kinds of all schedules. It reports schedules that would become the same
// SharedSchedule.
func indexSchedules(objects []*unstructured.Unstructured) (kinds map[types.NamespacedName]string, errs []error) {
	kinds = map[types.NamespacedName]string{}
	for _, object := range objects {
		if gvk := object.GroupVersionKind(); gvk.Group != scheduleGroup && gvk != v1alpha1.GroupVersion.WithKind(sharedKind) {
			continue
		}
		key := types.NamespacedName{Namespace: object.GetNamespace(), Name: object.GetName()}
		if other, found := kinds[key]; found {
			errs = append(errs, fmt.Errorf("%s: %w", describe(object), nameConflict(other, key.Name)))
		}
		kinds[key] = object.GetKind()
	}
	return kinds, errs
}

func nameConflict(otherKind, name string) error {
	return fmt.Errorf("the input also has a %s named %s, and both would become the same SharedSchedule: rename one of them and its references", otherKind, name)
}

// convert converts the object if it belongs to FINOS 5-Spot, and reports whether it did.
func (c *converter) convert() (bool, error) {
	gvk := c.object.GroupVersionKind()
	var convertSpec func(version string, spec map[string]any) error
	switch {
	case gvk.Group == scheduleGroup:
		convertSpec = c.convertSchedule
	case gvk.Group == v1alpha1.GroupVersion.Group && gvk.Kind == "ScheduledMachine":
		convertSpec = c.convertMachine
	case gvk.Group == v1alpha1.GroupVersion.Group && gvk.Kind == "ScheduledCapacity":
		return false, errors.New("this kind is not supported: remove it from the input; to resize a MachineDeployment on a schedule, use a ScheduledPool")
	case gvk.Kind == "ScheduledMachine":
		return false, fmt.Errorf("apiVersion %q is not supported: use the API group %s", gvk.GroupVersion(), v1alpha1.GroupVersion.Group)
	case gvk.Kind == timeBasedKind || gvk.Kind == capitalMarketsKind:
		return false, fmt.Errorf("apiVersion %q is not supported: use the API group %s", gvk.GroupVersion(), scheduleGroup)
	case gvk.Kind == "CustomResourceDefinition" && c.object.GetName() == "scheduledmachines."+v1alpha1.GroupVersion.Group:
		return false, errors.New("applying it would replace this provider's CRD: remove it from the input")
	default:
		return false, nil
	}

	spec, found := c.object.Object["spec"].(map[string]any)
	switch {
	case !found:
		return false, errors.New("spec is missing or is not an object")
	case c.object.GetDeletionTimestamp() != nil:
		return false, errors.New("it is being deleted, and applying the result would recreate it: remove it from the input")
	}

	c.removeServerFields()
	c.object.SetAPIVersion(v1alpha1.GroupVersion.String())
	return true, convertSpec(gvk.Version, spec)
}

// removeServerFields removes the fields that describe the stored object rather than the user's intent.
func (c *converter) removeServerFields() {
	for _, owner := range c.object.GetOwnerReferences() {
		c.warnf("removed the owner reference to %s %s; if that object generates this one, convert its template too", owner.Kind, owner.Name)
	}

	for _, finalizer := range c.object.GetFinalizers() {
		if finalizer != v1alpha1.ScheduledMachineFinalizer {
			c.warnf("removed the finalizer %s", finalizer)
		}
	}

	delete(c.object.Object, "status")
	metadata, _ := c.object.Object["metadata"].(map[string]any)
	for _, name := range []string{"uid", "resourceVersion", "generation", "creationTimestamp", "managedFields", "finalizers", "ownerReferences", "selfLink"} {
		delete(metadata, name)
	}
	if annotations, found := metadata["annotations"].(map[string]any); found {
		if delete(annotations, corev1.LastAppliedConfigAnnotation); len(annotations) == 0 {
			delete(metadata, "annotations")
		}
	}
}

// take removes a field and returns its value, or nil if it was absent or null.
func take(fields map[string]any, name string) any {
	value := fields[name]
	delete(fields, name)
	return value
}
