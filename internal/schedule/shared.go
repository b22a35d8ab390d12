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

package schedule

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// Shared holds SharedSchedules by namespace and name. A SharedSchedule that does not exist has no entry.
type Shared map[types.NamespacedName]*v1alpha1.SharedSchedule

// ReferenceKey returns the key of the SharedSchedule that ref points to. If ref has no namespace, it uses the given one.
func ReferenceKey(ref v1alpha1.ScheduleReference, namespace string) types.NamespacedName {
	return types.NamespacedName{Namespace: cmp.Or(ref.Namespace, namespace), Name: ref.Name}
}

// References returns the keys of the SharedSchedules in spec.Ref and spec.ExceptionsFrom. References default to
// the given namespace.
func References(spec v1alpha1.Schedule, namespace string) []types.NamespacedName {
	var keys []types.NamespacedName
	if spec.Ref != nil {
		keys = append(keys, ReferenceKey(*spec.Ref, namespace))
	}
	for _, ref := range spec.ExceptionsFrom {
		keys = append(keys, ReferenceKey(ref, namespace))
	}
	return keys
}

// resolver merges a schedule with the SharedSchedules that it references.
type resolver struct {
	Inputs
	compiledSchedule
}

// compiledSchedule is the part of a Plan that depends only on a schedule and the SharedSchedules that it references.
type compiledSchedule struct {
	// timeline is empty if the schedule is disabled or invalid.
	timeline timeline
	zone     *time.Location
	rules    rules
	errs     field.ErrorList
	// disabledBy is the path of the first field enabled that is false, or "".
	disabledBy string
	// missing describes the first referenced SharedSchedule that does not exist.
	missing string
}

// resolve compiles a schedule together with the SharedSchedules that it references.
func resolve(in Inputs, path *field.Path) compiledSchedule {
	r := resolver{Inputs: in}
	r.addSchedule(in.Own, in.Namespace, "", path)
	if len(r.errs) == 0 && r.disabledBy == "" {
		r.timeline = r.rules.buildTimeline()
	}
	return r.compiledSchedule
}

// rejectOnlyDaysOff adds an error if the schedule would keep its Machines off for good, as after a list of holidays has
// replaced the hours. A SharedSchedule itself can be such a list.
func (r *resolver) rejectOnlyDaysOff(path *field.Path) {
	isComplete := len(r.errs) == 0 && r.disabledBy == "" && r.missing == ""
	if !isComplete || r.Subject == ForSharedSchedule || r.rules.canBeActive() {
		return
	}

	problem := "this schedule has only days off: set windows, or set onDemand to true to run only when started"
	if r.rules.sharedName != "" {
		problem = fmt.Sprintf("SharedSchedule %s has only days off: give it windows, or move it from ref to exceptionsFrom", r.rules.sharedName)
	}
	r.errs = field.ErrorList{field.Required(path, problem)}
}

// addSchedule merges spec into the result in order of increasing precedence: the SharedSchedule in ref, then
// exceptionsFrom, then the exceptions of spec itself. sharedName names the SharedSchedule that spec belongs to,
// and is empty for the object's own schedule.
func (r *resolver) addSchedule(spec v1alpha1.Schedule, namespace, sharedName string, path *field.Path) {
	zone, own, errs := compile(spec, path)
	r.errs = slices.Concat(r.errs, errs, validateReferences(spec, path))
	if !ptr.Deref(spec.Enabled, true) && r.disabledBy == "" {
		r.disabledBy = path.Child("enabled").String()
	}

	switch {
	case spec.Ref == nil:
		r.zone = zone
		r.rules = rules{days: own.days, hours: own.hours, windows: own.windows, sharedName: sharedName, zone: zone, onDemand: spec.OnDemand}
	case sharedName != "":
		r.errs = append(r.errs, field.Forbidden(path.Child("ref"), "a SharedSchedule cannot use ref: set daysOfWeek and hoursOfDay, or windows"))
	default:
		if shared := r.findShared(*spec.Ref, namespace, path.Child("ref")); shared != nil {
			name := r.displayName(shared)
			r.addSchedule(shared.Spec, shared.Namespace, name, sharedSpecPath(name))
		}
	}

	for i, ref := range spec.ExceptionsFrom {
		if shared := r.findShared(ref, namespace, path.Child("exceptionsFrom").Index(i)); shared != nil {
			r.importExceptions(shared, ref)
		}
	}

	r.addExceptions(own.exceptions, sharedName)
	r.rules.sources = append(r.rules.sources, newSource(spec, sharedName, sharedName != "" || isSharedSpec(path)))
}

// importExceptions appends the exceptions of a SharedSchedule that ref, an item of exceptionsFrom, points to.
func (r *resolver) importExceptions(shared *v1alpha1.SharedSchedule, ref v1alpha1.ScheduleReference) {
	name, zoneName := r.displayName(shared), cmp.Or(shared.Spec.Timezone, utc)
	exceptions := compileExceptions(&r.errs, sharedSpecPath(name).Child("exceptions"), shared.Spec.Exceptions)
	keepsZone := ptr.Deref(ref.KeepTimezone, zoneName != utc) // UTC is the default, so it shows no intent.
	if keepsZone && zoneName != r.zone.String() {
		zone := parseField(&r.errs, sharedSpecPath(name).Child("timezone"), zoneName, loadZone)
		for i := range exceptions {
			if exceptions[i].timed || ref.KeepTimezone != nil { // By default, a whole day is a local date.
				exceptions[i].zone = zone
			}
		}
	}

	r.addExceptions(exceptions, name)
	r.rules.sources = append(r.rules.sources, newSource(shared.Spec, name, true))
}

// isSharedSpec reports whether path is the spec of a SharedSchedule. Every other kind has its schedule in a field
// below spec.
func isSharedSpec(path *field.Path) bool { return path.String() == "spec" }

// addExceptions appends exceptions, which take precedence over those added earlier.
func (r *resolver) addExceptions(exceptions []exceptionRule, sharedName string) {
	r.rules.exceptions = slices.Grow(r.rules.exceptions, len(exceptions))
	for _, e := range exceptions {
		e.index = len(r.rules.exceptions)
		e.sharedName = sharedName
		r.rules.exceptions = append(r.rules.exceptions, e)
	}
}

// findShared returns the SharedSchedule that ref points to. If it does not exist, findShared records it as missing
// and returns nil.
func (r *resolver) findShared(ref v1alpha1.ScheduleReference, namespace string, refPath *field.Path) *v1alpha1.SharedSchedule {
	key := ReferenceKey(ref, namespace)
	shared := r.Shared[key]
	if shared == nil && r.missing == "" {
		hint := ""
		if key.Namespace != r.Namespace {
			hint = ", or the manager does not watch that namespace (--namespace)"
		}
		r.missing = fmt.Sprintf("There is no SharedSchedule %s in namespace %s%s: create it, or correct %s",
			key.Name, key.Namespace, hint, refPath)
	}
	return shared
}

// displayName returns the name of a SharedSchedule for messages. It includes the namespace only if that differs
// from the namespace of the referencing object.
func (r *resolver) displayName(shared *v1alpha1.SharedSchedule) string {
	if shared.Namespace == r.Namespace {
		return shared.Name
	}
	return shared.Namespace + "/" + shared.Name
}

func validateReferences(spec v1alpha1.Schedule, path *field.Path) field.ErrorList {
	var errs field.ErrorList
	check := func(ref v1alpha1.ScheduleReference, refPath *field.Path) {
		if len(validation.IsDNS1123Subdomain(ref.Name)) > 0 {
			errs = append(errs, invalidValue(refPath.Child("name"), ref.Name, errors.New("must be the name of a SharedSchedule, such as office-hours")))
		}
		if ref.Namespace != "" && len(validation.IsDNS1123Label(ref.Namespace)) > 0 {
			errs = append(errs, invalidValue(refPath.Child("namespace"), ref.Namespace, errors.New("must be the name of a namespace, such as default")))
		}
	}

	if spec.Ref != nil {
		check(*spec.Ref, path.Child("ref"))
	}

	for i, ref := range spec.ExceptionsFrom {
		check(ref, path.Child("exceptionsFrom").Index(i))
	}
	return errs
}

func sharedSpecPath(shared string) *field.Path {
	return field.NewPath("SharedSchedule " + shared + ": spec")
}
