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

// Package bounds limits the schema of a CRD to the values that its Go types can decode. One object with another value
// would fail every list and watch of its kind, in all namespaces.
//
// Markers cannot do this, because many of these fields belong to Kubernetes' own types, such as metav1.Condition.
package bounds

import (
	"math"
	"strings"
)

const (
	// timePattern rejects the times that the format date-time accepts and Go does not, such as those in lower case.
	timePattern = `^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$`
	// anyExponent is the part of controller-gen's pattern for a quantity that follows the "e". Go rejects an exponent with
	// a fraction, and can compute for hours on a long one.
	anyExponent   = `[eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))`
	shortExponent = `[eE](\+|-)?[0-9]{1,3}`
)

// Add adds the missing bounds to an OpenAPI schema in generic JSON form, and to all its fields.
func Add(schema map[string]any) {
	properties, _ := schema["properties"].(map[string]any)
	for _, property := range properties {
		Add(property.(map[string]any))
	}
	for _, keyword := range []string{"items", "additionalProperties"} {
		element, isSchema := schema[keyword].(map[string]any)
		if isSchema {
			Add(element)
		}
	}

	pattern, hasPattern := schema["pattern"].(string)
	switch {
	case schema["x-kubernetes-validations"] != nil: // Its own rule has a better message. A test in config checks that it suffices.
	case hasPattern:
		schema["pattern"] = strings.Replace(pattern, anyExponent, shortExponent, 1)
	case schema["format"] == "date-time":
		schema["pattern"] = timePattern
		// The API server accepts an array for any string that has a format. No array has such a length.
		setDefault(schema, "minItems", 1)
		setDefault(schema, "maxItems", 0)
	case schema["format"] == "int32": // Kubernetes enforces this format only from 1.36.
		setDefault(schema, "minimum", math.MinInt32)
		setDefault(schema, "maximum", math.MaxInt32)
	}
}

func setDefault(schema map[string]any, keyword string, value float64) {
	if schema[keyword] == nil {
		schema[keyword] = value
	}
}
