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
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// selectionFlags are the flags with which a command selects objects: -l, --all and -A.
type selectionFlags struct {
	*genericclioptions.ResourceBuilderFlags
	kinds []schema.GroupVersionKind
}

// addSelectionFlags adds the flags to a command that accepts the given kinds, and enables shell completion for its
// arguments.
func (p plugin) addSelectionFlags(cmd *cobra.Command, kinds ...schema.GroupVersionKind) selectionFlags {
	flags := new(genericclioptions.ResourceBuilderFlags).WithLabelSelector("").WithAll(false).WithAllNamespaces(false)
	flags.AddFlags(cmd.Flags())
	cmd.Flag("selector").Usage = "Label selector, such as team=a or 'tier in (batch,gpu)'"
	cmd.Flag("all").Usage = "Select all objects in the namespace"
	cmd.Flag("all-namespaces").Usage = "Select objects in all namespaces"
	cmd.ValidArgsFunction = p.completeObjects(kinds)
	return selectionFlags{flags, kinds}
}

// selection is the set of objects that the arguments and flags of a command ask for. It has either refs or a
// selector, or neither if the user specified no objects.
type selection struct {
	refs     []objectRef
	selector labels.Selector
	// kinds are the kinds to which the selector applies. It is empty if the user specified no type.
	kinds         []schema.GroupVersionKind
	allNamespaces bool
	// readOnly is true if the command changes nothing, so that it can read the selected objects from a snapshot.
	readOnly bool
	// starts is true for the start command, whose errors suggest a Booking.
	starts bool
	// pauses is true for pause and unpause, which act on the pool itself if it has no ScheduledPool.
	pauses bool
	// keepsPools is true if the command handles a MachineDeployment or MachinePool itself, instead of its schedules.
	keepsPools bool
	// coversStatus is true if a Cluster also stands for its rows in `kubectl 5spot status` that belong to no schedule.
	coversStatus bool
	// namesMachines is true if a name without a type can also be that of a Machine or Node.
	namesMachines bool
	// cluster limits the selector to the schedules of the Clusters with this name, unless it is empty.
	cluster string
}

// parse combines the flags with the arguments. It does not contact the cluster.
func (f selectionFlags) parse(args []string) (s selection, err error) {
	s.allNamespaces = *f.AllNamespaces
	switch {
	case *f.LabelSelector == "" && !*f.All && !s.allNamespaces:
		s.refs, err = parseObjectRefs(args, f.kinds...)
		return s, err
	case *f.LabelSelector != "" && *f.All:
		return s, errors.New("specify either -l or --all, not both")
	case len(args) > 0:
		if s.kinds = parseKinds(args[0], f.kinds); s.kinds == nil || len(args) > 1 {
			return s, fmt.Errorf("%q cannot be combined with -l, --all or -A: specify only a type, such as sm, or remove the flag", strings.Join(args, " "))
		}
	}
	if s.selector, err = labels.Parse(*f.LabelSelector); err != nil {
		return s, fmt.Errorf("invalid label selector %q: %w", *f.LabelSelector, err)
	}
	return s, nil
}

func (s selection) empty() bool { return len(s.refs) == 0 && s.selector == nil }

// single reports whether the user named exactly one object. The name of a group can stand for several.
func (s selection) single() bool { return len(s.refs) == 1 && !s.expands(s.refs[0].kind) }

// expands reports whether an object of the kind stands for its schedules.
func (s selection) expands(kind schema.GroupVersionKind) bool {
	return kind == clusterKind || isGroup(kind) && !s.keepsPools
}

// needsKinds reports whether the output must show the kind of each object, because the arguments do not imply it.
func (s selection) needsKinds() bool {
	kinds := sets.New(s.kinds...)
	for _, ref := range s.refs {
		kinds.Insert(ref.kind)
	}
	return kinds.Len() > 1 || kinds.HasAny(groupKinds...)
}

// names reports whether the user specified the object by its own name.
func (s selection) names(object objectRef) bool {
	return slices.ContainsFunc(s.refs, func(ref objectRef) bool { return ref.matchesKind(object.kind) && ref.name == object.name })
}

// scope returns the namespace in which to list objects, and a phrase that describes it.
func (s selection) scope(current string) (namespace, phrase string) {
	if s.allNamespaces {
		return metav1.NamespaceAll, ""
	}
	return current, " in namespace " + current
}

// matches reports whether the selection includes an object, regardless of its namespace. An empty selection includes
// every object.
func (s selection) matches(kind schema.GroupVersionKind, name string, objectLabels labels.Set) bool {
	if s.selector != nil {
		return (len(s.kinds) == 0 || slices.Contains(s.kinds, kind)) && s.selector.Matches(objectLabels)
	}
	return s.empty() || s.names(objectRef{kind: kind, name: name})
}

// resolve returns a reference, with a namespace, to each selected object in the cluster. A selector without a type
// selects ScheduledMachines.
func (s selection) resolve(ctx context.Context, management live.Reader, namespace string) ([]objectRef, error) {
	var refs []objectRef
	for _, ref := range s.refs {
		ref.namespace = namespace
		refs = append(refs, ref)
	}
	if s.selector == nil {
		return refs, nil
	}
	if len(s.kinds) == 0 {
		s.kinds = []schema.GroupVersionKind{scheduledMachineKind}
	}
	namespace, _ = s.scope(namespace)
	for _, kind := range s.kinds {
		found, err := listRefs(ctx, management, kind, namespace, s.selector)
		if err != nil {
			return nil, err
		}
		refs = append(refs, found...)
	}
	return refs, nil
}

// listRefs lists the objects of one kind. Machines and Nodes are limited to those that `kubectl 5spot nodes` shows.
func listRefs(ctx context.Context, management live.Reader, kind schema.GroupVersionKind, namespace string, selector labels.Selector) (refs []objectRef, err error) {
	if kind != machineKind && kind != nodeKind {
		objects, err := management.List(ctx, kind, namespace, selector)
		for _, o := range objects {
			refs = append(refs, refTo(kind, o))
		}
		return refs, err
	}
	found, err := management.Nodes(ctx, namespace)
	for _, s := range found {
		ref := refTo(kind, s.Machine)
		if kind == nodeKind {
			ref.name = s.NodeName()
		}
		if selector.Matches(nodeLabels(s)) && !slices.Contains(refs, ref) {
			refs = append(refs, ref)
		}
	}
	return refs, err
}

// targets returns the objects on which a command acts. It fails if a change would reach pools that are not selected.
func (s selection) targets(ctx context.Context, management live.Reader, namespace string, warnings io.Writer) ([]objectRef, error) {
	refs, err := s.resolve(ctx, management, namespace)
	if err != nil {
		return nil, err
	}
	groups := newGroupResolver(management.Snapshot(s.allNamespaces), warnings)
	groups.pauses = s.pauses
	groups.coversStatus = s.coversStatus && s.cluster == ""
	refs, err = groups.expand(ctx, s, refs)
	if err != nil || s.readOnly {
		return refs, err
	}
	return refs, groups.checkNoOtherPools(ctx, s, refs)
}

// describeLeftOut names the ScheduledPools that a selector omits because it has no type, or returns "".
func (s selection) describeLeftOut(ctx context.Context, management live.Reader, namespace string) string {
	if s.selector == nil || len(s.kinds) > 0 {
		return ""
	}
	const rule = "without a type, only ScheduledMachines are selected"
	s.kinds = []schema.GroupVersionKind{scheduledPoolKind}
	s.readOnly = true
	refs, err := s.targets(ctx, management, namespace, io.Discard)
	switch {
	case apierrors.IsForbidden(err), meta.IsNoMatchError(err): // The user could not select ScheduledPools either.
		return ""
	case err != nil:
		return fmt.Sprintf("%s, and ScheduledPools may be left out: %v", rule, err)
	case len(refs) == 0:
		return ""
	}
	var names []string
	for _, ref := range refs {
		names = append(names, ref.describe(namespace))
	}
	return fmt.Sprintf("%s, which leaves out %s. To select both kinds, add the argument sm,sp", rule, status.JoinTruncated(names))
}

// takeClusterFlag returns the Cluster that --cluster names, and clears the flag. If the kubeconfig has an entry of
// that name, the flag keeps the meaning that it has in kubectl, and the result is "".
func (p plugin) takeClusterFlag(s selection) (string, error) {
	name := *p.ClusterName
	if name == "" {
		return "", nil
	}
	withoutOverrides := genericclioptions.ConfigFlags{KubeConfig: p.KubeConfig} // The loader of p would remember the flag.
	kubeconfig, err := withoutOverrides.ToRawKubeConfigLoader().RawConfig()
	if err != nil || kubeconfig.Clusters[name] != nil {
		return "", err
	}
	onlySchedules := s.pauses || sets.New(scheduledMachineKind, scheduledPoolKind).HasAll(s.kinds...)
	if s.selector == nil || !onlySchedules {
		return "", fmt.Errorf("--cluster %s needs -l or --all, and the type sm or sp: to select all schedules of that Cluster, specify cluster/%[1]s instead", name)
	}
	*p.ClusterName = ""
	return name, nil
}

func isNotFound(err error) bool {
	var notFound live.NotFoundError
	return errors.As(err, &notFound)
}

// forEachSelected calls visit for each selected object in the cluster, and returns all errors. It continues after an
// error, unless the cluster is unreachable: every further request would wait for the same timeout. It
// completes s with the meaning that its names have in the cluster.
func (p plugin) forEachSelected(cmd *cobra.Command, s *selection, visit func(live.Reader, objectRef) error) error {
	var err error
	s.cluster, err = p.takeClusterFlag(*s)
	if err != nil {
		return err
	}
	management, namespace, err := p.managementReader()
	if err != nil {
		return err
	}
	management = management.WithWarnings(cmd.ErrOrStderr())
	if s.readOnly && s.selector != nil {
		management = management.Snapshot(s.allNamespaces)
	}
	if s.readOnly {
		s.refs, err = s.withClusterNames(cmd.Context(), management, namespace)
		if err != nil {
			return err
		}
	}
	refs, err := s.targets(cmd.Context(), management, namespace, cmd.ErrOrStderr())
	if err != nil {
		return err
	}
	_, scope := s.scope(namespace)
	leftOut := s.describeLeftOut(cmd.Context(), management, namespace)
	switch {
	case leftOut != "":
		fmt.Fprintln(cmd.ErrOrStderr(), "Warning: "+leftOut)
	case len(refs) == 0 && s.cluster != "":
		return fmt.Errorf("--cluster: no selected object%s belongs to Cluster %s: check the name with `kubectl 5spot status -A`", scope, s.cluster)
	case len(refs) == 0:
		fmt.Fprintf(cmd.ErrOrStderr(), "No resources found%s.\n", scope)
	}
	var errs []error
	for i, ref := range refs {
		err := visitOrFallBack(cmd.Context(), management, ref, visit)
		errs = append(errs, err)
		if remaining := len(refs) - i - 1; remaining > 0 && isUnreachable(err) {
			errs = append(errs, fmt.Errorf("skipped the remaining %d of %d objects", remaining, len(refs)))
			break
		}
	}
	return errors.Join(errs...)
}

// isTemporary reports whether a request failed because the API server is unreachable, overloaded or restarting.
func isTemporary(err error) bool {
	var response apierrors.APIStatus
	isServerError := errors.As(err, &response) && response.Status().Code >= http.StatusInternalServerError
	return isUnreachable(err) || isServerError || apierrors.IsTooManyRequests(err)
}

// isUnreachable reports whether a request received no response.
func isUnreachable(err error) bool {
	var network net.Error
	return errors.As(err, &network)
}
