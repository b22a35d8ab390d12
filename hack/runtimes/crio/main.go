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

// Command crio sets up Pod networks with CRI-O's CNI library, in this process's network namespace. It reads one
// Pod name per line, and prints the name of the selected network or an empty line if none is usable.
// The line "delete NAME" tears down the network of that Pod instead.
package main

import (
	"bufio"
	"fmt"
	"os"
	"strings"

	"github.com/cri-o/ocicni/pkg/ocicni"
)

func main() {
	if len(os.Args) < 5 {
		fmt.Fprintln(os.Stderr, "Usage: crio NETWORK CONFIGURATIONS CACHE PLUGINS...")
		os.Exit(2)
	}
	networks, err := ocicni.InitCNIWithCache(os.Args[1], os.Args[2], os.Args[3], os.Args[4:]...)
	exitOn(err)
	for names := bufio.NewScanner(os.Stdin); names.Scan(); {
		if networks.Status() != nil {
			fmt.Println()
			continue
		}
		name, isDeletion := strings.CutPrefix(names.Text(), "delete ")
		pod := ocicni.PodNetwork{Namespace: "default", Name: name, ID: name, UID: name, NetNS: "/proc/self/ns/net"}
		if isDeletion {
			exitOn(networks.TearDownPod(pod))
			continue
		}
		made, err := networks.SetUpPod(pod)
		exitOn(err)
		fmt.Println(made[0].Name)
	}
}

func exitOn(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "crio:", err)
		os.Exit(1)
	}
}
