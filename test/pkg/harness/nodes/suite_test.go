//go:build e2e && periodic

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

package nodes_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

var (
	network *nodes.Network
	plane   *controlplane.ControlPlane
	client  *kubernetes.Clientset
	built   []images.Built
	files   []string
)

func TestMain(m *testing.M) {
	code, err := run(m)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		code = 1
	}
	os.Exit(code)
}

func run(m *testing.M) (code int, err error) {
	ctx, cancel := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer cancel()
	work, err := workdir.New("images")
	if err != nil {
		return 1, err
	}
	defer func() { err = errors.Join(err, work.Close()) }()
	if built, err = images.Build(ctx); err != nil {
		return 1, err
	}
	if files, err = images.Write(work.Path(), built); err != nil {
		return 1, err
	}
	if network, err = nodes.NewNetwork(ctx, os.Stderr); err != nil {
		return 1, err
	}
	defer func() { err = errors.Join(err, network.Close()) }()
	plane, err = controlplane.Start(ctx, controlplane.Options{
		Name: "nodes", Address: network.Address(), ControllerManager: true, Scheduler: true,
	})
	if err != nil {
		return 1, err
	}
	defer func() { err = errors.Join(err, plane.Stop()) }()
	if client, err = kubernetes.NewForConfig(plane.Config()); err != nil {
		return 1, err
	}
	// Handle Ctrl-C here, because the tests would otherwise exit without cleaning up.
	defer context.AfterFunc(ctx, func() {
		fmt.Fprintln(os.Stderr, "interrupted", errors.Join(plane.Stop(), network.Close(), work.Close()))
		os.Exit(1)
	})()
	return m.Run(), nil
}

// start starts a node, and deletes it and its Node object after the test.
func start(t *testing.T, name string, changes ...func(*nodes.Options)) *nodes.Node {
	t.Helper()
	options := nodes.Options{
		Name: name, ProviderID: "host://default/" + name,
		Taints:      []corev1.Taint{{Key: "example.com/starting", Effect: corev1.TaintEffectNoSchedule}},
		Labels:      map[string]string{"example.com/pool": "a"},
		Credentials: plane.NodeCredentials, Images: files, SandboxImage: images.Pause,
	}
	for _, change := range changes {
		change(&options)
	}
	n, err := network.Start(t.Context(), options)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if t.Failed() {
			t.Log(n.Log())
		}
		if err := n.Delete(); err != nil {
			t.Error(err)
		}
		if err := n.Delete(); err != nil {
			t.Error("deleting it again:", err)
		}
		if err := client.CoreV1().Nodes().Delete(context.Background(), name, metav1.DeleteOptions{}); err != nil {
			t.Error(err)
		}
	})
	return n
}

func newGomega(t *testing.T) *WithT {
	g := NewWithT(t)
	g.SetDefaultEventuallyTimeout(timeouts.Suite)
	g.SetDefaultEventuallyPollingInterval(100 * time.Millisecond)
	return g
}

// readiness returns the status of a Node's Ready condition, or why it has none.
func readiness(t *testing.T, name string) func() string {
	return func() string {
		node, err := client.CoreV1().Nodes().Get(t.Context(), name, metav1.GetOptions{})
		if err != nil {
			return err.Error()
		}
		for _, condition := range node.Status.Conditions {
			if condition.Type == corev1.NodeReady {
				return string(condition.Status)
			}
		}
		return "no condition"
	}
}

func node(t *testing.T, name string) *corev1.Node {
	t.Helper()
	n, err := client.CoreV1().Nodes().Get(t.Context(), name, metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// createPod creates a Pod that serves HTTP on the node with the same name.
func createPod(t *testing.T, name string) {
	t.Helper()
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Name: name, Namespace: metav1.NamespaceDefault},
		Spec: corev1.PodSpec{
			NodeSelector: map[string]string{corev1.LabelHostname: name},
			Tolerations:  []corev1.Toleration{{Operator: corev1.TolerationOpExists}},
			Containers:   []corev1.Container{{Name: "workload", Image: images.Workload}},
		},
	}
	if _, err := client.CoreV1().Pods(pod.Namespace).Create(t.Context(), pod, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
}

// pod returns a summary of a Pod's status and its restart count.
func pod(t *testing.T, name string) func() string {
	return func() string {
		p, err := client.CoreV1().Pods(metav1.NamespaceDefault).Get(t.Context(), name, metav1.GetOptions{})
		if err != nil {
			return err.Error()
		}
		if len(p.Status.ContainerStatuses) == 0 || !p.Status.ContainerStatuses[0].Ready {
			return string(p.Status.Phase)
		}
		return fmt.Sprintf("ready after %d restarts", p.Status.ContainerStatuses[0].RestartCount)
	}
}

func address(t *testing.T, name string) string {
	t.Helper()
	p, err := client.CoreV1().Pods(metav1.NamespaceDefault).Get(t.Context(), name, metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return p.Status.PodIP
}
