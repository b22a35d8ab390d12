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

package image

// Release returns the images that are part of a release.
func Release() []Spec {
	return []Spec{{
		Name:        "cluster-api-addon-provider-5spot",
		Description: "Cluster API add-on provider that runs Machines on a schedule",
		Binaries:    []Binary{{Package: ".", Path: "/manager"}},
		User:        NonRoot,
	}, {
		Name:        "aether-agent",
		Description: "Aether node agent, with its CNI plugin and the plugin's installer",
		Binaries: []Binary{
			// gRPC tracing imports html/template, which keeps the linker from dropping unused methods.
			// Disabling it makes the agent about 11 MB smaller.
			{Package: "./agent/cmd/aether-agent", Path: "/aether-agent", Tags: []string{"grpcnotrace"}},
			{Package: "./agent/cmd/aether-cni", Path: "/aether-cni"},
			{Package: "./agent/cmd/cni-install", Path: "/cni-install"},
		},
		// The agent runs as root, because it writes to host directories.
	}, {
		Name:        "aether-guard",
		Description: "Aether guard, which taints Nodes that have no Ready agent",
		Binaries:    []Binary{{Package: "./agent/cmd/aether-guard", Path: "/aether-guard"}},
		User:        NonRoot,
	}}
}

// Test returns the images that tests run on real nodes: the Pod sandbox and a controllable workload.
func Test() []Spec {
	return []Spec{{
		Name:        "pause",
		Description: "Pod sandbox for test nodes",
		Binaries:    []Binary{{Package: "./test/pkg/images/pause", Path: "/pause"}},
		User:        NonRoot,
	}, {
		Name:        "workload",
		Description: "Test workload that serves HTTP, can delay its shutdown, and exits on request",
		Binaries:    []Binary{{Package: "./test/pkg/images/workload", Path: "/workload"}},
		User:        NonRoot,
	}}
}
