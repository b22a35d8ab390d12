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

// Package selection turns the arguments of a command, and -l, --all and -A, into objects.
package selection

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
)

// Flags are the flags with which a command selects objects: -l, --all, -A and --cluster.
type Flags struct {
	*genericclioptions.ResourceBuilderFlags
	Kinds   []schema.GroupVersionKind
	cluster *string
}

// AddFlags adds the flags to a command that accepts the given kinds, and enables shell completion for its
// arguments.
func AddFlags(f cli.Factory, cmd *cobra.Command, kinds ...schema.GroupVersionKind) Flags {
	flags := new(genericclioptions.ResourceBuilderFlags).WithLabelSelector("").WithAll(false).WithAllNamespaces(false)
	flags.AddFlags(cmd.Flags())
	cmd.Flag("selector").Usage = "Label selector, such as team=a or 'tier in (batch,gpu)'"
	cmd.Flag("all").Usage = "Select all objects in the namespace"
	cmd.Flag("all-namespaces").Usage = "Select objects in all namespaces"
	cluster := cmd.Flags().String("cluster", "", "Limit -l or --all to the Cluster API Cluster with this `name`")
	cmd.ValidArgsFunction = completeObjects(f, kinds)
	return Flags{ResourceBuilderFlags: flags, Kinds: kinds, cluster: cluster}
}

// Selection is the set of objects that the arguments and flags of a command ask for. It has either Refs or a
// Selector, or neither if the user specified no objects.
type Selection struct {
	Refs     []Ref
	Selector labels.Selector
	// Kinds are the kinds to which the selector applies. It is empty if the user specified no type.
	Kinds         []schema.GroupVersionKind
	AllNamespaces bool
	// ReadOnly is true if the command changes nothing.
	ReadOnly bool
	// Starts is true for the start command, whose errors suggest a Booking.
	Starts bool
	// Pauses is true for pause and unpause, which act on the pool itself if it has no ScheduledPool.
	Pauses bool
	// Books is true for the book command, which acts on Clusters instead of their schedules.
	Books bool
	// KeepsPools is true if the command handles a MachineDeployment or MachinePool itself, instead of its schedules.
	KeepsPools bool
	// CoversStatus is true if a Cluster also stands for its rows in `kubectl 5spot status` that belong to no schedule,
	// and for its pools that have taints but no schedule.
	CoversStatus bool
	// NamesMachines is true if a name without a type can also be that of a Machine or Node.
	NamesMachines bool
	// Cluster limits the selector to the schedules of the Clusters with this name, unless it is empty.
	Cluster string
	// Needs has the reads that [Resolve] starts.
	Needs live.Needs
}

// HasSelector reports whether the user specified -l or --all.
func (f Flags) HasSelector() bool {
	return *f.LabelSelector != "" || *f.All
}

// Parse combines the flags with the arguments. It does not contact the cluster.
func (f Flags) Parse(args []string) (s Selection, err error) {
	s.AllNamespaces = *f.AllNamespaces
	s.Cluster = *f.cluster
	switch {
	case !f.HasSelector() && !s.AllNamespaces:
		s.Refs, err = ParseRefs(args, f.Kinds...)
		return s, err
	case *f.LabelSelector != "" && *f.All:
		return s, errors.New("specify either -l or --all, not both")
	case len(args) > 0:
		s.Kinds = parseKinds(args[0], f.Kinds)
		if s.Kinds == nil || len(args) > 1 {
			return s, fmt.Errorf("%q cannot be combined with -l, --all or -A: specify only a type, such as sm, or remove the flag", strings.Join(args, " "))
		}
	}

	s.Selector, err = labels.Parse(*f.LabelSelector)
	if err != nil {
		return s, fmt.Errorf("invalid label selector %q: %w", *f.LabelSelector, err)
	}
	return s, nil
}

// checkCluster returns an error if the selection cannot be limited to its Cluster.
func (s Selection) checkCluster() error {
	onlySchedules := s.Pauses || sets.New(kinds.ScheduledMachine, kinds.ScheduledPool).HasAll(s.Kinds...)
	switch {
	case s.Cluster == "":
		return nil
	case s.Selector == nil:
		return fmt.Errorf("--cluster %s needs -l or --all: to select that Cluster, specify cluster/%[1]s instead", s.Cluster)
	case !onlySchedules && !s.selectsClusters():
		return fmt.Errorf("--cluster %s needs the type sm, sp or cluster: to select all schedules of that Cluster, specify cluster/%[1]s instead", s.Cluster)
	}
	return nil
}

// Empty reports whether the user specified no objects.
func (s Selection) Empty() bool { return len(s.Refs) == 0 && s.Selector == nil }

// Single reports whether the user named exactly one object. The name of a group can stand for several.
func (s Selection) Single() bool { return len(s.Refs) == 1 && !s.expands(s.Refs[0].Kind) }

// Host returns the name of the only selected object if that can be a ScheduledMachine, or else "".
func (s Selection) Host() string {
	if len(s.Refs) != 1 || s.AllNamespaces || !s.Refs[0].MatchesKind(kinds.ScheduledMachine) {
		return ""
	}
	return s.Refs[0].Name
}

// expands reports whether an object of the kind stands for its schedules.
func (s Selection) expands(kind schema.GroupVersionKind) bool {
	if kind == kinds.Cluster {
		return !s.Books
	}
	return kinds.IsGroup(kind) && !s.KeepsPools
}

// selectsClusters reports whether the selector applies only to Clusters.
func (s Selection) selectsClusters() bool {
	return slices.Equal(s.Kinds, []schema.GroupVersionKind{kinds.Cluster})
}

// NeedsKinds reports whether the output must show the kind of each object, because the arguments do not imply it.
func (s Selection) NeedsKinds() bool {
	named := sets.New(s.Kinds...)
	for _, ref := range s.Refs {
		named.Insert(ref.Kind)
	}
	return named.Len() > 1 || named.HasAny(kinds.Groups...)
}

// Names reports whether the user specified the object by its own name.
func (s Selection) Names(object Ref) bool {
	return slices.ContainsFunc(s.Refs, func(ref Ref) bool { return ref.MatchesKind(object.Kind) && ref.Name == object.Name })
}

// Scope returns the namespace in which to list objects, and a phrase that describes it.
func (s Selection) Scope(current string) (namespace, phrase string) {
	if s.AllNamespaces {
		return metav1.NamespaceAll, ""
	}
	return current, " in namespace " + current
}

// Matches reports whether the selection includes an object, regardless of its namespace. An empty selection includes
// every object.
func (s Selection) Matches(kind schema.GroupVersionKind, name string, objectLabels labels.Set) bool {
	if s.Selector != nil {
		return (len(s.Kinds) == 0 || slices.Contains(s.Kinds, kind)) && s.Selector.Matches(objectLabels)
	}
	return s.Empty() || s.Names(Ref{Kind: kind, Name: name})
}

// list returns a reference, with a namespace, to each selected object in the cluster. A selector without a type
// selects ScheduledMachines.
func (s Selection) list(ctx context.Context, management live.Reader, namespace string) ([]Ref, error) {
	var refs []Ref
	for _, ref := range s.Refs {
		ref.Namespace = namespace
		refs = append(refs, ref)
	}

	if s.Selector == nil {
		return refs, nil
	}
	if len(s.Kinds) == 0 {
		s.Kinds = []schema.GroupVersionKind{kinds.ScheduledMachine}
	}

	namespace, _ = s.Scope(namespace)
	for _, kind := range s.Kinds {
		found, err := listRefs(ctx, management, kind, namespace, s.Selector)
		if err != nil {
			return nil, err
		}
		refs = append(refs, found...)
	}

	isOtherCluster := func(ref Ref) bool { return s.Cluster != "" && ref.Kind == kinds.Cluster && ref.Name != s.Cluster }
	return slices.DeleteFunc(refs, isOtherCluster), nil
}

// listRefs lists the objects of one kind. Machines and Nodes are limited to those that `kubectl 5spot nodes` shows.
func listRefs(ctx context.Context, management live.Reader, kind schema.GroupVersionKind, namespace string, selector labels.Selector) (refs []Ref, err error) {
	if kind != kinds.Machine && kind != kinds.Node {
		objects, err := management.List(ctx, kind, namespace, selector)
		for _, o := range objects {
			refs = append(refs, RefTo(kind, o))
		}
		return refs, err
	}

	found, err := management.Nodes(ctx, namespace)
	for _, s := range found {
		ref := RefTo(kind, s.Machine)
		if kind == kinds.Node {
			ref.Name = s.NodeName()
		}
		if selector.Matches(nodeLabels(s)) && !slices.Contains(refs, ref) {
			refs = append(refs, ref)
		}
	}
	return refs, err
}

// targets returns the objects on which a command acts. It fails if a change would reach pools that are not selected.
func (s Selection) targets(ctx context.Context, management live.Reader, namespace string, warnings io.Writer) ([]Ref, error) {
	refs, err := s.list(ctx, management, namespace)
	if err != nil {
		return nil, err
	}
	if s.isComparedWithStatus() { // The comparison names all pools that are left out.
		warnings = io.Discard
	}

	groups := newGroupResolver(management, warnings)
	groups.pauses = s.Pauses
	groups.coversStatus = s.CoversStatus && s.Cluster == ""
	refs, err = groups.expand(ctx, s, refs)
	if err != nil || s.ReadOnly {
		return refs, err
	}
	return refs, groups.checkNoOtherPools(ctx, s, refs)
}

// Resolved holds the objects that a command has selected.
type Resolved struct {
	Management live.Reader
	// Namespace is that of the kubectl flags.
	Namespace string
	Refs      []Ref
	// leavesOutPools is true if a selector without a type also matches ScheduledPools.
	leavesOutPools bool
}

// Resolve connects to the management cluster, and finds the objects on which a command acts. It warns if they differ from
// those that `kubectl 5spot status` shows for the same flags. It completes s with the meaning that its names have in the cluster.
func Resolve(f cli.Factory, cmd *cobra.Command, s *Selection) (Resolved, error) {
	ctx := cmd.Context()
	if err := s.checkCluster(); err != nil {
		return Resolved{}, err
	}

	management, namespace, err := f.Connect(cmd, s.AllNamespaces, s.Needs)
	if err != nil {
		return Resolved{}, err
	}

	if s.ReadOnly {
		s.Refs, err = s.withClusterNames(ctx, management, namespace)
		if err != nil {
			return Resolved{}, err
		}
	}

	refs, err := s.targets(ctx, management, namespace, cmd.ErrOrStderr())
	if err != nil {
		return Resolved{}, err
	}

	leftOut, warnings := s.leftOutByType(ctx, management, namespace)
	found := Resolved{Management: management, Namespace: namespace, Refs: refs, leavesOutPools: len(warnings) > 0}
	warnings = append(warnings, s.compareWithStatus(ctx, management, namespace, refs, leftOut)...)
	for _, warning := range warnings {
		fmt.Fprintln(cmd.ErrOrStderr(), "Warning: "+printable.Text(warning))
	}
	return found, nil
}

// PrefetchHosts calls [live.Reader.PrefetchHosts] for the selected ScheduledMachines.
func (found Resolved) PrefetchHosts(ctx context.Context) {
	var keys []client.ObjectKey
	for _, ref := range found.Refs {
		if cmp.Or(ref.Kind, kinds.ScheduledMachine) == kinds.ScheduledMachine {
			keys = append(keys, ref.Key())
		}
	}
	found.Management.PrefetchHosts(ctx, keys)
}

// PrefetchHostsAndMachines is like [Resolved.PrefetchHosts], and also covers the names that may be those of Machines or Nodes.
func (found Resolved) PrefetchHostsAndMachines(ctx context.Context) {
	var hosts sync.WaitGroup
	hosts.Go(func() { found.PrefetchHosts(ctx) })
	defer hosts.Wait()

	names := sets.New[string]()
	for _, ref := range found.Refs {
		mayBeMachine := ref.Kind == kinds.Machine || ref.Kind == kinds.Node
		if ref.Kind.Empty() {
			_, err := found.Management.Get(ctx, kinds.ScheduledMachine, ref.Key())
			mayBeMachine = cli.IsNotFound(err)
		}
		if mayBeMachine && ref.Namespace == found.Namespace {
			names.Insert(ref.Name)
		}
	}
	if len(names) > 0 {
		found.Management.PrefetchNamed(ctx, found.Namespace, names)
	}
}

// ForEach calls visit for each object, and returns all errors. It continues after an error, unless the cluster is
// unreachable: every further request would wait for the same timeout.
func (found Resolved) ForEach(cmd *cobra.Command, s *Selection, visit func(Ref) error) error {
	refs := found.Refs
	_, scope := s.Scope(found.Namespace)
	switch {
	case len(refs) > 0 || (s.ReadOnly && found.leavesOutPools):
	case !s.ReadOnly && (s.Cluster == "" || found.leavesOutPools):
		return fmt.Errorf("no schedule%s is selected, so nothing was changed: list the schedules with `kubectl 5spot status -A -o wide`", scope)
	case s.Cluster != "":
		return fmt.Errorf("--cluster: no selected object%s belongs to Cluster %s: check the name with `kubectl 5spot status -A`", scope, s.Cluster)
	default:
		fmt.Fprintf(cmd.ErrOrStderr(), "No resources found%s.\n", scope)
	}

	var errs []error
	for i, ref := range refs {
		err := visitOrFallBack(cmd.Context(), found.Management, ref, visit)
		errs = append(errs, err)
		if remaining := len(refs) - i - 1; remaining > 0 && cli.IsUnreachable(err) {
			errs = append(errs, fmt.Errorf("skipped the remaining %d of %d objects", remaining, len(refs)))
			break
		}
	}
	return errors.Join(errs...)
}
