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

// Package cri queries a node's container runtime for its Pods and CNI settings. The settings are more reliable than the
// files on disk, because the runtime uses them for the next Pod.
package cri

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	runtimeapi "k8s.io/cri-api/pkg/apis/runtime/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/internal/criconfig"
)

// Config holds the CNI settings that a container runtime reports.
type Config = criconfig.Config

const (
	// podNameLabel is the label in which the kubelet records a sandbox's Pod name.
	podNameLabel = "io.kubernetes.pod.name"
	// maxResponseBytes limits the size of a runtime's response. Typical ones have tens of kilobytes.
	maxResponseBytes = 4 << 20
)

// sockets lists the known runtime sockets, relative to /run. All except CRI-O's are containerd's.
var sockets = []string{
	"containerd/containerd.sock",
	"k3s/containerd/containerd.sock", // RKE2 uses the same path as k3s.
	"k0s/containerd.sock",
	criconfig.CRIOSocket,
	"containerd.sock", // On MicroK8s, the snap's run directory is mounted instead of /run.
}

var errNoCNISettings = errors.New("the container runtime does not report its CNI settings")

// Ask returns the CNI settings of the container runtime that runs the named Pod. It looks for runtime
// sockets under runDir, the mount point of the host's /run. A node can have several runtimes, such as
// Docker's containerd, and only the one that the kubelet uses runs the Pod.
func Ask(ctx context.Context, runDir, pod string) (Config, error) {
	return ask(ctx, runDir, pod, func(client runtimeapi.RuntimeServiceClient, socket string) (Config, error) {
		if socket == filepath.Join(runDir, criconfig.CRIOSocket) {
			return queryCRIO(ctx, socket)
		}
		return queryContainerd(ctx, client)
	})
}

// queryFunc reads a value from the container runtime at socket.
type queryFunc[T any] func(client runtimeapi.RuntimeServiceClient, socket string) (T, error)

// ask runs a query on the container runtime that runs the named Pod.
func ask[T any](ctx context.Context, runDir, pod string, query queryFunc[T]) (none T, _ error) {
	errs := []error{errors.New("cannot query the container runtime that runs the agent's Pod")}
	for _, socket := range sockets {
		path := filepath.Join(runDir, socket)
		if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
			continue
		}
		result, err := queryRuntime(ctx, path, pod, query)
		if err == nil {
			return result, nil
		}
		errs = append(errs, fmt.Errorf("querying %s: %w", path, err))
	}
	return none, errors.Join(errs...)
}

// queryRuntime runs a query on the runtime at socket. It fails if that runtime does not
// run the named Pod.
func queryRuntime[T any](ctx context.Context, socket, pod string, query queryFunc[T]) (none T, _ error) {
	conn, err := grpc.NewClient("passthrough:///localhost",
		grpc.WithContextDialer(func(ctx context.Context, _ string) (net.Conn, error) { return dialUnix(ctx, socket) }),
		grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(maxResponseBytes)))
	if err != nil {
		return none, fmt.Errorf("creating the CRI client: %w", err)
	}
	defer func() { _ = conn.Close() }()
	client := runtimeapi.NewRuntimeServiceClient(conn)
	sandboxes, err := client.ListPodSandbox(ctx, &runtimeapi.ListPodSandboxRequest{
		Filter: &runtimeapi.PodSandboxFilter{LabelSelector: map[string]string{podNameLabel: pod}},
	})
	if err != nil {
		return none, fmt.Errorf("listing Pod sandboxes: %w", err)
	}
	if len(sandboxes.GetItems()) == 0 {
		return none, fmt.Errorf("this container runtime does not run Pod %s/%s", agent.Namespace, pod)
	}
	return query(client, socket)
}

func dialUnix(ctx context.Context, socket string) (net.Conn, error) {
	return (&net.Dialer{}).DialContext(ctx, "unix", socket)
}
