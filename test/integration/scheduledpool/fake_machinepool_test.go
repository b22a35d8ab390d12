//go:build integration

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

package scheduledpool_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// This file is a minimal infrastructure provider for MachinePools. Like many real ones, it creates no Machines.

// instanceGroupKind is a kind that the manager may read with its default permissions.
const instanceGroupKind = "AzureManagedMachinePool"

func installInstanceGroups() {
	GinkgoHelper()
	group, version := infrav1.GroupVersion.Group, infrav1.GroupVersion.Version
	Expect(crds.Install(ctx, env.Management.Config(), &apiextensionsv1.CustomResourceDefinition{
		ObjectMeta: metav1.ObjectMeta{Name: "azuremanagedmachinepools." + group, Labels: map[string]string{clusterv1.GroupVersion.String(): version}},
		Spec: apiextensionsv1.CustomResourceDefinitionSpec{
			Group: group, Scope: apiextensionsv1.NamespaceScoped,
			Names: apiextensionsv1.CustomResourceDefinitionNames{Kind: instanceGroupKind, Plural: "azuremanagedmachinepools"},
			Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{
				Name: version, Served: true, Storage: true,
				Schema: &apiextensionsv1.CustomResourceValidation{OpenAPIV3Schema: &apiextensionsv1.JSONSchemaProps{Type: "object", XPreserveUnknownFields: ptr.To(true)}},
			}},
		},
	})).To(Succeed())
}

func instanceGroup(name string) *unstructured.Unstructured {
	group := &unstructured.Unstructured{Object: map[string]any{"status": map[string]any{"ready": true}}}
	group.SetGroupVersionKind(infrav1.GroupVersion.WithKind(instanceGroupKind))
	group.SetNamespace(environment.Namespace)
	group.SetName(name)
	return group
}

// addMachinePool creates a MachinePool with zero replicas.
func addMachinePool(name string) *clusterv1.MachinePool {
	GinkgoHelper()
	Expect(env.Client.Create(ctx, instanceGroup(name))).To(Succeed())
	return expectations.Create(ctx, env.Client, &clusterv1.MachinePool{
		ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: name},
		Spec: clusterv1.MachinePoolSpec{ClusterName: cluster.Name, Replicas: ptr.To[int32](0), Template: clusterv1.MachineTemplateSpec{Spec: clusterv1.MachineSpec{
			ClusterName:       cluster.Name,
			Bootstrap:         clusterv1.Bootstrap{DataSecretName: ptr.To(name)},
			InfrastructureRef: clusterv1.ContractVersionedObjectReference{APIGroup: infrav1.GroupVersion.Group, Kind: instanceGroupKind, Name: name},
		}}},
	})
}

// resizeInstanceGroup gives a MachinePool one instance with a Ready Node for each replica. Cluster API deletes the
// Nodes of removed instances.
func resizeInstanceGroup(g Gomega, mp *clusterv1.MachinePool) {
	group, replicas := instanceGroup(mp.Name), int(*mp.Spec.Replicas)
	g.Expect(env.Client.Get(ctx, client.ObjectKeyFromObject(group), group)).To(Succeed())
	instances, _, _ := unstructured.NestedSlice(group.Object, "spec", "providerIDList")
	if len(instances) == replicas {
		return
	}
	for len(instances) < replicas {
		node := expectations.NewNode(mp.Name + "-" + rand.String(5))
		node.Spec.ProviderID = "group://" + node.Name
		node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
		g.Expect(workload.Client.Create(ctx, node)).To(Succeed())
		instances = append(instances, node.Spec.ProviderID)
	}
	group.Object["spec"] = map[string]any{"providerIDList": instances[:replicas]}
	group.Object["status"] = map[string]any{"ready": true, "replicas": int64(replicas)}
	g.Expect(env.Client.Update(ctx, group)).To(Succeed())
}
