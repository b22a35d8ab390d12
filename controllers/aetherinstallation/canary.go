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
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// provedAnnotation is on the guard's Pods: the hash of the agents that ran when they were started.
const provedAnnotation = "5spot.finos.org/agents"

// proving is what is wanted, with other Pods of the guard once the agents run as wanted. They have a
// Pod network: where they start, Pods go through the chain. Until then the guard keeps the Pods that
// it has, as far as its own settings let it.
func (s *inventory) proving(want []*unstructured.Unstructured) []*unstructured.Unstructured {
	guard := slices.IndexFunc(want, func(o *unstructured.Unstructured) bool {
		return objectID(o.GroupVersionKind().GroupKind(), o) == guardID
	})
	if guard < 0 {
		return want // Aether is being removed, or a patch leaves the guard out.
	}
	agents, proved := sourceHash(want[slices.IndexFunc(want, isAgents)]), provedBy(s.members[guardID])
	if ds := s.agents(); ds != nil && sourceHash(ds) == agents {
		if enough, _ := suffices(ds, s.at); enough {
			proved = agents
		}
	}
	if proved == "" {
		return want
	}
	o := want[guard].DeepCopy()
	if err := unstructured.SetNestedField(o.Object, proved, "spec", "template", "metadata", "annotations", provedAnnotation); err != nil {
		return want // A patch made something else of it, which the API server refuses.
	}
	annotations.AddAnnotations(o, map[string]string{v1alpha1.SourceHashAnnotation: sourceHash(o) + "-" + proved})
	want = slices.Clone(want)
	want[guard] = o
	return want
}

// provedBy reads which agents ran when the guard's Pods were started; empty: nobody knows.
func provedBy(guard client.Object) string {
	if d := asTyped[appsv1.Deployment](guard); d != nil {
		return d.Spec.Template.Annotations[provedAnnotation]
	}
	return ""
}

// suffices tells whether a rollout need not wait for the agents any more: each is Ready, or single
// nodes alone lack theirs and have had their time. If they still have some, left is how much.
func suffices(ds *appsv1.DaemonSet, now time.Time) (enough bool, left time.Duration) {
	switch {
	case notRolledOut(ds) == "":
		return true, 0
	case !fewNodesMissing(ds):
		return false, 0
	}
	changed := cmp.Or(appliedEntry(ds).Time, &ds.CreationTimestamp) // By the API server's clock.
	left = max(changed.Add(nodeProgressDeadline).Sub(now), 0)
	return left == 0, left
}

// patience is how long a rollout waits for single nodes: as long as Kubernetes gives a Deployment.
const nodeProgressDeadline = 10 * time.Minute

// lackedBySingleNodes tells whether a DaemonSet's present Pods are Ready on all nodes but a tenth,
// or but one, and on half of them at least. That is then a matter of these nodes: one that is
// down, or has no room. Where a change breaks the agents, Kubernetes keeps the old ones on most.
func fewNodesMissing(ds *appsv1.DaemonSet) bool {
	st := ds.Status
	lacking := st.DesiredNumberScheduled - min(st.UpdatedNumberScheduled, st.NumberAvailable)
	return st.ObservedGeneration == ds.Generation && lacking <= max(st.DesiredNumberScheduled/10, 1) && 2*lacking <= st.DesiredNumberScheduled
}
