//go:build periodic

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

package metrics_test

import (
	"context"
	"os"
	"path/filepath"
	"strconv"
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrlmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/cmd/aether-agent/app"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/guard"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
)

var (
	manager   *process.Process
	stopGuard func()
)

// startManager runs the manager as it is installed, with its own RBAC permissions, leader election and authorization for metrics.
func startManager() {
	GinkgoHelper()
	var err error
	manager, err = env.StartManagerProcess(ctx, nil, "--leader-elect", "--leader-elect-namespace="+config.Namespace,
		"--diagnostics-address="+metrics.manager.Address())
	Expect(err).NotTo(HaveOccurred())
}

// startKubeStateMetrics runs kube-state-metrics with the RBAC permissions from docs/monitoring.md.
func startKubeStateMetrics() {
	GinkgoHelper()
	const user = "kube-state-metrics"
	read := []string{"get", "list", "watch"}
	grant(user, rbacv1.Subject{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: user},
		rbacv1.PolicyRule{APIGroups: []string{"apiextensions.k8s.io"}, Resources: []string{"customresourcedefinitions"}, Verbs: read},
		rbacv1.PolicyRule{APIGroups: []string{v1alpha1.GroupVersion.Group}, Resources: []string{
			"scheduledmachines", "scheduledpools", "sharedschedules", "scheduleoverrides", "bookings", "nodegates", "aetheraddons", "aetherinstallations",
		}, Verbs: read})
	path, err := binaries.EnsureKubeStateMetrics(ctx, GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	cfg, err := env.Management.ConfigFor(user)
	Expect(err).NotTo(HaveOccurred())
	kubeconfig, err := env.Management.WriteKubeconfig(user, cfg)
	Expect(err).NotTo(HaveOccurred())
	p, err := process.Start(ctx, process.Spec{Name: user, Path: path, LogDir: folder(user).Path(), Args: []string{
		"--kubeconfig=" + kubeconfig, "--custom-resource-state-only",
		"--custom-resource-state-config-file=" + template("metrics", "kube-state-metrics.yaml"),
		"--host=127.0.0.1", "--port=" + strconv.Itoa(metrics.objects.Number()), "--telemetry-host=127.0.0.1", "--telemetry-port=0",
	}})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(p.Stop)
}

// installAether makes the manager install Aether, and waits until its Pods could start.
func installAether() {
	GinkgoHelper()
	stop, err := environment.SimulateRollouts(ctx, workload.Client, 1)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(stop)
	Expect(env.Client.Create(ctx, &v1alpha1.AetherAddon{
		ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "everywhere"},
	})).To(Succeed())
	Eventually(func() error {
		return workload.Client.Get(ctx, client.ObjectKey{Namespace: agent.Namespace, Name: agent.GuardName}, &appsv1.Deployment{})
	}).Should(Succeed())
}

// startGuard runs a guard as its binary does, but without leader election.
func startGuard() {
	GinkgoHelper()
	mgr, err := ctrl.NewManager(workload.Config(), ctrl.Options{
		Cache: guard.CacheOptions(), Metrics: metricsserver.Options{BindAddress: metrics.guard.Address()},
	})
	Expect(err).NotTo(HaveOccurred())
	r := &guard.Reconciler{Clock: clock.RealClock{}}
	Expect(r.SetupWithManager(ctx, mgr)).To(Succeed())
	Expect(ctrlmetrics.Registry.Register(r)).To(Succeed())
	stop := runInBackground(mgr.Start)
	stopGuard = func() {
		stop()
		ctrlmetrics.Registry.Unregister(r)
	}
}

// served is the name of the Node that runs the agent.
const served = "served"

var node struct {
	conflist, socket string
	pod              *corev1.Pod
}

const (
	unchained = `{"cniVersion":"1.0.0","name":"n","plugins":[{"type":"bridge"}]}`
	chained   = `{"cniVersion":"1.0.0","name":"n","plugins":[{"type":"bridge"},{"type":"` + agent.PluginType + `"}]}`
)

// startAgent runs an agent on a Node that the kubelet registered with the startup taint. Its
// Pod is not Ready yet.
func startAgent() {
	GinkgoHelper()
	dir := folder("agent")
	conflists := dir.Path("net.d")
	Expect(os.Mkdir(conflists, 0o755)).To(Succeed())
	node.conflist, node.socket = filepath.Join(conflists, "10-n.conflist"), filepath.Join(workdir.ForSockets(GinkgoT()), "cni.sock")
	configure(chained)

	addNode(served, corev1.Taint{Key: gate.TaintKey, Effect: gate.TaintEffect})
	node.pod = expectations.AgentPod(ctx, workload.Client, served)

	runInBackground((&app.Agent{
		Config: workload.Config(), Node: served, Pod: node.pod.Name, Reassert: true,
		Socket: node.socket, Record: dir.Path("run", "attachments"), Conflists: conflists,
		HealthAddress: "127.0.0.1:0", MetricsAddress: metrics.agent.Address(), Log: GinkgoLogr,
	}).Run)
}

// addNode creates a Node that registers with a taint.
func addNode(name string, taint corev1.Taint) {
	GinkgoHelper()
	node := expectations.NewNode(name)
	node.Spec.Taints = []corev1.Taint{taint}
	Expect(workload.Client.Create(ctx, node)).To(Succeed())
}

// runInBackground runs a component in this process until it is stopped or the suite ends.
func runInBackground(run func(context.Context) error) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() { ended <- run(ctx) }()
	stop = sync.OnceFunc(func() {
		cancel()
		Expect(<-ended).To(Succeed())
	})
	DeferCleanup(stop)
	return stop
}

// grant gives a subject RBAC permissions in the management cluster.
func grant(name string, to rbacv1.Subject, rules ...rbacv1.PolicyRule) {
	GinkgoHelper()
	meta := metav1.ObjectMeta{Name: name}
	Expect(env.Client.Create(ctx, &rbacv1.ClusterRole{ObjectMeta: meta, Rules: rules})).To(Succeed())
	Expect(env.Client.Create(ctx, &rbacv1.ClusterRoleBinding{
		ObjectMeta: meta, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: name}, Subjects: []rbacv1.Subject{to},
	})).To(Succeed())
}

func folder(name string) *workdir.Dir {
	GinkgoHelper()
	dir, err := workdir.New(name)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(dir.Close)
	return dir
}

// template returns a path below the repository's templates directory.
func template(elements ...string) string {
	GinkgoHelper()
	root, err := binaries.Repository()
	Expect(err).NotTo(HaveOccurred())
	return filepath.Join(append([]string{root, "templates"}, elements...)...)
}
