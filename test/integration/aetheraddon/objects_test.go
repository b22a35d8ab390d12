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

package aetheraddon_test

import (
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

// parseLabels parses labels in kubectl's syntax.
func parseLabels(labels string) map[string]string {
	all := map[string]string{}
	for pair := range strings.SplitSeq(labels, ",") {
		if key, value, ok := strings.Cut(pair, "="); ok {
			all[key] = value
		}
	}
	return all
}

// newCluster creates a Cluster that Cluster API reports as connected.
func newCluster(namespace, name, labels string) *clusterv1.Cluster {
	GinkgoHelper()
	cluster := &clusterv1.Cluster{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name, Labels: parseLabels(labels)},
		Spec: clusterv1.ClusterSpec{InfrastructureRef: clusterv1.ContractVersionedObjectReference{
			APIGroup: "infrastructure.cluster.x-k8s.io", Kind: "HostCluster", Name: name,
		}},
	}
	Expect(admin.Create(ctx, cluster)).To(Succeed())
	connect(cluster, true)
	return cluster
}

func connect(cluster *clusterv1.Cluster, yes bool) {
	GinkgoHelper()
	original := cluster.DeepCopy()
	probe := metav1.Condition{Type: clusterv1.ClusterRemoteConnectionProbeCondition, Status: metav1.ConditionTrue, Reason: clusterv1.ClusterRemoteConnectionProbeSucceededReason}
	if !yes {
		probe.Status, probe.Reason = metav1.ConditionFalse, clusterv1.ClusterRemoteConnectionProbeFailedReason
	}
	conditions.Set(cluster, probe)
	Expect(admin.Status().Patch(ctx, cluster, client.MergeFrom(original))).To(Succeed())
}

func relabel(cluster *clusterv1.Cluster, labels string) {
	GinkgoHelper()
	expectations.Edit(ctx, admin, cluster, func(c *clusterv1.Cluster) { c.Labels = parseLabels(labels) })
}

// newAddon creates an AetherAddon that selects the Clusters labelled aether=yes.
func newAddon(namespace, name string, changes ...func(*v1alpha1.AetherAddon)) *v1alpha1.AetherAddon {
	GinkgoHelper()
	addon := &v1alpha1.AetherAddon{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name},
		Spec:       v1alpha1.AetherAddonSpec{ClusterSelector: metav1.LabelSelector{MatchLabels: parseLabels("aether=yes")}},
	}
	for _, change := range changes {
		change(addon)
	}
	Expect(admin.Create(ctx, addon)).To(Succeed())
	return addon
}

func maxClusters(n int32) func(*v1alpha1.AetherAddon) {
	return func(a *v1alpha1.AetherAddon) { a.Spec.Rollout.MaxClusters = n }
}

func image(reference string) func(*v1alpha1.AetherAddon) {
	return func(a *v1alpha1.AetherAddon) { a.Spec.Images.Agent = reference }
}

// conditionText returns a condition of the current generation as "Status/Reason: message".
func conditionText(addon *v1alpha1.AetherAddon, conditionType string) func(Gomega) string {
	return func(g Gomega) string {
		return expectations.Condition(ctx, admin, addon, conditionType)(g) + ": " + conditions.GetMessage(addon, conditionType)
	}
}

// isRolledOut reports whether all Clusters are up to date and run Aether.
func isRolledOut(addon *v1alpha1.AetherAddon) func(Gomega) bool {
	return func(g Gomega) bool {
		is := expectations.Get(ctx, admin, addon)(g)
		return is.Status.ObservedGeneration == is.Generation && conditions.IsTrue(is, v1alpha1.ReadyCondition) &&
			conditions.IsTrue(is, v1alpha1.RolledOutCondition) && conditions.IsTrue(is, v1alpha1.ClustersReadyCondition)
	}
}

// counts returns the columns Clusters, Updated and Running of kubectl get.
func counts(addon *v1alpha1.AetherAddon) func(Gomega) string {
	return func(g Gomega) string {
		s := expectations.Get(ctx, admin, addon)(g).Status
		return fmt.Sprintf("%d %d %d", ptr.Deref(s.Clusters, -1), ptr.Deref(s.UpdatedClusters, -1), ptr.Deref(s.ReadyClusters, -1))
	}
}

// installed lists the Clusters that have an AetherInstallation. It appends the result of describe to each name.
func installed(namespace string, describe func(v1alpha1.AetherInstallation) string) func(Gomega) []string {
	return func(g Gomega) []string {
		list := &v1alpha1.AetherInstallationList{}
		g.Expect(admin.List(ctx, list, client.InNamespace(namespace))).To(Succeed())
		entries := []string{}
		for _, i := range list.Items {
			entries = append(entries, i.Name+describe(i))
		}
		return entries
	}
}

func nameOnly(v1alpha1.AetherInstallation) string { return "" }

func release(i v1alpha1.AetherInstallation) string { return " " + i.Spec.Release }

func agentImage(i v1alpha1.AetherInstallation) string { return " " + i.Spec.Images.Agent }

func identity(i v1alpha1.AetherInstallation) string {
	return fmt.Sprintf(" %s %d", i.UID, i.Generation)
}

func deletionState(i v1alpha1.AetherInstallation) string {
	if i.DeletionTimestamp.IsZero() {
		return ""
	}
	return " leaves"
}

func addonName(i v1alpha1.AetherInstallation) string { return " " + i.Spec.AddonName }

// writes returns the managers' writes in a namespace, except Events, as "verb resource/subresource". A failed write also has its status code.
func writes(namespace string) []string {
	GinkgoHelper()
	found, err := management.Audit(func(e controlplane.AuditEvent) bool {
		return e.Write() && e.Namespace == namespace && e.User == managerUser && e.Resource != "events"
	})
	Expect(err).NotTo(HaveOccurred())
	all := make([]string, 0, len(found))
	for _, e := range found {
		write := strings.TrimSuffix(e.Verb+" "+e.Resource+"/"+e.Subresource, "/")
		if e.Code >= 300 {
			write += fmt.Sprintf(" %d", e.Code)
		}
		all = append(all, write)
	}
	return all
}
