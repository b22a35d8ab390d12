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

package manifest

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"
	openapierrors "k8s.io/kube-openapi/pkg/validation/errors"
	"k8s.io/kube-openapi/pkg/validation/spec"
	"k8s.io/kube-openapi/pkg/validation/strfmt"
	"k8s.io/kube-openapi/pkg/validation/validate"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

const convertHint = "convert manifests of FINOS 5-Spot with `kubectl 5spot convert -f FILE`"

// DecodeScheduledMachine converts a manifest, and returns the errors that the API server would report.
func DecodeScheduledMachine(object *unstructured.Unstructured) (*v1alpha1.ScheduledMachine, error) {
	sm := &v1alpha1.ScheduledMachine{}
	return sm, decodeAndValidate(object, sm, func() (errs field.ErrorList) {
		if len(sm.Name) > 63 && len(sm.Finalizers) == 0 { // The admission policy enforces the same limit on the name's length.
			errs = append(errs, field.TooLong(field.NewPath("metadata", "name"), sm.Name, 63))
		}
		return append(errs, inputs.Validate(sm)...)
	})
}

func decodeScheduledPool(object *unstructured.Unstructured) (*v1alpha1.ScheduledPool, error) {
	pool := &v1alpha1.ScheduledPool{}
	return pool, decodeAndValidate(object, pool, func() field.ErrorList {
		_, errs := inputs.PoolObjects{ScheduledPool: pool}.Plan()
		return errs
	})
}

// DecodeSharedSchedule converts a manifest, and returns the errors that the API server would report.
func DecodeSharedSchedule(object *unstructured.Unstructured) (*v1alpha1.SharedSchedule, error) {
	shared := &v1alpha1.SharedSchedule{}
	return shared, decodeAndValidate(object, shared, func() field.ErrorList {
		_, errs := inputs.SharedObjects{SharedSchedule: shared}.Plan()
		return errs
	})
}

func decodeBooking(object *unstructured.Unstructured) (*v1alpha1.Booking, error) {
	b := &v1alpha1.Booking{}
	return b, decodeAndValidate(object, b, func() field.ErrorList { return bookings.Validate(b) })
}

// decodeAndValidate converts a manifest to a typed object and returns the errors that the API server would report.
// It checks the CRD schema, the object metadata, and the controller's rules in validateSpec. A schema error is
// dropped if another check reports the same field, because those messages are more helpful.
func decodeAndValidate(object *unstructured.Unstructured, into client.Object, validateSpec func() field.ErrorList) error {
	if version := object.GetAPIVersion(); version != v1alpha1.GroupVersion.String() {
		err := field.NotSupported(field.NewPath("apiVersion"), version, []string{v1alpha1.GroupVersion.String()})
		if object.GroupVersionKind().Version == "v1beta1" {
			return fmt.Errorf("%w; %s", err, convertHint)
		}
		return err
	}

	crd := crdSchemas()[object.GetKind()]()
	if errs := validateLengths(object.Object, crd.openAPI, nil); len(errs) > 0 {
		return errs.ToAggregate()
	}

	typeErrs, schemaErrs := validateAgainstSchema(object, crd.openAPI)
	if len(typeErrs) > 0 {
		return typeErrs.ToAggregate()
	}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(object.Object, into, true); err != nil {
		if strings.Contains(err.Error(), `.cron"`) {
			return fmt.Errorf(`%w: schedules have no cron syntax; use windows, such as [{days: [mon-fri], start: "09:00", end: "18:00"}]`, err)
		}
		return err
	}

	errs := apivalidation.ValidateObjectMetaAccessor(into, true, apivalidation.NameIsDNSSubdomain, field.NewPath("metadata"))
	errs = append(errs, validateSpec()...)
	for _, err := range schemaErrs {
		if !slices.ContainsFunc(errs, func(reported *field.Error) bool { return reported.Field == err.Field }) {
			errs = append(errs, err)
		}
	}

	if len(errs) == 0 { // Most CEL rules repeat the checks above.
		errs = crd.validateRules(object)
	}
	return errs.ToAggregate()
}

// validateLengths returns an error for each list or map that has more entries than its schema allows. It runs before
// the other checks, because those visit every entry, and some compare it with all others.
func validateLengths(value any, schema *spec.Schema, path *field.Path) (errs field.ErrorList) {
	list, _ := value.([]any)
	fields, _ := value.(map[string]any)
	length := len(list) + len(fields)
	limit := cmp.Or(schema.MaxItems, schema.MaxProperties)
	if limit != nil && length > int(*limit) {
		return field.ErrorList{field.TooMany(path, length, int(*limit))}
	}
	if schema.Items != nil {
		for i, item := range list {
			errs = append(errs, validateLengths(item, schema.Items.Schema, path.Index(i))...)
		}
	}

	for _, name := range slices.Sorted(maps.Keys(fields)) {
		errs = append(errs, validateLengths(fields[name], new(schema.Properties[name]), path.Child(name))...)
	}
	return errs
}

// validateAgainstSchema validates an object against the OpenAPI schema of its CRD. It returns type mismatches
// separately, because they prevent decoding the object.
func validateAgainstSchema(object *unstructured.Unstructured, schema *spec.Schema) (typeErrs, schemaErrs field.ErrorList) {
	for _, err := range validate.NewSchemaValidator(schema, nil, "", strfmt.Default).Validate(object.Object).Errors {
		var violation *openapierrors.Validation
		if !errors.As(err, &violation) { // Errors of other types have no field path, so report them under spec.
			schemaErrs = append(schemaErrs, field.Invalid(field.NewPath("spec"), field.OmitValueType{}, err.Error()))
			continue
		}
		path := strings.TrimPrefix(violation.Name, ".")
		_, detail, _ := strings.Cut(violation.Error(), " in body ")
		switch value := valueAt(object.Object, path); {
		case violation.Code() == openapierrors.RequiredFailCode:
			schemaErrs = append(schemaErrs, field.Required(field.NewPath(path), ""))
		case violation.Code() != openapierrors.InvalidTypeCode && overflowsInt32(value): // Decoding would give another number.
			typeErrs = append(typeErrs, field.Invalid(field.NewPath(path), field.OmitValueType{}, detail))
		case violation.Code() != openapierrors.InvalidTypeCode: // Omit the value, which may be very long.
			schemaErrs = append(schemaErrs, field.Invalid(field.NewPath(path), field.OmitValueType{}, detail))
		case value != nil: // The API server drops null values, so they are not errors.
			typeErrs = append(typeErrs, field.Invalid(field.NewPath(path), value, typeErrorHint(path, value, detail)))
		}
	}
	return typeErrs, schemaErrs
}

func overflowsInt32(value any) bool {
	number, _ := value.(int64)
	return number != int64(int32(number))
}

// valueAt returns the value at a path such as spec.schedule.hoursOfDay[0], or nil if there is none. It cannot
// simply split the path at dots, because label keys may contain dots.
func valueAt(in any, path string) any {
	if path == "" {
		return in
	}

	fields, _ := in.(map[string]any)
	if list, ok := in.([]any); ok {
		fields = map[string]any{}
		for i, value := range list {
			fields[fmt.Sprintf("[%d]", i)] = value
		}
	}

	for key, value := range fields {
		rest, ok := strings.CutPrefix(path, key)
		if !ok || (rest != "" && rest[0] != '.' && rest[0] != '[') {
			continue
		}
		if found := valueAt(value, strings.TrimPrefix(rest, ".")); found != nil {
			return found
		}
	}
	return nil
}

// recurrenceHint describes the value of a field of repeat for which quotes would be the wrong advice. It returns ""
// for all other paths.
func recurrenceHint(path string) string {
	_, rest, found := strings.Cut(path, "].repeat")
	switch name, _, _ := strings.Cut(rest, "["); {
	case found && name == "":
		return "must be an object, such as {daysOfMonth: [1]}"
	case name == ".months":
		return "use a list of month names, such as [jun, dec]"
	case strings.HasSuffix(name, "OfMonth"):
		return "use a list of numbers without quotes, such as [1, 2], or [-1] for the last one of the month"
	}
	return ""
}

// taintHint converts taints that are written as for kubectl or the kubelet, such as key=value:NoSchedule, to the form of
// spec.nodeTaints. It returns "" for all other paths and values.
func taintHint(path string, value any) string {
	text, isString := value.(string)
	isEntry := strings.HasPrefix(path, "spec.nodeTaints[") && strings.HasSuffix(path, "]")
	if !isString || (!isEntry && path != "spec.nodeTaints") {
		return ""
	}

	var objects []string
	for taint := range strings.SplitSeq(text, ",") {
		keyAndValue, effect, _ := strings.Cut(strings.TrimSpace(taint), ":")
		key, taintValue, _ := strings.Cut(keyAndValue, "=")
		fields := fmt.Sprintf("key: %q", cmp.Or(key, "KEY"))
		if taintValue != "" {
			fields += fmt.Sprintf(", value: %q", taintValue) // Without quotes, YAML would read true or 1 as another type.
		}
		objects = append(objects, fmt.Sprintf("{%s, effect: %s}", fields, cmp.Or(effect, "NoSchedule")))
	}

	if isEntry {
		return "write each taint as an object, such as " + strings.Join(objects, ", ")
	}
	return "must be a list of objects, such as [" + strings.Join(objects, ", ") + "]"
}

// typeErrorHint explains how to fix a YAML value that has the wrong type, for example by quoting it. If it has no
// suggestion, it returns the validator's message unchanged.
func typeErrorHint(path string, value any, message string) string {
	if hint := cmp.Or(recurrenceHint(path), taintHint(path, value)); hint != "" {
		return hint
	}

	expects := func(kind string) bool { return strings.Contains(message, "of type "+kind) }
	var unquoted any
	switch value := value.(type) {
	case map[string]any, []any:
		return message
	case string:
		if yaml.Unmarshal([]byte(value), &unquoted) != nil {
			return message
		}
	}

	number, isInteger := value.(int64)
	_, isString := unquoted.(string)
	isTimeOfDay := isInteger && (strings.HasSuffix(path, "].start") || strings.HasSuffix(path, "].end"))
	inExceptionsFrom := strings.Contains(path, ".exceptionsFrom[")
	switch {
	case expects("array") && strings.HasSuffix(path, ".exceptionsFrom"):
		return fmt.Sprintf("must be a list: [{name: %v}]", value)
	case expects("object") && (inExceptionsFrom || strings.HasSuffix(path, "schedule.ref")):
		return fmt.Sprintf("must be an object: {name: %v}", value)
	case expects("string") && isInteger && (strings.HasSuffix(path, "Timeout") || strings.HasSuffix(path, ".startEarly")):
		return fmt.Sprintf("must include a unit, such as %vm for minutes", value)
	case isTimeOfDay && number >= 60 && number <= 24*60: // YAML 1.1 reads 22:00 as a number in base 60.
		return fmt.Sprintf(`must be a time in quotes: "%02d:%02d" (without the quotes, some YAML tools turn a time into a number of minutes)`, number/60%24, number%60)
	case isTimeOfDay && number >= 0 && number <= 24:
		return fmt.Sprintf(`must be a time in quotes: "%02d:00"`, number%24)
	case isTimeOfDay:
		return `must be a time in quotes, such as "22:00"`
	case expects("array"):
		return fmt.Sprintf(`must be a list: ["%v"]`, value)
	case expects("string") && isInteger:
		return fmt.Sprintf(`must be a string; put it in quotes: "%v"`, value)
	case expects("string"): // YAML parsing may have changed what the user typed: "yes" becomes true, and "1.30" becomes 1.3.
		return fmt.Sprintf(`must be a string; put the value in quotes, such as "%v"`, value)
	case unquoted != nil && !isString:
		return fmt.Sprintf("must not be a string; remove the quotes: %v", value)
	}
	return message
}
