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

package aetheraddon

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
)

// stored holds the objects of a namespace.
type stored struct {
	addon        *v1alpha1.AetherAddon
	cluster      *clusterv1.Cluster
	installation *v1alpha1.AetherInstallation
	// other is a second AetherAddon, or nil.
	other *v1alpha1.AetherAddon
}

func selected() map[string]string { return map[string]string{"aether": "yes"} }

func paused() map[string]string { return map[string]string{clusterv1.PausedAnnotation: ""} }

func newAddon(name string) *v1alpha1.AetherAddon {
	addon := &v1alpha1.AetherAddon{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name, Generation: 1, Finalizers: []string{v1alpha1.AetherAddonFinalizer}}}
	addon.Spec.ClusterSelector.MatchLabels = selected()
	addon.Spec.DeletionPolicy = v1alpha1.DeletionPolicyDelete
	return addon
}

func selectingAll() *v1alpha1.AetherAddon {
	addon := newAddon("other")
	addon.Spec.ClusterSelector.MatchLabels = nil
	return addon
}

// deselected returns an AetherAddon whose only Cluster has just lost its label, so that an uninstall is due.
func deselected() *stored {
	s := &stored{
		addon:   newAddon("addon"),
		cluster: &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "prod"}},
		installation: &v1alpha1.AetherInstallation{ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: "prod", Generation: 1, Finalizers: []string{v1alpha1.AetherInstallationFinalizer},
		}},
	}
	s.cluster.Status.Conditions = []metav1.Condition{{Type: clusterv1.ClusterRemoteConnectionProbeCondition, Status: metav1.ConditionTrue}}
	s.installation.Spec = v1alpha1.AetherInstallationSpec{ClusterName: "prod", AddonName: "addon", Release: "r1", AetherSpec: s.addon.Spec.AetherSpec}
	s.installation.Status.ReadyGeneration = 1
	return s
}

// serve returns an API server that has the objects.
func (s *stored) serve(g Gomega) client.WithWatch {
	scheme := runtime.NewScheme()
	g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	builder := fake.NewClientBuilder().WithScheme(scheme).WithObjects(s.addon, s.cluster, s.installation).WithStatusSubresource(s.addon)
	if s.other != nil {
		builder.WithObjects(s.other)
	}
	return builder.Build()
}

func newReconciler(cached client.Client, live client.Reader) *Reconciler {
	renderer := aether.NewRenderer(manifests.Files, manifests.ReleaseFor, manifests.Source, manifests.Version, nil)
	return &Reconciler{Client: cached, APIReader: live, Recorder: &record.FakeRecorder{}, Release: "r1", Renderer: renderer}
}

// reconcile reconciles the AetherAddon, and returns the AetherInstallation that r.Client then has.
func (s *stored) reconcile(t *testing.T, r *Reconciler) *v1alpha1.AetherInstallation {
	g := NewWithT(t)
	for range 2 { // The first reconcile only sets the Paused condition.
		g.Expect(r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(s.addon)})).Error().NotTo(HaveOccurred())
	}
	i := &v1alpha1.AetherInstallation{}
	g.Expect(r.Client.Get(t.Context(), client.ObjectKeyFromObject(s.installation), i)).To(Succeed())
	return i
}

// uninstalls reports whether the other controller removes the agents of an AetherInstallation.
func uninstalls(i *v1alpha1.AetherInstallation) bool {
	return !i.DeletionTimestamp.IsZero() && i.Spec.DeletionPolicy != v1alpha1.DeletionPolicyOrphan
}

func TestReconcileUninstallsOnlyFromAClusterThatNoAddonKeeps(t *testing.T) {
	justNow := new(metav1.Now())
	for name, row := range map[string]struct {
		change     func(*stored, *Reconciler)
		uninstalls bool
	}{
		"the Cluster is deselected":        {func(*stored, *Reconciler) {}, true},
		"the AetherAddon is deleted":       {func(s *stored, _ *Reconciler) { s.addon.DeletionTimestamp = justNow }, true},
		"the AetherInstallation is paused": {func(s *stored, _ *Reconciler) { s.installation.Annotations = paused() }, false},
		"the Cluster is not connected":     {func(s *stored, _ *Reconciler) { s.cluster.Status.Conditions = nil }, false},
		"the Cluster is paused":            {func(s *stored, _ *Reconciler) { s.cluster.Spec.Paused = new(true) }, false},
		"the AetherAddon is paused":        {func(s *stored, _ *Reconciler) { s.addon.Annotations = paused() }, false},
		"the selector is invalid": {func(s *stored, _ *Reconciler) {
			s.addon.Spec.ClusterSelector.MatchLabels["not a key"] = ""
		}, false},
		"the deleted AetherAddon waits for a successor": {func(s *stored, r *Reconciler) {
			r.HandoverTime = time.Hour
			s.addon.DeletionTimestamp = justNow
		}, false},
		"clusterctl move has deleted the AetherAddon": {func(s *stored, _ *Reconciler) {
			s.addon.Annotations = map[string]string{clusterctlv1.DeleteForMoveAnnotation: ""}
			s.addon.DeletionTimestamp = justNow
		}, false},
		"the deleted AetherAddon belongs to another manager": {func(s *stored, r *Reconciler) {
			r.WatchFilterValue = "ours"
			s.addon.DeletionTimestamp = justNow
		}, false},
		"the deleted AetherAddon never had this Cluster of another manager": {func(s *stored, r *Reconciler) {
			r.WatchFilterValue = "ours"
			s.addon.Labels = map[string]string{clusterv1.WatchLabel: "ours"}
			s.addon.DeletionTimestamp = justNow
			s.installation.Spec.AddonName = "other"
		}, false},
		"another AetherAddon selects the Cluster": {func(s *stored, _ *Reconciler) { s.other = selectingAll() }, false},
		"another AetherAddon selects the Cluster of the deleted one": {func(s *stored, _ *Reconciler) {
			s.other = selectingAll()
			s.addon.DeletionTimestamp = justNow
		}, false},
		"deletionPolicy Orphan has not reached the Cluster": {func(s *stored, _ *Reconciler) {
			s.addon.Spec.DeletionPolicy = v1alpha1.DeletionPolicyOrphan
		}, false},
		"deletionPolicy becomes Orphan during the uninstall": {func(s *stored, _ *Reconciler) {
			s.addon.Spec.DeletionPolicy = v1alpha1.DeletionPolicyOrphan
			s.installation.DeletionTimestamp = justNow
		}, false},
		"a user has orphaned this one AetherInstallation": {func(s *stored, _ *Reconciler) {
			s.installation.Spec.DeletionPolicy = v1alpha1.DeletionPolicyOrphan
			s.installation.DeletionTimestamp = justNow
			s.installation.Generation++
		}, false},
		"the AetherAddon takes over during the uninstall": {func(s *stored, _ *Reconciler) {
			s.cluster.Labels = selected()
			s.installation.Spec.AddonName = "deleted"
			s.installation.DeletionTimestamp = justNow
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			g, s, r := NewWithT(t), deselected(), newReconciler(nil, nil)
			row.change(s, r)
			r.Client = s.serve(g)
			r.APIReader = r.Client
			g.Expect(uninstalls(s.reconcile(t, r))).To(Equal(row.uninstalls))
		})
	}
}

func TestReconcileDoesNotUninstallFromAStaleCache(t *testing.T) {
	for name, change := range map[string]func(*stored){
		"the Cluster is selected again": func(s *stored) { s.cluster.Labels = selected() },
		"the AetherAddon is paused":     func(s *stored) { s.addon.Annotations = paused() },
		"the AetherAddon is recreated":  func(s *stored) { s.addon.UID = "new" },
		"deletionPolicy is now Orphan": func(s *stored) {
			s.addon.Spec.DeletionPolicy = v1alpha1.DeletionPolicyOrphan
			s.addon.Generation++
		},
	} {
		t.Run(name, func(t *testing.T) {
			g, cached, live := NewWithT(t), deselected(), deselected()
			change(live)
			i := cached.reconcile(t, newReconciler(cached.serve(g), live.serve(g)))
			g.Expect(uninstalls(i)).To(BeFalse())
		})
	}
}

func TestReconcileDoesNotUninstallFromAClusterThatIsTakenOverMeanwhile(t *testing.T) {
	g, s := NewWithT(t), deselected()
	c := interceptor.NewClient(s.serve(g), interceptor.Funcs{
		Delete: func(ctx context.Context, c client.WithWatch, o client.Object, options ...client.DeleteOption) error {
			taken := o.(*v1alpha1.AetherInstallation).DeepCopy()
			taken.Spec.AddonName = "other"
			g.Expect(c.Update(ctx, taken)).To(Succeed())
			return c.Delete(ctx, o, options...)
		},
	})
	i := s.reconcile(t, newReconciler(c, c))
	g.Expect(i.Spec.AddonName).To(Equal("other"))
	g.Expect(uninstalls(i)).To(BeFalse())
}

// The new owner would replace the agents with those of its own spec.
func TestReconcileTakesNoClusterFromAnAddonThatCannotAct(t *testing.T) {
	for name, row := range map[string]struct {
		change func(*v1alpha1.AetherAddon)
		owner  string
	}{
		"the owner has released it": {func(*v1alpha1.AetherAddon) {}, "addon"},
		"the owner is paused":       {func(a *v1alpha1.AetherAddon) { a.Annotations = paused() }, "other"},
		"its selector is invalid":   {func(a *v1alpha1.AetherAddon) { a.Spec.ClusterSelector.MatchLabels["not a key"] = "" }, "other"},
	} {
		t.Run(name, func(t *testing.T) {
			g, s := NewWithT(t), deselected()
			s.addon.Spec.ClusterSelector.MatchLabels = nil
			s.other = newAddon("other")
			s.installation.Spec.AddonName = s.other.Name
			row.change(s.other)
			c := s.serve(g)
			g.Expect(s.reconcile(t, newReconciler(c, c)).Spec.AddonName).To(Equal(row.owner))
		})
	}
}

// An AetherInstallation with an invalid patch can neither restore its agents nor uninstall them.
func TestReconcilePassesOnlyValidPatchesToACluster(t *testing.T) {
	for patch, isPassed := range map[string]bool{
		`[{"op": "replace", "path": "/spec/minReadySeconds", "value": 10}]`: true,
		`[{"op": "remove", "path": "/spec/nothing"}]`:                       false,
	} {
		g, s := NewWithT(t), deselected()
		s.cluster.Labels = selected()
		s.addon.Spec.Patches = []v1alpha1.Patch{{Patch: patch, Target: &v1alpha1.PatchTarget{Kind: "DaemonSet"}}}
		c := s.serve(g)
		i := s.reconcile(t, newReconciler(c, c))
		g.Expect(len(i.Spec.Patches) > 0).To(Equal(isPassed), patch)
	}
}
