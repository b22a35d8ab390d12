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

// childRole distinguishes the two children of a ScheduledMachine: its infrastructure object and its
// bootstrap object. The value is the prefix of the spec fields that define the child.
type childRole string

const (
	infrastructureRole childRole = "infrastructure"
	bootstrapRole      childRole = "bootstrap"
)

// other returns the bootstrap role for the infrastructure role, and vice versa.
func (r childRole) other() childRole {
	if r == infrastructureRole {
		return bootstrapRole
	}
	return infrastructureRole
}

// childPair holds one value for the infrastructure object and one for the bootstrap object.
type childPair[T any] struct {
	infrastructure, bootstrap T
}

// all returns both values.
func (p childPair[T]) all() []T { return []T{p.infrastructure, p.bootstrap} }

func (p childPair[T]) get(role childRole) T {
	if role == infrastructureRole {
		return p.infrastructure
	}
	return p.bootstrap
}

func (p *childPair[T]) set(role childRole, value T) {
	if role == infrastructureRole {
		p.infrastructure = value
	} else {
		p.bootstrap = value
	}
}

// childSource describes how to create the bootstrap or infrastructure object, either from an embedded
// spec or from a template. The object gets the same name as the ScheduledMachine.
type childSource struct {
	role     childRole
	embedded *v1alpha1.EmbeddedObject
	template *v1alpha1.TemplateReference
	// kind is the kind of the object to create, not the kind of its template.
	kind schema.GroupKind
	// hash is a hash of the embedded spec or template reference. It is stored in an annotation on the created
	// object, to detect later spec changes.
	hash string
	// pendingTaint is true if the bootstrap configuration should make the Node register with the
	// holdUntilTainted startup taint.
	pendingTaint bool
}

// pendingTaintSuffix is appended to the spec hash of a bootstrap object that was created with
// holdUntilTainted. Hashing that field instead would change every hash, so objects created by earlier
// releases would look outdated.
const pendingTaintSuffix = "-hold"

// childSources returns the embedded specs or template references from which the infrastructure and bootstrap
// objects are created.
func childSources(spec v1alpha1.ScheduledMachineSpec) childPair[childSource] {
	sources := childPair[childSource]{
		infrastructure: newChildSource(infrastructureRole, spec.InfrastructureSpec, spec.InfrastructureRef),
		bootstrap:      newChildSource(bootstrapRole, spec.BootstrapSpec, spec.BootstrapRef),
	}
	if spec.HoldUntilTainted && supportsPendingTaint(sources.bootstrap.kind) {
		sources.bootstrap.pendingTaint = true
		sources.bootstrap.hash += pendingTaintSuffix
	}
	return sources
}

func newChildSource(role childRole, embedded *v1alpha1.EmbeddedObject, template *v1alpha1.TemplateReference) childSource {
	c := childSource{role: role, embedded: embedded, template: template, hash: hashJSON([]any{embedded, template})}
	c.kind = c.groupKind()
	return c
}

// specField returns the name of the spec field that defines the object, such as bootstrapRef.
func (c childSource) specField() string {
	if c.template != nil {
		return string(c.role) + "Ref"
	}
	return string(c.role) + "Spec"
}

// hashJSON returns a short hash of the JSON encoding of a value.
func hashJSON(value any) string {
	data, err := json.Marshal(value)
	if err != nil {
		return "" // Values decoded from an API server response can always be marshalled.
	}
	sum := sha256.Sum256(data)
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

// childKinds returns the kinds that the ScheduledMachine's bootstrap and infrastructure objects can have.
// It skips API groups that validation rejects: such objects are never created, and the manager may lack
// permission to read them.
//
// The result is sorted so that a failing read produces the same error each time. Otherwise every retry
// would write status and emit an Event.
func (o observed) childKinds() []schema.GroupKind {
	kinds := sets.Set[schema.GroupKind]{}
	for _, c := range o.sources.all() {
		if inputs.ValidateProviderGroup(c.kind.Group, string(c.role.other())) == "" && o.machineUses(c) {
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

// machineUses reports whether the Machine's bootstrap or infrastructure reference has the kind that the
// ScheduledMachine's spec currently specifies. It returns true if there is no Machine, because the next
// Machine will be created from that spec.
func (o observed) machineUses(c childSource) bool {
	return o.machine == nil || machineChildKinds(o.machine).get(c.role) == c.kind
}

// machineChildKinds returns the kinds of the infrastructure and bootstrap objects that a Machine refers
// to.
func machineChildKinds(m *clusterv1.Machine) childPair[schema.GroupKind] {
	return childPair[schema.GroupKind]{
		infrastructure: schema.GroupKind{Group: m.Spec.InfrastructureRef.APIGroup, Kind: m.Spec.InfrastructureRef.Kind},
		bootstrap:      schema.GroupKind{Group: m.Spec.Bootstrap.ConfigRef.APIGroup, Kind: m.Spec.Bootstrap.ConfigRef.Kind},
	}
}

// isMissing reports whether a bootstrap or infrastructure object still has to be created. These objects
// are never recreated for a Machine that has been provisioned.
func (o observed) isMissing(c childSource) bool {
	return (o.machine == nil || !isProvisioned(o.machine)) && o.children.get(c.role) == nil && o.machineUses(c)
}

// terminatingChild returns the infrastructure or bootstrap object that is being deleted, or nil if
// neither is.
func (o observed) terminatingChild() *unstructured.Unstructured {
	for _, obj := range o.children.all() {
		if obj != nil && isDeleting(obj) {
			return obj
		}
	}
	return nil
}

// obsoleteChildren returns the bootstrap and infrastructure objects that no Machine will use. An object is
// obsolete if no Machine is scheduled, if it is being deleted, or if it was created from an older spec.
func (o observed) obsoleteChildren() []*unstructured.Unstructured {
	obsolete := slices.Clone(o.previousKindChildren)
	for _, c := range o.sources.all() {
		if obj := o.children.get(c.role); obj != nil && (o.want != schedule.On || isDeleting(obj) || sourceHash(obj) != c.hash) {
			obsolete = append(obsolete, obj)
		}
	}
	return obsolete
}

// withChild returns a copy of the observed state that includes obj, an object with the ScheduledMachine's
// name. If the ScheduledMachine owns obj, it is stored as a bootstrap or infrastructure object. Otherwise it
// is stored as a name conflict, provided that the spec uses its kind.
func (o observed) withChild(gk schema.GroupKind, obj *unstructured.Unstructured) observed {
	owned := o.ownsChild(obj)
	for _, c := range o.sources.all() {
		if c.kind != gk {
			continue
		}
		if owned {
			o.children.set(c.role, obj)
		} else if o.nameConflict == nil {
			o.nameConflict = obj
		}
		return o
	}
	if owned {
		o.previousKindChildren = append(slices.Clone(o.previousKindChildren), obj)
	}
	return o
}
