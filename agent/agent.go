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

// Package agent defines the names shared by Aether's components in a workload cluster: the guard
// (which taints Nodes that have no Ready agent), the node agent, the chained CNI plugin, its
// installer, and their manifests. It has no third-party dependencies, because the plugin is executed
// for every Pod and must start quickly.
package agent

import "github.com/5spot/cluster-api-addon-provider-5spot/internal/aether/names"

const (
	// Namespace is the namespace in which Aether runs. The CNI plugin lets Pods in this namespace start
	// without the agent, because they may be needed to restore it. Only the Pods that test a new agent
	// version (see CanaryName) still need the agent.
	Namespace = names.Namespace

	// Name is the name of the agent's DaemonSet and ServiceAccount. It is also the agent's field
	// manager on Nodes and the value of NameLabel on its Pods.
	Name = names.Agent
	// GuardName is the Deployment, ServiceAccount and field manager name of the guard, the controller that
	// adds the startup taint to Nodes without a Ready agent.
	GuardName = names.Guard
	// NameLabel is the label key that identifies the Pods of aether-agent and aether-guard.
	NameLabel = "app.kubernetes.io/name"

	// PluginType is the type of Aether's plugin in a CNI configuration, and the name of its binary in the
	// CNI binary directory.
	PluginType = "aether-cni"
	// EntryFile is the file in the CNI configuration directory that stores a copy of the plugin's
	// configuration entry. Container runtimes ignore it because it has no known file extension.
	EntryFile = ".aether-cni-entry"

	// ConfDirVariable is the environment variable that holds the host path of the CNI configuration
	// directory, if that path is not the default.
	ConfDirVariable = names.ConfDirVariable
	// BinDirVariable is the environment variable that holds the host path of the CNI binary directory,
	// if that path is not the default.
	BinDirVariable = names.BinDirVariable

	// FormerFolders is the environment variable that lists the previously configured CNI directories
	// for the installer to clean. Its value is a JSON array of Folders.
	FormerFolders = names.PreviousDirsVariable
	// NodeRoot is where the host's root directory is mounted in the installer when FormerFolders is
	// set. The previous directories are not mounted individually, because mounting one that does not
	// exist on a node would create it or fail.
	NodeRoot = names.NodeRoot

	// UninstallVariable is the environment variable that is "true" in the agents of an uninstall. It is not a flag,
	// because a custom agent that was built earlier would reject an unknown flag.
	UninstallVariable = "AETHER_UNINSTALL"

	// RunDir holds the state that must not survive a reboot: the agent's socket and the files that record
	// which Pods the agent has set up.
	RunDir = "/run/aether"
	// Socket is the Unix socket on which the agent serves requests from the CNI plugin.
	Socket = RunDir + "/cni.sock"
)

// Folders are the directories in which a container runtime looks for CNI configuration files and CNI
// plugin binaries.
type Folders = names.Folders
