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

// Package systempods gives a Pod the scheduling settings that well-known components have by default. Rules about starting
// Nodes must work with these, and not only with Pods that were written to suit them.
package systempods

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	cloudTaint        = "node.cloudprovider.kubernetes.io/uninitialized"
	controlPlaneTaint = "node-role.kubernetes.io/control-plane"
)

// CNIAgent is the agent of Cilium, Calico or flannel. It tolerates every NoSchedule taint.
func CNIAgent(pod *corev1.PodSpec) {
	pod.HostNetwork = true
	pod.Tolerations = []corev1.Toleration{{Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoSchedule}}
}

// CiliumOperator is the operator of Cilium 1.20. Its two replicas, which have the label app=operator here, need different hosts.
func CiliumOperator(pod *corev1.PodSpec) {
	pod.HostNetwork = true
	pod.Tolerations = tolerate(controlPlaneTaint, corev1.TaintNodeNotReady, cloudTaint)
	pod.Affinity = &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{
		RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{{
			TopologyKey:   corev1.LabelHostname,
			LabelSelector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": "operator"}},
		}},
	}}
}

// Typha is Calico's Typha, as its operator 1.43 creates it.
func Typha(pod *corev1.PodSpec) {
	pod.HostNetwork = true
	pod.Tolerations = tolerate(controlPlaneTaint, corev1.TaintNodeNotReady, cloudTaint, corev1.TaintNodeNetworkUnavailable)
}

// HetznerCloudController is Hetzner's cloud controller manager. It needs a worker that is Ready.
func HetznerCloudController(pod *corev1.PodSpec) { pod.Tolerations = tolerate(cloudTaint) }

// CoreDNS is the DNS server of kubeadm.
func CoreDNS(pod *corev1.PodSpec) {
	pod.Tolerations = tolerate(controlPlaneTaint, "CriticalAddonsOnly")
}

func tolerate(keys ...string) (tolerations []corev1.Toleration) {
	for _, key := range keys {
		tolerations = append(tolerations, corev1.Toleration{Key: key, Operator: corev1.TolerationOpExists})
	}
	return tolerations
}
