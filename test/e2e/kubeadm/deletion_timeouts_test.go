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

package kubeadm_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// blockDeletion puts a Pod on a Node, with a PodDisruptionBudget and a volume that is never detached.
func blockDeletion(node string) *corev1.Pod {
	GinkgoHelper()
	named := metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: node}
	size := corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Mi")}
	expectations.Create(ctx, workload.Client, &corev1.PersistentVolume{
		ObjectMeta: metav1.ObjectMeta{Name: node},
		Spec: corev1.PersistentVolumeSpec{
			Capacity: size, AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			PersistentVolumeSource: corev1.PersistentVolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: "/tmp"}},
		},
	})
	expectations.Create(ctx, workload.Client, &corev1.PersistentVolumeClaim{ObjectMeta: named, Spec: corev1.PersistentVolumeClaimSpec{
		AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}, Resources: corev1.VolumeResourceRequirements{Requests: size},
		VolumeName: node, StorageClassName: ptr.To(""),
	}})
	attachment := expectations.Create(ctx, workload.Client, &storagev1.VolumeAttachment{
		ObjectMeta: metav1.ObjectMeta{Name: node},
		Spec:       storagev1.VolumeAttachmentSpec{Attacher: "example.com", NodeName: node, Source: storagev1.VolumeAttachmentSource{PersistentVolumeName: &node}},
	})
	attachment.Status.Attached = true
	Expect(workload.Client.Status().Update(ctx, attachment)).To(Succeed())

	labels := map[string]string{"held": node}
	none := intstr.FromInt32(0)
	expectations.Create(ctx, workload.Client, &policyv1.PodDisruptionBudget{ObjectMeta: named, Spec: policyv1.PodDisruptionBudgetSpec{
		MaxUnavailable: &none, Selector: &metav1.LabelSelector{MatchLabels: labels},
	}})
	pod := createPod(node, node, func(p *corev1.Pod) {
		p.Labels = labels
		p.Spec.Volumes = []corev1.Volume{{Name: "data", VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: node}}}}
		p.Spec.Containers[0].VolumeMounts = []corev1.VolumeMount{{Name: "data", MountPath: "/data"}}
	})
	Eventually(expectations.Get(ctx, workload.Client, pod)).Should(HaveField("Status.Phase", corev1.PodRunning))
	return pod
}

var _ = Describe("A Machine whose deletion is blocked", func() {
	DescribeTable("is deleted within its timeouts, and its successor runs Pods", func(name string, silent bool) {
		sm := create(name, embedded(registration), func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.GracefulShutdownTimeout = "1s"
			// The timeout must be long enough for the manager to try an eviction, even on a busy machine.
			sm.Spec.NodeDrainTimeout = "35s"
			sm.Spec.NodeVolumeDetachTimeout = "10s"
		})
		ready := expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)
		Eventually(ready).Should(Equal("True/Ready"))
		pod := blockDeletion(name)
		if silent {
			Expect(workload.StopAPIServer()).To(Succeed())
			DeferCleanup(func() { Expect(workload.StartAPIServer(ctx)).To(Succeed()) })
		}
		closed := time.Now()
		expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.NeverOpen() })

		if !silent {
			Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.MachineReadyCondition)).Should(Equal("False/" + v1alpha1.WaitingForShutdownGraceReason))
			Eventually(expectations.Message(ctx, env.Client, sm, v1alpha1.MachineReadyCondition)).Should(ContainSubstring("disruption budget"))
			Expect(expectations.Get(ctx, workload.Client, pod)(Default)).To(HaveField("DeletionTimestamp", BeNil()))
		}

		host := &infrav1.HostMachine{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}}
		Eventually(expectations.Gone(ctx, env.Client, host)).Should(BeTrue())
		Expect(time.Since(closed)).To(BeNumerically(">=", 35*time.Second), "the drain must use its whole timeout")
		AddReportEntry("host gone after", time.Since(closed).String())
		Eventually(expectations.ChildKinds(ctx, env.Client, sm)).Should(BeEmpty())

		if silent {
			Expect(workload.StartAPIServer(ctx)).To(Succeed())
		}
		expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.AlwaysOpen() })
		Eventually(ready).Should(Equal("True/Ready"))
		next := createPod(name+"-next", name)
		Eventually(expectations.Get(ctx, workload.Client, next)).Should(HaveField("Status.Phase", corev1.PodRunning))
	},
		Entry("with a PodDisruptionBudget and an attached volume", "held", false),
		Entry("with both, and an unreachable workload cluster", "held-silent", true),
	)
})
