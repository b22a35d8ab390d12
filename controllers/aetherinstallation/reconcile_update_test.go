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
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func withNewImage(i *v1alpha1.AetherInstallation) { i.Spec.Images.Agent = "agent:v2" }

func TestReconcileAppliesOnlyASafeUpdate(t *testing.T) {
	patched := func(patches []v1alpha1.Patch) func(*fixture) {
		return func(f *fixture) { f.edit(func(i *v1alpha1.AetherInstallation) { i.Spec.Patches = patches }) }
	}
	const otherPool = `{affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution:
  {nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: Exists}]}]}}}}`

	for name, row := range map[string]struct {
		prepare func(*fixture)
		reason  string
	}{
		"only the image changes":           {func(*fixture) {}, v1alpha1.AetherAppliedReason},
		"a new selector matches all Nodes": {patched(patchAgents(`{nodeSelector: {kubernetes.io/arch: amd64}}`)), v1alpha1.AetherAppliedReason},
		"the selector excludes a Node":     {patched(patchAgents(`{nodeSelector: {pool: other}}`)), v1alpha1.NodesWouldLoseAgentReason},
		"the affinity excludes a Node":     {patched(patchAgents(otherPool)), v1alpha1.NodesWouldLoseAgentReason},
		"nodeName excludes a Node":         {patched(patchAgents(`{nodeName: other}`)), v1alpha1.NodesWouldLoseAgentReason},
		"a patch is invalid":               {patched(invalidPatches), v1alpha1.InvalidPatchesReason},
		"the tolerations exclude a Node": {func(f *fixture) {
			f.edit(func(i *v1alpha1.AetherInstallation) { i.Spec.Agent = narrowTolerations.Agent })
		}, v1alpha1.NodesWouldLoseAgentReason},
		"the cluster lacks admission policies": {func(f *fixture) {
			*f.servedKinds = *meta.NewDefaultRESTMapper(nil)
		}, v1alpha1.UnsupportedClusterReason},
		"the rollout of this release has not reached the Cluster": {func(f *fixture) {
			f.edit(func(i *v1alpha1.AetherInstallation) { i.Spec.Release = "earlier" })
		}, v1alpha1.WaitingForRolloutReason},
		"the cluster has another agent": {func(f *fixture) {
			f.Expect(f.live.Create(f.ctx, meshAgent("mesh", "agent"))).To(Succeed())
		}, v1alpha1.OwnedByOthersReason},
		"an object is being deleted": {func(f *fixture) {
			account := &corev1.ServiceAccount{}
			f.Expect(f.live.Get(f.ctx, client.ObjectKey{Namespace: agent.Namespace, Name: agent.Name}, account)).To(Succeed())
			account.Finalizers = []string{"example.com/keep"}
			f.Expect(f.live.Update(f.ctx, account)).To(Succeed())
			f.Expect(f.live.Delete(f.ctx, account)).To(Succeed())
		}, v1alpha1.BeingDeletedReason},
	} {
		t.Run(name, func(t *testing.T) {
			f := newInstalledFixture(t)
			before := f.agents().Spec
			row.prepare(f)
			f.edit(withNewImage)
			f.reconcile()

			i := f.installation()
			f.Expect(conditions.GetReason(i, v1alpha1.AppliedCondition)).To(Equal(row.reason), "last error: %v", f.lastErr)
			if row.reason == v1alpha1.AetherAppliedReason {
				f.Expect(agentImage(&f.agents().Spec.Template.Spec)).To(Equal(i.Spec.Images.Agent))
			} else {
				f.Expect(f.agents().Spec).To(Equal(before))
			}
		})
	}
}

func TestReconcileRestoresADeletedDaemonSet(t *testing.T) {
	f := newInstalledFixture(t)
	before := f.agents()
	f.Expect(f.live.Delete(f.ctx, before)).To(Succeed())
	f.reconcile()
	f.Expect(f.agents().Spec).To(Equal(before.Spec))
}

func TestReconcileAdoptsAKustomizeBaseOnlyIfEveryNodeKeepsItsAgent(t *testing.T) {
	f := newFixtureWithKustomizeBase(t)
	before := f.agents().Spec
	f.edit(func(i *v1alpha1.AetherInstallation) { i.Spec.Agent = narrowTolerations.Agent })
	f.reconcile()
	applied := conditions.Get(f.installation(), v1alpha1.AppliedCondition)
	f.Expect(applied.Reason).To(Equal(v1alpha1.NodesWouldLoseAgentReason))
	f.Expect(applied.Message).To(MatchRegexp(`or first deselect the Cluster and wait .*, then uninstall the agents that were installed with kustomize, .*Nodes: a$`))
	f.Expect(f.agents().Spec).To(Equal(before))

	f.edit(func(i *v1alpha1.AetherInstallation) { i.Spec.Agent = v1alpha1.AetherAgent{} })
	f.reconcile()
	f.Expect(f.agents().Labels).To(HaveKeyWithValue(memberLabel, applySetID))
}

// The message of NodesWouldLoseAgent recommends this step.
func TestReconcileLeavesAKustomizeBaseUnchangedIfItsClusterIsDeselectedAfterARefusal(t *testing.T) {
	f := newFixtureWithKustomizeBase(t)
	before := f.agents().Spec
	f.edit(func(i *v1alpha1.AetherInstallation) { i.Spec.Agent = narrowTolerations.Agent })
	f.reconcile()
	f.Expect(conditions.GetReason(f.installation(), v1alpha1.AppliedCondition)).To(Equal(v1alpha1.NodesWouldLoseAgentReason))

	f.uninstall()
	f.Expect(f.isFinalized()).To(BeTrue())
	f.Expect(f.agents().Spec).To(Equal(before))
}
