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

package environment

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// DaemonSet returns a DaemonSet in kube-system that tolerates every taint.
func DaemonSet(name string) *appsv1.DaemonSet {
	podLabels := map[string]string{"app": name}
	return &appsv1.DaemonSet{
		ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceSystem, Name: name, Labels: podLabels},
		Spec: appsv1.DaemonSetSpec{
			Selector: &metav1.LabelSelector{MatchLabels: podLabels},
			Template: corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: podLabels}, Spec: corev1.PodSpec{
				Containers:  []corev1.Container{{Name: "agent", Image: "registry.example.com/" + name}},
				Tolerations: []corev1.Toleration{{Operator: corev1.TolerationOpExists}},
			}},
		},
	}
}

// DaemonPod returns the Pod that a DaemonSet would run on a Node.
func DaemonPod(ds *appsv1.DaemonSet, node string) *corev1.Pod {
	template := ds.Spec.Template.DeepCopy()
	template.Namespace, template.Name, template.Spec.NodeName = ds.Namespace, ds.Name+"-"+node, node
	template.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(ds, appsv1.SchemeGroupVersion.WithKind("DaemonSet"))}
	return &corev1.Pod{ObjectMeta: template.ObjectMeta, Spec: template.Spec}
}

// NodeGate returns a NodeGate for a DaemonSet in all Clusters. It has the DaemonSet's name, and the taint key
// example.com/NAME-not-ready.
func NodeGate(ds *appsv1.DaemonSet) *v1alpha1.NodeGate {
	return &v1alpha1.NodeGate{
		ObjectMeta: metav1.ObjectMeta{Namespace: Namespace, Name: ds.Name},
		Spec: v1alpha1.NodeGateSpec{
			Taint:      v1alpha1.NodeGateTaint{Key: "example.com/" + ds.Name + "-not-ready"},
			DaemonSets: []v1alpha1.NodeGateDaemonSet{{Namespace: ds.Namespace, Name: ds.Name}},
		},
	}
}

// ConditionGate returns a NodeGate for a Node condition in all Clusters, with the taint key example.com/NAME-not-ready.
func ConditionGate(name, conditionType string) *v1alpha1.NodeGate {
	return &v1alpha1.NodeGate{
		ObjectMeta: metav1.ObjectMeta{Namespace: Namespace, Name: name},
		Spec: v1alpha1.NodeGateSpec{
			Taint:          v1alpha1.NodeGateTaint{Key: "example.com/" + name + "-not-ready"},
			NodeConditions: []v1alpha1.NodeGateCondition{{Type: conditionType, Status: metav1.ConditionTrue}},
		},
	}
}

// ReportNodeCondition sets a condition of a Node to True, as an agent would.
func ReportNodeCondition(ctx context.Context, c client.Client, node, conditionType string) error {
	patch := fmt.Appendf(nil, `{"status":{"conditions":[{"type":%q,"status":"True"}]}}`, conditionType)
	return c.Status().Patch(ctx, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: node}}, client.RawPatch(types.StrategicMergePatchType, patch))
}

// ReadyOnceUngated adds a readiness gate to a MachineDeployment, so that its Machines are not Ready while their Nodes
// are gated.
func ReadyOnceUngated(md *clusterv1.MachineDeployment) {
	md.Spec.Template.Spec.ReadinessGates = []clusterv1.MachineReadinessGate{
		{ConditionType: v1alpha1.NodeGatedCondition, Polarity: clusterv1.NegativePolarityCondition},
	}
}
