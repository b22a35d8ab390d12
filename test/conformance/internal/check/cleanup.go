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

package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// CleanUpTimeout returns how long CleanUp waits. It adds the drain timeout, so that a drain can finish even if
// Options.Timeout is short.
func (r *Run) CleanUpTimeout() time.Duration { return drainTimeout + r.options.Timeout }

// CleanUp deletes the objects of the run, and waits until they and their Machines are gone. If ctx has ended, it
// still requests the deletion of the hosts.
func (r *Run) CleanUp(ctx context.Context) error {
	// The ScheduledPool is deleted last. Without it, a hibernated pool would wake, and the manager would neither report
	// nor end a deletion that hangs.
	err := r.waitAtMost(ctx, r.CleanUpTimeout(), "the deletion of the objects of this run", scheduledPoolKind,
		r.deleteHosts, r.noMachineRemains, r.deleteAll(scheduledPoolKind))
	if err != nil {
		return fmt.Errorf("the cleanup is incomplete, so a host may still run: %w\nTo finish it, run:\n%s", err, r.cleanUpCommands())
	}
	r.printf("All objects of this run are deleted")
	return nil
}

// cleanUpCommands returns kubectl commands that do the same as CleanUp. They always pass --kubeconfig, so that they
// cannot act on the user's default cluster.
func (r *Run) cleanUpCommands() string {
	flags := "--kubeconfig " + QuoteForShell(cmp.Or(r.options.Kubeconfig, "MANAGEMENT-KUBECONFIG"))
	if r.options.Context != "" {
		flags += " --context " + QuoteForShell(r.options.Context)
	}
	flags += " --namespace " + r.options.Namespace + " --selector " + r.selector()
	return strings.Join([]string{
		"kubectl annotate machines.cluster.x-k8s.io " + deletionHook + "- " + flags,
		"kubectl delete machinedeployments,scheduledmachines,bookings,scheduleoverrides " + flags,
		"kubectl delete scheduledpools " + flags,
	}, "\n")
}

// QuoteForShell returns value as one argument of a printed command.
func QuoteForShell(value string) string { return "'" + strings.ReplaceAll(value, "'", `'\''`) + "'" }

// deleteHosts deletes the objects that keep a host running. It also removes the deletion hook that an interrupted step
// may have left. It sends each write once, because the cleanup's wait repeats it.
func (r *Run) deleteHosts(ctx context.Context) error {
	hookErr := r.setDeletionHook(ctx, nil)
	if apierrors.IsNotFound(hookErr) {
		hookErr = nil
	}
	return errors.Join(hookErr, r.deleteAll(machineDeploymentKind, scheduledMachineKind, bookingKind, overrideKind)(ctx))
}

// deleteAll returns an expectation that deletes the run's objects of the given kinds, and is met once none remains.
func (r *Run) deleteAll(kinds ...kind) expectation {
	return func(ctx context.Context) error {
		ctx = context.WithoutCancel(ctx)
		var problems []error
		for _, k := range kinds {
			objects, err := r.management.list(ctx, k, r.selector())
			problems = append(problems, err)
			for _, object := range objects {
				problems = append(problems, remains(k, object.GetName()))
				if object.GetDeletionTimestamp() == nil {
					problems = append(problems, r.delete(ctx, k, object.GetName()))
				}
			}
		}
		return errors.Join(problems...)
	}
}

func (r *Run) delete(ctx context.Context, k kind, name string) error {
	err := r.management.client(k).Delete(ctx, name, metav1.DeleteOptions{})
	if err != nil && !apierrors.IsNotFound(err) {
		return fmt.Errorf("deleting %s %s: %w", k.name, name, err)
	}
	r.printf("Deleting %s %s", k.name, name)
	return nil
}
