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

package addon_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
)

// addon returns the suite's only AetherAddon.
func addon() *v1alpha1.AetherAddon {
	return &v1alpha1.AetherAddon{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "aether"}}
}

// label selects or deselects the Cluster.
func (s *site) label(selected bool) {
	GinkgoHelper()
	expectations.Edit(ctx, env.Client, s.Cluster, func(c *clusterv1.Cluster) {
		delete(c.Labels, "aether")
		if selected {
			metav1.SetMetaDataLabel(&c.ObjectMeta, "aether", "on")
		}
	})
}

// pause pauses or unpauses the AetherAddon.
func pause(paused bool) {
	GinkgoHelper()
	expectations.Edit(ctx, env.Client, addon(), func(a *v1alpha1.AetherAddon) {
		delete(a.Annotations, clusterv1.PausedAnnotation)
		if paused {
			metav1.SetMetaDataAnnotation(&a.ObjectMeta, clusterv1.PausedAnnotation, "")
		}
	})
}

// state returns the Ready condition of the Cluster's AetherInstallation as Status/Reason, or NotFound if it cannot read
// the object.
func (s *site) state() string {
	installation := &v1alpha1.AetherInstallation{}
	if err := env.Client.Get(ctx, client.ObjectKeyFromObject(s.Cluster), installation); err != nil {
		return string(apierrors.ReasonForError(err))
	}
	return environment.Condition(installation, v1alpha1.ReadyCondition)
}

// rolledOut returns the RolledOut condition of the AetherAddon.
func rolledOut() string {
	GinkgoHelper()
	a := addon()
	Expect(env.Client.Get(ctx, client.ObjectKeyFromObject(a), a)).To(Succeed())
	return environment.Condition(a, v1alpha1.RolledOutCondition)
}

func (s *site) getNode() *corev1.Node {
	GinkgoHelper()
	node := &corev1.Node{}
	Expect(client.IgnoreNotFound(s.Client.Get(ctx, client.ObjectKey{Name: s.Cluster.Name}, node))).To(Succeed())
	return node
}

// closed reports whether the Node has the startup taint.
func (s *site) closed() bool { return gate.Tainted(s.getNode()) }

// createPod creates a Pod without tolerations.
func (s *site) createPod() *corev1.Pod {
	GinkgoHelper()
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, GenerateName: "workload-"},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "workload", Image: images.Workload}}},
	}
	Expect(s.Client.Create(ctx, pod)).To(Succeed())
	return pod
}

func (s *site) phase(pod *corev1.Pod) func() corev1.PodPhase {
	return func() corev1.PodPhase {
		GinkgoHelper()
		Expect(s.Client.Get(ctx, client.ObjectKeyFromObject(pod), pod)).To(Succeed())
		return pod.Status.Phase
	}
}

// hasAether reports whether the cluster has the ApplySet parent, which is created before the agents and deleted last.
func (s *site) hasAether() bool {
	GinkgoHelper()
	err := s.Client.Get(ctx, client.ObjectKey{Namespace: agent.Namespace, Name: "aether"}, &corev1.ConfigMap{})
	Expect(client.IgnoreNotFound(err)).To(Succeed())
	return err == nil
}
