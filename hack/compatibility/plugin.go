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
	"fmt"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/txtar"
)

// pluginDir is the directory of the kubectl plugin. Its public packages must not export new names, because a released
// name can never be removed.
const pluginDir = "cmd/kubectl-5spot/"

// checkPluginScope returns an error that lists the packages and exported names that the plugin has gained between two
// archives of declarations.
func (a *api) checkPluginScope(was, is string) error {
	before := newSource(was, a.others)
	now := newSource(is, a.others)
	var added []string
	for _, file := range txtar.Parse([]byte(is)).Files {
		name := short(file.Name)
		if !strings.HasPrefix(name, pluginDir) {
			continue
		}
		if before.texts[file.Name] == nil {
			added = append(added, name+": the package was added")
			continue
		}
		changes, err := comparePackage(file.Name, before, now)
		if err != nil {
			return err
		}
		for _, change := range changes {
			if isAddition(change) {
				added = append(added, name+": "+change.Message)
			}
		}
	}
	if len(added) == 0 {
		return nil
	}
	return fmt.Errorf("the plugin must not export new names (see docs/development/scope.md); unexport these, or move them to %sinternal:\n%s",
		pluginDir, strings.Join(added, "\n"))
}

// isAddition distinguishes a new name from other compatible changes, such as a function that has become a variable.
func isAddition(change apidiff.Change) bool { return strings.HasSuffix(change.Message, ": added") }
