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

// Command cp implements `cp -f FROM TO`, which flannel's manifest runs to install files, for an image without a
// base system. Like the real cp, it overwrites an existing file in place.
package main

import (
	"errors"
	"fmt"
	"os"
	"syscall"
)

func main() {
	if len(os.Args) != 4 || os.Args[1] != "-f" {
		fmt.Fprintln(os.Stderr, "Usage: cp -f FROM TO")
		os.Exit(2)
	}
	if err := install(os.Args[2], os.Args[3]); err != nil {
		fmt.Fprintln(os.Stderr, "cp:", err)
		os.Exit(1)
	}
}

func install(from, to string) error {
	info, err := os.Stat(from)
	if err != nil {
		return err
	}
	data, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	err = os.WriteFile(to, data, info.Mode())
	if !errors.Is(err, syscall.ETXTBSY) {
		return err
	}
	// A running program cannot be overwritten, so remove it first.
	if err := os.Remove(to); err != nil {
		return err
	}
	return os.WriteFile(to, data, info.Mode())
}
