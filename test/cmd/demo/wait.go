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
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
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
			return fmt.Errorf("timed out waiting for %s\nStatus:\n%s\nLast controller log lines:\n%s", what, s.status(ctx), s.log.tail.String())
		}
	}
}

// handleManagerExit reports whether to restart the manager. It loses its Lease if the computer is busy or has slept. Any
// other exit is a fault, which must fail the demo.
func (s *scenario) handleManagerExit(ctx context.Context, err error) (restart bool) {
	if !environment.IsLeaseLost(err) || s.isUninstalled(ctx) {
		s.managerExited <- err
		return false
	}

	s.note("the manager has lost its Lease, so the demo restarts it, as a Deployment would. It continues in about 30 seconds")
	return true
}

// isUninstalled reports whether the user has uninstalled the provider.
func (s *scenario) isUninstalled(ctx context.Context) bool {
	crd, err := s.runKubectl(ctx, s.management, "get", "crd", "scheduledmachines."+v1alpha1.GroupVersion.Group, "--ignore-not-found")
	return err == nil && len(crd) == 0
}

// waitForInterrupt keeps the clusters running. It fails if the manager exits, unless the user has uninstalled the provider.
func (s *scenario) waitForInterrupt(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return nil
	case err := <-s.managerExited:
		if !s.isUninstalled(ctx) {
			return fmt.Errorf("the manager exited unexpectedly: %w", err)
		}
	}
	s.note("the provider is uninstalled, so its manager has stopped. The clusters keep running until you press Ctrl-C")
	<-ctx.Done()
	return nil
}

func (s *scenario) waitForReady(ctx context.Context, what string, o status.Object) error {
	return s.waitFor(ctx, what+" to be Ready", func() (bool, error) {
		err := s.env.Client.Get(ctx, client.ObjectKeyFromObject(o), o)
		return conditions.IsTrue(o, v1alpha1.ReadyCondition), client.IgnoreNotFound(err)
	})
}

// waitForMachine waits until a Machine matches, and returns it.
func (s *scenario) waitForMachine(ctx context.Context, what string, matches func(clusterv1.Machine) bool) (*clusterv1.Machine, error) {
	var machine *clusterv1.Machine
	err := s.waitFor(ctx, what, func() (bool, error) {
		list := &clusterv1.MachineList{}
		err := s.env.Client.List(ctx, list)
		if i := slices.IndexFunc(list.Items, matches); i >= 0 {
			machine = &list.Items[i]
		}
		return machine != nil, err
	})
	return machine, err
}

// waitForTaint waits until a startup taint is added to a Node or removed from it, and prints that.
func (s *scenario) waitForTaint(ctx context.Context, nodeName string, taint gate.Key, present bool) error {
	change := "removed from Node " + nodeName
	if present {
		change = "added to Node " + nodeName
	}
	if err := s.waitFor(ctx, fmt.Sprintf("the taint %s to be %s", taint, change), func() (bool, error) {
		node := &corev1.Node{}
		err := s.workload.Client.Get(ctx, client.ObjectKey{Name: nodeName}, node)
		return taint.Tainted(node) == present, err
	}); err != nil {
		return err
	}
	s.printf("the taint %s was %s", taint, change)
	return nil
}
