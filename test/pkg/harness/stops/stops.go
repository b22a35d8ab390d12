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

// Package stops runs cleanup functions in the reverse order of their registration.
package stops

import "errors"

// Stack holds cleanup functions. The zero value is ready to use.
type Stack struct{ stops []func() error }

// Push registers a cleanup function.
func (s *Stack) Push(stop func() error) { s.stops = append(s.stops, stop) }

// Stop calls all cleanup functions in reverse order, even if some fail, and empties the stack.
func (s *Stack) Stop() error {
	var errs []error
	for i := len(s.stops) - 1; i >= 0; i-- {
		errs = append(errs, s.stops[i]())
	}
	s.stops = nil
	return errors.Join(errs...)
}
