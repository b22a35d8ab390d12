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

// Package plugin implements the chained CNI plugin aether-cni. The plugin forwards each call to the
// agent on its Node and passes the result of the previous plugins through unchanged. Pods cannot start
// without the agent, but they can be deleted without it.
package plugin

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/containernetworking/cni/pkg/skel"
	"github.com/containernetworking/cni/pkg/types"
	"github.com/containernetworking/cni/pkg/version"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
)

// Funcs returns the plugin's CNI commands. They call the agent on the Unix socket at path.
func Funcs(path string) skel.CNIFuncs {
	p := plugin{path}
	return skel.CNIFuncs{Add: p.add, Check: p.check, Del: p.del, GC: p.gc, Status: status}
}

type plugin struct{ socket string }

// add implements CNI ADD. It fails if the agent is unreachable or rejects the Pod. Aether's own Pods may
// start despite such a failure; see isExempt.
func (p plugin) add(args *skel.CmdArgs) error {
	conf, err := parseChainedConfig(args)
	if err != nil {
		return err
	}
	if a, err := p.callAgent(socket.Add, args); err != nil && !isExempt(a) {
		return retryIfNoAgent(err)
	}
	return types.PrintResult(conf.PrevResult, conf.CNIVersion)
}

// parseChainedConfig parses the network configuration and the result of the previous plugins.
func parseChainedConfig(args *skel.CmdArgs) (*types.PluginConf, error) {
	conf := &types.PluginConf{}
	if err := decode(args.StdinData, conf); err != nil {
		return nil, err
	}
	if err := version.ParsePrevResult(conf); err != nil {
		return nil, types.NewError(types.ErrDecodingFailure, err.Error(), "")
	}
	if conf.PrevResult == nil {
		return nil, types.NewError(types.ErrInvalidNetworkConfig, "prevResult is missing: "+agent.PluginType+" is a chained plugin and does not create a network",
			"List it after the main CNI plugin in the plugins of a .conflist file.")
	}
	return conf, nil
}

// check implements CNI CHECK. It fails if the agent is unreachable, as the CNI specification requires.
// Aether's own Pods may have started without the agent, so they pass even if the agent is unreachable or
// does not know them.
func (p plugin) check(args *skel.CmdArgs) error {
	a, err := p.callAgent(socket.Check, args)
	if isExempt(a) && (errors.Is(err, socket.ErrNoAnswer) || isUnknownContainer(err)) {
		return nil
	}
	return retryIfNoAgent(err)
}

// del implements CNI DEL. It succeeds if the agent is unreachable, so that Pods can always be deleted.
// The agent later detects that the sandbox no longer exists.
func (p plugin) del(args *skel.CmdArgs) error {
	_, err := p.callAgent(socket.Del, args)
	if errors.Is(err, socket.ErrNoAnswer) {
		return nil
	}
	return err
}

// gc implements CNI GC. It fails if the agent is unreachable: the specification requires plugins to
// report failed cleanups, and the runtime continues with the other plugins.
func (p plugin) gc(args *skel.CmdArgs) error {
	var conf struct {
		Name  string          `json:"name"`
		Valid json.RawMessage `json:"cni.dev/valid-attachments"`
	}

	if err := decode(args.StdinData, &conf); err != nil {
		return err
	}
	// CRI-O sends null for a network without Pods, which means an empty list. Only a missing key means
	// that the valid attachments are unknown.
	if conf.Valid == nil {
		return nil
	}

	request := socket.Request{Command: socket.GC, Attachment: socket.Attachment{Network: conf.Name}}
	if err := decode(conf.Valid, &request.Valid); err != nil {
		return err
	}
	return retryIfNoAgent(socket.Call(context.Background(), p.socket, request))
}

// status implements CNI STATUS and always succeeds, even without an agent. A failure would make the
// whole Node NotReady: Kubernetes would remove working Pods from their Services and evict them, and
// Aether's own Pods could not start. The startup taint and ADD already hold back new Pods.
func status(*skel.CmdArgs) error { return nil }

// callAgent forwards a CNI command for one Pod network interface to the agent.
func (p plugin) callAgent(command string, args *skel.CmdArgs) (socket.Attachment, error) {
	a, err := parseAttachment(args)
	if err != nil {
		return a, err
	}
	return a, socket.Call(context.Background(), p.socket, socket.Request{Command: command, Attachment: a})
}

// isExempt reports whether a Pod may start even if the agent is unreachable or rejects it. This applies to
// the Pods in Aether's namespace, which may be needed to recover the agent. The exception is the
// aether-canary Pod, which a rollout starts to test that the agent works.
func isExempt(a socket.Attachment) bool {
	return a.Pod.Namespace == agent.Namespace && !strings.HasPrefix(a.Pod.Name, agent.CanaryName+"-")
}

func isUnknownContainer(err error) bool {
	failure, ok := errors.AsType[*types.Error](err)
	return ok && failure.Code == types.ErrUnknownContainer
}

// retryIfNoAgent converts the error for an unreachable agent to the CNI error "try again later". It
// returns other errors unchanged.
func retryIfNoAgent(err error) error {
	if errors.Is(err, socket.ErrNoAnswer) {
		return types.NewError(types.ErrTryAgainLater, err.Error(), noAgentHint())
	}
	return err
}

// noAgentHint returns the remedies for an unreachable agent, which users read in a Pod's Events.
// The plugin cannot tell whether the agent is down, or the host has kept the files of an earlier installation.
// containerd does not notice a deleted drop-in. Deleting agent.EntryFile afterwards makes it reload its configuration.
func noAgentHint() string {
	return fmt.Sprintf("The kubelet retries until the agent responds. Check the agent with: kubectl get pods -o wide -n %[1]s -l %[2]s=%[3]s. "+
		"If this cluster has no Aether, the host missed the uninstall or came from another cluster. "+
		"In that case, go to the host's CNI configuration directory, usually /etc/cni/net.d. "+
		"There, delete the plugin entry of type %[4]s from any .conflist file that has it, and run `rm -f */zz-%[4]s.conf %[5]s`. "+
		"On CRI-O, wait until all older Pods are gone. Then delete the file %[6]s",
		agent.Namespace, agent.NameLabel, agent.Name, agent.PluginType, agent.EntryFile, os.Args[0])
}

// StandIn returns the CNI commands of a no-op CNI plugin that never calls the agent. An uninstall
// replaces aether-cni with this plugin while the container runtime may still call aether-cni, because
// Pods could not start or release their IP addresses if the binary were missing.
func StandIn() skel.CNIFuncs {
	noop := func(*skel.CmdArgs) error { return nil }
	return skel.CNIFuncs{Add: passThrough, Check: noop, Del: noop, GC: noop, Status: noop}
}

func passThrough(args *skel.CmdArgs) error {
	conf, err := parseChainedConfig(args)
	if err != nil {
		return err
	}
	return types.PrintResult(conf.PrevResult, conf.CNIVersion)
}
