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

package server

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/containernetworking/cni/pkg/types"
	types100 "github.com/containernetworking/cni/pkg/types/100"
	"github.com/containernetworking/cni/pkg/version"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
)

// Network is what the agent does for a Pod. It is called for several Pods at once, but for
// one attachment at a time. The runtime is told its errors; a *types.Error keeps its code.
type Network interface {
	// Attach is called when the plugins before ours are done.
	Attach(ctx context.Context, a socket.Attachment) error
	// Check fails if what Attach did is no longer so. prevResult is then that of the whole
	// chain.
	Check(ctx context.Context, a socket.Attachment) error
	// Detach undoes Attach. It succeeds for what was never attached, or only in part, and
	// where the sandbox is gone.
	Detach(ctx context.Context, a socket.Attachment) error
}

// Verify is the built-in Network. It changes nothing, and sees to it that the plugins
// before ours have left the Pod a network.
type Verify struct{}

// Attach fails if prevResult is no network of the Pod's.
func (Verify) Attach(_ context.Context, a socket.Attachment) error { return verify(a) }

// Check does as Attach.
func (Verify) Check(_ context.Context, a socket.Attachment) error { return verify(a) }

// Detach does nothing.
func (Verify) Detach(context.Context, socket.Attachment) error { return nil }

// verify asks no more of prevResult than that it does not contradict itself. Calico names
// the host's end of the Pod's interface alone, and versions before 0.3.0 of the
// specification have no interfaces at all.
func verify(a socket.Attachment) error {
	result, err := prevResult(a.Config)
	if err != nil {
		return err
	}
	if len(result.IPs) == 0 {
		return invalidConfigError("the plugins before aether-cni gave the Pod no address")
	}
	for _, ip := range result.IPs {
		if i := ip.Interface; i != nil && (*i < 0 || *i >= len(result.Interfaces)) {
			return invalidConfigError("prevResult has address %s on interface %d of %d", ip.Address.String(), *i, len(result.Interfaces))
		}
	}
	for _, i := range result.Interfaces {
		if i.Name == a.IfName && i.Sandbox != "" && i.Sandbox != a.Netns {
			return invalidConfigError("prevResult has interface %s in sandbox %s, and the Pod is in %s", i.Name, i.Sandbox, a.Netns)
		}
	}
	return nil
}

// prevResult reads the result of the plugins before ours in any version.
func prevResult(config []byte) (*types100.Result, error) {
	var conf types.PluginConf
	if err := json.Unmarshal(config, &conf); err != nil {
		return nil, types.NewError(types.ErrDecodingFailure, fmt.Sprintf("reading the network configuration: %v", err), "")
	}
	if err := version.ParsePrevResult(&conf); err != nil {
		return nil, types.NewError(types.ErrDecodingFailure, err.Error(), "")
	}
	if conf.PrevResult == nil {
		return nil, invalidConfigError("there is no prevResult")
	}
	result, err := types100.GetResult(conf.PrevResult)
	if err != nil {
		return nil, types.NewError(types.ErrDecodingFailure, fmt.Sprintf("reading prevResult: %v", err), "")
	}
	return result, nil
}

func invalidConfigError(format string, args ...any) *types.Error {
	return types.NewError(types.ErrInvalidNetworkConfig, fmt.Sprintf(format, args...), "")
}
