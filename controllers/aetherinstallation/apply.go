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
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

const (
	// nodesRetry is when to look again at Nodes that stand in the way. They are not watched.
	nodesRetry = 30 * time.Second

	// foldersKey has in the parent's data, beside the records of objects, all folders of nodes that
	// agents have ever used. What they left there has to go with Aether, whichever manager removes it.
	cniDirsKey = "folders"
	// foldersManager is the field manager of that alone: an earlier release, after a rollback, takes
	// away what it does not know of ours.
	cniDirsManager = v1alpha1.AetherFieldManager + "-folders"
)

// ensure makes the workload cluster have exactly these objects, and returns what there is
// then. It returns nothing where that takes longer.
func (r *Reconciler) ensure(ctx context.Context, s *scope, want []*unstructured.Unstructured) (*inventory, error) {
	inv, err := r.look(ctx, s)
	if err == nil && s.has(inv, s.cleaning(inv, want)) {
		return inv, nil
	}
	// Something is to be done, or seems to be: the watches may lag behind our own writes.
	if r.Clusters.GetHealthCheckingState(ctx, s.key).ConsecutiveFailures > 0 {
		return nil, errUnreachable
	}
	if pause := time.Until(s.driftBackoff.last.Add(fightPause)); pause > 0 {
		s.untold = true
		s.requeueAfter(pause)
		return nil, nil
	}
	bare := err == nil && inv.parent == nil && len(inv.members) == 0
	err = r.Clusters.Do(ctx, s.key, func(live client.Client) error {
		if !bare || s.mirror.written { // Else the watches show that there is nothing.
			if inv, err = readInventory(ctx, live, true); err != nil {
				return err
			}
		}
		want := s.cleaning(inv, want)
		if s.has(inv, want) || s.removing && !s.hadAgents(inv) {
			return nil
		}
		if leaving := inv.leaving(want); leaving != nil {
			s.set(v1alpha1.AppliedCondition, metav1.ConditionFalse, v1alpha1.BeingDeletedReason,
				fmt.Sprintf("%s is being deleted by somebody else; it is applied again once it is gone", displayName(leaving)))
			inv = nil
			return nil
		}
		var lost []string
		if present, ok := inv.members[agentsID].(*unstructured.Unstructured); ok {
			if want, lost, err = reaching(ctx, live, want, present, s.removing); err != nil {
				return err
			}
		}
		if len(lost) > 0 {
			s.set(v1alpha1.AppliedCondition, metav1.ConditionFalse, v1alpha1.NodesWouldLoseAgentReason,
				fmt.Sprintf("Nodes would lose their agent, and start no Pod without it. Widen spec.agent.tolerations, or the patch that leaves them out; "+
					"or delete AetherInstallation %s, which takes Aether off the Cluster and brings it back. Nodes: %s", s.installation.Name, status.JoinTruncated(lost)))
			s.requeueAfter(nodesRetry)
			inv = nil
			return nil
		}
		if present := inv.agents(); s.removing && present != nil {
			if want, err = startable(ctx, live, want, present, s.installation.Spec.Release == r.present); err != nil {
				return err
			}
		}
		s.mirror.written = true
		return r.apply(ctx, s, live, inv, want)
	})
	if err != nil {
		return nil, err
	}
	return inv, nil
}

// has tells whether all is there as it should be, but for what is left to another writer for now.
// Nothing is while Aether is being removed: that has to come to its end.
func (s *scope) has(inv *inventory, want []*unstructured.Unstructured) bool {
	want = inv.proving(want)
	if len(s.driftBackoff.all) > 0 && !s.removing {
		s.driftBackoff.leave(inv, want)
	}
	return inv.is(want) && len(inv.used(want)) == len(inv.recorded())
}

// stageOf is the stage in which objects of a kind are applied: the Namespace, what Pods
// need to run and to do no harm, the agents, and the guard. They are deleted in the reverse order.
func applyStage(kind schema.GroupVersionKind) int {
	switch {
	case kind.Kind == "Namespace" || kind.Kind == "CustomResourceDefinition":
		return 0
	case kind == daemonSetKind:
		return 2
	case kind == deploymentKind:
		return 3
	default:
		return 1
	}
}

const stages = 4

// apply applies what is not there as it should be, deletes what should not be there, and
// brings seen up to date.
func (r *Reconciler) apply(ctx context.Context, s *scope, live client.Client, inv *inventory, want []*unstructured.Unstructured) (err error) {
	// Until all is done the parent counts what was there as well as what is to be there.
	during, after := parseParent(inv.parent), newParent()
	defer func() {
		// The next reconcile goes on from here. Where writes take seconds one is too short for all.
		if err != nil && inv.parent != nil && !errors.Is(ctx.Err(), context.Canceled) {
			maps.Copy(during.records, after.records)
			err = errors.Join(err, applyParent(context.WithoutCancel(ctx), live, inv, during))
		}
	}()
	superfluous := maps.Clone(inv.members)
	for _, o := range want {
		kind := o.GroupVersionKind().GroupKind()
		during.add(kind, o)
		after.add(kind, o)
		delete(superfluous, objectID(kind, o))
	}
	for stage := range stages {
		if stage == stages-1 { // The guard's Pods may go by the agents as they are by now.
			want = inv.proving(want)
		}
		for _, o := range want {
			if applyStage(o.GroupVersionKind()) != stage {
				continue
			}
			id := objectID(o.GroupVersionKind().GroupKind(), o)
			if !inv.has(o) {
				if err := r.applyOne(ctx, s, live, inv, o, id); err != nil {
					return err
				}
			}
			after.records[id] = appliedDigest(inv.members[id])
			if inv.left.Has(id) {
				after.records[id] = inv.parent.Data[id]
			}
		}
		if stage == 0 { // The parent's Namespace is there now, and nothing else yet.
			if err := applyParent(ctx, live, inv, during); err != nil {
				return err
			}
			if err := inv.remember(ctx, live, want); err != nil {
				return err
			}
		}
	}
	if _, err := deleteAll(ctx, live, superfluous, "pruned"); err != nil {
		return err
	}
	for id := range superfluous {
		delete(inv.members, id)
	}
	return applyParent(ctx, live, inv, after)
}

func (r *Reconciler) applyOne(ctx context.Context, s *scope, live client.Client, inv *inventory, want *unstructured.Unstructured, id string) error {
	o := want.DeepCopy()
	o.SetLabels(labels.Merge(o.GetLabels(), labels.Set{memberLabel: applySetID}))
	if err := live.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.FieldOwner(v1alpha1.AetherFieldManager), client.ForceOwnership); err != nil {
		return fmt.Errorf("applying %s: %w", displayName(want), err)
	}
	there := inv.members[id]
	inv.members[id] = o
	if there != nil && there.GetResourceVersion() == o.GetResourceVersion() {
		return nil // A crash had kept it out of the records.
	}
	// Where nobody has changed it, it is what we want that has changed.
	untouched := there != nil && inv.parent != nil && inv.parent.Data[id] == appliedDigest(there)
	if untouched || !s.wasApplied() && (inv.parent == nil || inv.parent.Data[id] != appliedDigest(o)) {
		ctrl.LoggerFrom(ctx).Info("Applied", "kind", o.GetKind(), "object", client.ObjectKeyFromObject(o))
		writes.WithLabelValues("applied").Inc()
		return nil
	}
	// This very thing had been applied before.
	what := driftOf(there, o)
	s.driftBackoff.note(id, there, o, what)
	writes.WithLabelValues("corrected").Inc()
	ctrl.LoggerFrom(ctx).Info("Corrected what somebody had changed", "kind", o.GetKind(), "object", client.ObjectKeyFromObject(o), "change", what.String())
	r.Recorder.Eventf(s.installation, corev1.EventTypeNormal, v1alpha1.DriftCorrectedEvent, "%s: %s", displayName(o), what)
	return nil
}

// wasApplied tells whether status says that what spec says now had been applied.
func (s *scope) wasApplied() bool {
	applied := conditions.Get(s.before, v1alpha1.AppliedCondition)
	return !s.removing && applied != nil && applied.ObservedGeneration == s.installation.Generation && applied.Reason == v1alpha1.AetherAppliedReason
}

// applyParent writes the parent where it says something else.
func applyParent(ctx context.Context, live client.Client, inv *inventory, p parent) error {
	if p.is(inv.parent) {
		return nil
	}
	return writeParent(ctx, live, inv, p.configuration(), v1alpha1.AetherFieldManager)
}

// writeParent applies a part of the parent. The API server answers with all of it.
func writeParent(ctx context.Context, live client.Client, inv *inventory, configuration *corev1ac.ConfigMapApplyConfiguration, owner client.FieldOwner) error {
	if err := live.Apply(ctx, configuration, owner, client.ForceOwnership); err != nil {
		return fmt.Errorf("applying ConfigMap %s: %w", parentKey, err)
	}
	inv.parent = &corev1.ConfigMap{
		ObjectMeta: metav1.ObjectMeta{Labels: configuration.Labels, Annotations: configuration.Annotations}, Data: configuration.Data,
	}
	return nil
}

// remember comes before agents use the folders.
func (s *inventory) remember(ctx context.Context, live client.Client, want []*unstructured.Unstructured) error {
	used := s.used(want)
	if len(used) == len(s.recorded()) {
		return nil
	}
	list, err := json.Marshal(used)
	if err != nil {
		return err
	}
	return writeParent(ctx, live, s, corev1ac.ConfigMap(parentKey.Name, parentKey.Namespace).WithData(map[string]string{cniDirsKey: string(list)}), cniDirsManager)
}

// used are the folders on record, those of the present agents, which an earlier release may have
// installed, and those of the agents that are wanted.
func (s *inventory) used(want []*unstructured.Unstructured) []agent.Folders {
	all := s.recorded()
	for _, ds := range []*appsv1.DaemonSet{s.agents(), findAgents(want)} {
		if ds == nil {
			continue
		}
		if f := aether.FoldersOf(ds); f.Conf != "" && f.Bin != "" && !slices.Contains(all, f) {
			all = append(all, f)
		}
	}
	return all
}

// recorded are the folders on record. What cannot be read is written anew.
func (s *inventory) recorded() []agent.Folders {
	var all []agent.Folders
	if s.parent != nil {
		_ = json.Unmarshal([]byte(s.parent.Data[cniDirsKey]), &all)
	}
	return all
}

// cleaning has the agents that are wanted clean the folders that others used before. An agent puts
// back what is taken out of its folders, and ends only after the next one is Ready: so what it used
// is cleaned by another update, once all agents use other folders. Those that take Aether off the
// nodes clean everything.
func (s *scope) cleaning(inv *inventory, want []*unstructured.Unstructured) []*unstructured.Unstructured {
	next := findAgents(want)
	if next == nil {
		return want // The API server will say what is wrong with it.
	}
	folders := aether.FoldersOf(next)
	former := slices.DeleteFunc(inv.used(want), func(f agent.Folders) bool { return f == folders })
	if ds := inv.agents(); !s.removing && ds != nil && (aether.FoldersOf(ds) != folders || notRolledOut(ds) != "") {
		cleans := aether.Cleans(ds)
		former = slices.DeleteFunc(former, func(f agent.Folders) bool { return !slices.Contains(cleans, f) })
	}
	want = slices.Clone(want)
	i := slices.IndexFunc(want, isAgents)
	want[i] = aether.Clean(want[i], former)
	return want
}
