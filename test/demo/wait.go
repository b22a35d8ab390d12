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
	"fmt"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/environment"
)

// stepTimeout is how long the demo waits for each expected result.
const stepTimeout = 2 * time.Minute

func found(err error) (bool, error) { return err == nil, client.IgnoreNotFound(err) }

func isGone(err error) (bool, error) { return apierrors.IsNotFound(err), client.IgnoreNotFound(err) }

func (s *scenario) waitForPhase(ctx context.Context, phase v1alpha1.Phase) error {
	sm := &v1alpha1.ScheduledMachine{}
	return s.waitFor(ctx, fmt.Sprintf("phase %s", phase), func() (bool, error) {
		err := s.env.Client.Get(ctx, key, sm)
		return sm.Status.Phase == phase, err
	})
}

// waitForCondition waits until a condition matches want, which has the form Status or Status/Reason.
func (s *scenario) waitForCondition(ctx context.Context, conditionType, want string) error {
	sm := &v1alpha1.ScheduledMachine{}
	return s.waitFor(ctx, fmt.Sprintf("condition %s to be %s", conditionType, want), func() (bool, error) {
		err := s.env.Client.Get(ctx, key, sm)
		return strings.HasPrefix(environment.Condition(sm, conditionType), want), err
	})
}

// waitFor polls until done returns true. On timeout, the error includes the objects' status and the
// last log lines.
func (s *scenario) waitFor(ctx context.Context, what string, done func() (bool, error)) error {
	timeout := time.After(stepTimeout)
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for {
		ok, err := done()
		if err != nil && ctx.Err() == nil {
			return fmt.Errorf("waiting for %s: %w", what, err)
		}
		if ok {
			return nil
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return ctx.Err()
		case err := <-s.managerExited:
			return fmt.Errorf("waiting for %s: the manager exited unexpectedly: %w", what, err)
		case <-timeout:
			return fmt.Errorf("timed out waiting for %s\nStatus:\n%s\nLast controller log lines:\n%s", what, s.status(ctx), s.log)
		}
	}
}
