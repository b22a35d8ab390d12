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

package runtimeextension_test

import (
	"context"
	"fmt"
	"net"
	"net/http/httptest"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/exp/extension"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
)

// installed holds the port and certificates of the extension for a manager that runs as a separate process, like an installed one.
var installed extension.Options

// startServiceProxy starts a proxy that routes requests for the extension's Service to the manager.
func startServiceProxy() (url string) {
	GinkgoHelper()
	var err error
	var release func() error
	installed, release, err = environment.ExtensionOptions()
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(release)
	proxy := httptest.NewServer(controlplane.Tunnel(func(ctx context.Context, network, address string) (net.Conn, error) {
		if address != environment.ExtensionHost+":443" {
			return nil, fmt.Errorf("there is no %s", address)
		}
		return (&net.Dialer{}).DialContext(ctx, network, strings.TrimPrefix(installed.ClientConfig.URL, "https://"))
	}))
	DeferCleanup(proxy.Close)
	return proxy.URL
}

var _ = Describe("The managers of Cluster API and this provider", func() {
	It("recover within a minute when both restart at the same time", expectations.Periodic, func() {
		before := expectations.Get(ctx, env.Client, registered())(Default).Generation
		start := func() *process.Process {
			GinkgoHelper()
			p, err := env.StartManagerProcess(ctx, nil, "--feature-gates=RuntimeExtension=true",
				fmt.Sprintf("--webhook-port=%d", installed.Port), "--webhook-cert-dir="+installed.CertDir,
				"--leader-elect", "--leader-elect-namespace="+config.Namespace,
				"--leader-elect-lease-duration=5s", "--leader-elect-renew-deadline=4s", "--leader-elect-retry-period=1s")
			Expect(err).NotTo(HaveOccurred())
			return p
		}
		restart(func() {
			ours := start()
			defer func() { Expect(ours.Kill()).To(Succeed()) }()
			discovered(before)
			c := add("together", environment.Workers("office", 1))
			for round := range 10 {
				Expect(ours.Kill()).To(Succeed())
				Expect(env.Core.Process().Kill()).To(Succeed())
				Expect(env.Core.Restart(ctx)).To(Succeed())
				ours = start()

				machines, taint := round+2, fmt.Sprintf("round=%d:NoSchedule", round)
				Eventually(func(g Gomega) {
					g.Expect(environment.Edit(ctx, env.Client, c, func(c *clusterv1.Cluster) {
						declared(taint)(&c.Spec.Topology)
						expectations.Pool("office", func(pool *clusterv1.MachineDeploymentTopology) { pool.Replicas = ptr.To(int32(machines)) })(&c.Spec.Topology)
					})).To(Succeed())
					tainted(c, "office", machines, taint)(g)
				}).WithPolling(200*time.Millisecond).Should(Succeed(), "round %d", round+1)
			}
			before = expectations.Get(ctx, env.Client, registered())(Default).Generation
		})
		discovered(before)
	})
})
