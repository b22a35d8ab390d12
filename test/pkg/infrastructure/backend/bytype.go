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

package backend

import (
	"cmp"
	"context"
	"fmt"

	"golang.org/x/sync/errgroup"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// ByType passes each machine to the backend that its spec.backend names. The default is the only backend, or the simulated one if
// there are several.
type ByType map[infrav1.BackendType]Backend

var _ Backend = ByType{}

// Run runs all backends.
func (b ByType) Run(ctx context.Context) error {
	group, ctx := errgroup.WithContext(ctx)
	for _, one := range b {
		group.Go(func() error { return one.Run(ctx) })
	}
	return group.Wait()
}

// Ensure creates the machine unless it exists.
func (b ByType) Ensure(ctx context.Context, m Machine) (Status, error) {
	one, err := b.of(&m)
	if err != nil {
		return Status{}, reconcile.TerminalError(err)
	}
	return one.Ensure(ctx, m)
}

// Remove stops the machine. It does nothing if the provider lacks the machine's backend.
func (b ByType) Remove(ctx context.Context, m Machine, fate NodeFate) error {
	one, err := b.of(&m)
	if err != nil {
		return nil //nolint:nilerr // No machine was created.
	}
	return one.Remove(ctx, m, fate)
}

// Forget calls Forget on all backends.
func (b ByType) Forget(name client.ObjectKey) {
	for _, one := range b {
		one.Forget(name)
	}
}

func (b ByType) of(m *Machine) (Backend, error) {
	name := cmp.Or(m.Spec.Backend, infrav1.SimulatedBackend)
	if one := b[name]; one != nil {
		return one, nil
	}
	if m.Spec.Backend == "" && len(b) == 1 {
		for _, only := range b {
			return only, nil
		}
	}
	return nil, fmt.Errorf("spec.backend: this host provider runs without the backend %q", name)
}
