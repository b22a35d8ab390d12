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
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/explain"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/live"
)

func (p plugin) explainCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "explain (NAME | TYPE/NAME...)",
		Short: "Explain why a Machine does or does not exist, and the state of its Node's taints",
		Long: "Explain why a Machine does or does not exist, and the state of its Node's taints.\n\n" +
			"NAME is a ScheduledMachine, or a Machine or Node that `kubectl 5spot nodes` lists.\n" +
			"Use TYPE/NAME, as in kubectl, to select the kind or to explain several objects.",
		Example: `  # Find out why no Machine was created, or why a taint is missing
  kubectl 5spot explain batch-worker

  # Explain a ScheduledMachine in another namespace
  kubectl 5spot explain batch-worker -n team-a

  # Use a name as printed by kubectl get -o name
  kubectl 5spot explain scheduledmachine.5spot.finos.org/batch-worker`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				return errors.New("specify a ScheduledMachine, or a Machine or Node that `kubectl 5spot nodes` lists")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			refs, err := parseObjectRefs(args, scheduledMachineKind, machineKind, nodeKind)
			if err != nil {
				return err
			}
			management, namespace, err := p.managementReader()
			if err != nil {
				return err
			}
			var found []explain.Situation
			for _, ref := range refs {
				situations, err := findSituations(cmd.Context(), management, namespace, ref)
				if err != nil {
					return err
				}
				found = append(found, situations...)
			}
			for i, s := range found {
				if i > 0 { // One name can match several Nodes, each in a different Cluster.
					fmt.Fprintln(cmd.OutOrStdout())
				}
				printAnswer(cmd.OutOrStdout(), s, explain.Machine(s))
				fmt.Fprintln(cmd.OutOrStdout())
				printAnswer(cmd.OutOrStdout(), s, explain.Node(s))
			}
			return nil
		},
	}
}

func printAnswer(w io.Writer, s explain.Situation, a explain.Answer) {
	fmt.Fprintln(w, s.ByItsClock(a.Says))
	for _, reason := range a.Because {
		// Indent continuation lines, because Cluster API condition messages can be multi-line lists.
		fmt.Fprintln(w, "  "+strings.ReplaceAll(s.ByItsClock(reason), "\n", "\n    "))
	}
}

// findSituations reads the ScheduledMachine with the given name. If there is none, it reads the Machines that have
// this name or whose Node has it.
func findSituations(ctx context.Context, management live.Reader, namespace string, ref objectRef) ([]explain.Situation, error) {
	key := client.ObjectKey{Namespace: namespace, Name: ref.name}
	if ref.matchesKind(scheduledMachineKind) {
		s, err := waitForFirstStatus(ctx, func() (explain.Situation, error) { return management.Situation(ctx, key) })
		if err != nil {
			return nil, err
		}
		if s.ScheduledMachine != nil {
			return []explain.Situation{s}, nil
		}
	}
	if ref.kind == scheduledMachineKind {
		return nil, scheduledMachineNotFound(key)
	}
	found, err := management.Named(ctx, key)
	found = slices.DeleteFunc(found, func(s explain.Situation) bool {
		matches := ref.matchesKind(machineKind) && s.Machine.Name == key.Name || ref.matchesKind(nodeKind) && s.NodeName() == key.Name
		return !matches
	})
	if err != nil || len(found) > 0 {
		return found, err
	}
	subject := fmt.Sprintf("%s %s in namespace %s", ref.kind.Kind, key.Name, namespace)
	if ref.kind.Empty() {
		subject = fmt.Sprintf("ScheduledMachine %s in namespace %s, and no Machine or Node of that name", key.Name, namespace)
	}
	return nil, fmt.Errorf("there is no %s that 5-Spot manages: "+
		"list them with `kubectl get scheduledmachines --all-namespaces` and `kubectl 5spot nodes --all-namespaces`, or select another namespace with -n", subject)
}

// firstStatusTimeout is how long explain waits for the controller to write the status of a new ScheduledMachine.
const firstStatusTimeout = 5 * time.Second

// waitForFirstStatus repeats read while the ScheduledMachine was just created and has no status yet. Otherwise,
// running explain right after kubectl apply would wrongly suggest that the manager is down.
func waitForFirstStatus(ctx context.Context, read func() (explain.Situation, error)) (s explain.Situation, err error) {
	// A timeout is not an error: the result of the last read is returned.
	_ = wait.PollUntilContextTimeout(ctx, firstStatusTimeout/20, firstStatusTimeout, true, func(context.Context) (bool, error) {
		s, err = read()
		return err != nil || !s.Unseen() || time.Since(s.ScheduledMachine.CreationTimestamp.Time) > firstStatusTimeout, nil
	})
	return s, cmp.Or(err, ctx.Err())
}

func scheduledMachineNotFound(key client.ObjectKey) error {
	return fmt.Errorf("there is no ScheduledMachine %s in namespace %s: list them with `kubectl get scheduledmachines --all-namespaces`, or select another namespace with -n", key.Name, key.Namespace)
}
