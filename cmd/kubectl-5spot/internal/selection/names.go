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

package selection

import (
	"context"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
)

// This file finds the object for a name without a type.

// withClusterNames returns the references of the selection, in which a name without a type refers to the Cluster of
// that name, unless the command has another meaning for it.
func (s Selection) withClusterNames(ctx context.Context, management live.Reader, namespace string) ([]Ref, error) {
	refs := slices.Clone(s.Refs)
	for i, ref := range refs {
		if !ref.Kind.Empty() {
			continue
		}
		ref.Namespace = namespace
		if _, err := management.Get(ctx, kinds.ScheduledMachine, ref.Key()); err == nil {
			continue // It takes precedence, so a failure to read the Clusters does not matter.
		}
		_, err := management.Get(ctx, kinds.Cluster, ref.Key())
		if cli.IsUnreachable(err) {
			return nil, err
		}
		if err == nil && !s.hasOtherMeaning(ctx, management, ref) {
			refs[i].Kind = kinds.Cluster
		}
	}
	return refs, nil
}

// hasOtherMeaning reports whether the name may be that of an object which takes precedence over a Cluster.
func (s Selection) hasOtherMeaning(ctx context.Context, management live.Reader, ref Ref) bool {
	for _, kind := range []schema.GroupVersionKind{kinds.ScheduledMachine, kinds.ScheduledPool} {
		_, err := management.Get(ctx, kind, ref.Key())
		if !isOutOfSight(err) {
			return true
		}
	}

	if !s.NamesMachines {
		return false
	}

	found, err := management.Named(ctx, ref.Key())
	return len(found) > 0 || (err != nil && !isOutOfSight(err))
}

// isOutOfSight reports whether an error means that the object does not exist, as far as the user can tell.
func isOutOfSight(err error) bool {
	return cli.IsNotFound(err) || meta.IsNoMatchError(err) || apierrors.IsForbidden(err)
}

// visitOrFallBack calls visit for ref. If that finds nothing for a name without a type, it tries the ScheduledPool.
func visitOrFallBack(ctx context.Context, management live.Reader, ref Ref, visit func(Ref) error) error {
	err := visit(ref)
	if !ref.Kind.Empty() || !cli.IsNotFound(err) {
		return orSuggestPools(ctx, management, ref, err)
	}

	asPool := ref
	asPool.Kind = kinds.ScheduledPool
	_, poolErr := management.Get(ctx, asPool.Kind, asPool.Key())
	if poolErr == nil {
		return visit(asPool)
	}
	if hint := SuggestType(ctx, management, ref, append(slices.Clone(kinds.Groups), kinds.SharedSchedule)); hint != nil {
		return hint
	}
	if hint := SuggestPools(ctx, management, ref); hint != nil {
		return hint
	}
	if cli.IsNotFound(poolErr) || meta.IsNoMatchError(poolErr) {
		return NothingFound(ref, " in namespace "+ref.Namespace)
	}
	return errors.Join(err, poolErr)
}

// SuggestType returns an error that says what to type if an object of one of the kinds has the name, or else nil.
func SuggestType(ctx context.Context, management live.Reader, ref Ref, kinds []schema.GroupVersionKind) error {
	for _, kind := range kinds {
		if _, err := management.Get(ctx, kind, ref.Key()); err == nil {
			ref.Kind = kind
			return fmt.Errorf("%s is a %s: use %s", ref.Name, kind.Kind, ref.Argument())
		}
	}
	return nil
}

// NothingFound returns the error for an argument that selects nothing.
func NothingFound(ref Ref, scope string) error {
	return fmt.Errorf("nothing found for %s%s: list the names with `kubectl 5spot status -A -o wide`", ref.Argument(), scope)
}
