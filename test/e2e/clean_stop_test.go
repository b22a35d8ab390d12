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

package e2e_test

import (
	"os"
	"path/filepath"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

const volumeName = "data"

func mounts(source corev1.VolumeSource) podChange {
	return func(spec *corev1.PodSpec) {
		spec.Volumes = []corev1.Volume{{Name: volumeName, VolumeSource: source}}
		spec.Containers[0].VolumeMounts = []corev1.VolumeMount{{Name: volumeName, MountPath: "/data"}}
	}
}

// blockUnmount makes the kubelet fail to remove the emptyDir of a Pod, until the returned function is called.
func blockUnmount(sm *v1alpha1.ScheduledMachine, pod *corev1.Pod) (release func()) {
	GinkgoHelper()
	run := func(program string, args ...string) {
		GinkgoHelper()
		output, err := host(sm).Run(ctx, program, args...)
		Expect(err).NotTo(HaveOccurred(), output)
	}

	busy := filepath.Join("/var/lib/kubelet/pods", string(pod.UID), "volumes/kubernetes.io~empty-dir", volumeName, "busy")
	Expect(os.Mkdir(host(sm).Path(busy), 0o700)).To(Succeed())
	run("mount", "-t", "tmpfs", "busy", busy)
	return func() { run("umount", busy) }
}

var _ = Describe("A host stays", func() {
	machineOf := func(sm *v1alpha1.ScheduledMachine) func(Gomega) *clusterv1.Machine {
		return expectations.Get(ctx, env.Client, &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}})
	}
	closeWindow := func(sm *v1alpha1.ScheduledMachine) {
		GinkgoHelper()
		expectations.Edit(ctx, env.Client, sm, schedule(environment.NeverOpen()))
	}

	It("until a protected Pod has had its SIGTERM after the timeout of the drain", func() {
		sm := createTainted("clean-stop", environment.Taints(batch), func(sm *v1alpha1.ScheduledMachine) { sm.Spec.NodeDrainTimeout = "5s" })
		const directory = "/var/lib/ledger"
		Expect(os.Mkdir(host(sm).Path(directory), 0o700)).To(Succeed())
		Expect(os.Chmod(host(sm).Path(directory), 0o777)).To(Succeed()) //nolint:gosec // The container does not run as root.
		disk := corev1.VolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: directory}}
		ledger := createPod("ledger", onNode(sm.Name), tolerates(batch), mounts(disk), args("--farewell=/data/flushed", "--linger=5s"))
		createIn(&policyv1.PodDisruptionBudget{
			ObjectMeta: metav1.ObjectMeta{Namespace: ledger.Namespace, Name: ledger.Name},
			Spec:       policyv1.PodDisruptionBudgetSpec{MinAvailable: new(intstr.FromInt32(1)), Selector: &metav1.LabelSelector{MatchLabels: ledger.Labels}},
		})
		Eventually(state(ledger)).Should(Equal("ready on " + sm.Name))
		log := follow(ledger)

		closeWindow(sm)
		Eventually(host(sm).Path(directory + "/flushed")).Should(BeARegularFile()) // The path is valid only while the host runs.
		expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseInactive)
		Expect(log.between("received SIGTERM", "exiting")).To(BeNumerically(">=", 5*time.Second))
		Expect(evictionsOf(ledger)).To(BeEmpty())
		Expect(sm.Status.Verdict).To(And(HaveField("Reason", v1alpha1.DrainTimedOutReason), HaveField("Message", ContainSubstring("default/ledger"))))
	})

	It("until its kubelet has unmounted the volume of an evicted Pod", expectations.Periodic, func() {
		sm := createTainted("slow-unmount", environment.Taints(batch), func(sm *v1alpha1.ScheduledMachine) { sm.Spec.NodeDrainTimeout = "" })
		writer := createPod("writer", onNode(sm.Name), tolerates(batch), mounts(corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}))
		Eventually(state(writer)).Should(Equal("ready on " + sm.Name))
		finishUnmount := blockUnmount(sm, writer)

		closeWindow(sm)
		Eventually(expectations.Get(ctx, workload.Client, writer)).Should(HaveField("Status.Phase", corev1.PodSucceeded))
		Consistently(machineOf(sm), closing.PollInterval+time.Second).Should(HaveField("DeletionTimestamp", BeNil()))

		finishUnmount()
		expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseInactive)
		Expect(state(writer)()).To(Equal("gone"))
		Expect(sm.Status.LastFailedWindow).To(BeNil())
	})
})
