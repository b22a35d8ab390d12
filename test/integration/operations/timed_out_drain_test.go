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
	"maps"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// overdueHost has an attached volume, and two protected Pods of which only the job can end by itself.
type overdueHost struct {
	owner         client.Object
	name          string
	database, job *corev1.Pod
}

// timeOutDrain returns when the drain of an owner's Machine has timed out.
func timeOutDrain(owner client.Object, name string) overdueHost {
	GinkgoHelper()
	Eventually(expectations.Get(ctx, env.Client, machineNamed(name))).Should(HaveField("Status.NodeRef.Name", name))
	h := overdueHost{owner: owner, name: name, database: expectations.NewPod(name+"-database", name), job: expectations.NewPod(name+"-job", name)}
	h.job.Spec.RestartPolicy = corev1.RestartPolicyNever
	expectations.BlockDrain(ctx, workload.Client, h.database, h.job)
	expectations.SetVolumes(ctx, workload.Client, name, corev1.AttachedVolume{Name: "data"})

	stop := environment.Override(owner, v1alpha1.OverrideStopped, time.Now().Add(time.Hour))
	stop.Spec.NodeDrainTimeout = "2s"
	create(env.Client, stop)
	Eventually(expectations.Get(ctx, env.Client, machineNamed(name))).Should(HaveField("Annotations", HaveKey(shutdown.DrainEndAnnotation)))
	return h
}

func changeVersionAfterTimeouts(prefix, from, to string) {
	runManager(from)
	sm := create(env.Client, environment.ScheduledMachine(clusterName, prefix+"host"))
	md := create(env.Client, environment.MachineDeployment(clusterName, prefix+"pool", templates, 1))
	sp := create(env.Client, environment.ScheduledPool(clusterName, md.Name, func(sp *v1alpha1.ScheduledPool) { sp.Spec.Inside.Replicas = md.Spec.Replicas }))
	member := slices.Collect(maps.Keys(expectations.WaitForMachines(ctx, env.Client, md, 1)))[0]
	hosts := []overdueHost{timeOutDrain(sm, sm.Name), timeOutDrain(sp, member)}
	for _, h := range hosts {
		Eventually(expectations.Gone(ctx, workload.Client, h.database)).Should(BeTrue(), h.name)
	}

	By("changing the version to " + to)
	stopManager()
	runManager(to)
	Consistently(func(g Gomega) {
		for _, h := range hosts {
			g.Expect(expectations.Get(ctx, workload.Client, h.job)(g).DeletionTimestamp).To(BeNil(), h.name)
			g.Expect(expectations.Get(ctx, env.Client, machineNamed(h.name))(g).DeletionTimestamp).To(BeNil(), h.name)
		}
	}, closing.PollInterval+time.Second, time.Second).Should(Succeed())

	By("finishing the jobs")
	for _, h := range hosts {
		expectations.Delete(ctx, workload.Client, h.job)
		expectations.SetVolumes(ctx, workload.Client, h.name)
	}
	for _, h := range hosts {
		Eventually(expectations.Gone(ctx, env.Client, machineNamed(h.name))).Should(BeTrue(), h.name)
		Eventually(expectations.Get(ctx, env.Client, h.owner)).Should(HaveField("Status.Verdict", And(
			HaveField("Reason", v1alpha1.DrainTimedOutReason), HaveField("Message", ContainSubstring("Still running (1): default/"+h.database.Name+".")))))
	}
}

var _ = It("An upgrade and a rollback after the timeout of a drain delete no job early, and report each lost Pod", func() {
	start(environment.Options{})
	changeVersionAfterTimeouts("upgrade-", earlier, later)
	changeVersionAfterTimeouts("rollback-", later, earlier)
})
