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
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// createClaim creates a bound claim for a CSI volume. Its driver does not exist, so the spec attaches and detaches it.
func createClaim(name string) podChange {
	GinkgoHelper()
	size := corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}
	readWrite := []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
	source := corev1.PersistentVolumeSource{CSI: &corev1.CSIPersistentVolumeSource{Driver: "disk.example.com", VolumeHandle: name}}
	createIn(&corev1.PersistentVolume{
		ObjectMeta: metav1.ObjectMeta{Name: name},
		Spec:       corev1.PersistentVolumeSpec{Capacity: size, AccessModes: readWrite, PersistentVolumeSource: source},
	})
	createIn(&corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: name},
		Spec:       corev1.PersistentVolumeClaimSpec{VolumeName: name, AccessModes: readWrite, Resources: corev1.VolumeResourceRequirements{Requests: size}},
	})

	return mounts(corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: name}})
}

func volumeAttachments(g Gomega) []storagev1.VolumeAttachment {
	list := &storagev1.VolumeAttachmentList{}
	g.Expect(workload.Client.List(ctx, list)).To(Succeed())
	return list.Items
}

var _ = It("A host with a volume sleeps once Kubernetes has detached that volume, and wakes again", expectations.Periodic, func() {
	end := now.TransitionTime()
	sm := createTainted("storage", environment.Taints(batch), schedule(environment.Window(end.Add(-time.Hour), end)),
		func(sm *v1alpha1.ScheduledMachine) { sm.Spec.NodeDrainTimeout = "" })
	database := createPod("database", onNode(sm.Name), tolerates(batch), createClaim("database"))

	By("attaching the volume, as a CSI controller does")
	Eventually(volumeAttachments).Should(HaveLen(1))
	attachment := &volumeAttachments(Default)[0]
	attachment.Finalizers = []string{"example.com/attacher"}
	Expect(workload.Client.Update(ctx, attachment)).To(Succeed())
	attachment.Status.Attached = true
	Expect(workload.Client.Status().Update(ctx, attachment)).To(Succeed())
	Eventually(func() corev1.NodeStatus { return nodeOf(sm).Status }).Should(And(HaveField("VolumesInUse", HaveLen(1)), HaveField("VolumesAttached", HaveLen(1))))

	By("closing the window")
	now.Jump(end)
	Eventually(state(database)).Should(Equal("gone"))
	Eventually(volumeAttachments).Should(ConsistOf(HaveField("DeletionTimestamp", Not(BeNil()))), "the kubelet has released the volume")
	Eventually(expectations.Message(ctx, env.Client, sm, v1alpha1.MachineReadyCondition)).Should(ContainSubstring("Still attached"))

	By("detaching the volume")
	expectations.Edit(ctx, workload.Client, attachment, func(a *storagev1.VolumeAttachment) { a.Finalizers = nil })
	expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseInactive)
	Expect(expectations.Get(ctx, env.Client, sm)(Default).Status.LastFailedWindow).To(BeNil())

	now.Jump(end.Add(23 * time.Hour))
	Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
})
