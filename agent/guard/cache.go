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

package guard

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/guard/replica"
	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// CacheOptions returns cache options that keep only the objects and fields that the guard reads. A full
// Node object is about ten times larger, and a cluster may have thousands of them.
func CacheOptions() cache.Options {
	aetherNamespace := map[string]cache.Config{agent.Namespace: {}}
	return cache.Options{
		// The guard never modifies cached objects.
		DefaultUnsafeDisableDeepCopy: new(true),
		ByObject: map[client.Object]cache.ByObject{
			&corev1.Node{}: {Transform: trimNode},
			&corev1.Pod{}: {
				Namespaces: aetherNamespace,
				Label:      labels.SelectorFromSet(labels.Set{agent.NameLabel: agent.Name}),
				Transform:  trimPod,
			},
			&appsv1.DaemonSet{}: {
				Namespaces: aetherNamespace,
				Field:      fields.OneTermEqualSelector(metav1.ObjectNameField, agent.Name),
				Transform:  cache.TransformStripManagedFields(),
			},
		},
	}
}

// trimNode is a cache transform that keeps a Node's boot ID and the fields that affect DaemonSet placement.
func trimNode(in any) (any, error) {
	node, ok := in.(*corev1.Node)
	if !ok {
		return in, nil
	}

	kept := &corev1.Node{
		ObjectMeta: node.ObjectMeta,
		Spec:       corev1.NodeSpec{Taints: node.Spec.Taints},
		Status:     corev1.NodeStatus{NodeInfo: corev1.NodeSystemInfo{BootID: node.Status.NodeInfo.BootID}},
	}

	kept.Annotations = gate.TaintAnnotations(node) // They show which taints are temporary, and so only delay the agent.
	if gate.IsOpen(node) {
		metav1.SetMetaDataAnnotation(&kept.ObjectMeta, v1alpha1.OpenForAnnotation, node.Annotations[v1alpha1.OpenForAnnotation])
	}

	kept.ManagedFields = nil
	return kept, nil
}

// trimPod is a cache transform for Pods.
func trimPod(in any) (any, error) {
	pod, ok := in.(*corev1.Pod)
	if !ok {
		return in, nil
	}
	return replica.TrimPod(pod), nil
}
