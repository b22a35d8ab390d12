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

package clusterctl_test

import (
	"context"
	"fmt"
	"maps"
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/management"
)

// cluster is the name of the Cluster, and pool is the name of a pool in its topology. machine and leaving are the names
// of two ScheduledMachines and of their Nodes. The window of leaving closes before the upgrade.
const (
	cluster = "shop"
	machine = "batch"
	leaving = "night"
	pool    = "spot"

	taint        = "workload=batch:NoSchedule"
	leavingTaint = "workload=night:NoSchedule"
	poolTaint    = "tier=spot:PreferNoSchedule" // Not NoSchedule, so that the upgrade covers running guards.
)

// startHostProvider runs the host provider for a management cluster in this process, until the suite ends. Both
// management clusters share the same hosts.
func startHostProvider(on *management.Cluster) {
	GinkgoHelper()
	kinds, err := infrastructure.CRDs()
	Expect(err).NotTo(HaveOccurred())
	Expect(crds.Install(ctx, on.Config(), kinds...)).To(Succeed())
	Expect(client.IgnoreAlreadyExists(on.Client.Create(ctx, environment.HostRole()))).To(Succeed())
	provider, err := infrastructure.NewManager(on.Config(), infrastructure.Options{Backend: machines})
	Expect(err).NotTo(HaveOccurred())
	until, cancel := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() { ended <- provider.Start(until) }()
	untilSuiteEnds.Push(func() error {
		cancel()
		return <-ended
	})
}

// addCluster creates the Cluster from a ClusterClass, with a pool that overrides its variables.
func addCluster() {
	GinkgoHelper()
	run(source, "bash", "-c", "sed 's/backend: simulated/backend: kubelet/' ../../pkg/infrastructure/templates/clusterclass-nodetaints.yaml | kubectl apply -f -")
	topology := clusterv1.Topology{ClassRef: clusterv1.ClusterClassRef{Name: "nodetaints"}, Version: "v1.36.3"}
	environment.Workers(pool, 0, expectations.WithoutReplicas,
		expectations.Override(variables.NodeTaints, "[{key: tier, value: spot, effect: PreferNoSchedule}]"),
		expectations.Override(variables.Schedule, `{windows: [{days: [mon-sun], start: "00:00", end: "00:00"}], replicas: {inside: 1, outside: 0}}`))(&topology)
	kubeconfig, err := workload.Kubeconfig(workload.Config())
	Expect(err).NotTo(HaveOccurred())
	_, err = infrastructure.NewTopologyCluster(ctx, source.Client, infrastructure.ClusterOptions{
		Namespace: environment.Namespace, Name: cluster, Kubeconfig: kubeconfig,
	}, topology)
	Expect(err).NotTo(HaveOccurred())
}

// onRealNode gives a ScheduledMachine a real kubelet, which registers with Aether's startup taint.
func onRealNode(sm *v1alpha1.ScheduledMachine) {
	sm.Spec.BootstrapSpec.Spec.Raw = []byte(`{"nodeTaints":[{"key":"aether.io/agent-not-ready","effect":"NoSchedule"}]}`)
	sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"backend":"kubelet"}`)
	sm.Spec.NodeDrainTimeout = "1h"
}

// shop returns a Cluster that has only its name.
func shop() *clusterv1.Cluster {
	return &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: cluster}}
}

// poolNode waits for the pool's only Node, and returns its name.
func poolNode(on *management.Cluster) (name string) {
	GinkgoHelper()
	Eventually(func(g Gomega) {
		all := expectations.Machines(ctx, on.Client, shop(), pool)(g)
		g.Expect(all).To(HaveLen(1))
		name = all[0].Status.NodeRef.Name
		g.Expect(name).NotTo(BeEmpty())
	}).Should(Succeed())
	return name
}

// scheduled reads the ScheduledMachine "batch", whose window stays open.
func scheduled(on *management.Cluster) *v1alpha1.ScheduledMachine {
	GinkgoHelper()
	sm := &v1alpha1.ScheduledMachine{}
	Expect(on.Client.Get(ctx, client.ObjectKey{Namespace: environment.Namespace, Name: machine}, sm)).To(Succeed())
	return sm
}

// condition returns a function that reads a condition of the ScheduledMachine "batch" as Status/Reason.
func condition(on *management.Cluster, conditionType string) func() string {
	return func() string { return environment.Condition(scheduled(on), conditionType) }
}

// node reads the Node of the ScheduledMachine "batch".
func node() *corev1.Node {
	GinkgoHelper()
	n := &corev1.Node{}
	Expect(workloadClient.Get(ctx, client.ObjectKey{Name: machine}, n)).To(Succeed())
	return n
}

// aetherAddon returns an AetherAddon for all Clusters, which updates all Pods at once. It removes minReadySeconds,
// because the DaemonSet controller checks only once after that time, which can be too early for some Pods.
func aetherAddon() *v1alpha1.AetherAddon {
	patch := func(kind, name, spec string) v1alpha1.Patch {
		return v1alpha1.Patch{Patch: fmt.Sprintf("{apiVersion: apps/v1, kind: %s, metadata: {name: %s, namespace: %s}, spec: {%s: {rollingUpdate: {maxSurge: 100%%, maxUnavailable: 0}}}}",
			kind, name, agent.Namespace, spec)}
	}
	return &v1alpha1.AetherAddon{
		ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "aether"},
		Spec: v1alpha1.AetherAddonSpec{AetherSpec: v1alpha1.AetherSpec{Patches: []v1alpha1.Patch{
			patch("DaemonSet", agent.Name, "minReadySeconds: null, updateStrategy"), patch("Deployment", agent.GuardName, "strategy"),
		}}},
	}
}

// aetherState returns a function that reads the Ready condition of the Cluster's AetherInstallation.
func aetherState(on *management.Cluster) func() (string, error) {
	return func() (string, error) {
		i := &v1alpha1.AetherInstallation{}
		err := on.Client.Get(ctx, client.ObjectKey{Namespace: environment.Namespace, Name: cluster}, i)
		return environment.Condition(i, v1alpha1.ReadyCondition), client.IgnoreNotFound(err)
	}
}

// agentImage returns the image of the agent's DaemonSet in the workload cluster.
func agentImage() (string, error) {
	ds := &appsv1.DaemonSet{}
	err := workloadClient.Get(ctx, client.ObjectKey{Namespace: agent.Namespace, Name: agent.Name}, ds)
	if err != nil {
		return "", err
	}
	return ds.Spec.Template.Spec.Containers[0].Image, nil
}

// aetherUIDs returns the UIDs of Aether's objects in the workload cluster. It skips missing objects, because an earlier
// release can have fewer.
func aetherUIDs() map[string]types.UID {
	GinkgoHelper()
	all, err := aether.NewRenderer(manifests.Files, manifests.ReleaseFor, manifests.Source, manifests.Version, nil).Install(v1alpha1.AetherSpec{})
	Expect(err).NotTo(HaveOccurred())
	uids := map[string]types.UID{}
	for _, o := range all {
		err := workloadClient.Get(ctx, client.ObjectKeyFromObject(o), o)
		Expect(client.IgnoreNotFound(err)).To(Succeed())
		if err == nil {
			uids[o.GetKind()+" "+client.ObjectKeyFromObject(o).String()] = o.GetUID()
		}
	}
	return uids
}

// movable lists the kinds that clusterctl move must transfer.
var movable = []string{
	"cluster.x-k8s.io/v1beta2 ClusterClass", "cluster.x-k8s.io/v1beta2 Cluster",
	"cluster.x-k8s.io/v1beta2 MachineDeployment", "cluster.x-k8s.io/v1beta2 MachineSet", "cluster.x-k8s.io/v1beta2 Machine",
	"infrastructure.cluster.x-k8s.io/v1beta2 HostCluster", "infrastructure.cluster.x-k8s.io/v1beta2 HostMachine",
	"bootstrap.cluster.x-k8s.io/v1beta2 HostConfig", "controlplane.cluster.x-k8s.io/v1beta2 HostControlPlane",
	"5spot.finos.org/v1alpha1 ScheduledMachine", "5spot.finos.org/v1alpha1 AetherAddon", "5spot.finos.org/v1alpha1 AetherInstallation",
	"v1 Secret",
}

// objects lists the objects of the movable kinds in a management cluster.
func objects(on *management.Cluster) []unstructured.Unstructured {
	GinkgoHelper()
	var all []unstructured.Unstructured
	for _, kind := range movable {
		list := &unstructured.UnstructuredList{}
		var version, name string
		_, err := fmt.Sscan(kind, &version, &name)
		Expect(err).NotTo(HaveOccurred())
		list.SetAPIVersion(version)
		list.SetKind(name + "List")
		Expect(on.Client.List(ctx, list, client.InNamespace(environment.Namespace))).To(Succeed())
		all = append(all, list.Items...)
	}
	return all
}

// identities returns the UIDs of objects by their kind and name.
func identities(of []unstructured.Unstructured) map[string]types.UID {
	uids := map[string]types.UID{}
	for _, o := range of {
		uids[o.GetKind()+"/"+o.GetName()] = o.GetUID()
	}
	return uids
}

// owners returns the kinds and names of the owners of each object, and marks its controller.
func owners(of []unstructured.Unstructured) map[string][]string {
	uids := maps.Collect(func(yield func(types.UID, string) bool) {
		for name, uid := range identities(of) {
			if !yield(uid, name) {
				return
			}
		}
	})
	all := map[string][]string{}
	for _, o := range of {
		id := o.GetKind() + "/" + o.GetName()
		for _, owner := range o.GetOwnerReferences() {
			name := uids[owner.UID] // The name is empty if the owner does not exist.
			if owner.Controller != nil && *owner.Controller {
				name += " (controller)"
			}
			all[id] = append(all[id], name)
		}
		slices.Sort(all[id])
	}
	return all
}

// providerID returns the provider ID of the running Machine, which identifies its host.
func providerID(on *management.Cluster) string {
	GinkgoHelper()
	m := &clusterv1.Machine{}
	Expect(on.Client.Get(ctx, client.ObjectKey{Namespace: environment.Namespace, Name: machine}, m)).To(Succeed())
	return m.Spec.ProviderID
}
