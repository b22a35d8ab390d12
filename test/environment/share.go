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

package environment

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"sync"
	"syscall"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/stops"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/workdir"
)

// HostVariable is the environment variable that names the socket of a Host to Start.
const HostVariable = "FLEET"

// invited asks the Host, where there is one and its management cluster will do.
func invited(options Options) (*answer, error) {
	// Not os.Getenv, which go test takes for an input of the test: on whose servers a suite runs
	// makes no difference to its result.
	socket, found := syscall.Getenv(HostVariable)
	if !found || !options.Shared || options.Kubeadm {
		return nil, nil
	}
	connection, err := net.Dial("unix", socket)
	if err != nil {
		return nil, fmt.Errorf("asking for the management cluster that %s names: %w; unset it to have one started", HostVariable, err)
	}
	defer func() { _ = connection.Close() }()
	var a answer
	if err := errors.Join(json.NewEncoder(connection).Encode(wish{CoreUnlimited: options.CoreUnlimited}), json.NewDecoder(connection).Decode(&a)); err != nil {
		return nil, fmt.Errorf("asking for the management cluster that %s names: %w", HostVariable, err)
	}
	if a.Trouble != "" {
		return nil, errors.New(a.Trouble)
	}
	return &a, nil
}

// wish is what a fleet asks a Host for: what it cannot do without, or cannot do with.
type wish struct {
	CoreUnlimited bool
}

// answer is what a Host sends back.
type answer struct {
	Invitation controlplane.Invitation
	// CoreLog is the log of Cluster API's core manager.
	CoreLog string
	// Trouble says why there is none.
	Trouble string
}

// join makes this fleet one of several in a management cluster: in a namespace of its own, with
// controllers that look at nothing else.
func (e *Environment) join(ctx context.Context, invitation answer) error {
	coreLog = invitation.CoreLog
	bin, err := binaries.Ensure(ctx, e.options.Out)
	if err != nil {
		return err
	}
	if e.Management, err = controlplane.Join(invitation.Invitation, bin); err != nil {
		return err
	}
	e.onStop(e.Management.Stop)
	if e.Client, err = client.NewWithWatch(e.Management.Config(), client.Options{Scheme: NewScheme()}); err != nil {
		return fmt.Errorf("creating the client of the management cluster: %w", err)
	}
	e.options.ControllerManager = true
	e.only = fmt.Sprintf("fleet-%d", os.Getpid())
	Namespace = e.only
	if err := e.ensureNamespace(ctx, e.only); err != nil {
		return err
	}
	return e.startHostProvider(e.only)
}

// Host has management clusters for the fleets of other processes that share them, and starts each
// when the first one asks for it. It returns the value of HostVariable that leads them to it.
func Host(ctx context.Context, out io.Writer) (socket string, stop func() error, err error) {
	work, err := workdir.New("host")
	if err != nil {
		return "", nil, err
	}
	socket = work.Path("socket")
	listener, err := net.Listen("unix", socket)
	if err != nil {
		return "", nil, errors.Join(err, work.Close())
	}
	clusters := map[wish]func() answer{}
	var closers stops.Stack
	closers.Push(work.Close)
	for _, w := range []wish{{CoreUnlimited: true}, {}} {
		e := &Environment{ctx: ctx}
		clusters[w] = e.host(out, w)
		closers.Push(e.Stop)
	}
	closers.Push(listener.Close)
	go func() {
		for {
			connection, err := listener.Accept()
			if err != nil {
				return // It was closed.
			}
			go func() {
				defer func() { _ = connection.Close() }()
				var w wish
				if json.NewDecoder(connection).Decode(&w) == nil {
					// Who has gone meanwhile needs no answer.
					_ = json.NewEncoder(connection).Encode(clusters[w]())
				}
			}()
		}
	}()
	return socket, closers.Stop, nil
}

// host starts a management cluster once somebody asks for it, with all that Options can ask for.
func (e *Environment) host(out io.Writer, w wish) func() answer {
	return sync.OnceValue(func() answer {
		e.options = Options{Out: out, ControllerManager: true, CoreLean: true, CoreUnlimited: w.CoreUnlimited, CoreFeatureGates: map[string]bool{
			"ClusterTopology": true, "RuntimeSDK": true, "MachineTaintPropagation": true,
		}, Step: func(string) {}}
		if err := e.startManagement(e.ctx, e.options); err != nil {
			return answer{Trouble: err.Error()}
		}
		return answer{Invitation: e.Management.Invite(), CoreLog: e.Core.Process().LogPath()}
	})
}
