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

package aether

import (
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestWithCleanupDirsChangesOnlyTheInstaller(t *testing.T) {
	g := NewWithT(t)
	objects, err := defaultRenderer().Install(spec(g, every))
	g.Expect(err).NotTo(HaveOccurred())
	var rendered *unstructured.Unstructured
	for _, o := range objects {
		if o.GetKind() == "DaemonSet" {
			rendered = o
		}
	}
	before := rendered.DeepCopy()
	previous := []agent.Folders{{Conf: "/etc/cni/net.d", Bin: "/opt/cni/bin"}}
	cleaning := WithCleanupDirs(rendered, previous)
	g.Expect(rendered).To(Equal(before), "the shared manifests must not be modified")
	g.Expect(WithCleanupDirs(rendered, nil)).To(BeIdenticalTo(rendered))
	g.Expect(cleaning.GetAnnotations()[v1alpha1.SourceHashAnnotation]).NotTo(Equal(rendered.GetAnnotations()[v1alpha1.SourceHashAnnotation]))

	was, is := find[appsv1.DaemonSet](g, []*unstructured.Unstructured{rendered}, "DaemonSet"), find[appsv1.DaemonSet](g, []*unstructured.Unstructured{cleaning}, "DaemonSet")
	g.Expect(CNIDirs(is)).To(Equal(agent.Folders{Conf: "/var/snap/cni/net.d", Bin: "/var/snap/cni/bin"}))
	g.Expect(CleanupDirs(is)).To(Equal(previous))
	g.Expect(CleanupDirs(was)).To(BeEmpty())
	g.Expect(is.Spec.Template.Spec.Containers).To(Equal(was.Spec.Template.Spec.Containers))
	g.Expect(is.Spec.Template.Spec.InitContainers[0].VolumeMounts).To(ContainElement(HaveField("MountPath", agent.NodeRoot)))
	g.Expect(is.Spec.Template.Spec.Volumes).To(HaveLen(len(was.Spec.Template.Spec.Volumes) + 1))
}
