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
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// remove takes Aether off the workload cluster: off every node first, for a node whose
// plugin asks an agent that is gone has no network for new Pods.
func (r *Reconciler) remove(ctx context.Context, s *scope) error {
	i := s.installation
	if !controllerutil.ContainsFinalizer(i, v1alpha1.AetherInstallationFinalizer) {
		s.untold = true // Somebody else's finalizer may hold it; there is nothing to tell.
		return nil
	}
	if s.clusterGone() || i.Spec.DeletionPolicy == v1alpha1.DeletionPolicyOrphan {
		_, err := r.release(ctx, s)
		return err
	}
	if err := r.watch(ctx, s); err != nil {
		return err
	}
	if _, done := i.Annotations[v1alpha1.AetherUninstalledAnnotation]; !done {
		return r.uninstall(ctx, s)
	}
	left, err := r.deleteWhatIsLeft(ctx, s)
	if err != nil {
		return err
	}
	if left != "" {
		s.unknown(v1alpha1.RemovingReason, "Waiting for "+left+" to be gone; "+remedy)
		return nil // That is an event.
	}
	if err := r.openNodes(ctx, s); err != nil {
		return err
	}
	released, err := r.release(ctx, s)
	if released {
		r.Recorder.Eventf(i, corev1.EventTypeNormal, v1alpha1.RemovedEvent, "Aether is gone from Cluster %s", i.Spec.ClusterName)
	}
	return err
}

// clusterGone tells whether the Cluster that Aether was installed for is gone, or about to be.
// There may be a new one of its name.
func (s *scope) clusterGone() bool {
	return s.cluster == nil || !s.cluster.DeletionTimestamp.IsZero() ||
		!slices.ContainsFunc(s.installation.OwnerReferences, func(owner metav1.OwnerReference) bool { return owner.UID == s.cluster.UID })
}

// release lets the AetherInstallation go.
func (r *Reconciler) release(ctx context.Context, s *scope) (released bool, err error) {
	s.untold = true // It is gone.
	return r.note(ctx, s, func(i *v1alpha1.AetherInstallation) {
		controllerutil.RemoveFinalizer(i, v1alpha1.AetherInstallationFinalizer)
	})
}

// uninstall has every agent replaced by one that takes everything off its node, and notes
// when that is done.
func (r *Reconciler) uninstall(ctx context.Context, s *scope) error {
	want, err := aether.Uninstall(s.installation.Spec.AetherSpec)
	if err != nil {
		s.set(v1alpha1.AppliedCondition, metav1.ConditionFalse, v1alpha1.InvalidPatchesReason,
			fmt.Sprintf("%v. Aether cannot be taken off the nodes with it: correct it in this AetherInstallation, or set spec.deletionPolicy to Orphan", err))
		return nil
	}
	inv, err := r.ensure(ctx, s, want)
	if err != nil || inv == nil {
		return err
	}
	if ds := inv.agents(); ds != nil {
		r.report(ctx, s, inv)
		if agents := conditions.Get(s.installation, v1alpha1.AgentsReadyCondition); agents.Status != metav1.ConditionTrue {
			s.set(v1alpha1.AppliedCondition, metav1.ConditionFalse, v1alpha1.RemovingReason, "Aether is being taken off the nodes: "+agents.Message+correction)
			return nil // Its status is an event.
		}
	}
	left, err := r.leftOnNodes(ctx, s)
	if err != nil {
		return err
	}
	done, err := r.note(ctx, s, func(i *v1alpha1.AetherInstallation) {
		metav1.SetMetaDataAnnotation(&i.ObjectMeta, v1alpha1.AetherUninstalledAnnotation, "true")
	})
	if done && len(left) > 0 {
		r.Recorder.Event(s.installation, corev1.EventTypeWarning, v1alpha1.LeftOnNodesEvent, status.Message(
			"Some files could not be mended. Pods start there all the same. Take "+agent.PluginType+" out of these files, and then its program out of the folder of CNI plugins. "+status.JoinTruncated(left)))
	}
	return err
}

// startable sees to it that Pods go on starting where the agents that take Aether off the nodes do not: many
// take it off since its last change failed. These agents replace all others at once, and without one no Pod
// starts. So they come to a tenth of the nodes at a time, unless those that are there have shown that they run.
// Where the image that is wanted was tried and no agent runs it, as it cannot be had, they have one that is there.
func startable(ctx context.Context, live client.Reader, want []*unstructured.Unstructured, present *appsv1.DaemonSet, tried bool) ([]*unstructured.Unstructured, error) {
	next := findAgents(want)
	if next == nil {
		return want, nil // The API server will say what is wrong with it.
	}
	wanted := imageOf(&next.Spec.Template.Spec)
	if wanted == imageOf(&present.Spec.Template.Spec) && notRolledOut(present) == "" {
		return want, nil
	}
	pods, err := listAgentPods(ctx, live)
	if err != nil {
		return nil, err
	}
	runs := ""
	for i := range pods {
		if gate.Serves(&pods[i]) && runs != wanted {
			runs = imageOf(&pods[i].Spec)
		}
	}
	want = slices.Clone(want)
	i := slices.IndexFunc(want, isAgents)
	want[i] = want[i].DeepCopy()
	if tried && runs != "" {
		for _, list := range []string{"initContainers", "containers"} {
			found, _, _ := unstructured.NestedFieldNoCopy(want[i].Object, podField(list)...)
			containers, _ := found.([]any)
			for _, c := range containers {
				if container, ok := c.(map[string]any); ok && container["image"] == wanted {
					container["image"] = runs
				}
			}
		}
	}
	// Nodes that are down count as well, and must not hold up the others.
	st := present.Status
	most := st.DesiredNumberScheduled - st.NumberAvailable + max(st.DesiredNumberScheduled/10, 1)
	return want, unstructured.SetNestedField(want[i].Object, int64(most), "spec", "updateStrategy", "rollingUpdate", "maxUnavailable")
}

// imageOf is that of an agent.
func imageOf(pod *corev1.PodSpec) string {
	for _, c := range pod.Containers {
		if c.Name == agent.Name {
			return c.Image
		}
	}
	return ""
}

func listAgentPods(ctx context.Context, live client.Reader) ([]corev1.Pod, error) {
	pods := &corev1.PodList{}
	if err := live.List(ctx, pods, client.InNamespace(agent.Namespace), client.MatchingLabels{agent.NameLabel: agent.Name}); err != nil {
		return nil, fmt.Errorf("listing the agents: %w", err)
	}
	return pods.Items, nil
}

// leftOnNodes names the nodes where files go on naming our plugin, and these files: the installer has
// left word of them in its Pod's status.
func (r *Reconciler) leftOnNodes(ctx context.Context, s *scope) (left []string, err error) {
	err = r.Clusters.Do(ctx, s.key, func(live client.Client) error {
		pods, err := listAgentPods(ctx, live)
		for _, pod := range pods {
			for _, c := range pod.Status.InitContainerStatuses {
				if end := c.State.Terminated; end != nil && end.ExitCode == 0 && end.Message != "" {
					left = append(left, "Node "+pod.Spec.NodeName+": "+end.Message)
				}
			}
		}
		return err
	})
	return left, err
}

// hadAgents tells whether an agent may ever have been on a node. Where none was, none has to
// be able to run for Aether to be removed.
func (s *scope) hadAgents(inv *inventory) bool {
	_, recorded := parseParent(inv.parent).records[agentsID]
	// The parent comes before all but its Namespace: without it somebody has deleted that.
	robbed := inv.parent == nil && len(inv.members) > 1
	return inv.members[agentsID] != nil || recorded || robbed || s.installation.Status.ReadyGeneration > 0
}

// deleteWhatIsLeft deletes everything of ours, and names what goes last.
func (r *Reconciler) deleteWhatIsLeft(ctx context.Context, s *scope) (left string, err error) {
	err = r.Clusters.Do(ctx, s.key, func(live client.Client) error {
		inv, err := readInventory(ctx, live, true)
		if err != nil {
			return err
		}
		left, err = deleteAll(ctx, live, inv.members, "removed")
		return err
	})
	return left, err
}

// deleteAll deletes objects, and names the one that goes last. The last stage comes first, and within a
// stage their IDs decide, so that rights go before the policies that restrict them. Those that are being
// deleted are left to whoever does that.
func deleteAll(ctx context.Context, live client.Client, objects map[string]client.Object, why string) (last string, err error) {
	stage := func(id string) int { return applyStage(objects[id].GetObjectKind().GroupVersionKind()) }
	order := func(a, b string) int { return cmp.Or(stage(b)-stage(a), strings.Compare(a, b)) }
	for _, id := range slices.SortedFunc(maps.Keys(objects), order) {
		o := objects[id]
		last = displayName(o)
		if !o.GetDeletionTimestamp().IsZero() {
			continue
		}
		uid := o.GetUID()
		if err := live.Delete(ctx, o, client.Preconditions{UID: &uid}); client.IgnoreNotFound(err) != nil {
			return "", fmt.Errorf("deleting %s: %w", last, err)
		}
		ctrl.LoggerFrom(ctx).Info("Deleted", "kind", o.GetObjectKind().GroupVersionKind().Kind, "object", client.ObjectKeyFromObject(o), "why", why)
		writes.WithLabelValues(why).Inc()
	}
	return last, nil
}

// openNodes takes the startup taint off all Nodes: those that had no agent to do it, or
// joined since.
func (r *Reconciler) openNodes(ctx context.Context, s *scope) error {
	return r.Clusters.Do(ctx, s.key, func(live client.Client) error {
		for page, err := range listPages[corev1.NodeList](ctx, live) {
			if err != nil {
				return fmt.Errorf("listing Nodes: %w", err)
			}
			for i := range page.Items {
				if _, err := taints.Write(ctx, live, &page.Items[i], v1alpha1.AetherFieldManager, gate.Open); client.IgnoreNotFound(err) != nil {
					return err
				}
			}
		}
		return nil
	})
}
