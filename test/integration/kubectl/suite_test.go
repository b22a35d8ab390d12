//go:build integration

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

// Package kubectl_test runs the `kubectl 5spot` plugin against real management and workload clusters.
package kubectl_test

import (
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/feature"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations/terminal"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

// cluster is the Cluster that most ScheduledMachines here belong to.
const cluster = "my-cluster"

var (
	env      *environment.Environment
	workload *environment.Workload
	ctx      context.Context
	// programs is the directory with kubectl and the plugin. The others are the kubeconfigs of the two clusters.
	programs, management, workloadKubeconfig string
)

func TestKubectl(t *testing.T) { expectations.Run(t, "kubectl 5spot") }

var _ = BeforeSuite(func() {
	Expect(feature.MutableGates.SetFromMap(map[string]bool{string(feature.ScheduledPools): true})).To(Succeed())
	ctx, env = expectations.Start(environment.Options{
		Shared: true, ControllerManager: true, CoreFeatureGates: map[string]bool{"ClusterTopology": true, "MachineTaintPropagation": true},
	})
	programs = GinkgoT().TempDir()
	bin, err := binaries.Ensure(ctx, GinkgoWriter, binaries.Kubectl, binaries.Plugin)
	Expect(err).NotTo(HaveOccurred())
	for _, program := range []binaries.Name{binaries.Kubectl, binaries.Plugin} {
		Expect(os.Symlink(bin.Path(program), filepath.Join(programs, string(program)))).To(Succeed())
	}

	class, err := env.AddClass(ctx, "class", environment.WithInlineVariables)
	Expect(err).NotTo(HaveOccurred())
	workload, err = env.AddTopologyWorkload(ctx, cluster, class.Name, controlplane.Options{
		Audit: true,
		// Without kube-controller-manager, nothing would remove the taint that this admission plugin adds to new Nodes.
		ExtraArgs: []string{"--disable-admission-plugins=TaintNodesByCondition"},
	})
	Expect(err).NotTo(HaveOccurred())
	expectations.StartManager(env, environment.ManagerOptions{})
	management = logIn("person", env.Management.Config())
	workloadKubeconfig, err = workload.WriteKubeconfig("person", workload.Config())
	Expect(err).NotTo(HaveOccurred())
})

// logIn writes a kubeconfig whose default namespace is the suite's.
func logIn(user string, cfg *rest.Config) (kubeconfig string) {
	GinkgoHelper()
	kubeconfig, err := env.Management.WriteKubeconfig(user, cfg)
	Expect(err).NotTo(HaveOccurred())
	out, err := kubectl(kubeconfig, "config", "set-context", "--current", "--namespace="+environment.Namespace)
	Expect(err).NotTo(HaveOccurred(), out)
	return kubeconfig
}

// kubectl runs kubectl with a kubeconfig, and returns its combined output.
func kubectl(kubeconfig string, args ...string) (string, error) {
	return run(exec.CommandContext(ctx, filepath.Join(programs, "kubectl"), args...), kubeconfig)
}

// run runs a command with kubectl on the PATH. In the output, it replaces the suite's namespace with "default".
func run(cmd *exec.Cmd, kubeconfig string) (string, error) {
	cmd.Env = append(os.Environ(), "PATH="+programs+":"+os.Getenv("PATH"), "KUBECONFIG="+kubeconfig, "WORKLOAD="+workloadKubeconfig)
	out, err := cmd.CombinedOutput()
	GinkgoWriter.Printf("$ %s\n%s\n", strings.Join(cmd.Args, " "), out)
	return strings.ReplaceAll(terminal.WithoutProgress(out), environment.Namespace, "default"), err
}

// enter runs a documented command in a directory, and expects its output to match the pattern.
func enter(command, folder, kubeconfig, pattern string) {
	GinkgoHelper()
	expectations.ExpectCommandOutput(command, pattern, func() (string, error) {
		shell := exec.CommandContext(ctx, "bash", "-c", command)
		shell.Dir = folder
		return run(shell, kubeconfig)
	})
}

// mustKubectl runs kubectl as an administrator, expects it to succeed, and returns its output.
func mustKubectl(args ...string) string {
	GinkgoHelper()
	out, err := kubectl(management, args...)
	Expect(err).NotTo(HaveOccurred(), out)
	return out
}

// cells returns the cells of the table row that has the name in its first or second column.
func cells(table, name string) []string {
	for line := range strings.Lines(table) {
		if row := regexp.MustCompile(` {2,}`).Split(strings.TrimSpace(line), -1); len(row) > 1 && slices.Contains(row[:2], name) {
			return row
		}
	}
	return nil
}

// create creates a ScheduledMachine, and waits for a condition in the form Status/Reason. Both it and its Machine are deleted before the next spec.
func create(in, name, conditionType, is string, changes ...func(*v1alpha1.ScheduledMachine)) *v1alpha1.ScheduledMachine {
	GinkgoHelper()
	sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine(in, name, changes...))
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, sm) })
	eventually(sm, conditionType, is)
	return sm
}

func eventually(sm *v1alpha1.ScheduledMachine, conditionType, is string) {
	GinkgoHelper()
	Eventually(expectations.Condition(ctx, env.Client, sm, conditionType)).Should(Equal(is))
}

// save writes an object to a file, and returns the file's path.
func save(o client.Object) string {
	GinkgoHelper()
	kind, err := env.Client.GroupVersionKindFor(o)
	Expect(err).NotTo(HaveOccurred())
	o.GetObjectKind().SetGroupVersionKind(kind)
	data, err := json.Marshal(o)
	Expect(err).NotTo(HaveOccurred())
	file := filepath.Join(GinkgoT().TempDir(), "manifest.json")
	Expect(os.WriteFile(file, data, 0o600)).To(Succeed())
	return file
}

// taint sets taints on a Node, as `kubectl taint --overwrite` does.
func taint(node string, texts ...string) {
	GinkgoHelper()
	expectations.Edit(ctx, workload.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: node}}, func(n *corev1.Node) {
		for _, text := range texts {
			taint := environment.ParseTaint(text)
			n.Spec.Taints = append(slices.DeleteFunc(n.Spec.Taints, func(t corev1.Taint) bool { return t.MatchTaint(&taint) }), taint)
		}
	})
}
