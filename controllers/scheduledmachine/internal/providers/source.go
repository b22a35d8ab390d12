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

// Package providers reads, builds and creates the bootstrap and infrastructure objects of a ScheduledMachine.
// quirks.go and quirks_hosts.go hold the behavior that is specific to one provider.
package providers

import (
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
)

// Role distinguishes the two children of a ScheduledMachine: its infrastructure object and its
// bootstrap object. The value is the prefix of the spec fields that define the child.
type Role string

// The two roles.
const (
	Infrastructure Role = "infrastructure"
	Bootstrap      Role = "bootstrap"
)

// Other returns the bootstrap role for the infrastructure role, and vice versa.
func (r Role) Other() Role {
	if r == Infrastructure {
		return Bootstrap
	}
	return Infrastructure
}

// Pair holds one value for the infrastructure object and one for the bootstrap object.
type Pair[T any] struct {
	Infrastructure, Bootstrap T
}

// All returns both values.
func (p Pair[T]) All() []T { return []T{p.Infrastructure, p.Bootstrap} }

// Get returns the value for a role.
func (p Pair[T]) Get(role Role) T {
	if role == Infrastructure {
		return p.Infrastructure
	}
	return p.Bootstrap
}

// Set stores the value for a role.
func (p *Pair[T]) Set(role Role, value T) {
	if role == Infrastructure {
		p.Infrastructure = value
	} else {
		p.Bootstrap = value
	}
}

// Source describes how to create the bootstrap or infrastructure object, either from an embedded
// spec or from a template. The object gets the same name as the ScheduledMachine.
type Source struct {
	Role     Role
	Embedded *v1alpha1.EmbeddedObject
	Template *v1alpha1.TemplateReference
	// IsFromPool is true if the pool in spec.templatesFrom supplies the template.
	IsFromPool bool
	// Kind is the kind of the object to create, not the kind of its template. It is empty if the pool has a problem.
	Kind schema.GroupKind
	// Hash is stored on the created object, to detect later spec changes.
	Hash SourceHash
}

// Sources returns the embedded specs or template references from which the infrastructure and bootstrap
// objects are created.
func Sources(spec v1alpha1.ScheduledMachineSpec) Pair[Source] {
	sources := Pair[Source]{
		Infrastructure: newSource(Infrastructure, spec.InfrastructureSpec, spec.InfrastructureRef),
		Bootstrap:      newSource(Bootstrap, spec.BootstrapSpec, spec.BootstrapRef),
	}
	sources.Bootstrap.Hash.Hold = spec.HoldUntilTainted && hashRecordsHold(sources.Bootstrap.Kind)
	return sources
}

// SourcesWithPool is like [Sources], but includes the templates that a pool supplies.
func SourcesWithPool(spec v1alpha1.ScheduledMachineSpec, fromPool templates.Supplied) Pair[Source] {
	sources := Sources(fromPool.Fill(spec))
	sources.Infrastructure.IsFromPool = fromPool.Infrastructure != nil
	sources.Bootstrap.IsFromPool = fromPool.Bootstrap != nil
	return sources
}

func newSource(role Role, embedded *v1alpha1.EmbeddedObject, template *v1alpha1.TemplateReference) Source {
	c := Source{Role: role, Embedded: embedded, Template: template, Hash: SourceHash{Spec: HashJSON([]any{embedded, template})}}
	c.Kind = c.groupKind()
	return c
}

// SpecField returns the name of the spec field that defines the object, such as bootstrapRef.
func (c Source) SpecField() string {
	switch {
	case c.IsFromPool:
		return "templatesFrom"
	case c.Template != nil:
		return string(c.Role) + "Ref"
	default:
		return string(c.Role) + "Spec"
	}
}

func (c Source) groupKind() schema.GroupKind {
	switch {
	case c.Embedded != nil:
		return schema.FromAPIVersionAndKind(c.Embedded.APIVersion, c.Embedded.Kind).GroupKind()
	case c.Template != nil:
		return schema.GroupKind{Group: c.Template.APIGroup, Kind: strings.TrimSuffix(c.Template.Kind, clusterv1.TemplateSuffix)}
	default:
		return schema.GroupKind{}
	}
}

// KindsOf returns the kinds of the infrastructure and bootstrap objects that a Machine refers
// to.
func KindsOf(m *clusterv1.Machine) Pair[schema.GroupKind] {
	return Pair[schema.GroupKind]{
		Infrastructure: schema.GroupKind{Group: m.Spec.InfrastructureRef.APIGroup, Kind: m.Spec.InfrastructureRef.Kind},
		Bootstrap:      schema.GroupKind{Group: m.Spec.Bootstrap.ConfigRef.APIGroup, Kind: m.Spec.Bootstrap.ConfigRef.Kind},
	}
}
