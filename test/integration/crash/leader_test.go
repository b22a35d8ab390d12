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

package crash_test

import (
	"fmt"
	"net/http"
	"path"
	"sync"
	"syscall"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
)

const (
	lease = 5 * time.Second
	retry = time.Second
)

// candidate is a manager with leader election. It has its own proxy, which identifies its requests.
type candidate struct {
	*process.Process
	proxy *fault.Proxy
	// health is the address of its probes.
	health string

	mu sync.Mutex
	// writes holds its successful writes, except to Events and the lease.
	writes []string
	// tries counts its reads of the lease.
	tries int
}

func newCandidate() *candidate {
	GinkgoHelper()
	port, err := ports.Reserve()
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(ports.Release(port)).To(Succeed()) })
	c := &candidate{proxy: expectations.ManagerProxy(env), health: port.Address()}
	c.proxy.OnResponse(func(r *http.Request, code int) fault.Action {
		d := fault.Describe(r)
		c.mu.Lock()
		defer c.mu.Unlock()
		switch {
		case d.Resource == "leases":
			c.tries++
		case d.Write() && d.Resource != "events" && code < http.StatusMultipleChoices:
			c.writes = append(c.writes, fmt.Sprintf("%s %s %s", d.Verb, path.Join(d.Resource, d.Subresource), nameOf(r)))
		}
		return fault.Pass
	})
	c.Process = startManager(c.proxy, "--leader-elect", "--leader-elect-namespace="+config.Namespace, "--health-addr="+c.health,
		"--leader-elect-lease-duration="+lease.String(), "--leader-elect-renew-deadline=4s", "--leader-elect-retry-period="+retry.String())
	return c
}

// answers returns the HTTP status of a probe.
func (c *candidate) answers(path string) int {
	GinkgoHelper()
	response, err := http.Get("http://" + c.health + path)
	Expect(err).NotTo(HaveOccurred())
	Expect(response.Body.Close()).To(Succeed())
	return response.StatusCode
}

func (c *candidate) written() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return append([]string(nil), c.writes...)
}

func (c *candidate) tried() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.tries
}

func leaderLease() *coordinationv1.Lease {
	return &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: config.Namespace, Name: "controller-leader-election-caap5spot"}}
}

// leader returns the holder of the lease.
func leader() string {
	l := leaderLease()
	err := env.Client.Get(ctx, client.ObjectKeyFromObject(l), l)
	if client.IgnoreNotFound(err) != nil {
		return err.Error()
	}
	return ptr.Deref(l.Spec.HolderIdentity, "")
}

// handOver waits for a leader other than from. It returns that leader and the elapsed time.
func handOver(from string, since time.Time) (to string, took time.Duration) {
	GinkgoHelper()
	Eventually(leader).WithPolling(20 * time.Millisecond).ShouldNot(Or(BeEmpty(), Equal(from)))
	return leader(), time.Since(since)
}

// lead starts two managers. The first becomes the leader, and leading is its identity.
func lead() (leading string, first, second *candidate) {
	GinkgoHelper()
	first = newCandidate()
	leading, _ = handOver("", time.Now())
	second = newCandidate()
	Eventually(second.tried).Should(BeNumerically(">", 2))
	return leading, first, second
}

func led(name string) *v1alpha1.ScheduledMachine {
	return environment.ScheduledMachine(clusterName, name, environment.Taints("workload=batch:NoSchedule"))
}

var _ = Describe("Two managers with leader election", expectations.Periodic, func() {
	It("reconcile one at a time, and release the lease on a graceful shutdown", func() {
		leading, first, second := lead()
		for _, c := range []*candidate{first, second} {
			Expect(c.answers("/healthz")).To(Equal(http.StatusOK))
			Expect(c.answers("/readyz")).To(Equal(http.StatusOK), "a standby must be ready too, or a rolling update hangs")
		}
		sm := led("led-by-one")
		create(sm)
		Eventually(isActive(sm)).Should(BeTrue(), func() string { return describe(sm) })
		expectMade(sm, 1)
		taintedOnce(sm, 1)
		Expect(first.written()).To(ContainElement("create machines led-by-one"))
		Expect(second.written()).To(BeEmpty())
		Expect(first.Stop()).To(Succeed())
		Expect(leader()).NotTo(Equal(leading))
	})

	It("create no duplicates if the leader is killed or loses its lease", func() {
		leading, first, second := lead()
		one := led("led-before")
		create(one)
		Eventually(isActive(one)).Should(BeTrue(), func() string { return describe(one) })

		By("killing the leader during a creation, which the other manager finishes after the lease has expired")
		two := led("led-by-two")
		killed := make(chan time.Time, 1)
		remove := first.proxy.OnResponse(func(r *http.Request, _ int) fault.Action {
			if d := fault.Describe(r); d.Verb == "create" && d.Resource == "hostmachines" {
				Expect(first.Kill()).To(Succeed())
				killed <- time.Now()
				return fault.Drop
			}
			return fault.Pass
		})
		DeferCleanup(remove)
		create(two)
		var at time.Time
		Eventually(killed).Should(Receive(&at))
		leading, took := handOver(leading, at)
		AddReportEntry("hand-over after SIGKILL", took)
		Expect(expectations.Get(ctx, env.Client, leaderLease())(Default).Spec.LeaseDurationSeconds).To(HaveValue(BeEquivalentTo(lease / time.Second)))
		Eventually(isActive(two)).Should(BeTrue(), func() string { return describe(two) })
		AddReportEntry("Active after SIGKILL of the leader", time.Since(at))
		for _, sm := range []*v1alpha1.ScheduledMachine{one, two} {
			Expect(get(sm)).To(BeTrue())
			expectMade(sm, 1)
			expectTainted(sm)
			expectNoError(sm)
			taintedOnce(sm, 1)
		}
		expectNoOrphans()
		Expect(second.written()).To(ContainElement("create machines led-by-two"))
		Expect(second.written()).NotTo(ContainElement("create hostmachines led-by-two"))

		By("checking that a change after the handover is applied once")
		edit(one, environment.Taints("workload=batch:NoSchedule", "added=later:NoExecute"))
		Eventually(isActive(one)).Should(BeTrue(), func() string { return describe(one) })
		expectTainted(one)
		taintedOnce(one, 2)
		taintedOnce(two, 1)

		By("resuming a leader whose lease has expired, which writes at most a status and exits")
		third := newCandidate()
		Eventually(third.tried).Should(BeNumerically(">", 2))
		Expect(second.Signal(syscall.SIGSTOP)).To(Succeed())
		DeferCleanup(func() { _ = second.Signal(syscall.SIGCONT) })
		three := led("led-by-three")
		create(three)
		_, took = handOver(leading, time.Now())
		AddReportEntry("hand-over after SIGSTOP", took)
		Eventually(isActive(three)).Should(BeTrue(), func() string { return describe(three) })
		Expect(second.Signal(syscall.SIGCONT)).To(Succeed())
		Eventually(second.Done()).Should(BeClosed(), "a manager that lost its lease should have exited")
		Expect(second.written()).NotTo(ContainElement(And(HaveSuffix("led-by-three"), Not(MatchRegexp("^patch (scheduled)?machines/status ")))))
		Eventually(isActive(three)).Should(BeTrue(), func() string { return describe(three) })
		for _, sm := range []*v1alpha1.ScheduledMachine{one, two, three} {
			Expect(get(sm)).To(BeTrue())
			expectMade(sm, 1)
			expectTainted(sm)
			expectNoError(sm)
		}
		taintedOnce(three, 1)
		expectNoOrphans()
	})
})
