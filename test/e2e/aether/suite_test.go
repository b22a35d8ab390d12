//go:build e2e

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

// Package aether_test tests Aether's unmodified manifests on real nodes. The kubelet, containerd and flannel have
// no Aether-specific configuration. One node runs Debian's containerd and the other runs containerd 2.
package aether_test

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/e2e/aether/cluster"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
)

var (
	ctx    context.Context
	aether *cluster.Cluster
	// one and two are the nodes.
	one, two *nodes.Node
)

func TestAether(t *testing.T) { expectations.Run(t, "Aether on real nodes") }

var _ = BeforeSuite(func(setup SpecContext) {
	var begun func() bool
	ctx, begun = expectations.SuiteContext(setup)
	defer begun()
	SetDefaultConsistentlyDuration(2 * time.Second)

	var err error
	aether, err = cluster.StartWithFlannel(ctx, controlplane.Options{Name: "aether", Kubeadm: true, Out: GinkgoWriter})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(aether.Stop)
	watchNodes()
	one, err = aether.AddNode(ctx, "one")
	Expect(err).NotTo(HaveOccurred())
	two, err = aether.AddNode(ctx, "two", withContainerd2)
	Expect(err).NotTo(HaveOccurred())
})

// withContainerd2 is an option for AddNode that replaces Debian's containerd.
func withContainerd2(o *nodes.Options) {
	runtimes, err := binaries.EnsureRuntimes(ctx, GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	o.Runtime = runtimes
	// The plugins that come with containerd 2 support CNI 1.1, unlike Debian's.
	o.Containerd = "[plugins.\"io.containerd.grpc.v1.cri\".cni]\nbin_dirs = [\"/run/runtime\", \"/opt/cni/bin\"]\n"
}

var _ = ReportAfterEach(func(report SpecReport) {
	if report.Failed() && two != nil {
		GinkgoWriter.Print(one.Log(), two.Log())
	}
})
