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

// Package addon_test tests AetherAddon on workload clusters with real nodes. The provider accesses them only
// through their kubeconfig Secrets.
package addon_test

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
)

// site is a workload cluster with one node of the same name.
type site struct {
	*environment.Workload
	node *nodes.Node
}

var (
	env                *environment.Environment
	ctx                context.Context
	north, south, west *site
	restart            func(whileStopped ...func())
)

func TestAddon(t *testing.T) { expectations.Run(t, "AetherAddon on real nodes") }

var _ = BeforeSuite(func(setup SpecContext) {
	var begun func() bool
	ctx, begun = expectations.SuiteContext(setup)
	defer begun()
	SetDefaultConsistentlyDuration(3 * time.Second)

	var err error
	env, err = environment.Start(ctx, environment.Options{
		Nodes: true, Images: []string{agent.Name, agent.GuardName}, ControllerManager: true, CoreUnlimited: true, CoreLean: true, Out: GinkgoWriter,
	})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(env.Stop()).To(Succeed()) })
	restart = expectations.StartRestartableManager(env, environment.ManagerOptions{})
	north, south, west = newSite("north"), newSite("south"), newSite("west")
	for _, s := range []*site{north, south, west} {
		Eventually(func() (err error) {
			s.node, err = env.Kubelets.Node(client.ObjectKeyFromObject(s.Cluster))
			return err
		}).Should(Succeed())
		Eventually(s.getNode).Should(Satisfy(util.IsNodeReady))
	}
})

// newSite starts a cluster with a node that registers with Aether's startup taint.
func newSite(name string) *site {
	GinkgoHelper()
	workload, err := env.AddNodeWorkload(ctx, name, controlplane.Options{})
	Expect(err).NotTo(HaveOccurred())
	Expect(env.Client.Create(ctx, environment.ScheduledMachine(name, name, func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.BootstrapSpec.Spec.Raw = []byte(`{"nodeTaints":[{"key":"aether.io/agent-not-ready","effect":"NoSchedule"}]}`)
		sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"backend":"kubelet"}`)
	}))).To(Succeed())
	return &site{Workload: workload}
}

var _ = ReportAfterEach(func(report SpecReport) {
	for _, s := range []*site{north, south, west} {
		if report.Failed() && s != nil && s.node != nil {
			GinkgoWriter.Print(s.node.Log())
		}
	}
})
