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

package drains_test

import (
	"fmt"
	"syscall"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/backend/simulated"
)

// This file has the inputs of the comparison that need their own workload cluster.

// useOwnCluster replaces the workload cluster for one spec. The new one shares no etcd.
func useOwnCluster(options controlplane.Options) {
	GinkgoHelper()
	options.ExtraArgs = []string{"--disable-admission-plugins=PodSecurity,ServiceAccount"}
	servers, err := controlplane.Start(ctx, options)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(servers.Stop)

	own := &environment.Workload{ControlPlane: servers}
	own.Client, err = client.NewWithWatch(servers.Config(), client.Options{Scheme: environment.NewScheme()})
	Expect(err).NotTo(HaveOccurred())
	own.Cluster, err = env.Register(ctx, options.Name, servers.Config())
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, own.Cluster) })

	shared := workload
	workload = own
	DeferCleanup(func() { workload = shared })
}

// addJobWithoutRetries adds a Job that starts again only after a disruption. No drain evicts its Pod, and no scheduler binds the next.
func (h host) addJobWithoutRetries() {
	GinkgoHelper()
	template := podTemplate(string(h))
	template.Labels[clusterv1.PodDrainLabel] = "wait-completed"
	template.Labels[simulated.FailsOnSignalLabel] = ""
	template.Spec.RestartPolicy = corev1.RestartPolicyNever
	ignoreDisruptions := batchv1.PodFailurePolicyRule{
		Action:          batchv1.PodFailurePolicyActionIgnore,
		OnPodConditions: []batchv1.PodFailurePolicyOnPodConditionsPattern{{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue}},
	}
	Expect(workload.Client.Create(ctx, &batchv1.Job{ObjectMeta: inShop(string(h)), Spec: batchv1.JobSpec{
		Template: template, BackoffLimit: new(int32(0)),
		PodFailurePolicy: &batchv1.PodFailurePolicy{Rules: []batchv1.PodFailurePolicyRule{ignoreDisruptions}},
	}})).To(Succeed())

	Eventually(h.podsOfJob).Should(HaveLen(1))
	pod := &h.podsOfJob(Default)[0]
	binding := &corev1.Binding{Target: corev1.ObjectReference{Kind: "Node", Name: string(h)}}
	Expect(workload.Client.SubResource("binding").Create(ctx, pod, binding)).To(Succeed())
	setPhase(pod, corev1.PodRunning)
}

func (h host) podsOfJob(g Gomega) []corev1.Pod {
	pods := &corev1.PodList{}
	g.Expect(workload.Client.List(ctx, pods, client.MatchingLabels{batchv1.JobNameLabel: string(h)})).To(Succeed())
	return pods.Items
}

func (h host) stateWithJob(g Gomega) string {
	job := expectations.Get(ctx, workload.Client, &batchv1.Job{ObjectMeta: inShop(string(h))})(g)
	return fmt.Sprintf("%s; the Job has %d active and %d failed Pods", h.state(g), job.Status.Active, job.Status.Failed)
}

// freezeEtcd stops the etcd of a cluster from useOwnCluster, until the returned function is called.
func freezeEtcd() (thaw func()) {
	GinkgoHelper()
	pids := workload.Pids()
	etcd := pids[len(pids)-1]
	Expect(syscall.Kill(etcd, syscall.SIGSTOP)).To(Succeed())

	thaw = func() { Expect(syscall.Kill(etcd, syscall.SIGCONT)).To(Succeed()) }
	DeferCleanup(thaw)
	return thaw
}

var _ = Describe("The drains of a host and of a pool, like Cluster API's,", expectations.Periodic, func() {
	It("let a Job that ignores disruptions start again after their timeout", func() {
		const cluster = "jobs"
		useOwnCluster(controlplane.Options{Name: cluster, ControllerManager: true})
		all := startComparison(input{
			name: "job", cluster: cluster, timeout: inSchedule, sendsHeartbeats: true, prepare: host.addJobWithoutRetries,
			describe: host.stateWithJob, reaches: "host deleted; the Job has 1 active and 0 failed Pods",
		})

		all.close()
		all.expectStates()
	})

	It("keep waiting during an outage of etcd", func() {
		const cluster = "without-etcd"
		// The outage outlasts the two minutes after which a manager without access leaves its drains to Cluster API.
		const outage = 160 * time.Second
		useOwnCluster(controlplane.Options{Name: cluster})
		all := startComparison(input{
			name: "etcd", cluster: cluster, reaches: "host runs: database running",
			prepare: func(h host) { expectations.BlockDrain(ctx, workload.Client, h.pod("database")) },
			release: func(h host) { deleteBudgetOf(h.pod("database")) },
		})
		all.close()
		all.expectStates()

		By("freezing etcd, and restarting the manager")
		thaw := freezeEtcd()
		restartManager()
		probe := expectations.Condition(ctx, env.Client, workload.Cluster, clusterv1.ClusterRemoteConnectionProbeCondition)
		Consistently(probe, outage, 5*time.Second).Should(HavePrefix("True/"), "Cluster API's probe needs no etcd")

		thaw()
		all.expectStates()
		all.release()
	})
})
