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

package observe

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// readChildren reads the infrastructure and bootstrap objects, including objects of kinds that the spec
// used previously. If a Machine exists, only kinds that it refers to are read.
func (o *Observer) readChildren(ctx context.Context, s state.Snapshot) state.Snapshot {
	for _, gk := range childKinds(s) {
		obj, err := o.Objects.Get(ctx, gk, s.ScheduledMachine, s.Freshness == state.Live)
		switch {
		case meta.IsNoMatchError(err): // A kind that is not served has no objects.
		case err != nil:
			s.ReadErr = err
			return s
		case obj != nil:
			s = s.WithChild(gk, obj)
		}
	}
	return s
}

// childKinds returns the kinds that the ScheduledMachine's bootstrap and infrastructure objects can have.
// It skips the kinds that validation rejects: such objects are never created, and the manager may lack
// permission to read them.
//
// The result is sorted so that a failing read produces the same error each time. Otherwise every retry
// would write status and emit an Event.
func childKinds(s state.Snapshot) []schema.GroupKind {
	kinds := sets.Set[schema.GroupKind]{}
	for _, c := range s.Sources.All() {
		isValid := inputs.ValidateProviderGroup(c.Kind.Group, string(c.Role.Other())) == "" && !inputs.HasOtherRole(c.Kind.Kind)
		if isValid && s.MachineUses(c) {
			kinds.Insert(c.Kind)
		}
	}

	for _, ref := range []*v1alpha1.ObjectReference{s.ScheduledMachine.Status.BootstrapRef, s.ScheduledMachine.Status.InfrastructureRef} {
		if ref != nil && s.Machine == nil {
			kinds.Insert(schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).GroupKind())
		}
	}
	return slices.SortedFunc(maps.Keys(kinds), func(a, b schema.GroupKind) int { return strings.Compare(a.String(), b.String()) })
}

// findLeftover returns the kind and name of an object of the previous Machine that has yet to be deleted,
// or an empty string. The next Machine must wait, because a provider could otherwise reuse that object.
// findLeftover returns an error if an unrelated Secret has the name of the bootstrap data Secret.
func (o *Observer) findLeftover(ctx context.Context, s state.Snapshot) (string, error) {
	sm := s.ScheduledMachine
	// The nodetaints controller deletes the previous Machine's Node and then clears status.nodeRef.
	ref := sm.Status.NodeRef
	if ref != nil && ref.UID != "" {
		return "Node " + ref.Name, nil
	}

	secret := providers.BootstrapSecretName(sm, s.Sources.Bootstrap.Kind)
	orphaned, err := o.checkSecretName(ctx, s, secret)
	if err != nil || orphaned {
		return "Secret " + secret, err
	}

	claim, hasClaim := providers.ClaimKind(s.Sources.Infrastructure.Kind)
	if !hasClaim || s.Children.Infrastructure != nil {
		return "", nil
	}

	obj, err := o.Objects.Get(ctx, claim, sm, true)
	switch {
	case err != nil && !meta.IsNoMatchError(err): // Older provider versions do not serve the claim kind.
		return "", fmt.Errorf("checking for leftover objects of the previous Machine: %w", err)
	case obj != nil:
		return claim.Kind + " " + sm.Name, nil
	}
	return "", nil
}

// isBooting reports whether the Machine's infrastructure object has a provider ID, which the Machine shows only once it is
// provisioned. It follows the Machine's reference, because the spec may now specify another kind.
//
// Some providers set that ID before a start that then fails. A new spec or pool replaces such a Machine.
func (o *Observer) isBooting(ctx context.Context, s state.Snapshot) (bool, error) {
	if !s.Templates.HasCorrection && o.Explain(ctx, s).IsError {
		return false, nil
	}

	machine := s.Machine
	ref := machine.Spec.InfrastructureRef
	id, err := o.Objects.ProviderID(ctx, ref.GroupKind(), client.ObjectKey{Namespace: machine.Namespace, Name: ref.Name})
	return id != "", err
}

// findRestoredHost returns the restored host of a ScheduledMachine that has no Machine, or nil.
func (o *Observer) findRestoredHost(ctx context.Context, s state.Snapshot) (*state.RestoredHost, error) {
	for _, obj := range append([]*unstructured.Unstructured{s.Children.Infrastructure}, s.PreviousKindChildren...) {
		if !s.IsRestored(obj) {
			continue
		}
		id, err := o.Objects.ProviderID(ctx, obj.GroupVersionKind().GroupKind(), client.ObjectKeyFromObject(obj))
		if err != nil {
			return nil, err
		}
		if id != "" {
			return &state.RestoredHost{Unstructured: obj, ProviderID: id}, nil
		}
	}
	return nil, nil
}
