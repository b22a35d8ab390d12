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

// Network configures networking for Pods. Its methods are called concurrently for different
// attachments, but never concurrently for the same one. Errors are returned to the container runtime;
// a *types.Error keeps its CNI error code.
type Network interface {
	// Attach sets up a Pod's networking after the preceding CNI plugins have finished.
	Attach(ctx context.Context, a socket.Attachment) error
	// Check returns an error if the state that Attach set up is no longer intact. In this call,
	// prevResult is the result of the whole plugin chain.
	Check(ctx context.Context, a socket.Attachment) error
	// Detach undoes Attach. It must also succeed if Attach never ran or failed partway, if Detach has
	// already run, and if the sandbox no longer exists.
	Detach(ctx context.Context, a socket.Attachment) error
}

// NodeReadiness is an optional addition to a [Network]. Without it, the Network counts as ready.
type NodeReadiness interface {
	// NodeReady returns an error while the Network cannot attach any Pod on this Node, for example until it has its
	// identity. The agent is then alive but not Ready, so its Node keeps or gets the startup taint. The Network's
	// other methods are still called.
	//
	// The agent calls NodeReady about once a second, one call at a time. A call that takes more than 5 seconds has failed.
	NodeReady(ctx context.Context) error
}

// Verify is the default Network. It changes nothing, and only checks that the preceding CNI plugins
// gave the Pod an IP address.
type Verify struct{}

// Attach returns an error if prevResult is missing, is invalid or has no IP address.
func (Verify) Attach(_ context.Context, a socket.Attachment) error { return verify(a) }

// Check performs the same validation as Attach.
func (Verify) Check(_ context.Context, a socket.Attachment) error { return verify(a) }

// Detach does nothing.
func (Verify) Detach(context.Context, socket.Attachment) error { return nil }

// verify checks that prevResult has an IP address and that its interface indexes are valid.
//
// It does not check interface names or sandbox paths, because CNIs report them differently. Calico
// lists only the host's end of the veth pair, Antrea prefixes the sandbox path with /host, and results
// before CNI 0.3.0 have no interfaces.
func verify(a socket.Attachment) error {
	result, err := prevResult(a.Config)
	if err != nil {
		return err
	}
	if len(result.IPs) == 0 {
		return invalidConfigError("the CNI plugins before aether-cni assigned no IP address to the Pod")
	}

	for _, ip := range result.IPs {
		if i := ip.Interface; i != nil && (*i < 0 || *i >= len(result.Interfaces)) {
			return invalidConfigError("prevResult assigns address %s to interface index %d, but lists %d interfaces", ip.Address.String(), *i, len(result.Interfaces))
		}
	}
	return nil
}

// prevResult parses the result of the preceding plugins and converts it to the current CNI version.
func prevResult(config []byte) (*types100.Result, error) {
	var conf types.PluginConf
	if err := json.Unmarshal(config, &conf); err != nil {
		return nil, types.NewError(types.ErrDecodingFailure, fmt.Sprintf("reading the network configuration: %v", err), "")
	}
	if err := version.ParsePrevResult(&conf); err != nil {
		return nil, types.NewError(types.ErrDecodingFailure, err.Error(), "")
	}
	if conf.PrevResult == nil {
		return nil, invalidConfigError("the network configuration has no prevResult")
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
