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

// Package initial records which taints were declared before a Node joined. The record tells a new Node, which must get
// its taints before any Pod, from a running Node that gets a new taint and keeps its Pods.
//
// A pool has one record for all its Nodes, so that it also covers the Machines that are created while the manager is
// down. A ScheduledMachine's record is on its Machine. Both survive a move and a restore.
package initial

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// Taints is the content of [v1alpha1.InitialTaintsAnnotation]. The JSON names are a stored format.
type Taints struct {
	// Since is when the last taint of List was declared.
	Since time.Time `json:"since"`
	// List holds the declared taints that keep Pods off a Node. It is empty if the Node can only get a shutdown notice.
	List []v1alpha1.NodeTaint `json:"taints,omitempty"`
	// Earlier holds those taints of List that were declared before Since, each with its own time.
	Earlier []taints.Dated `json:"earlier,omitempty"`
}

// RecordedOn returns the record of a pool or a Machine. It returns nil if there is none, or if it is invalid.
func RecordedOn(o metav1.Object) *Taints { return decode(o.GetAnnotations()) }

func decode(annotations map[string]string) *Taints {
	t := codec.DecodeOrZero[Taints](annotations[v1alpha1.InitialTaintsAnnotation])
	if t.Since.IsZero() {
		return nil
	}
	return &t
}

// Predates reports whether a taint was declared before the Node joined. t may be nil.
func (t *Taints) Predates(node *corev1.Node, taint v1alpha1.NodeTaint) bool {
	since, isListed := t.declaredAt(taint)
	return isListed && !node.CreationTimestamp.Time.Before(since)
}

func (t *Taints) declaredAt(taint v1alpha1.NodeTaint) (_ time.Time, isListed bool) {
	if t == nil || !slices.Contains(t.List, taint) {
		return time.Time{}, false
	}
	earlier, _ := taints.FindDated(t.Earlier, taint)
	return cmp.Or(earlier.Since, t.Since), true
}

// Declaration is what a pool or a ScheduledMachine declares for its next Node.
type Declaration struct {
	Taints []v1alpha1.NodeTaint
	// HasNotice is true if the Node can get a shutdown notice together with its first taints.
	HasNotice bool
	// IsInvalid is true if the taints cannot be applied, so that a Node would wait for them in vain.
	IsInvalid bool
	// IsControlPlane is true for control plane Nodes, which the declared taints neither hold nor clear of Pods.
	IsControlPlane bool
}

// RecordIn updates the record in a map of annotations. It removes the record if no declared taint keeps Pods off a Node.
func (d Declaration) RecordIn(annotations map[string]string, now time.Time) {
	onlyDiscourages := func(t v1alpha1.NodeTaint) bool {
		return corev1.TaintEffect(t.Effect) == corev1.TaintEffectPreferNoSchedule
	}
	list := slices.DeleteFunc(slices.Clone(d.Taints), onlyDiscourages)
	keepsPodsOff := len(list) > 0 || d.HasNotice
	if !keepsPodsOff || d.IsInvalid || d.IsControlPlane {
		delete(annotations, v1alpha1.InitialTaintsAnnotation)
		return
	}

	next := Taints{Since: now.UTC().Truncate(time.Second), List: list} // A Node's creation time has whole seconds too.
	stored := decode(annotations)
	if stored != nil && stored.hasAll(list) {
		next.Since = stored.Since
	}

	for _, taint := range list {
		since, isListed := stored.declaredAt(taint)
		if isListed && since.Before(next.Since) {
			next.Earlier = append(next.Earlier, taints.Dated{NodeTaint: taint, Since: since})
		}
	}
	annotations[v1alpha1.InitialTaintsAnnotation] = codec.Encode(next)
}

func (t *Taints) hasAll(list []v1alpha1.NodeTaint) bool {
	return !slices.ContainsFunc(list, func(taint v1alpha1.NodeTaint) bool { return !slices.Contains(t.List, taint) })
}
