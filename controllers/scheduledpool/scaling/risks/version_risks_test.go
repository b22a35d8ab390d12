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

package risks

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

const kubeadmTemplate, talosTemplate = "KubeadmConfigTemplate", "TalosConfigTemplate"

// newVersionFixture returns a pool of version v1.36.3, whose Cluster reports the given control plane versions.
func newVersionFixture(bootstrap string, running ...string) *Fixture {
	f := NewFixture(2, Closed(nil, sizing.Exactly(0)))
	f.MD.Spec.Template.Spec.Version = "v1.36.3"
	f.MD.Spec.Template.Spec.Bootstrap.ConfigRef = clusterv1.ContractVersionedObjectReference{APIGroup: "bootstrap.cluster.x-k8s.io", Kind: bootstrap, Name: "workers"}
	f.Cluster.Spec.ControlPlaneRef = clusterv1.ContractVersionedObjectReference{APIGroup: "controlplane.cluster.x-k8s.io", Kind: "HostControlPlane", Name: "office"}
	f.Cluster.Status.ControlPlane = &clusterv1.ClusterControlPlaneStatus{}
	for _, version := range running {
		f.Cluster.Status.ControlPlane.Versions = append(f.Cluster.Status.ControlPlane.Versions, clusterv1.StatusVersion{Version: version})
	}
	return f
}

func objectOf(ref clusterv1.ContractVersionedObjectReference) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(ref.GroupKind().WithVersion("v1"))
	o.SetName(ref.Name)
	return o
}

func TestVersionSkewRiskAppearsIfACheckOfClusterAPIWouldFail(t *testing.T) {
	const none, sameVersion = "^$", "ControlPlaneVersionSkew"
	for name, row := range map[string]struct{ bootstrap, running, topology, skipped, want string }{
		"a patch upgrade":                {kubeadmTemplate, "v1.36.4", "", "", none},
		"a minor upgrade with kubeadm":   {kubeadmTemplate, "v1.37.0", "", "", "same minor version: set spec.template.spec.version of the pool to v1.37.0$"},
		"the wrong check is skipped":     {kubeadmTemplate, "v1.37.0", "", sameVersion, "same minor version"},
		"the failing check is skipped":   {kubeadmTemplate, "v1.37.0", "", "KubeadmVersionSkew", none},
		"all checks are skipped":         {kubeadmTemplate, "v1.40.0", "", "All", none},
		"three minor versions behind":    {talosTemplate, "v1.39.0", "", "", none},
		"four minor versions behind":     {talosTemplate, "v1.40.0", "", "", "at most 3 minor versions older"},
		"ahead of the control plane":     {talosTemplate, "v1.35.0", "", "", "must not be newer"},
		"a topology without an upgrade":  {kubeadmTemplate, "v1.36.3", "v1.36.3", "", none},
		"a patch upgrade of a topology":  {kubeadmTemplate, "v1.36.3", "v1.36.4", "ControlPlaneIsStable", "checks: ControlPlaneIsStable," + sameVersion + "$"},
		"a minor upgrade of a topology":  {kubeadmTemplate, "v1.37.0", "v1.37.0", "", "same minor version: finish the upgrade of the pool$"},
		"the annotation is insufficient": {kubeadmTemplate, "v1.37.0", "v1.37.0", sameVersion, "finish the upgrade of the pool$"},
		"the annotation is sufficient":   {talosTemplate, "v1.37.0", "v1.37.0", sameVersion, none},
	} {
		t.Run(name, func(t *testing.T) {
			f := newVersionFixture(row.bootstrap, row.running)
			f.MD.Annotations[skipChecksKey] = row.skipped
			if row.topology != "" {
				f.InTopology("")
				f.Cluster.Spec.Topology.Version = row.topology
			}
			NewWithT(t).Expect(versionSkewRisk(t.Context(), f.Observe(), emptyLookups())).To(MatchRegexp(row.want))
		})
	}
}

func TestVersionSkewRiskAppearsWithTheFirstUpgradedControlPlaneMachine(t *testing.T) {
	f := newVersionFixture(kubeadmTemplate, "v1.36.3", "v1.37.0")
	NewWithT(t).Expect(versionSkewRisk(t.Context(), f.Observe(), emptyLookups())).To(ContainSubstring("its Cluster has v1.37.0"))
}

func TestVersionSkewRiskPollsTheControlPlaneOnlyIfTheClusterReportsNoVersion(t *testing.T) {
	g := NewWithT(t)
	g.Expect(NeedsPolling(newVersionFixture(kubeadmTemplate, "v1.36.3").Observe(), nil)).To(BeFalse())

	o := newVersionFixture(kubeadmTemplate).Observe()
	g.Expect(NeedsPolling(o, nil)).To(BeTrue())
	controlPlane := objectOf(o.Cluster.Spec.ControlPlaneRef)
	g.Expect(versionSkewRisk(t.Context(), o, lookupsOf(controlPlane))).To(BeEmpty())
	controlPlane.Object["spec"] = map[string]any{"version": "v1.37.0"}
	g.Expect(versionSkewRisk(t.Context(), o, lookupsOf(controlPlane))).To(ContainSubstring("its Cluster has v1.37.0"))
}

func TestVersionSkewRiskUsesTheAnnotationOfTheBootstrapTemplateUnlessThePoolHasOne(t *testing.T) {
	g := NewWithT(t)
	f := newVersionFixture(kubeadmTemplate, "v1.37.0")
	template := objectOf(f.MD.Spec.Template.Spec.Bootstrap.ConfigRef)
	template.SetAnnotations(map[string]string{skipChecksKey: "KubeadmVersionSkew"})
	g.Expect(versionSkewRisk(t.Context(), f.Observe(), lookupsOf(template))).To(BeEmpty())
	f.MD.Annotations[skipChecksKey] = "ControlPlaneIsStable"
	g.Expect(versionSkewRisk(t.Context(), f.Observe(), lookupsOf(template))).To(ContainSubstring("same minor version"))
}

func TestUpgradeOfATopologyIsAVersionSkewOnlyIfItLeavesThePoolBehind(t *testing.T) {
	const deferred, held = clusterv1.ClusterTopologyDeferUpgradeAnnotation, clusterv1.ClusterTopologyHoldUpgradeSequenceAnnotation
	for _, row := range []struct{ annotated, annotation, want string }{
		{"", "", pool.ControlPlaneNotStableReason},
		{"earlier", deferred, pool.ControlPlaneNotStableReason},
		{"later", held, pool.ControlPlaneNotStableReason},
		{"workers", deferred, pool.PoolVersionSkewReason},
		{"workers", held, pool.PoolVersionSkewReason},
		{"earlier", held, pool.PoolVersionSkewReason},
	} {
		f := newVersionFixture(kubeadmTemplate, "v1.37.0")
		f.InTopology("")
		f.MD.Spec.Template.Spec.Deletion.NodeDrainTimeoutSeconds = new(int32(60)) // Without a drain timeout, a Warning would hide the upgrade.
		entries := []clusterv1.MachineDeploymentTopology{{Name: "earlier"}, {Name: "workers"}, {Name: "later"}}
		for i := range entries {
			if entries[i].Name == row.annotated {
				entries[i].Metadata.Annotations = map[string]string{row.annotation: ""}
			}
		}
		f.Cluster.Spec.Topology.Version = "v1.37.0"
		f.Cluster.Spec.Topology.Workers.MachineDeployments = entries
		NewWithT(t).Expect(Condition(t.Context(), f.Observe(), emptyLookups(), "")).To(HaveField("Reason", row.want), "%v", row)
	}
}
