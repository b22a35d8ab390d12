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

package nodegate

import (
	"slices"
	"strings"
	"unique"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	toolscache "k8s.io/client-go/tools/cache"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/fields"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// cachedPod is the form in which Pods are cached. Even an empty corev1.Pod is eight times larger, and a cluster
// may have tens of thousands of DaemonSet Pods.
type cachedPod struct {
	resourceVersion string
	node            string
	controller      types.UID
	summary         gate.Pod
}

// GetObjectMeta gives the informer the Pod's key. It has no namespace, because an informer watches only one.
func (p *cachedPod) GetObjectMeta() metav1.Object {
	return &metav1.ObjectMeta{Name: p.summary.Name, ResourceVersion: p.resourceVersion}
}

// intern returns a copy of a string that is shared with recently cached objects.
func intern[T ~string](s T) T { return T(unique.Make(string(s)).Value()) }

const nodeIndex = "node"

var podIndexers = toolscache.Indexers{nodeIndex: func(o any) ([]string, error) { return []string{o.(*cachedPod).node}, nil }}

func trimPod(pod *corev1.Pod) *cachedPod {
	cached := &cachedPod{resourceVersion: pod.ResourceVersion, node: gate.NodeOf(pod), summary: gate.NewPod(pod)}
	if owner := metav1.GetControllerOfNoCopy(pod); owner != nil {
		cached.controller = intern(owner.UID)
	}
	return cached
}

func trimMetadata(m metav1.ObjectMeta) metav1.ObjectMeta {
	m.Annotations = nil
	m.ManagedFields = nil
	m.OwnerReferences = nil
	return m
}

// keptAnnotations are the annotations of a Node that gates read, besides their own records.
var keptAnnotations = []string{v1alpha1.AppliedTaintsAnnotation, v1alpha1.SkipGatesAnnotation, v1alpha1.OpenForAnnotation}

// trimNode keeps a Node's labels, taints, cordon, boot ID, conditions and gate annotations. If another controller added
// a gate's taint, it also keeps the managedFields entries that name that controller.
func trimNode(node *corev1.Node) *corev1.Node {
	kept := &corev1.Node{ObjectMeta: trimMetadata(node.ObjectMeta), Spec: corev1.NodeSpec{Taints: node.Spec.Taints, Unschedulable: node.Spec.Unschedulable}}
	kept.Status.NodeInfo.BootID = node.Status.NodeInfo.BootID
	kept.Status.Conditions = make([]corev1.NodeCondition, len(node.Status.Conditions))
	for i, c := range node.Status.Conditions {
		kept.Status.Conditions[i] = corev1.NodeCondition{Type: intern(c.Type), Status: intern(c.Status), LastHeartbeatTime: c.LastHeartbeatTime}
	}

	for name, value := range node.Annotations {
		if slices.Contains(keptAnnotations, name) || strings.HasPrefix(name, v1alpha1.NodeGateRecordAnnotationPrefix) {
			metav1.SetMetaDataAnnotation(&kept.ObjectMeta, intern(name), value)
		}
	}

	if slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool {
		return taints.IsStartupKey(t.Key) && t.Key != corev1.TaintNodeNotReady && !gate.Key(t.Key).TaintedByGate(node)
	}) {
		managers := fields.Managers(node, "spec", "taints")
		kept.ManagedFields = slices.DeleteFunc(slices.Clone(node.ManagedFields), func(e metav1.ManagedFieldsEntry) bool { return !managers.Has(e.Manager) })
	}
	return kept
}

// trimDaemonSet keeps the fields that determine where a DaemonSet runs and when its Pods count as Ready.
func trimDaemonSet(ds *appsv1.DaemonSet) *appsv1.DaemonSet {
	pod := &ds.Spec.Template.Spec
	return &appsv1.DaemonSet{ObjectMeta: trimMetadata(ds.ObjectMeta), Spec: appsv1.DaemonSetSpec{
		Selector: ds.Spec.Selector, MinReadySeconds: ds.Spec.MinReadySeconds,
		Template: corev1.PodTemplateSpec{Spec: corev1.PodSpec{
			NodeName: pod.NodeName, NodeSelector: pod.NodeSelector, Affinity: pod.Affinity, Tolerations: pod.Tolerations, HostNetwork: pod.HostNetwork,
		}},
	}}
}

func trimCSINode(csiNode *storagev1.CSINode) *storagev1.CSINode {
	return &storagev1.CSINode{ObjectMeta: trimMetadata(csiNode.ObjectMeta), Spec: csiNode.Spec}
}
