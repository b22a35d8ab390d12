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

package availability

import (
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/runtime"
)

// The states of a kind. They are also label values of caap5spot_api_state.
const (
	available    = "Available"
	notInstalled = "NotInstalled"
	forbidden    = "Forbidden"
	failing      = "Failing"
)

// Error explains why a kind is unavailable. It does not wrap its cause, so that it is never taken for NotFound.
type Error struct {
	kind  *kind
	state string
	cause error
}

// Forbidden returns the error for a watched kind that the manager may not read. Models of the API server inject it.
func Forbidden(o runtime.Object) *Error { return &Error{kind: newKinds().of(o), state: forbidden} }

// Error names the kind, the problem and the remedy.
func (e *Error) Error() string {
	name, resource := e.kind.gvk().Kind, e.kind.resource().GroupResource()
	switch e.state {
	case notInstalled:
		return fmt.Sprintf("%ss are not installed in the management cluster: install the CRD %s", name, resource)
	case forbidden:
		return fmt.Sprintf("%ss cannot be read: grant the manager get, list and watch on %s", name, resource)
	default:
		return fmt.Sprintf("%ss cannot be read: %v", name, e.cause)
	}
}

// readsAsEmpty reports whether readers get no objects instead of this error.
func (e *Error) readsAsEmpty() bool {
	return e.kind.need == ignorable || (e.kind.need == optional && e.state == notInstalled)
}

func stateOf(problem *Error) string {
	if problem == nil {
		return available
	}
	return problem.state
}

// Split separates an unavailable kind from other errors. It returns either the message of an [Error], or err.
func Split(err error) (message string, other error) {
	if problem, is := errors.AsType[*Error](err); is {
		return problem.Error(), nil
	}
	return "", err
}

// Ignore returns nil for an [Error], and err otherwise. Such an error has been logged and needs no retry.
func Ignore(err error) error {
	_, other := Split(err)
	return other
}
