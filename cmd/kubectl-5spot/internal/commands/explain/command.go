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

// Package explain implements `kubectl 5spot explain`, which describes the state of an object and its cause.
package explain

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
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/clustertaints"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/nextclosing"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/tolerations"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
)

// NewCommand returns the explain command.
func NewCommand(f cli.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "explain (NAME... | TYPE/NAME... | [TYPE] -l SELECTOR | [TYPE] --all)",
		Short: "Explain the state of a Cluster, a pool, a Machine or a Node",
		Long: "Explain the state of a Cluster, a pool, a Machine or a Node. The first line has the verdict that `kubectl 5spot status`\n" +
			"prints, and its cause follows. Times are in the time zone of the schedule. One section names the DaemonSets\n" +
			"and the Pods that do not tolerate a declared taint, if there are any. The last one foresees the next closing: which\n" +
			"Nodes go, which Pods block or lose work, and what would keep the Cluster from waking.\n\n" +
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

	flags, output := selection.AddFlags(f, cmd, kinds.All...), cli.AddOutputFlag(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		s, err := flags.ParseOrRedirect(cmd, args)
		if err != nil {
			return err
		}
		if s.Empty() {
			return errors.New("specify a Cluster, a schedule, a Machine or a Node: list the names with `kubectl 5spot status` or `kubectl 5spot nodes`")
		}
		s.ReadOnly = true
		s.KeepsPools = true
		s.CoversStatus = true
		s.NamesMachines = true
		s.Needs = live.Needs{Host: s.Host(), Manager: true}
		selected, err := selection.Resolve(f, cmd, &s)
		if err != nil {
			return err
		}

		ctx := cmd.Context()
		selected.Management = waitForFirstStatus(ctx, cmd.ErrOrStderr(), selected.Management, selected.Refs)
		run := newExplainRun(ctx, &s, selected)
		selected.PrefetchHostsAndMachines(ctx)
		var all []explanation
		err = selected.ForEach(cmd, &s, func(ref selection.Ref) error {
			found, err := run.explainObject(ctx, selected.Management, ref)
			for i := range found {
				run.addVerdict(ctx, selected.Management, &found[i])
			}
			all = append(all, found...)
			return err
		})
		closings := addWorkloads(ctx, selected.Management, all)
		if output.Structured() {
			return cli.PrintResults(output, cmd.OutOrStdout(), all, s.Single(), err)
		}
		printExplanations(cmd.OutOrStdout(), all, s.AllNamespaces)
		nextclosing.Print(cmd.OutOrStdout(), closings)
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
	// Untolerated has the facts of the sections about the workloads that do not tolerate declared taints.
	Untolerated []tolerations.Report `json:"untolerated,omitempty"`

	// NextClosing has a report for each Cluster in which the object has a running Node that closes.
	NextClosing []nextclosing.Report `json:"nextClosing,omitempty"`
	// judgedBy is the object whose verdict applies, and causes holds the messages that follow the verdict.
	judgedBy selection.Ref
	causes   []string
	// taintTargets holds the Nodes from which Untolerated is computed.
	taintTargets []tolerations.Target
	// closes holds the objects from which NextClosing is computed.
	closes []client.Object
}

// explanationSection is an [situation.Answer] with the field names of the JSON output.
type explanationSection struct {
	Summary string   `json:"summary"`
	Reasons []string `json:"reasons,omitempty"`

	// isOfCluster is true if the section is about the workloads of a Cluster, which many objects can share.
	isOfCluster bool
}

func newExplanation(ref selection.Ref, answers []situation.Answer) explanation {
	e := explanation{Kind: ref.Kind.Kind, Namespace: ref.Namespace, Name: ref.Name, judgedBy: ref}
	for _, a := range answers {
		e.Sections = append(e.Sections, explanationSection{Summary: a.Says, Reasons: a.Because})
	}
	return e
}

// printExplanations writes the least healthy objects first.
func printExplanations(w io.Writer, all []explanation, withNamespace bool) {
	slices.SortStableFunc(all, func(a, b explanation) int { return cmp.Compare(b.severity(), a.severity()) })
	separator := ""
	printed := printedSections{}
	for _, e := range all {
		for _, section := range e.sectionsForPeople() {
			section, isNeeded := printed.withoutRepetition(e, section)
			if !isNeeded {
				continue
			}
			if withNamespace {
				section.Summary = e.Namespace + ": " + section.Summary
			}
			fmt.Fprintln(w, separator+printable.Text(section.Summary))
			separator = "\n"
			for _, reason := range section.Reasons {
				// Indent continuation lines, because Cluster API condition messages can be multi-line lists.
				fmt.Fprintln(w, "  "+strings.ReplaceAll(printable.Text(reason), "\n", "\n    "))
			}
		}
	}
}

// explainObject explains the objects that match ref. One name can match several Nodes, each in a different Cluster.
func (r *explainRun) explainObject(ctx context.Context, management live.Reader, ref selection.Ref) ([]explanation, error) {
	var answers []situation.Answer
	var pools []pool.Pool
	var err error
	switch ref.Kind {
	case kinds.SharedSchedule:
		answers, err = explainSharedSchedule(ctx, management, ref)
	case kinds.ScheduledPool:
		answers, pools, err = explainScheduledPool(ctx, management, ref, r.clusterOf(ref))
	case kinds.MachineDeployment, kinds.MachinePool:
		answers, pools, err = explainPool(ctx, management, ref)
	case kinds.Booking:
		answers, err = explainBooking(ctx, management, ref, r.zoneOf(ctx, management, ref))
	case kinds.NodeGate:
		var o client.Object
		if o, err = management.Get(ctx, ref.Kind, ref.Key()); err == nil {
			answers = []situation.Answer{situation.NodeGate(o.(*v1alpha1.NodeGate))}
		}
	case kinds.AetherInstallation: // Its verdict describes any problem.
		answers = []situation.Answer{{Says: fmt.Sprintf("AetherInstallation %s manages Aether in the Cluster.", ref.Name)}}
	default:
		return explainMachines(ctx, management, ref)
	}

	if err != nil {
		return nil, err
	}

	e := newExplanation(ref, answers)
	for _, p := range pools {
		e.taintTargets = append(e.taintTargets, management.PoolTarget(ctx, p))
		e.closes = append(e.closes, p.Object)
	}
	if ref.Kind == kinds.SharedSchedule {
		shared, _ := management.Get(ctx, ref.Kind, ref.Key()) // It has just been read.
		e.closes = []client.Object{shared}
	}
	return []explanation{e}, nil
}

func explainMachines(ctx context.Context, management live.Reader, ref selection.Ref) ([]explanation, error) {
	situations, err := findSituations(ctx, management, ref)
	if len(situations) == 0 {
		return explainUnmanagedNode(ctx, management, ref, err)
	}

	var all []explanation
	for _, s := range situations {
		inheritErr := clustertaints.Add(ctx, management, &s)
		answers := append(situation.Answers(s, err), management.ExplainOutages(ctx, ref.Namespace, s.ClusterName())...)
		if inheritErr != nil {
			answers = append(answers, situation.Answer{Says: fmt.Sprintf("More taints may be declared, because %v.", inheritErr)})
		}
		if s.NodeName() != "" {
			gates, err := management.ExplainGates(ctx, client.ObjectKey{Namespace: s.Machine.Namespace, Name: s.Machine.Spec.ClusterName}, s.NodeName())
			if err != nil {
				return all, err
			}
			answers = append(answers, gates...)
		}
		targets := []tolerations.Target{management.MachineTarget(ctx, s)}
		if s.ScheduledMachine == nil {
			e := newExplanation(selection.RefTo(kinds.Machine, s.Machine), answers)
			e.judgedBy = poolOfMachine(s.Machine)
			e.taintTargets = targets
			all = append(all, e)
			continue
		}
		answers = append(answers, explainLabelsAndTaints(ctx, management, s.ScheduledMachine, s.Machine)...)
		answers = append(answers, explainBookingsOf(ctx, management, s.ScheduledMachine, s.ScheduledMachine)...)
		ref := selection.RefTo(kinds.ScheduledMachine, s.ScheduledMachine)
		e := newExplanation(ref, append(answers, explainNoticeAndExceptions(ctx, management, ref)...))
		e.taintTargets, e.closes = targets, []client.Object{s.ScheduledMachine}
		all = append(all, e)
	}
	return all, nil
}

// explainLabelsAndTaints names the labels and taints of the pool in templatesFrom that a new Node lacks. This is only advice,
// so it is left out for a user who may not read the pool.
func explainLabelsAndTaints(ctx context.Context, management live.Reader, sm *v1alpha1.ScheduledMachine, machine *clusterv1.Machine) (answers []situation.Answer) {
	if sm.Spec.TemplatesFrom == nil {
		return nil
	}

	md, _ := live.ReadFollowedPool(ctx, management, sm, sm.Spec.TemplatesFrom.MachineDeployment)
	if md == nil {
		return nil
	}

	cluster, _ := clustertaints.ReadCluster(ctx, management, sm)
	_, warnings := live.CompareWithFollowed(sm, md, cluster, machine)
	for _, warning := range warnings {
		answers = append(answers, situation.Answer{Says: warning})
	}
	return answers
}

// explainUnmanagedNode explains the NodeGates of a Node that has no managed Machine. It returns notFound if no gate
// applies. It requires node/NAME, so that a misspelled name does not cause a search of all workload clusters.
func explainUnmanagedNode(ctx context.Context, management live.Reader, ref selection.Ref, notFound error) ([]explanation, error) {
	if ref.Kind != kinds.Node {
		return nil, notFound
	}
	answers, err := management.ExplainGates(ctx, client.ObjectKey{Namespace: ref.Namespace}, ref.Name)
	if len(answers) == 0 {
		return nil, cmp.Or(err, notFound)
	}
	return []explanation{newExplanation(ref, answers)}, nil
}

// findSituations reads the ScheduledMachine with the given name. If there is none, it reads the Machines that have
// this name or whose Node has it. If the user may read the ScheduledMachine but not its Machine, it returns both the
// ScheduledMachine and the error.
func findSituations(ctx context.Context, management live.Reader, ref selection.Ref) ([]situation.Situation, error) {
	key, namespace := ref.Key(), ref.Namespace
	if ref.MatchesKind(kinds.ScheduledMachine) {
		s, err := management.Situation(ctx, key)
		switch {
		case s.ScheduledMachine != nil && (err == nil || apierrors.IsForbidden(err)):
			return []situation.Situation{s}, err
		case apierrors.IsForbidden(err): // A misspelled name is more likely to be the problem than the Machine.
			_, notFound := management.Get(ctx, kinds.ScheduledMachine, key)
			return nil, cmp.Or(notFound, err)
		case err != nil:
			return nil, err
		}
	}
	if ref.Kind == kinds.ScheduledMachine {
		return nil, live.NotFound(ref.Kind.Kind, key)
	}

	found, err := management.Named(ctx, key)
	found = slices.DeleteFunc(found, func(s situation.Situation) bool {
		matches := (ref.MatchesKind(kinds.Machine) && s.Machine.Name == key.Name) || (ref.MatchesKind(kinds.Node) && s.NodeName() == key.Name)
		return !matches
	})
	if err != nil || len(found) > 0 {
		return found, err
	}

	subject := fmt.Sprintf("%s %s in namespace %s", ref.Kind.Kind, key.Name, namespace)
	if ref.Kind.Empty() {
		subject = fmt.Sprintf("ScheduledMachine %s in namespace %s, and no Machine or Node of that name", key.Name, namespace)
	}

	remedy := "list them with `kubectl get scheduledmachines --all-namespaces` and `kubectl 5spot nodes --all-namespaces`, or select another namespace with -n"
	if ref.Kind == kinds.Node {
		remedy += ". If the Node has no providerID, name its Machine instead, as in `kubectl 5spot explain ma/" + key.Name + "`"
	}
	return nil, live.NotFoundError(fmt.Sprintf("there is no %s that 5-Spot manages: %s", subject, remedy))
}

// firstStatusTimeout is how long explain waits for the controller to write the status of a new ScheduledMachine.
const firstStatusTimeout = 5 * time.Second

// waitForFirstStatus returns a snapshot in which each ScheduledMachine that was just created has a status, unless that
// takes too long. Otherwise, running explain right after kubectl apply would wrongly suggest that the manager is down.
func waitForFirstStatus(ctx context.Context, w io.Writer, management live.Reader, refs []selection.Ref) live.Reader {
	isNew := func(ref selection.Ref) bool {
		if !ref.MatchesKind(kinds.ScheduledMachine) {
			return false
		}
		o, _ := management.Get(ctx, kinds.ScheduledMachine, ref.Key()) // The explanation reports the error.
		sm, exists := o.(*v1alpha1.ScheduledMachine)
		return exists && situation.Situation{ScheduledMachine: sm}.Unseen() && time.Since(sm.CreationTimestamp.Time) <= firstStatusTimeout
	}

	// After a timeout, the explanation reports the missing status.
	_ = cli.Wait(ctx, w, time.Now().Add(firstStatusTimeout), func() ([]string, error) {
		i := slices.IndexFunc(refs, isNew)
		if i < 0 {
			return nil, nil
		}
		management = management.Refresh()
		return []string{"the first status of ScheduledMachine " + refs[i].Name}, nil
	})
	return management
}
