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

// Command cni-install puts Aether's CNI plugin on a node, as the init container of the
// agent, and takes it away again when the addon is removed. Where something goes on naming
// the plugin, it takes the plugin's place itself.
package main

import (
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"strings"

	"github.com/containernetworking/cni/pkg/skel"
	cniversion "github.com/containernetworking/cni/pkg/version"
	"github.com/go-logr/logr"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/conflist"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/install"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/plugin"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/version"
)

const usage = `Usage: cni-install [install|uninstall|--version]

  install    Copy the plugin ` + agent.PluginType + ` to the node, and make it the last plugin of the CNI
             configuration that the container runtime uses. What is there already is not
             touched. This is what happens without an argument.
  uninstall  Take the plugin out of every file that names it, and remove its own. Do this when
             the agent is gone, for the agent puts the plugin back. Where a file cannot be
             mended, this program stays in the plugin's place, and lets all Pods start.

The node's folders have to be mounted:

  /etc/cni/net.d  at ` + conflist.Dir + `
  /opt/cni/bin    at ` + install.Dir + `

Where Aether had other folders before, ` + agent.FormerFolders + ` names them, and the node's root
folder is at ` + agent.NodeRoot + `. Both commands clean them:

  ` + agent.FormerFolders + `='[{"conf":"/etc/cni/net.d","bin":"/opt/cni/bin"}]'
`

// termination is the file whose text the kubelet has in the Pod's status.
const terminationLog = "/dev/termination-log"

func main() {
	if os.Getenv("CNI_COMMAND") != "" { // A container runtime calls.
		skel.PluginMainFuncs(plugin.StandIn(), cniversion.All, agent.PluginType+" after Aether was removed, as a CNI configuration still names it: remove it from there, and then this file")
		return
	}
	os.Exit(start())
}

func start() int {
	executable, err := os.Executable()
	if err != nil {
		fmt.Fprintf(os.Stderr, "cni-install: finding itself: %s\n", err)
		return 1
	}
	o := install.Options{
		Plugin: install.Program, BinDir: install.Dir, ConfDir: conflist.Dir, StandIn: executable,
		Former: os.Getenv(agent.FormerFolders), Root: agent.NodeRoot,
	}
	var leftovers strings.Builder
	code := run(os.Args[1:], o, os.Stdout, os.Stderr, &leftovers)
	if leftovers.Len() > 0 {
		if err := os.WriteFile(terminationLog, []byte(leftovers.String()), 0o600); err != nil {
			fmt.Fprintf(os.Stderr, "cni-install: telling what is left: %s\n", err)
		}
	}
	return code
}

// run returns the exit code: 1 where something went wrong on the node, 2 where the
// arguments are wrong. What is left on a node where all went well is written to left.
func run(args []string, o install.Options, stdout, stderr, leftovers io.Writer) int {
	o.Log = logr.FromSlogHandler(slog.NewTextHandler(stderr, nil))
	verb := "install"
	if len(args) > 0 {
		verb = args[0]
	}
	var err error
	switch {
	case len(args) > 1:
		fmt.Fprintf(stderr, "cni-install: too many arguments\n\n%s", usage)
		return 2
	case verb == "install":
		err = install.Install(o)
	case verb == "uninstall":
		err = install.Uninstall(o)
	case verb == "--version":
		fmt.Fprint(stdout, version.Line("cni-install"))
		return 0
	case verb == "help", verb == "-h", verb == "-help", verb == "--help":
		fmt.Fprint(stdout, usage)
		return 0
	default:
		fmt.Fprintf(stderr, "cni-install: unknown command %q\n\n%s", verb, usage)
		return 2
	}
	if err == nil {
		return 0
	}
	fmt.Fprintf(stderr, "cni-install: %s: %s\n", verb, withHostPaths(err))
	if !errors.Is(err, install.ErrNamed) {
		return 1
	}
	fmt.Fprint(leftovers, withHostPaths(err))
	return 0
}

// onNode is an error that names the node's folders as the node does. It is read in the Pod's status.
func withHostPaths(err error) string {
	node := install.OnNode()
	return strings.NewReplacer(conflist.Dir, node.Conf, install.Dir, node.Bin, agent.NodeRoot, "").Replace(err.Error())
}
