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

// ByType makes each machine with the backend that its HostMachine's spec.backend names. Where that
// is empty it is a simulated one, or of the only backend.
type ByType map[infrav1.BackendType]Backend

var _ Backend = ByType{}

// Run runs all of them.
func (b ByType) Run(ctx context.Context) error {
	group, ctx := errgroup.WithContext(ctx)
	for _, one := range b {
		group.Go(func() error { return one.Run(ctx) })
	}
	return group.Wait()
}

// Ensure makes the machine unless it is there.
func (b ByType) Ensure(ctx context.Context, m Machine) (Status, error) {
	one, err := b.of(&m)
	if err != nil {
		return Status{}, reconcile.TerminalError(err)
	}
	return one.Ensure(ctx, m)
}

// Remove stops the machine. One that no backend of this provider made has none.
func (b ByType) Remove(ctx context.Context, m Machine, fate NodeFate) error {
	one, err := b.of(&m)
	if err != nil {
		return nil //nolint:nilerr // Nothing was made.
	}
	return one.Remove(ctx, m, fate)
}

// Forget stops the machine, whichever backend has it.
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
