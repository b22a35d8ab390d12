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
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/explain"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
)

func (p plugin) explainCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "explain (NAME... | TYPE/NAME... | [TYPE] -l SELECTOR | [TYPE] --all)",
		Short: "Explain the state of a Cluster, a pool, a Machine or a Node",
		Long: "Explain the state of a Cluster, a pool, a Machine or a Node. The first line has the verdict that `kubectl 5spot status`\n" +
			"prints, and its cause follows. Times are in the time zone of the schedule.\n\n" +
			"NAME is a ScheduledMachine, a Machine or Node that `kubectl 5spot nodes` lists, a ScheduledPool, or else a Cluster.\n" +
			"Use TYPE/NAME, as in kubectl, to select the kind, or to explain a SharedSchedule, a MachineDeployment (md),\n" +
			"a MachinePool (mp), a NodeGate or a Booking.",
		Example: `  # Find out why a Cluster has no workers
  kubectl 5spot explain dev-1

  # Find out why no Machine was created, or why a taint is missing
  kubectl 5spot explain batch-worker

  # Explain a ScheduledMachine in another namespace
  kubectl 5spot explain batch-worker -n team-a

  # Find out which NodeGate keeps Pods off a Node, and why
  kubectl 5spot explain node/worker-7

  # Explain all ScheduledPools as JSON
  kubectl 5spot explain sp --all-namespaces -o json

  # Use a name as printed by kubectl get -o name
  kubectl 5spot explain scheduledmachine.5spot.finos.org/batch-worker`,
	}
	flags, output := p.addSelectionFlags(cmd, allKinds...), addOutputFlag(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		s, err := flags.parse(args)
		if err != nil {
			return err
		}
		if s.empty() {
			return errors.New("specify a Cluster, a schedule, a Machine or a Node: list the names with `kubectl 5spot status` or `kubectl 5spot nodes`")
		}
		s.readOnly = true
		s.keepsPools = true
		s.coversStatus = true
		s.namesMachines = true
		run := &explainRun{selection: &s}
		var all []explanation
		err = p.forEachSelected(cmd, &s, func(management live.Reader, ref objectRef) error {
			found, err := run.explainObject(cmd.Context(), management, ref)
			for i := range found {
				run.addVerdict(cmd.Context(), management, &found[i])
			}
			all = append(all, found...)
			return err
		})
		if output.structured() {
			return printResults(output, cmd.OutOrStdout(), all, s.single(), err)
		}
		printExplanations(cmd.OutOrStdout(), all, s.allNamespaces)
		return err
	}
	return cmd
}

// explanation is the output of explain for one object.
type explanation struct {
	Kind      string               `json:"kind"`
	Namespace string               `json:"namespace"`
	Name      string               `json:"name"`
	Sections  []explanationSection `json:"sections"`
	// Verdict is nil if `kubectl 5spot status` has none, as for a pool without a schedule.
	Verdict *health.Finding `json:"verdict,omitempty"`

	// judgedBy is the object whose verdict applies, and causes holds the messages that follow the verdict.
	judgedBy objectRef
	causes   []string
}

// explanationSection is an [explain.Answer] with the field names of the JSON output.
type explanationSection struct {
	Summary string   `json:"summary"`
	Reasons []string `json:"reasons,omitempty"`
}

func newExplanation(ref objectRef, answers []explain.Answer) explanation {
	e := explanation{Kind: ref.kind.Kind, Namespace: ref.namespace, Name: ref.name, judgedBy: ref}
	for _, a := range answers {
		e.Sections = append(e.Sections, explanationSection{Summary: a.Says, Reasons: a.Because})
	}
	return e
}

// printExplanations writes the least healthy objects first.
func printExplanations(w io.Writer, all []explanation, withNamespace bool) {
	slices.SortStableFunc(all, func(a, b explanation) int { return cmp.Compare(b.severity(), a.severity()) })
	separator := ""
	for _, e := range all {
		for _, section := range e.sectionsForPeople() {
			if withNamespace {
				section.Summary = e.Namespace + ": " + section.Summary
			}
			fmt.Fprintln(w, separator+withoutControlCharacters(section.Summary))
			separator = "\n"
			for _, reason := range section.Reasons {
				// Indent continuation lines, because Cluster API condition messages can be multi-line lists.
				fmt.Fprintln(w, "  "+strings.ReplaceAll(withoutControlCharacters(reason), "\n", "\n    "))
			}
		}
	}
}

// explainObject explains the objects that match ref. One name can match several Nodes, each in a different Cluster.
func (r *explainRun) explainObject(ctx context.Context, management live.Reader, ref objectRef) ([]explanation, error) {
	var answers []explain.Answer
	var err error
	switch ref.kind {
	case sharedScheduleKind:
		answers, err = explainSharedSchedule(ctx, management, ref)
	case scheduledPoolKind:
		answers, err = explainScheduledPool(ctx, management, ref, r.clusterOf(ref))
	case machineDeploymentKind, machinePoolKind:
		answers, err = explainPool(ctx, management, ref)
	case bookingKind:
		answers, err = explainBooking(ctx, management, ref, r.zoneOf(ctx, management, ref))
	case nodeGateKind:
		var o client.Object
		if o, err = management.Snapshot(false).Get(ctx, ref.kind, ref.key()); err == nil { // The user may only be allowed to list gates.
			answers = []explain.Answer{explain.NodeGate(o.(*v1alpha1.NodeGate))}
		}
	case v1alpha1.GroupVersion.WithKind("AetherInstallation"): // Its verdict describes any problem.
		answers = []explain.Answer{{Says: fmt.Sprintf("AetherInstallation %s manages Aether in the Cluster.", ref.name)}}
	default:
		return explainMachines(ctx, management, ref)
	}
	if err != nil {
		return nil, err
	}
	return []explanation{newExplanation(ref, answers)}, nil
}

func explainMachines(ctx context.Context, management live.Reader, ref objectRef) ([]explanation, error) {
	situations, err := findSituations(ctx, management, ref)
	if len(situations) == 0 {
		return explainUnmanagedNode(ctx, management, ref, err)
	}
	var all []explanation
	for _, s := range situations {
		inheritErr := addInheritedTaints(ctx, management, &s)
		answers := append(explain.Answers(s, err), management.ExplainOutages(ctx, ref.namespace, s.ClusterName())...)
		if inheritErr != nil {
			answers = append(answers, explain.Answer{Says: fmt.Sprintf("More taints may be declared, because %v.", inheritErr)})
		}
		if s.NodeName() != "" {
			gates, err := management.ExplainGates(ctx, client.ObjectKey{Namespace: s.Machine.Namespace, Name: s.Machine.Spec.ClusterName}, s.NodeName())
			if err != nil {
				return all, err
			}
			answers = append(answers, gates...)
		}
		if s.ScheduledMachine == nil {
			e := newExplanation(refTo(machineKind, s.Machine), answers)
			e.judgedBy = poolOfMachine(s.Machine)
			all = append(all, e)
			continue
		}
		answers = append(answers, explainBookingsOf(ctx, management, s.ScheduledMachine, s.ScheduledMachine)...)
		ref := refTo(scheduledMachineKind, s.ScheduledMachine)
		all = append(all, newExplanation(ref, append(answers, explainNoticeAndExceptions(ctx, management, ref)...)))
	}
	return all, nil
}

// explainUnmanagedNode explains the NodeGates of a Node that has no managed Machine. It returns notFound if no gate
// applies. It requires node/NAME, so that a misspelled name does not cause a search of all workload clusters.
func explainUnmanagedNode(ctx context.Context, management live.Reader, ref objectRef, notFound error) ([]explanation, error) {
	if ref.kind != nodeKind {
		return nil, notFound
	}
	answers, err := management.ExplainGates(ctx, client.ObjectKey{Namespace: ref.namespace}, ref.name)
	if len(answers) == 0 {
		return nil, cmp.Or(err, notFound)
	}
	return []explanation{newExplanation(ref, answers)}, nil
}

// findSituations reads the ScheduledMachine with the given name. If there is none, it reads the Machines that have
// this name or whose Node has it. If the user may read the ScheduledMachine but not its Machine, it returns both the
// ScheduledMachine and the error.
func findSituations(ctx context.Context, management live.Reader, ref objectRef) ([]explain.Situation, error) {
	key, namespace := ref.key(), ref.namespace
	if ref.matchesKind(scheduledMachineKind) {
		reader := management
		s, err := waitForFirstStatus(ctx, func() (explain.Situation, error) {
			s, err := reader.Situation(ctx, key)
			reader = reader.Direct() // A snapshot would never show the new status.
			return s, err
		})
		switch {
		case s.ScheduledMachine != nil && (err == nil || apierrors.IsForbidden(err)):
			return []explain.Situation{s}, err
		case apierrors.IsForbidden(err): // A misspelled name is more likely to be the problem than the Machine.
			_, notFound := management.Get(ctx, scheduledMachineKind, key)
			return nil, cmp.Or(notFound, err)
		case err != nil:
			return nil, err
		}
	}
	if ref.kind == scheduledMachineKind {
		return nil, live.NotFound(ref.kind.Kind, key)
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
	return nil, live.NotFoundError(fmt.Sprintf("there is no %s that 5-Spot manages: "+
		"list them with `kubectl get scheduledmachines --all-namespaces` and `kubectl 5spot nodes --all-namespaces`, or select another namespace with -n", subject))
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
