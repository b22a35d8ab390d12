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

// Package criconfig defines the paths and the result type of package agent/cri. It is separate so that
// cni-install, which never queries the container runtime, does not link gRPC.
package criconfig

const (
	// RunDir is where the host's /run is mounted in Aether's containers.
	RunDir = "/host/run"
	// CRIOSocket is the path of CRI-O's socket, relative to /run.
	CRIOSocket = "crio/crio.sock"
)

// Config holds the CNI settings that a container runtime reports.
type Config struct {
	// ConfDir is the CNI configuration directory.
	ConfDir string
	// PluginDirs are the CNI binary directories, in search order.
	PluginDirs []string
	// Loaded lists the types of the plugins that the runtime will call for the next Pod. It is nil for
	// CRI-O, which does not report them.
	Loaded []string
	// Network is CRI-O's cni_default_network. If it is empty, CRI-O uses the first valid network.
	Network string
	// SupportsDropIns is true for containerd 2.1 and later, which also load plugins from a directory that is named
	// after the network.
	SupportsDropIns bool
	// LoadedDropIn is true if the runtime has loaded aether-cni from that directory.
	LoadedDropIn bool
}
