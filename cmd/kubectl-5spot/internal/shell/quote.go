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

// Package shell formats the arguments of commands that the plugin suggests.
package shell

import (
	"runtime"
	"strings"

	"al.essio.dev/pkg/shellescape"
)

// Quote returns value as one argument for the user's shell. It adds quotes only if they are needed.
func Quote(value string) string {
	if runtime.GOOS != "windows" {
		return shellescape.Quote(value)
	}

	if value == "" || strings.ContainsAny(value, " &'(),;") { // cmd.exe knows only double quotes.
		return `"` + value + `"`
	}
	return value
}
