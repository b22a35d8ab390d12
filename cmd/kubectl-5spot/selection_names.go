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

package main

import (
	"context"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/live"
)

// This file finds the object for a name without a type.

// withClusterNames returns the references of the selection, in which a name without a type refers to the Cluster of
// that name, unless the command has another meaning for it.
func (s selection) withClusterNames(ctx context.Context, management live.Reader, namespace string) ([]objectRef, error) {
	refs := slices.Clone(s.refs)
	for i, ref := range refs {
		if !ref.kind.Empty() {
			continue
		}
		ref.namespace = namespace
		_, err := management.Get(ctx, clusterKind, ref.key())
		if isUnreachable(err) {
			return nil, err
		}
		if err == nil && !s.hasOtherMeaning(ctx, management, ref) {
			refs[i].kind = clusterKind
		}
	}
	return refs, nil
}

// hasOtherMeaning reports whether the name may be that of an object which takes precedence over a Cluster.
func (s selection) hasOtherMeaning(ctx context.Context, management live.Reader, ref objectRef) bool {
	for _, kind := range []schema.GroupVersionKind{scheduledMachineKind, scheduledPoolKind} {
		_, err := management.Get(ctx, kind, ref.key())
		if !isOutOfSight(err) {
			return true
		}
	}
	if !s.namesMachines {
		return false
	}
	found, err := management.Named(ctx, ref.key())
	return len(found) > 0 || err != nil && !isOutOfSight(err)
}

// isOutOfSight reports whether an error means that the object does not exist, as far as the user can tell.
func isOutOfSight(err error) bool {
	return isNotFound(err) || meta.IsNoMatchError(err) || apierrors.IsForbidden(err)
}

// visitOrFallBack calls visit for ref. If that finds nothing for a name without a type, it tries the ScheduledPool.
func visitOrFallBack(ctx context.Context, management live.Reader, ref objectRef, visit func(live.Reader, objectRef) error) error {
	err := visit(management, ref)
	if !ref.kind.Empty() || !isNotFound(err) {
		return err
	}
	asPool := ref
	asPool.kind = scheduledPoolKind
	_, poolErr := management.Get(ctx, asPool.kind, asPool.key())
	if poolErr == nil {
		return visit(management, asPool)
	}
	if hint := suggestType(ctx, management, ref, append(slices.Clone(groupKinds), sharedScheduleKind)); hint != nil {
		return hint
	}
	if isNotFound(poolErr) || meta.IsNoMatchError(poolErr) {
		return nothingFound(ref, " in namespace "+ref.namespace)
	}
	return errors.Join(err, poolErr)
}

// suggestType returns an error that says what to type if an object of one of the kinds has the name, or else nil.
func suggestType(ctx context.Context, management live.Reader, ref objectRef, kinds []schema.GroupVersionKind) error {
	for _, kind := range kinds {
		if _, err := management.Get(ctx, kind, ref.key()); err == nil {
			ref.kind = kind
			return fmt.Errorf("%s is a %s: use %s", ref.name, kind.Kind, ref.argument())
		}
	}
	return nil
}

// nothingFound returns the error for an argument that selects nothing.
func nothingFound(ref objectRef, scope string) error {
	return fmt.Errorf("nothing found for %s%s: list the names with `kubectl 5spot status -A -o wide`", ref.argument(), scope)
}
