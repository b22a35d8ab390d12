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

package environment

import (
	"errors"
	"os"
	"strings"
	"sync"
)

// resetVariables keeps the settings of the user's machine from the manager and from kubectl, in this process and in
// its children. It runs once, so a test can then set a variable.
var resetVariables = sync.OnceValue(func() error {
	errs := []error{os.Setenv("KUBERC", "off")} // A user's preferences can change the defaults of kubectl's flags.
	for _, variable := range os.Environ() {
		name, _, _ := strings.Cut(variable, "=")

		// The manager would take these from a Pod in which the tests run for its own.
		if strings.HasPrefix(name, "POD_") || strings.HasPrefix(name, "RELATED_IMAGE_") {
			errs = append(errs, os.Unsetenv(name))
		}
	}
	return errors.Join(errs...)
})
