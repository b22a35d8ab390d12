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

// Package names defines the names on which Aether's renderer and its components agree. The public packages agent and
// agent/manifests export and document them. It has no imports, because the CNI plugin links it.
package names

// The names of Aether's objects in a workload cluster.
const (
	Namespace = "aether-system"
	Agent     = "aether-agent"
	Guard     = "aether-guard"
)

// TaintKey is the key of Aether's startup taint.
const TaintKey = "aether.io/agent-not-ready"

// The environment variables that pass CNI directories to the agent and its installer.
const (
	ConfDirVariable      = "CNI_CONF_DIR"
	BinDirVariable       = "CNI_BIN_DIR"
	PreviousDirsVariable = "FORMER_CNI_FOLDERS"
)

// ManagedVariable is the environment variable that is "true" for an agent that an AetherAddon has installed.
const ManagedVariable = "AETHER_MANAGED"

// NodeRoot is where the host's root directory is mounted in the installer.
const NodeRoot = "/host/root"

// The directories of the kustomize sources that install and uninstall Aether.
const (
	BaseDir      = "base"
	UninstallDir = "uninstall"
)

// Folders are the directories in which a container runtime looks for CNI configuration files and CNI
// plugin binaries.
type Folders struct {
	Conf string `json:"conf"`
	Bin  string `json:"bin"`
}
