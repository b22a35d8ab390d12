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

// Command aether-cni is Aether's chained CNI plugin. The container runtime runs it for each Pod. Its
// file name must match the plugin type in the network configuration.
package main

import (
	"github.com/containernetworking/cni/pkg/skel"
	cniversion "github.com/containernetworking/cni/pkg/version"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/plugin"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/version"
)

// socket is the path of the agent's socket. It is a variable so that tests can override it at link
// time.
var socket = agent.Socket

func main() {
	skel.PluginMainFuncs(plugin.Funcs(socket), cniversion.All, "CNI plugin "+agent.PluginType+" "+version.Get().Version+": a chained plugin that must be listed after the main CNI plugin")
}
