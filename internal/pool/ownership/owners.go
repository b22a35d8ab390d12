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

// Package ownership finds the other controllers and tools that set the size of a pool. The pool controller and the
// plugin's preview both use it.
package ownership

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/fields"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

const (
	// FieldManager is the server-side apply field manager that writes the size and the stored state of a pool.
	FieldManager = "5spot-pools"

	// TopologyManager is the field manager of Cluster API's topology controller. It matches TopologyManagerName
	// in Cluster API's core/reconcilers/topology/cluster/structuredmerge package.
	TopologyManager = "capi-topology"

	// helmManager is the field manager of Helm, which does not force its server-side apply by default.
	helmManager = "helm"
)

// Owner is a parsed entry of a pool's managedFields.
type Owner struct {
	metav1.ManagedFieldsEntry
	fields *fieldpath.Set
}

// IsApplier reports whether the owner applies a manifest on the server side. It would revert a change to its
// fields, unlike `kubectl scale` or the autoscaler.
func (o Owner) IsApplier() bool {
	return o.Operation == metav1.ManagedFieldsOperationApply && o.Subresource == ""
}

// isTool reports whether the owner is an applier such as Flux, as opposed to the manager or Cluster API.
func (o Owner) isTool() bool {
	return o.IsApplier() && o.Manager != FieldManager && o.Manager != TopologyManager
}

// Owners are the field managers of a pool, or of some of its fields.
type Owners []Owner

// Of returns the field managers of a pool, except those of its status.
func Of(p pool.Pool) (all Owners) {
	for _, entry := range p.GetManagedFields() {
		if entry.Subresource != "status" {
			all = append(all, Owner{entry, fields.Of(entry.FieldsV1)})
		}
	}
	return all
}

func (all Owners) where(keep func(Owner) bool) Owners {
	return slices.DeleteFunc(slices.Clone(all), func(o Owner) bool { return !keep(o) })
}

// OfReplicas returns the owners of spec.replicas.
func (all Owners) OfReplicas() Owners {
	return all.where(func(o Owner) bool { return o.fields.Has(fieldpath.MakePathOrDie("spec", "replicas")) })
}

// OfAnnotations returns the owners of at least one of the annotations.
func (all Owners) OfAnnotations(keys ...string) Owners {
	return all.where(func(o Owner) bool {
		return slices.ContainsFunc(keys, func(key string) bool { return o.fields.Has(fieldpath.MakePathOrDie("metadata", "annotations", key)) })
	})
}

// Has reports whether the named field manager is one of the owners.
func (all Owners) Has(manager string) bool {
	return slices.ContainsFunc(all, func(o Owner) bool { return o.Manager == manager })
}

// AreOthers reports whether there are owners, and the manager is not one of them.
func (all Owners) AreOthers() bool { return len(all) > 0 && !all.Has(FieldManager) }

func (all Owners) String() string {
	names := sets.New[string]()
	for _, o := range all {
		names.Insert(o.Manager)
	}
	return strings.Join(sets.List(names), " and ")
}

// OthersAppliedLast reports whether another applier may have changed the pool since the manager did.
func (all Owners) OthersAppliedLast() bool {
	ours := all.where(func(o Owner) bool { return o.Manager == FieldManager })
	return slices.ContainsFunc(all, func(o Owner) bool {
		return o.Manager != FieldManager && o.IsApplier() && !slices.ContainsFunc(ours, func(own Owner) bool { return o.Time.Before(own.Time) })
	})
}
