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

// Package crash_test kills the manager between any two of its writes, and runs competing managers, on real API
// servers. The next manager must always recover from the stored state.
package crash_test

import (
	"context"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
)

// clusterName is the workload cluster of all ScheduledMachines in this suite.
const clusterName = "crash"

// managerAgent is part of the user agent of every request from a manager.
const managerAgent = "cluster-api-addon-provider-5spot-manager"

var (
	env      *environment.Environment
	workload *environment.Workload
	// toManagement and toWorkload are the proxies between a manager and its two API servers. toWorkload is in the kubeconfig Secret,
	// so Cluster API and the simulated machines use it too.
	toManagement, toWorkload *fault.Proxy
	past                     *history
	ctx                      context.Context
)

func TestCrash(t *testing.T) { expectations.Run(t, "Crash recovery and leader failover") }

var _ = BeforeSuite(func() {
	SetDefaultEventuallyPollingInterval(250 * time.Millisecond) // Specs poll dozens of objects for minutes.
	// The garbage collector removes the bootstrap Secret of a deleted HostConfig.
	ctx, env = expectations.Start(environment.Options{Shared: true, ControllerManager: true, CoreUnlimited: true})
	workload, toWorkload = expectations.AddProxiedWorkload(ctx, env, clusterName, controlplane.Options{Audit: true})
	toManagement = expectations.ManagerProxy(env)
	past = recordHistory()
})

// program is a function that starts a manager, which runs until the test ends.
type program func() *process.Process

// ofThisTree starts the manager that is built from the working tree, behind the proxy.
func ofThisTree() *process.Process { return startManager(toManagement) }

// startManager runs the real binary behind a proxy until the test ends, and then checks its log.
func startManager(proxy *fault.Proxy, args ...string) *process.Process {
	GinkgoHelper()
	args = slices.Concat(manyAtOnce(), []string{environment.ShortSettlingFlag(), "--logging-format=json"}, args)
	manager := stopAfterTest(env.StartManagerProcess(ctx, proxy.Config(), args...))
	DeferCleanup(expectOneTypeForEachKey, manager)
	return manager
}

// manyAtOnce returns flags that give the manager enough workers, because the gate blocks one for each ScheduledMachine. One cluster
// can use only 20% of the nodetaints workers.
func manyAtOnce() []string {
	return []string{"--scheduledmachine-concurrency=100", "--nodetaints-concurrency=500"}
}

// stopAfterTest stops the process when the test ends.
func stopAfterTest(p *process.Process, err error) *process.Process {
	GinkgoHelper()
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(p.Stop()).To(Succeed()) })
	return p
}

// create creates ScheduledMachines. If the test leaves one behind, the next test's manager finishes its deletion.
func create(sms ...*v1alpha1.ScheduledMachine) {
	GinkgoHelper()
	for _, sm := range sms {
		expectations.Create(ctx, env.Client, sm)
	}
}

func edit(sm *v1alpha1.ScheduledMachine, changes ...func(*v1alpha1.ScheduledMachine)) {
	GinkgoHelper()
	expectations.Edit(ctx, env.Client, sm, changes...)
}

func closeWindow(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.NeverOpen() }
func openWindow(sm *v1alpha1.ScheduledMachine)  { sm.Spec.Schedule = environment.AlwaysOpen() }

func gracefully(d string) func(*v1alpha1.ScheduledMachine) {
	return func(sm *v1alpha1.ScheduledMachine) { sm.Spec.GracefulShutdownTimeout = d }
}

// nodeOf returns an empty Node with the name of the ScheduledMachine, for use with Get.
func nodeOf(sm *v1alpha1.ScheduledMachine) *corev1.Node {
	return &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: sm.Name}}
}

// node reads the Node of a ScheduledMachine.
func node(sm *v1alpha1.ScheduledMachine) *corev1.Node {
	GinkgoHelper()
	return expectations.Get(ctx, workload.Client, nodeOf(sm))(Default)
}
