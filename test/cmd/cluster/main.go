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

// Command cluster runs a Kubernetes cluster with real nodes on this host until it is interrupted. Start it
// with `make cluster`.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"al.essio.dev/pkg/shellescape"
	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/stops"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
)

func main() {
	// Use a separate flag set, because controller-runtime adds its own --kubeconfig to the global one.
	flags := flag.NewFlagSet("cluster", flag.ExitOnError)
	n := flags.Int("nodes", 2, "Number of nodes, from 1 to 20")
	file := flags.String("kubeconfig", "bin/kubeconfig", "Path to write the admin kubeconfig to. If another cluster is using it, a suffix such as -2 is added")
	asManagement := flags.Bool("management", false, "Start a single-node management cluster in which clusterctl can install this provider")
	_ = flags.Parse(os.Args[1:]) // Parse exits on error.
	if *n < 1 || *n > 20 {
		fmt.Fprintln(os.Stderr, "cluster: --nodes must be between 1 and 20")
		os.Exit(2)
	}
	// Discard library logs. controller-runtime prints a warning if no logger is set.
	ctrl.SetLogger(logr.Discard())
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	// Survive SIGPIPE so that cleanup runs. A reader of the output, such as tee, can exit first on Ctrl-C.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE)
	start := func(ctx context.Context, network *nodes.Network, failed func(error)) (*cluster, error) {
		return startPlain(ctx, network, *n, failed)
	}
	if *asManagement {
		start = startManagement
	}
	err := run(ctx, start, *file)
	interrupted := ctx.Err() != nil
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "cluster:", err)
	}
	if err != nil && !interrupted {
		os.Exit(1)
	}
}

// cluster is a running cluster.
type cluster struct {
	plane *controlplane.ControlPlane
	nodes int
	// nextSteps holds the instructions to print once the cluster is ready.
	nextSteps string
	stop      func() error
}

func run(ctx context.Context, start func(context.Context, *nodes.Network, func(error)) (*cluster, error), file string) (err error) {
	began := time.Now()
	locked, err := lockKubeconfig(file)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, locked.remove()) }()
	network, err := nodes.NewNetwork(ctx, os.Stdout)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, network.Close()) }()
	bin, err := binaries.Ensure(ctx, os.Stdout, binaries.Kubectl, binaries.Clusterctl)
	if err != nil {
		return err
	}
	failed := make(chan error, 20)
	c, err := start(ctx, network, func(err error) { failed <- err })
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.stop()) }()
	if err := waitForReadyNodes(ctx, c.plane, c.nodes, failed); err != nil {
		return err
	}
	admin, err := c.plane.Kubeconfig(c.plane.Config())
	if err != nil {
		return err
	}
	if err := locked.write(admin); err != nil {
		return err
	}

	export := exportCommand(locked.Name(), bin.Path(binaries.Kubectl), bin.Path(binaries.Clusterctl))
	fmt.Printf(`The cluster is ready after %.0f seconds (nodes: %d). Run in another terminal:

  %s
%s
Press Ctrl-C to stop and delete the cluster.
`, time.Since(began).Seconds(), c.nodes, export, c.nextSteps)
	select {
	case <-ctx.Done():
		fmt.Println("\nstopping the cluster")
		return nil
	case err := <-failed:
		return fmt.Errorf("a node failed: %w", err)
	}
}

// exportCommand returns a shell command that selects a kubeconfig and adds programs to the PATH. Their directories
// differ if only some of them come from conda-forge or from KUBEBUILDER_ASSETS.
func exportCommand(kubeconfig string, programs ...string) string {
	var directories []string
	for _, program := range programs {
		directories = append(directories, filepath.Dir(program))
	}

	path := strings.Join(slices.Compact(directories), ":")
	return fmt.Sprintf(`export KUBECONFIG=%s PATH=%s:"$PATH"`, shellescape.Quote(kubeconfig), shellescape.Quote(path))
}

// startPlain starts a general-purpose cluster with n nodes.
func startPlain(ctx context.Context, network *nodes.Network, n int, failed func(error)) (_ *cluster, err error) {
	work, err := workdir.New("images")
	if err != nil {
		return nil, err
	}
	var started stops.Stack
	started.Push(work.Close)
	defer func() {
		if err != nil {
			err = errors.Join(err, started.Stop())
		}
	}()
	fmt.Println("building the pause, workload and Aether images")
	built, err := images.Build(ctx, agent.Name, agent.GuardName)
	if err != nil {
		return nil, err
	}
	files, err := images.Write(work.Path(), built)
	if err != nil {
		return nil, err
	}
	fmt.Println("starting the control plane")
	plane, err := controlplane.Start(ctx, controlplane.Options{
		Name: "cluster", Address: network.Address(), ControllerManager: true, Scheduler: true, Out: os.Stdout,
	})
	if err != nil {
		return nil, err
	}
	started.Push(plane.Stop)
	for i := range n {
		name := fmt.Sprintf("node-%d", i+1)
		fmt.Println("starting", name)
		if _, err := network.Start(ctx, nodes.Options{
			Name: name, ProviderID: "host://default/" + name, Credentials: plane.NodeCredentials,
			Images: files, SandboxImage: images.Pause, OnUnexpectedExit: failed,
		}); err != nil {
			return nil, err
		}
	}
	return &cluster{plane: plane, nodes: n, stop: started.Stop, nextSteps: fmt.Sprintf("  kubectl get nodes\n  kubectl run workload --image=%s\n", images.Workload)}, nil
}

// waitForReadyNodes waits until n Nodes are Ready.
func waitForReadyNodes(ctx context.Context, plane *controlplane.ControlPlane, n int, failed <-chan error) error {
	c, err := kubernetes.NewForConfig(plane.Config())
	if err != nil {
		return err
	}
	return wait.PollUntilContextTimeout(ctx, 200*time.Millisecond, 2*time.Minute, true, func(ctx context.Context) (bool, error) {
		select {
		case err := <-failed:
			return false, fmt.Errorf("a node failed: %w", err)
		default:
		}
		list, err := c.CoreV1().Nodes().List(ctx, metav1.ListOptions{})
		if err != nil {
			return false, err
		}
		ready := 0
		for _, node := range list.Items {
			for _, condition := range node.Status.Conditions {
				if condition.Type == corev1.NodeReady && condition.Status == corev1.ConditionTrue {
					ready++
				}
			}
		}
		return ready == n, nil
	})
}
