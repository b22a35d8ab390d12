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

package aetherinstallation

import (
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// expectUninstallToWaitForNode checks that the DaemonSet runs the uninstaller on Node a, and stays until that is done.
func (f *fixture) expectUninstallToWaitForNode() {
	ds := f.agents()
	f.Expect(gate.UninstallsAether(&ds.Spec.Template.Spec)).To(BeTrue())
	f.Expect(gate.ShouldRunAgent(ds, f.node())).To(BeTrue())
	f.Expect(conditions.GetMessage(f.installation(), v1alpha1.AppliedCondition)).To(HavePrefix("Uninstalling Aether from Nodes a:"))
}

func TestReconcileDeletesTheAgentsOnlyAfterTheNodesAreClean(t *testing.T) {
	for name, prepare := range map[string]func(*fixture){
		"the agent is Ready": func(*fixture) {},
		"the spec excludes the Node": func(f *fixture) {
			f.edit(func(i *v1alpha1.AetherInstallation) { i.Spec.Patches = patchAgents(`{nodeSelector: {pool: other}}`) })
		},
		"the Node has lost its agent and the label that selected it": func(f *fixture) {
			f.reconcile()
			f.deleteAgentPods()
			node := f.node()
			node.Labels = nil
			f.Expect(f.live.Update(f.ctx, node)).To(Succeed())
		},
		"the DaemonSet was deleted": func(f *fixture) {
			f.reconcile()
			f.deleteAgentPods()
			f.Expect(f.live.Delete(f.ctx, f.agents())).To(Succeed())
		},
		"the record of the Nodes was deleted": func(f *fixture) {
			f.deleteAgentPods()
			f.Expect(f.live.Delete(f.ctx, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: parentKey.Namespace, Name: parentKey.Name}})).To(Succeed())
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newInstalledFixture(t)
			prepare(f)
			f.uninstall()
			f.expectUninstallToWaitForNode()

			f.rollOut()
			f.reconcile()
			f.Expect(f.isFinalized()).To(BeTrue())
			f.Expect(f.live.Get(f.ctx, gate.AetherDaemonSet, &appsv1.DaemonSet{})).To(MatchError(apierrors.IsNotFound, "IsNotFound"))
			f.Expect(f.node().Spec.Taints).To(ConsistOf(HaveField("Key", "batch")), "no agent is left to remove the startup taint")
		})
	}
}

func TestReconcileKeepsTheAgentsIfItMustNotUninstall(t *testing.T) {
	for name, row := range map[string]struct {
		prepare     func(*fixture)
		isFinalized bool
	}{
		"deletionPolicy is Orphan": {func(f *fixture) {
			f.edit(func(i *v1alpha1.AetherInstallation) { i.Spec.DeletionPolicy = v1alpha1.DeletionPolicyOrphan })
		}, true},
		"a new Cluster has the same name": {func(f *fixture) {
			f.edit(func(i *v1alpha1.AetherInstallation) { i.OwnerReferences[0].UID = "earlier" })
		}, true},
		"another controller holds the only finalizer": {func(f *fixture) {
			f.edit(func(i *v1alpha1.AetherInstallation) { i.Finalizers = []string{"example.com/keep"} })
		}, false},
		"the AetherInstallation is paused": {func(f *fixture) {
			f.edit(func(i *v1alpha1.AetherInstallation) {
				i.Annotations = map[string]string{clusterv1.PausedAnnotation: ""}
			})
		}, false},
		"it belongs to another manager": {func(f *fixture) { f.reconciler.WatchFilterValue = "other" }, false},
		"a patch is invalid": {func(f *fixture) {
			f.edit(func(i *v1alpha1.AetherInstallation) { i.Spec.Patches = invalidPatches })
		}, false},
		"the cluster has another agent": {func(f *fixture) {
			f.Expect(f.live.Create(f.ctx, meshAgent("mesh", "agent"))).To(Succeed())
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			f := newInstalledFixture(t)
			before := f.agents().Spec
			row.prepare(f)
			f.uninstall()
			f.Expect(f.agents().Spec).To(Equal(before))
			f.Expect(gate.Tainted(f.node())).To(BeTrue())
			f.Expect(f.isFinalized()).To(Equal(row.isFinalized))
		})
	}
}

func TestReconcileDoesNotUninstallAKustomizeBaseThatItNeverAdopted(t *testing.T) {
	f := newFixtureWithKustomizeBase(t)
	f.edit(func(i *v1alpha1.AetherInstallation) {
		i.Finalizers = []string{v1alpha1.AetherInstallationFinalizer}
		i.OwnerReferences = []metav1.OwnerReference{{UID: "1"}}
	})
	before := f.agents().Spec

	f.uninstall()
	f.Expect(f.isFinalized()).To(BeTrue())
	f.Expect(f.agents().Spec).To(Equal(before))
	f.Expect(gate.Tainted(f.node())).To(BeTrue())
}

// Without its ServiceAccount, the DaemonSet can create no agent Pod.
func TestReconcileKeepsTheServiceAccountOfAnAgentThatStays(t *testing.T) {
	for name, prepare := range map[string]func(*testing.T) *fixture{
		"the adoption of a kustomize base has failed": func(t *testing.T) *fixture {
			f := newFixtureWithKustomizeBase(t)
			f.rejectsAgents = true
			f.reconcile()
			f.Expect(conditions.GetReason(f.installation(), v1alpha1.AppliedCondition)).To(Equal(v1alpha1.ApplyFailedReason))
			return f
		},
		"another agent has replaced the DaemonSet": func(t *testing.T) *fixture {
			f := newInstalledFixture(t)
			f.Expect(f.live.Delete(f.ctx, f.agents())).To(Succeed())
			f.Expect(f.live.Create(f.ctx, meshAgent(agent.Namespace, agent.Name))).To(Succeed())
			return f
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := prepare(t)
			f.uninstall()
			f.Expect(f.isFinalized()).To(BeTrue())
			account := client.ObjectKey{Namespace: agent.Namespace, Name: f.agents().Spec.Template.Spec.ServiceAccountName}
			f.Expect(f.live.Get(f.ctx, account, &corev1.ServiceAccount{})).To(Succeed())
		})
	}
}

func TestReconcileUninstallsWithTheWorkingImageAfterAFailedUpdate(t *testing.T) {
	f := newInstalledFixture(t)
	working := agentImage(&f.agents().Spec.Template.Spec)
	f.edit(withNewImage)
	f.reconcile()
	f.Expect(agentImage(&f.agents().Spec.Template.Spec)).NotTo(Equal(working))

	f.uninstall()
	f.expectUninstallToWaitForNode()
	f.Expect(agentImage(&f.agents().Spec.Template.Spec)).To(Equal(working))
}

func TestReconcileUninstallsFromTheCNIDirsOfAnAdoptedKustomizeBase(t *testing.T) {
	f := newFixtureWithKustomizeBase(t)
	f.edit(func(i *v1alpha1.AetherInstallation) {
		i.Spec.Agent = v1alpha1.AetherAgent{CNIConfDir: k3s.Conf, CNIBinDir: k3s.Bin}
	})
	f.reconcile()
	f.Expect(aether.CNIDirs(f.agents())).To(Equal(k3s))

	f.uninstall()
	f.Expect(aether.CleanupDirs(f.agents())).To(Equal([]agent.Folders{usual}))
}

func TestReconcileNamesANodeThatAnUninstallHasLeftWithoutAPod(t *testing.T) {
	f := newInstalledFixture(t)
	f.uninstall()
	message := func() string { return conditions.GetMessage(f.installation(), v1alpha1.ReadyCondition) }
	f.Expect(message()).NotTo(ContainSubstring("cannot start"), "the agent still runs")

	f.deleteAgentPods()
	f.reconcile()
	f.Expect(message()).To(HavePrefix("Uninstalling Aether from Nodes a: new Pods cannot start on a; "))
}
