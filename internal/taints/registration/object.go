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

package registration

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// object is the content of a bootstrap object. Its methods treat null like a missing field, as the API server does.
type object map[string]any

// ensure returns the nested object at a path, and creates it if it is missing.
func (o object) ensure(path ...string) (object, error) {
	current := o
	for _, name := range path {
		nested, ok := current[name].(map[string]any)
		if !ok && current[name] != nil {
			return nil, errors.New(name + " must be an object")
		}
		if nested == nil {
			nested = map[string]any{}
			current[name] = nested
		}
		current = nested
	}
	return current, nil
}

// list returns a copy of the list of strings at a path.
func (o object) list(path ...string) ([]string, error) {
	value, _, err := unstructured.NestedFieldNoCopy(o, path...)
	if err == nil && value == nil {
		return nil, nil
	}

	list, _, err := unstructured.NestedStringSlice(o, path...)
	if err != nil { // Its text quotes the value, which can be a secret.
		return nil, errors.New(strings.Join(path, ".") + " must be a list of strings")
	}
	return list, nil
}

func (o object) setList(list []string, path ...string) error {
	if _, err := o.ensure(path[:len(path)-1]...); err != nil {
		return err
	}
	return unstructured.SetNestedStringSlice(o, list, path...)
}

// mentions reports whether any text in the spec matches a pattern. That includes the files and commands for the host.
func (o object) mentions(pattern *regexp.Regexp) bool {
	return pattern.MatchString(fmt.Sprint(o["spec"]))
}
