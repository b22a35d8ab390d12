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

package scheduledmachine

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// child is the bootstrap or the infrastructure object of a ScheduledMachine: it
// bears the ScheduledMachine's name, and comes from an embedded spec or a template.
type childSource struct {
	field    string // of spec, for messages
	other    string // sort of provider
	embedded *v1alpha1.EmbeddedObject
	template *v1alpha1.TemplateReference
	// kind is that of the object itself, also where it is cloned from a template.
	kind schema.GroupKind
	// hash identifies what it is made from.
	hash string
	// pendingTaint is true if the controller adds the pending taint to the object.
	pendingTaint bool
}

// pendingTaintSuffix is appended to the source hash of an object that was given the pending taint. Using
// a suffix keeps the hashes of all other objects compatible with earlier releases.
const pendingTaintSuffix = "-hold"

// childrenOf lists the two children, infrastructure first, as Cluster API's own
// MachineSet creates them.
func childSources(spec v1alpha1.ScheduledMachineSpec) [2]childSource {
	children := [2]childSource{
		{field: "infrastructure", other: "bootstrap", embedded: spec.InfrastructureSpec, template: spec.InfrastructureRef},
		{field: "bootstrap", other: "infrastructure", embedded: spec.BootstrapSpec, template: spec.BootstrapRef},
	}
	for i := range children {
		children[i].kind, children[i].hash = children[i].groupKind(), children[i].sourceHash()
	}
	if spec.HoldUntilTainted && children[1].kind == kubeadmConfig {
		children[1].pendingTaint = true
		children[1].hash += pendingTaintSuffix
	}
	return children
}

// specField is the field of spec that says what the child is.
func (c childSource) specField() string {
	if c.template != nil {
		return c.field + "Ref"
	}
	return c.field + "Spec"
}

func (c childSource) sourceHash() string {
	source, err := json.Marshal([]any{c.embedded, c.template})
	if err != nil {
		return "" // What cannot be marshalled came from no API server.
	}
	sum := sha256.Sum256(source)
	return hex.EncodeToString(sum[:8])
}

func (c childSource) groupKind() schema.GroupKind {
	switch {
	case c.embedded != nil:
		return schema.FromAPIVersionAndKind(c.embedded.APIVersion, c.embedded.Kind).GroupKind()
	case c.template != nil:
		return schema.GroupKind{Group: c.template.APIGroup, Kind: strings.TrimSuffix(c.template.Kind, clusterv1.TemplateSuffix)}
	default:
		return schema.GroupKind{}
	}
}

// kinds are those that objects of ours may have, in an order that stays: a failure that names one of
// them must read the same each time, or each attempt writes status and sends an Event. What a spec may
// not name was never made, and the manager may have no right to look for it.
func (o observed) childKinds() []schema.GroupKind {
	kinds := sets.Set[schema.GroupKind]{}
	for i, c := range o.sources {
		if inputs.GroupAdvice(c.kind.Group, c.other) == "" && o.names(i, c.kind) {
			kinds.Insert(c.kind)
		}
	}
	for _, ref := range []*v1alpha1.ObjectReference{o.sm.Status.BootstrapRef, o.sm.Status.InfrastructureRef} {
		if ref != nil && o.machine == nil {
			kinds.Insert(schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).GroupKind())
		}
	}
	return slices.SortedFunc(maps.Keys(kinds), func(a, b schema.GroupKind) int { return strings.Compare(a.String(), b.String()) })
}

// names tells whether a Machine that is there has its infrastructure, or its bootstrap object, of
// this kind. The next one may have any.
func (o observed) names(i int, gk schema.GroupKind) bool {
	return o.machine == nil || machineChildKinds(o.machine)[i] == gk
}

// machineChildren are the kinds of a Machine's infrastructure and bootstrap objects.
func machineChildKinds(m *clusterv1.Machine) [2]schema.GroupKind {
	return [2]schema.GroupKind{
		{Group: m.Spec.InfrastructureRef.APIGroup, Kind: m.Spec.InfrastructureRef.Kind},
		{Group: m.Spec.Bootstrap.ConfigRef.APIGroup, Kind: m.Spec.Bootstrap.ConfigRef.Kind},
	}
}

// missing is the first of the two objects that is to be made; negative: none is.
func (o observed) missing() int {
	if o.machine != nil && isProvisioned(o.machine) {
		return -1
	}
	for i, c := range o.sources {
		if o.children[i] == nil && o.names(i, c.kind) {
			return i
		}
	}
	return -1
}

// useless are the objects of ours that no Machine will be made of: no one is to be, they are going, or
// the spec was edited since they were made.
func (o observed) obsoleteChildren() []*unstructured.Unstructured {
	obsolete := slices.Clone(o.previousKindChildren)
	for i, c := range o.sources {
		if obj := o.children[i]; obj != nil && (o.want != schedule.On || isDeleting(obj) || obj.GetAnnotations()[v1alpha1.SourceHashAnnotation] != c.hash) {
			obsolete = append(obsolete, obj)
		}
	}
	return obsolete
}

// with takes in an object of our name, whosever it is.
func (o observed) withChild(gk schema.GroupKind, obj *unstructured.Unstructured) observed {
	i := slices.IndexFunc(o.sources[:], func(c childSource) bool { return c.kind == gk })
	switch ours := o.ownsChild(obj); {
	case ours && i >= 0:
		o.children[i] = obj
	case ours:
		o.previousKindChildren = append(slices.Clone(o.previousKindChildren), obj)
	case i >= 0 && o.nameConflict == nil:
		o.nameConflict = obj
	}
	return o
}
