//go:build extended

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

// Package embedding_test runs programs that embed the controllers, and the manager with missing CRDs and permissions.
package embedding_test

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/integration/embedding/testdata/program"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
)

const (
	clusterName = "embedding"
	// className is the name of a ClusterClass and of its templates.
	className = "workers"
)

var (
	ctx      context.Context
	env      *environment.Environment
	workload *environment.Workload
)

// programs holds the embedding programs by name. Each runs in a copy of the test process, because feature gates and
// metrics are global.
var programs = map[string]func(context.Context, *rest.Config) error{
	"embedded":   program.Run,
	"own-reader": runWithOwnReader,
}

func TestMain(m *testing.M) {
	name, isProgram := strings.CutPrefix(os.Args[len(os.Args)-1], "--program=")
	if !isProgram {
		os.Exit(m.Run())
	}
	ctrl.SetLogger(klog.Background())
	cfg, err := clientcmd.BuildConfigFromFlags("", os.Args[slices.Index(os.Args, "--kubeconfig")+1])
	if err == nil {
		cfg.QPS = -1
		err = programs[name](ctrl.SetupSignalHandler(), cfg)
	}
	if err != nil {
		klog.Exit(err)
	}
}

func TestEmbedding(t *testing.T) { expectations.Run(t, "Embedding, and missing CRDs and permissions") }

var _ = BeforeSuite(func() {
	ctx, env = expectations.Start(environment.Options{CoreFeatureGates: map[string]bool{"MachinePool": false, "ClusterTopology": true}})
	Expect(env.AddClass(ctx, className, environment.WithInlineVariables)).Error().NotTo(HaveOccurred())
	var err error
	workload, err = env.AddWorkload(ctx, clusterName, controlplane.Options{})
	Expect(err).NotTo(HaveOccurred())
})

// grant gives a user the manager's ClusterRole except for some resources, and access to the host provider. It returns
// the user's credentials.
func grant(user string, except ...string) *rest.Config {
	GinkgoHelper()
	root, err := binaries.Repository()
	Expect(err).NotTo(HaveOccurred())
	text, err := os.ReadFile(filepath.Join(root, "config", "rbac", "role.yaml"))
	Expect(err).NotTo(HaveOccurred())
	shipped := &rbacv1.ClusterRole{}
	Expect(yaml.UnmarshalStrict(text, shipped)).To(Succeed())

	role := &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{GenerateName: user + "-"}, Rules: environment.HostRole().Rules}
	for _, rule := range shipped.Rules {
		rule.Resources = slices.DeleteFunc(rule.Resources, func(resource string) bool { return slices.Contains(except, resource) })
		if len(rule.Resources) > 0 {
			role.Rules = append(role.Rules, rule)
		}
	}

	Expect(env.Client.Create(ctx, role)).To(Succeed())
	Expect(env.Client.Create(ctx, &rbacv1.ClusterRoleBinding{
		ObjectMeta: metav1.ObjectMeta{Name: role.Name},
		RoleRef:    rbacv1.RoleRef{Kind: "ClusterRole", Name: role.Name},
		Subjects:   []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: user}},
	})).To(Succeed())
	cfg, err := env.Management.ConfigFor(user)
	Expect(err).NotTo(HaveOccurred())
	return cfg
}

// untilSpecEnds stops a process after the spec, and prints its log if the spec failed.
func untilSpecEnds(p *process.Process, err error) *process.Process {
	GinkgoHelper()
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() error {
		if CurrentSpecReport().Failed() {
			GinkgoWriter.Println(p.LogTail())
		}
		return p.Stop()
	})
	return p
}

// expectTaintedMachine creates a ScheduledMachine, and waits until its Node is tainted.
func expectTaintedMachine(name string, changes ...func(*v1alpha1.ScheduledMachine)) *v1alpha1.ScheduledMachine {
	GinkgoHelper()
	const taint = "workload=batch:NoSchedule"
	sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine(clusterName, name, environment.Taints(taint)), changes...)
	Eventually(expectations.NodeTaints(ctx, workload.Client, name)).Should(ConsistOf(taint))
	Eventually(ready(sm)).Should(Equal("True/Ready"))
	return sm
}

func ready[T expectations.Conditioned](o T) func(Gomega) string {
	return expectations.Condition(ctx, env.Client, o, v1alpha1.ReadyCondition)
}
