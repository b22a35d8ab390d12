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

// Package pools_test kills the manager after each write to a pool, its Machines and their Nodes. It is separate from
// the parent suite, which runs Cluster API in a faster mode that does not support MachineSets.
package pools_test

import (
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

func TestPoolCrashes(t *testing.T) { expectations.Run(t, "Crash recovery of pools") }

// crasher runs one manager after another, and lets each make only one write. Status and Events do not count.
type crasher struct {
	start   func() (*process.Process, error)
	manager *process.Process
	// writing is true once the current manager has sent its write, and written once the write has an answer.
	writing, written atomic.Bool
	// resources holds the resources whose write was followed by a crash.
	resources sync.Map
}

// intercept drops the answer to a manager's write, and all of its later writes.
func (c *crasher) intercept(proxy *fault.Proxy) {
	counts := func(r *http.Request) bool {
		d := fault.Describe(r)
		return d.Write() && d.Subresource == "" && slices.Contains([]string{"machinedeployments", "machines", "nodes"}, d.Resource) &&
			strings.Contains(r.UserAgent(), "cluster-api-addon-provider-5spot-manager")
	}
	proxy.OnRequest(func(r *http.Request) fault.Action {
		if counts(r) && c.writing.Swap(true) {
			return fault.Drop
		}
		return fault.Pass
	})
	proxy.OnResponse(func(r *http.Request, _ int) fault.Action {
		if !counts(r) {
			return fault.Pass
		}
		c.resources.Store(fault.Describe(r).Resource, true)
		c.written.Store(true)
		return fault.Drop
	})
}

// runUntil replaces each manager that has made its write, until check passes.
func (c *crasher) runUntil(check func(Gomega)) {
	GinkgoHelper()
	Eventually(func(g Gomega) {
		if c.written.Swap(false) {
			Expect(c.manager.Kill()).To(Succeed())
			c.manager = nil
		}
		if c.manager == nil {
			c.writing.Store(false)
			var err error
			c.manager, err = c.start()
			Expect(err).NotTo(HaveOccurred())
		}
		check(g)
	}).Should(Succeed())
}

var _ = It("A pool keeps its busy Machine and its saved size if the manager is killed after every write", func() {
	const name = "crashing"
	ctx, env := expectations.Start(environment.Options{Shared: true})
	workload, toWorkload := expectations.AddProxiedWorkload(ctx, env, name, controlplane.Options{ExtraArgs: []string{"--disable-admission-plugins=ServiceAccount"}})
	toManagement := expectations.ManagerProxy(env)
	c := &crasher{start: func() (*process.Process, error) {
		return env.StartManagerProcess(ctx, toManagement.Config(), environment.ShortSettlingFlag())
	}}
	c.intercept(toManagement)
	c.intercept(toWorkload)

	Expect(env.AddMachineTemplates(ctx, name, infrav1.HostMachineSpec{})).To(Succeed())
	md := environment.MachineDeployment(name, name, name, 2)
	md.Annotations = expectations.AutoscalerBounds(1, 5)
	original := expectations.WaitForMachines(ctx, env.Client, expectations.Create(ctx, env.Client, md), 2)
	busy := slices.Sorted(maps.Keys(original))[0] // Cluster API would delete the first Machine by name.
	pod := expectations.Create(ctx, workload.Client, expectations.NewPod("job", busy))
	expectPool := func(size string, machines ...OmegaMatcher) {
		GinkgoHelper()
		c.runUntil(func(g Gomega) {
			g.Expect(expectations.PoolSize(ctx, env.Client, md)(g)).To(Equal(size))
			g.Expect(expectations.MachineUIDs(ctx, env.Client, md)(g)).To(And(machines...))
		})
	}

	By("hibernating, which removes the idle Machine and waits for the busy one")
	sp := expectations.Create(ctx, env.Client, environment.ScheduledPool(name, name), func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Schedule, sp.Spec.Inside, sp.Spec.ShutdownWhenIdle, sp.Spec.GracefulShutdownTimeout = environment.NeverOpen(), nil, true, "1h"
	})
	expectPool("1 in 1-1", HaveLen(1), ContainElement(original[busy]))

	By("waking during the grace period")
	expectations.Edit(ctx, env.Client, sp, func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule = environment.AlwaysOpen() })
	c.runUntil(func(g Gomega) { g.Expect(expectations.NodeTaints(ctx, workload.Client, busy)(g)).To(BeEmpty()) })
	expectPool("2 in 1-5", HaveLen(2), ContainElement(original[busy]))

	By("hibernating at the end of a grace period")
	expectations.Delete(ctx, workload.Client, pod, client.GracePeriodSeconds(0))
	expectations.Edit(ctx, env.Client, sp, func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Schedule, sp.Spec.ShutdownWhenIdle, sp.Spec.GracefulShutdownTimeout = environment.NeverOpen(), false, "2s"
	})
	expectPool("0 in 0-0", BeEmpty())

	By("deleting the ScheduledPool")
	Expect(env.Client.Delete(ctx, sp)).To(Succeed())
	expectPool("2 in 1-5", HaveLen(2))

	creations := expectations.Writes(env.Management, func(e controlplane.AuditEvent) bool { return e.Code == http.StatusCreated },
		"machines", client.ObjectKey{Namespace: md.Namespace})
	Expect(creations).To(HaveLen(2+1+2), "Machines are created only at the start and when the pool wakes")
	Expect(maps.Collect(c.resources.Range)).To(And(HaveKey("machinedeployments"), HaveKey("machines"), HaveKey("nodes")))
})
