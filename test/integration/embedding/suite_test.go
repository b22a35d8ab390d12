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

// Package embedding_test runs the controllers with missing CRDs and permissions, both in programs that were written
// against earlier releases and in the manager.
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
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/integration/embedding/testdata/v011"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/integration/embedding/testdata/v012"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/integration/embedding/testdata/v013"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/integration/embedding/testdata/v014"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/integration/embedding/testdata/v015"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/integration/embedding/testdata/v016"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

const (
	clusterName = "embedding"
	// className is the name of a ClusterClass and of its templates.
	className = "workers"
	// thisTree is the version that selects the checkout instead of a release.
	thisTree = ""
)

var (
	ctx      context.Context
	env      *environment.Environment
	workload *environment.Workload
)

// programs holds the embedding programs by name. Each runs in a copy of the test process, because feature gates and
// metrics are global.
var programs = map[string]func(context.Context, *rest.Config) error{
	"v0.1.1": v011.Run, "v0.1.2": v012.Run, "v0.1.3": v013.Run,
	"v0.1.4": v014.Run, "v0.1.5": v014.Run, // v0.1.5 added nothing to controllers.Options.
	"v0.1.5-single": v015.RunNodeGates, "v0.1.6": v016.Run,
	// These added nothing to the API of the controllers.
	"v0.1.7": v016.Run, "v0.1.8": v016.Run, "v0.1.9": v016.Run, "v0.1.10": v016.Run, "v0.1.11": v016.Run, "v0.1.12": v016.Run,
	"v0.1.13": v016.Run, "v0.1.14": v016.Run, "v0.1.15": v016.Run,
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

func TestEmbedding(t *testing.T) { expectations.Run(t, "Missing CRDs and permissions") }

var _ = BeforeSuite(func() {
	ctx, env = expectations.Start(environment.Options{WithoutRules: true, CoreFeatureGates: map[string]bool{"MachinePool": false, "ClusterTopology": true}})
	Expect(env.AddClass(ctx, className, environment.WithInlineVariables)).Error().NotTo(HaveOccurred())
	var err error
	workload, err = env.AddWorkload(ctx, clusterName, controlplane.Options{})
	Expect(err).NotTo(HaveOccurred())
})

// configOf returns the path of the config directory of a version.
func configOf(version string) string {
	GinkgoHelper()
	root, err := binaries.Repository()
	Expect(err).NotTo(HaveOccurred())
	if version != thisTree {
		root = filepath.Join(GinkgoT().TempDir(), "sources")
		Expect(released.Unpack(ctx, version, root)).To(Succeed())
	}
	return filepath.Join(root, "config")
}

// installCRDs installs the provider's CRDs of a version, and deletes the CRDs that the version lacks.
func installCRDs(version string) {
	GinkgoHelper()
	wanted, err := crds.ReadFiles(filepath.Join(configOf(version), "crd", "bases"))
	Expect(err).NotTo(HaveOccurred())
	for _, crd := range config.CRDs() {
		if !slices.ContainsFunc(wanted, func(w *apiextensionsv1.CustomResourceDefinition) bool { return w.Name == crd.Name }) {
			expectations.DeleteCRD(ctx, env.Client, crd)
		}
	}
	Expect(crds.Install(ctx, env.Management.Config(), wanted...)).To(Succeed())
}

// grant gives a user the manager's ClusterRole of a version and access to the host provider, and returns the user's credentials.
func grant(user, version string) *rest.Config {
	GinkgoHelper()
	text, err := os.ReadFile(filepath.Join(configOf(version), "rbac", "role.yaml"))
	Expect(err).NotTo(HaveOccurred())
	role := &rbacv1.ClusterRole{}
	Expect(yaml.UnmarshalStrict(text, role)).To(Succeed())
	role.Name, role.Rules = user+version, append(role.Rules, environment.HostRole().Rules...)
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
