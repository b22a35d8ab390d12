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

package operations_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// addBooking adds a pool that runs only because of a Booking, and a Booking that has ended.
func (f *fleet) addBooking() {
	GinkgoHelper()
	f.booked = create(env.Client, environment.MachineDeployment(clusterName, "booked", templates, 0))
	create(env.Client, environment.ScheduledPool(clusterName, f.booked.Name, func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Schedule = environment.NeverOpen()
		sp.Spec.Inside.Replicas = new(int32(1))
	}))
	create(env.Client, environment.Booking(clusterName, "ended", time.Time{}, time.Now().Add(-time.Hour)))
	f.booking = environment.Booking(clusterName, "late", time.Time{}, time.Now().Add(time.Hour))
	f.booking.Spec.ScheduledPool = f.booked.Name
	create(env.Client, f.booking)
	f.startAgents(f.booked, 1)
}

// startAgents waits for the new Nodes of a pool, and starts the DaemonSet Pods that their NodeGate requires.
func (f *fleet) startAgents(md *clusterv1.MachineDeployment, count int) {
	GinkgoHelper()
	for node := range expectations.WaitForMachines(ctx, env.Client, md, count) {
		pod := create(workload.Client, environment.DaemonPod(f.daemonSet, node))
		expectations.ReportReady(ctx, workload.Client, pod, corev1.ConditionTrue, time.Now())
	}
}

// waitForBooking waits until the manager has reported on the Booking and its pool.
func (f *fleet) waitForBooking() {
	GinkgoHelper()
	Eventually(condition(f.booked, pool.ReplicasScheduledCondition)).Should(Equal("True/Booked"))
	Eventually(condition(f.booking, v1alpha1.ReadyCondition)).Should(Equal("True/NodesReady"))
}
