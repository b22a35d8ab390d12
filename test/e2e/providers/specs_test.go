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

package providers_test

import (
	"context"
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterctlcluster "sigs.k8s.io/cluster-api/cmd/clusterctl/client/cluster"
	capie2e "sigs.k8s.io/cluster-api/test/e2e"
	"sigs.k8s.io/cluster-api/test/framework"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/assertions"
)

// checkSchedules is printed in docs/development/e2e-framework.md.
func checkSchedules(proxy framework.ClusterProxy, namespace, clusterName string) {
	assertions.WaitForSchedules(ctx, proxy.GetRESTConfig(), namespace, "10m", "2s")
	filter := clusterctlcluster.FilterClusterObjectsWithNameFilter(clusterName)
	owners := assertions.OwnerReferences(
		framework.CoreOwnerReferenceAssertion,
		framework.ExpOwnerReferenceAssertions,
		framework.KubernetesReferenceAssertions,
		framework.KubeadmBootstrapOwnerReferenceAssertions,
		framework.KubeadmControlPlaneOwnerReferenceAssertions(true),
		framework.DevInfraOwnerReferenceAssertions(true),
	)
	framework.ValidateOwnerReferencesOnUpdate(ctx, proxy, namespace, clusterName, filter, owners)
	framework.ValidateFinalizersResilience(ctx, proxy, namespace, clusterName, filter,
		framework.CoreFinalizersAssertionWithClassyClusters,
		framework.ExpFinalizersAssertion,
		framework.KubeadmControlPlaneFinalizersAssertion,
		framework.DevInfraFinalizersAssertion,
		assertions.Finalizers,
	)
	framework.ValidateOwnerReferencesResilience(ctx, proxy, namespace, clusterName, filter, owners)
	assertions.WaitForSchedules(ctx, proxy.GetRESTConfig(), namespace, "2m", "2s")
}

// checkQuickStart adds the checks that need no rules.
func checkQuickStart(proxy framework.ClusterProxy, namespace, clusterName string) {
	checkSchedules(proxy, namespace, clusterName)
	framework.ValidateResourceVersionStable(ctx, framework.ValidateResourceVersionStableInput{
		ClusterProxy: proxy, Namespace: namespace, OwnerGraphFilterFunction: clusterctlcluster.FilterClusterObjectsWithNameFilter(clusterName),
		WaitToBecomeStable: []any{"4m", "5s"}, WaitToRemainStable: []any{"30s", "5s"},
	})
	// A fault that only a resync ends leaves the resourceVersions stable, but not the verdicts OK.
	assertions.WaitForSchedules(ctx, proxy.GetRESTConfig(), namespace, "10s", "2s")
	Expect(warnings(namespace)).To(BeEmpty())
}

// warnings returns the Warning Events on the objects of this provider.
func warnings(namespace string) (all []string) {
	GinkgoHelper()
	events := &corev1.EventList{}
	Expect(env.Client.List(ctx, events, client.InNamespace(namespace))).To(Succeed())
	for _, e := range events.Items {
		if e.Type == corev1.EventTypeWarning && e.InvolvedObject.APIVersion == v1alpha1.GroupVersion.String() {
			all = append(all, e.InvolvedObject.Name+": "+e.Reason+": "+e.Message)
		}
	}
	return all
}

// deletionPhase selects the objects of the given kinds and their Machines. The objects of the kind blocking hold up
// the deletion until the spec has checked the phase.
func deletionPhase(blocking string, kinds ...string) capie2e.ClusterDeletionPhase {
	isSelected := func(owner metav1.OwnerReference) bool { return slices.Contains(kinds, owner.Kind) }
	return capie2e.ClusterDeletionPhase{
		ObjectFilter: func(o corev1.ObjectReference, owners []metav1.OwnerReference) bool {
			if o.Kind == "Machine" {
				return slices.ContainsFunc(owners, isSelected)
			}
			// A ScheduledMachine is deleted only after its Cluster.
			return o.Kind != "ScheduledMachine" && slices.Contains(kinds, o.Kind)
		},
		BlockingObjectFilter: func(o corev1.ObjectReference, _ []metav1.OwnerReference) bool { return o.Kind == blocking },
	}
}

var _ = Describe("With the documented flavor, Cluster API's", func() {
	var s frameworkSuite
	BeforeEach(func() { s = newFrameworkSuite() })

	Describe("QuickStartSpec", func() {
		capie2e.QuickStartSpec(context.Background(), func() capie2e.QuickStartSpecInput {
			return capie2e.QuickStartSpecInput{
				E2EConfig: s.config, ClusterctlConfigPath: s.clusterctlConfig, BootstrapClusterProxy: s.proxy, ArtifactFolder: s.artifacts,
				InfrastructureProvider: new(devProvider), Flavor: new(flavor),
				PostMachinesProvisioned: checkQuickStart,
			}
		})
	})

	Describe("ClusterDeletionSpec", func() {
		capie2e.ClusterDeletionSpec(context.Background(), func() capie2e.ClusterDeletionSpecInput {
			return capie2e.ClusterDeletionSpecInput{
				E2EConfig: s.config, ClusterctlConfigPath: s.clusterctlConfig, BootstrapClusterProxy: s.proxy, ArtifactFolder: s.artifacts,
				InfrastructureProvider: new(devProvider), Flavor: new(flavor),
				PostMachinesProvisioned: func(proxy framework.ClusterProxy, namespace, _ string) {
					assertions.WaitForSchedules(ctx, proxy.GetRESTConfig(), namespace)
				},
				ClusterDeletionPhases: []capie2e.ClusterDeletionPhase{
					deletionPhase("Machine", "MachineDeployment", "MachineSet", "ScheduledMachine"),
					deletionPhase("Machine", "KubeadmControlPlane"),
					deletionPhase("DevCluster", "DevCluster"),
				},
			}
		})
	})
})
