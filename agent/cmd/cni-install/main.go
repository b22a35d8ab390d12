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

// Command cni-install installs Aether's CNI plugin on a node, as the agent's init container, and
// uninstalls it when the add-on is removed. If the container runtime may still call the plugin after
// the uninstall, cni-install copies itself over the plugin binary and acts as a no-op CNI plugin, so
// that Pods can still start and be deleted.
package main

import (
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"github.com/containernetworking/cni/pkg/skel"
	cniversion "github.com/containernetworking/cni/pkg/version"
	"github.com/go-logr/logr"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/conflist"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/install"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/internal/criconfig"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/plugin"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/version"
)

const usage = `Usage: cni-install [install|uninstall|--version]

  install    Copy the ` + agent.PluginType + ` plugin to the node and append it to the active CNI
             configuration. Files that are up to date are not changed. This is the default.
  uninstall  Remove the plugin from all CNI configuration files and delete its binary. Stop
             the agent first, or it will restore the plugin. If a file cannot be cleaned, the
             binary is replaced with a no-op CNI plugin so that Pods can still start.
             The no-op plugin also stays on CRI-O, which calls it to delete the older Pods.

Mount these host directories in the container:

  /etc/cni/net.d  at ` + conflist.Dir + `
  /opt/cni/bin    at ` + install.Dir + `
  /run            at ` + criconfig.RunDir + `, read-only, so that uninstall finds CRI-O's socket

If Aether previously used other CNI directories, list them in ` + agent.FormerFolders + ` and mount
the host's root directory at ` + agent.NodeRoot + `. Both commands then clean those directories:

  ` + agent.FormerFolders + `='[{"conf":"/etc/cni/net.d","bin":"/opt/cni/bin"}]'
`

// aboutNoOp describes the no-op plugin to a user who runs it without a CNI command.
const aboutNoOp = agent.PluginType + " (no-op): Aether was uninstalled. Delete this file once no CNI configuration refers to it. " +
	"On CRI-O, also wait until all older Pods are gone, or they leak their IP addresses"

// terminationLog is the file whose contents the kubelet copies into the Pod's status.
const terminationLog = "/dev/termination-log"

func main() {
	if runsAsPlugin() {
		skel.PluginMainFuncs(plugin.StandIn(), cniversion.All, aboutNoOp)
		return
	}
	os.Exit(start())
}

// runsAsPlugin reports whether a container runtime is running this binary, or a user is running its copy on a node.
func runsAsPlugin() bool {
	return os.Getenv("CNI_COMMAND") != "" || filepath.Base(os.Args[0]) == agent.PluginType
}

func start() int {
	executable, err := os.Executable()
	if err != nil {
		fmt.Fprintf(os.Stderr, "cni-install: locating the cni-install executable: %s\n", err)
		return 1
	}

	o := install.Options{
		Plugin: install.Program, BinDir: install.Dir, ConfDir: conflist.Dir, StandIn: executable,
		Former: os.Getenv(agent.FormerFolders), Root: agent.NodeRoot, Runtimes: criconfig.RunDir,
	}

	var leftovers strings.Builder
	code := run(os.Args[1:], o, os.Stdout, os.Stderr, &leftovers)
	if leftovers.Len() > 0 {
		if err := os.WriteFile(terminationLog, []byte(leftovers.String()), 0o600); err != nil {
			fmt.Fprintf(os.Stderr, "cni-install: writing the termination message: %s\n", err)
		}
	}
	return code
}

// run executes the command and returns the exit code: 1 if the operation failed, and 2 for invalid
// arguments. If an otherwise successful uninstall could not clean some files, run describes them in
// leftovers.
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
	case verb == "help" || verb == "-h" || verb == "-help" || verb == "--help":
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

// withHostPaths returns the error text with container paths replaced by host paths, for users who read
// it in the Pod's status.
func withHostPaths(err error) string {
	node := install.OnNode()
	return strings.NewReplacer(conflist.Dir, node.Conf, install.Dir, node.Bin, agent.NodeRoot, "").Replace(err.Error())
}
