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

package availability

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func (all kinds) get(ctx context.Context, from client.Reader, key client.ObjectKey, o client.Object, options []client.GetOption) error {
	switch problem := all.of(o).currentProblem(); {
	case problem == nil:
		return from.Get(ctx, key, o, options...)
	case problem.readsAsEmpty():
		return apierrors.NewNotFound(problem.kind.resource().GroupResource(), key.Name)
	default:
		return problem
	}
}

func (all kinds) list(ctx context.Context, from client.Reader, list client.ObjectList, options []client.ListOption) error {
	switch problem := all.of(list).currentProblem(); {
	case problem == nil:
		return from.List(ctx, list, options...)
	case problem.readsAsEmpty():
		return meta.SetList(list, nil)
	default:
		return problem
	}
}

// guardedClient does not pass reads of unavailable kinds to the cache, where they would block.
type guardedClient struct {
	client.Client
	kinds kinds
}

func (c guardedClient) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	return c.kinds.get(ctx, c.Client, key, o, options)
}

func (c guardedClient) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	return c.kinds.list(ctx, c.Client, list, options)
}

// HasIndex reports whether lists of a kind can use an index.
func (c guardedClient) HasIndex(o client.Object, name string) bool {
	k := c.kinds.of(o)
	if k == nil {
		return false
	}
	_, found := k.indexes.Load(name)
	return found
}

// HasIndex reports whether a reader knows that its lists of a kind can use an index.
func HasIndex(c client.Reader, o client.Object, name string) bool {
	indexed, knowsIndexes := c.(interface {
		HasIndex(o client.Object, name string) bool
	})
	return knowsIndexes && indexed.HasIndex(o, name)
}

// Explain returns why the kind of o is unavailable to the client of a [Manager], or "" if it is available.
func Explain(c client.Client, o client.Object) string {
	guarded, _ := c.(guardedClient)
	if problem := guarded.kinds.of(o).currentProblem(); problem != nil {
		return problem.Error()
	}
	return ""
}

// IsInstalled reports false if the client of a [Manager] has found that the CRD of o is missing, and true otherwise.
func IsInstalled(c client.Client, o client.Object) bool {
	guarded, _ := c.(guardedClient)
	return stateOf(guarded.kinds.of(o).currentProblem()) != notInstalled
}
