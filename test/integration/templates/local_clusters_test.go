//go:build periodic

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

package templates_test

import (
	"path/filepath"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
)

var _ = It("The documented ScheduledMachine passes the CRDs and webhooks of the Docker and kubeadm providers", func() {
	page, err := doctest.Read("docs/kind.md")
	Expect(err).NotTo(HaveOccurred())
	sm := &v1alpha1.ScheduledMachine{}
	Expect(yaml.UnmarshalStrict([]byte(page.Manifests["batch-worker.yaml"]), sm)).To(Succeed())
	sm.Namespace = newNamespace()
	for _, object := range generate(filepath.Join(ours, "cluster-template.yaml"), sm.Namespace) {
		if object.GetKind() == "Cluster" {
			object.SetName(sm.Spec.ClusterName)
		}
		if object.GetKind() == "Cluster" || object.GetKind() == "KubeadmControlPlane" { // The Machine gets the control plane's version.
			Expect(env.Client.Create(ctx, &object)).To(Succeed())
		}
	}
	Expect(env.Client.Create(ctx, sm)).To(Succeed())

	// The manager submits the objects as a dry run, whether or not the window is open.
	Eventually(func(g Gomega) {
		g.Expect(env.Client.Get(ctx, client.ObjectKeyFromObject(sm), sm)).To(Succeed())
		g.Expect(conditions.Get(sm, v1alpha1.ObjectsValidCondition)).To(And(
			HaveField("Status", metav1.ConditionTrue), HaveField("Reason", "Accepted")))
	}).Should(Succeed())
})
