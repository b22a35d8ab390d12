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

package plugintest

import (
	"cmp"
	"os"
	"strings"
)

// Arguments splits a command line at its spaces. The path of a file from WriteFile or BatchWorkerFile stays one
// argument, even if the user's temporary directory has a space.
func Arguments(line string) []string {
	const placeholder = "\x00" // No argument can contain this byte.

	temp := cmp.Or(os.Getenv("GOTMPDIR"), os.TempDir()) // The parent of t.TempDir.
	arguments := strings.Fields(strings.ReplaceAll(line, temp, placeholder))
	for i, argument := range arguments {
		arguments[i] = strings.ReplaceAll(argument, placeholder, temp)
	}
	return arguments
}
