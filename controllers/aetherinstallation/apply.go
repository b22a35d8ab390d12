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
	foldersKey = "folders"
	// foldersManager is the field manager of that alone: an earlier release, after a rollback, takes
	// away what it does not know of ours.
	foldersManager = v1alpha1.AetherFieldManager + "-folders"
)

// ensure makes the workload cluster have exactly these objects, and returns what there is
// then. It returns nothing where that takes longer.
func (r *Reconciler) ensure(ctx context.Context, s *scope, want []*unstructured.Unstructured) (*sight, error) {
	seen, err := r.look(ctx, s)
	if err == nil && s.has(seen, s.cleaning(seen, want)) {
		return seen, nil
	}
	// Something is to be done, or seems to be: the watches may lag behind our own writes.
	if r.Clusters.GetHealthCheckingState(ctx, s.key).ConsecutiveFailures > 0 {
		return nil, errSilent
	}
	if pause := time.Until(s.fights.last.Add(fightPause)); pause > 0 {
		s.untold = true
		s.lookAgain(pause)
		return nil, nil
	}
	bare := err == nil && seen.parent == nil && len(seen.members) == 0
	err = r.Clusters.Do(ctx, s.key, func(live client.Client) error {
		if !bare || s.mirror.written { // Else the watches show that there is nothing.
			if seen, err = lookAt(ctx, live, true); err != nil {
				return err
			}
		}
		want := s.cleaning(seen, want)
		if s.has(seen, want) || s.removing && !s.hadAgents(seen) {
			return nil
		}
		if leaving := seen.leaving(want); leaving != nil {
			s.set(v1alpha1.AppliedCondition, metav1.ConditionFalse, v1alpha1.BeingDeletedReason,
				fmt.Sprintf("%s is being deleted by somebody else; it is applied again once it is gone", describe(leaving)))
			seen = nil
			return nil
		}
		var lost []string
		if present, ok := seen.members[agentsID].(*unstructured.Unstructured); ok {
			if want, lost, err = reaching(ctx, live, want, present, s.removing); err != nil {
				return err
			}
		}
		if len(lost) > 0 {
			s.set(v1alpha1.AppliedCondition, metav1.ConditionFalse, v1alpha1.NodesWouldLoseAgentReason,
				fmt.Sprintf("Nodes would lose their agent, and start no Pod without it. Widen spec.agent.tolerations, or the patch that leaves them out; "+
					"or delete AetherInstallation %s, which takes Aether off the Cluster and brings it back. Nodes: %s", s.installation.Name, status.JoinTruncated(lost)))
			s.lookAgain(nodesRetry)
			seen = nil
			return nil
		}
		if present := seen.agents(); s.removing && present != nil {
			if want, err = startable(ctx, live, want, present, s.installation.Spec.Release == r.present); err != nil {
				return err
			}
		}
		s.mirror.written = true
		return r.apply(ctx, s, live, seen, want)
	})
	if err != nil {
		return nil, err
	}
	return seen, nil
}

// has tells whether all is there as it should be, but for what is left to another writer for now.
// Nothing is while Aether is being removed: that has to come to its end.
func (s *scope) has(seen *sight, want []*unstructured.Unstructured) bool {
	want = seen.proving(want)
	if len(s.fights.all) > 0 && !s.removing {
		s.fights.leave(seen, want)
	}
	return seen.is(want) && len(seen.used(want)) == len(seen.recorded())
}

// stageOf is the stage in which objects of a kind are applied: the Namespace, what Pods
// need to run and to do no harm, the agents, and the guard. They are deleted in the reverse order.
func stageOf(kind schema.GroupVersionKind) int {
	switch {
	case kind.Kind == "Namespace" || kind.Kind == "CustomResourceDefinition":
		return 0
	case kind == daemonSets:
		return 2
	case kind == deployments:
		return 3
	default:
		return 1
	}
}

const stages = 4

// apply applies what is not there as it should be, deletes what should not be there, and
// brings seen up to date.
func (r *Reconciler) apply(ctx context.Context, s *scope, live client.Client, seen *sight, want []*unstructured.Unstructured) (err error) {
	// Until all is done the parent counts what was there as well as what is to be there.
	during, after := readParent(seen.parent), newParent()
	defer func() {
		// The next reconcile goes on from here. Where writes take seconds one is too short for all.
		if err != nil && seen.parent != nil && !errors.Is(ctx.Err(), context.Canceled) {
			maps.Copy(during.records, after.records)
			err = errors.Join(err, applyParent(context.WithoutCancel(ctx), live, seen, during))
		}
	}()
	superfluous := maps.Clone(seen.members)
	for _, o := range want {
		kind := o.GroupVersionKind().GroupKind()
		during.add(kind, o)
		after.add(kind, o)
		delete(superfluous, idOf(kind, o))
	}
	for stage := range stages {
		if stage == stages-1 { // The guard's Pods may go by the agents as they are by now.
			want = seen.proving(want)
		}
		for _, o := range want {
			if stageOf(o.GroupVersionKind()) != stage {
				continue
			}
			id := idOf(o.GroupVersionKind().GroupKind(), o)
			if !seen.has(o) {
				if err := r.applyOne(ctx, s, live, seen, o, id); err != nil {
					return err
				}
			}
			after.records[id] = recordOf(seen.members[id])
			if seen.left.Has(id) {
				after.records[id] = seen.parent.Data[id]
			}
		}
		if stage == 0 { // The parent's Namespace is there now, and nothing else yet.
			if err := applyParent(ctx, live, seen, during); err != nil {
				return err
			}
			if err := seen.remember(ctx, live, want); err != nil {
				return err
			}
		}
	}
	if _, err := deleteAll(ctx, live, superfluous, "pruned"); err != nil {
		return err
	}
	for id := range superfluous {
		delete(seen.members, id)
	}
	return applyParent(ctx, live, seen, after)
}

func (r *Reconciler) applyOne(ctx context.Context, s *scope, live client.Client, seen *sight, want *unstructured.Unstructured, id string) error {
	o := want.DeepCopy()
	o.SetLabels(labels.Merge(o.GetLabels(), labels.Set{memberLabel: applySet}))
	if err := live.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.FieldOwner(v1alpha1.AetherFieldManager), client.ForceOwnership); err != nil {
		return fmt.Errorf("applying %s: %w", describe(want), err)
	}
	there := seen.members[id]
	seen.members[id] = o
	if there != nil && there.GetResourceVersion() == o.GetResourceVersion() {
		return nil // A crash had kept it out of the records.
	}
	// Where nobody has changed it, it is what we want that has changed.
	untouched := there != nil && seen.parent != nil && seen.parent.Data[id] == recordOf(there)
	if untouched || !s.wasApplied() && (seen.parent == nil || seen.parent.Data[id] != recordOf(o)) {
		ctrl.LoggerFrom(ctx).Info("Applied", "kind", o.GetKind(), "object", client.ObjectKeyFromObject(o))
		writes.WithLabelValues("applied").Inc()
		return nil
	}
	// This very thing had been applied before.
	what := driftOf(there, o)
	s.fights.note(id, there, o, what)
	writes.WithLabelValues("corrected").Inc()
	ctrl.LoggerFrom(ctx).Info("Corrected what somebody had changed", "kind", o.GetKind(), "object", client.ObjectKeyFromObject(o), "change", what.String())
	r.Recorder.Eventf(s.installation, corev1.EventTypeNormal, v1alpha1.DriftCorrectedEvent, "%s: %s", describe(o), what)
	return nil
}

// wasApplied tells whether status says that what spec says now had been applied.
func (s *scope) wasApplied() bool {
	applied := conditions.Get(s.before, v1alpha1.AppliedCondition)
	return !s.removing && applied != nil && applied.ObservedGeneration == s.installation.Generation && applied.Reason == v1alpha1.AetherAppliedReason
}

// applyParent writes the parent where it says something else.
func applyParent(ctx context.Context, live client.Client, seen *sight, p parent) error {
	if p.is(seen.parent) {
		return nil
	}
	return writeParent(ctx, live, seen, p.configuration(), v1alpha1.AetherFieldManager)
}

// writeParent applies a part of the parent. The API server answers with all of it.
func writeParent(ctx context.Context, live client.Client, seen *sight, configuration *corev1ac.ConfigMapApplyConfiguration, owner client.FieldOwner) error {
	if err := live.Apply(ctx, configuration, owner, client.ForceOwnership); err != nil {
		return fmt.Errorf("applying ConfigMap %s: %w", parentKey, err)
	}
	seen.parent = &corev1.ConfigMap{
		ObjectMeta: metav1.ObjectMeta{Labels: configuration.Labels, Annotations: configuration.Annotations}, Data: configuration.Data,
	}
	return nil
}

// remember comes before agents use the folders.
func (s *sight) remember(ctx context.Context, live client.Client, want []*unstructured.Unstructured) error {
	used := s.used(want)
	if len(used) == len(s.recorded()) {
		return nil
	}
	list, err := json.Marshal(used)
	if err != nil {
		return err
	}
	return writeParent(ctx, live, s, corev1ac.ConfigMap(parentKey.Name, parentKey.Namespace).WithData(map[string]string{foldersKey: string(list)}), foldersManager)
}

// used are the folders on record, those of the present agents, which an earlier release may have
// installed, and those of the agents that are wanted.
func (s *sight) used(want []*unstructured.Unstructured) []agent.Folders {
	all := s.recorded()
	for _, ds := range []*appsv1.DaemonSet{s.agents(), agentsIn(want)} {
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
func (s *sight) recorded() []agent.Folders {
	var all []agent.Folders
	if s.parent != nil {
		_ = json.Unmarshal([]byte(s.parent.Data[foldersKey]), &all)
	}
	return all
}

// cleaning has the agents that are wanted clean the folders that others used before. An agent puts
// back what is taken out of its folders, and ends only after the next one is Ready: so what it used
// is cleaned by another update, once all agents use other folders. Those that take Aether off the
// nodes clean everything.
func (s *scope) cleaning(seen *sight, want []*unstructured.Unstructured) []*unstructured.Unstructured {
	next := agentsIn(want)
	if next == nil {
		return want // The API server will say what is wrong with it.
	}
	folders := aether.FoldersOf(next)
	former := slices.DeleteFunc(seen.used(want), func(f agent.Folders) bool { return f == folders })
	if ds := seen.agents(); !s.removing && ds != nil && (aether.FoldersOf(ds) != folders || notRolledOut(ds) != "") {
		cleans := aether.Cleans(ds)
		former = slices.DeleteFunc(former, func(f agent.Folders) bool { return !slices.Contains(cleans, f) })
	}
	want = slices.Clone(want)
	i := slices.IndexFunc(want, isAgents)
	want[i] = aether.Clean(want[i], former)
	return want
}
