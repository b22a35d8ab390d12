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

package selection

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// ClusterFlag is the meaning of --cluster. It is empty if the flag is not set, or names only an entry of the kubeconfig.
type ClusterFlag struct {
	// Name is the name of a Cluster.
	Name string
	// isEntry is true if the kubeconfig also has an entry of that name. The flag then selects the entry as in kubectl,
	// because scripts depend on that.
	isEntry bool
}

// ReadClusterFlag returns the meaning of --cluster. Call it before f creates a client.
func ReadClusterFlag(ctx context.Context, f cli.Factory) (ClusterFlag, error) {
	name := *f.ClusterName
	if name == "" {
		return ClusterFlag{}, nil
	}

	withoutOverrides := genericclioptions.ConfigFlags{KubeConfig: f.KubeConfig} // The loader of f would remember the flag.
	kubeconfig, err := withoutOverrides.ToRawKubeConfigLoader().RawConfig()
	if err != nil {
		return ClusterFlag{}, err
	}
	if kubeconfig.Clusters[name] == nil {
		*f.ClusterName = ""
		return ClusterFlag{Name: name}, nil
	}

	isCluster, err := mayNameCluster(ctx, f, name)
	switch {
	case err != nil: // The entry may be that of a workload cluster.
		return ClusterFlag{}, fmt.Errorf("--cluster %s selects the kubeconfig entry of that name, not a Cluster. For a Cluster, specify cluster/%[1]s instead: %w", name, err)
	case !isCluster:
		return ClusterFlag{}, nil
	}
	return ClusterFlag{Name: name, isEntry: true}, nil
}

// mayNameCluster reports whether a Cluster has the name, or the user lacks the permission to rule that out.
func mayNameCluster(ctx context.Context, f cli.Factory, name string) (bool, error) {
	management, namespace, err := f.ManagementReader()
	if err != nil {
		return false, err
	}
	clusters, err := management.List(ctx, kinds.Cluster, metav1.NamespaceAll, labels.Everything())
	if !apierrors.IsForbidden(err) {
		return slices.ContainsFunc(clusters, func(o client.Object) bool { return o.GetName() == name }), err
	}
	_, err = management.Snapshot(false).Get(ctx, kinds.Cluster, client.ObjectKey{Namespace: namespace, Name: name})
	return !cli.IsNotFound(err), nil
}

// Limit returns the name of the Cluster to which the flag limits a command, or "".
func (c ClusterFlag) Limit() string {
	if c.isEntry {
		return ""
	}
	return c.Name
}

// WarnAboutOthers prints a warning if a command covers other Clusters than the named one, and reports whether it does.
func (c ClusterFlag) WarnAboutOthers(cmd *cobra.Command, covered []string) bool {
	others := sets.List(sets.New(covered...).Delete(c.Name))
	if !c.isEntry || len(others) == 0 {
		return false
	}
	cmd.PrintErrf("Warning: --cluster %s selects the kubeconfig entry of that name, so the command covers other Clusters: %s. "+
		"For Cluster %[1]s alone, specify cluster/%[1]s. To select only the management cluster, use --context instead of --cluster\n",
		c.Name, status.JoinTruncated(others))
	return true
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

// confirmOtherClusters warns if the objects belong to other Clusters than the one that --cluster names. If the command would
// change them, a user at a terminal must confirm that.
func (s Selection) confirmOtherClusters(cmd *cobra.Command, flag ClusterFlag, snapshot live.Reader, refs []Ref) error {
	if !flag.isEntry {
		return nil
	}

	var covered []string
	for _, ref := range refs {
		covered = append(covered, s.clustersOf(cmd.Context(), snapshot, ref)...)
	}

	coversOthers := flag.WarnAboutOthers(cmd, covered)
	if !coversOthers || s.ReadOnly || s.DryRun {
		return nil
	}
	return cli.ConfirmChange(cmd, "Change those Clusters?")
}

// clustersOf names the Clusters that a change of an object affects. If they are unknown, it returns a description.
func (s Selection) clustersOf(ctx context.Context, snapshot live.Reader, ref Ref) []string {
	var clusters []string
	err := visitOrFallBack(ctx, snapshot, ref, func(_ live.Reader, ref Ref) (err error) {
		clusters, err = s.readClustersOf(ctx, snapshot, ref)
		return err
	})
	isUnknown := ref.Kind == kinds.SharedSchedule || apierrors.IsForbidden(err) || cli.IsTemporary(err)
	if isUnknown {
		return []string{"any Cluster of " + ref.Argument()}
	}
	return clusters // The command reports any other error.
}

func (s Selection) readClustersOf(ctx context.Context, snapshot live.Reader, ref Ref) ([]string, error) {
	switch ref.Kind {
	case kinds.Cluster:
		return []string{ref.Name}, nil
	case kinds.Node: // It is not in the management cluster.
		return nil, nil
	}

	o, err := snapshot.Get(ctx, cmp.Or(ref.Kind, kinds.ScheduledMachine), ref.Key())
	switch o := o.(type) {
	case *v1alpha1.ScheduledMachine:
		return []string{o.Spec.ClusterName}, nil
	case *v1alpha1.ScheduledPool:
		if o.Spec.ClusterName != "" {
			return []string{o.Spec.ClusterName}, nil
		}
		pools, err := snapshot.PoolsOf(ctx, o)
		var clusters []string
		for _, p := range pools {
			clusters = append(clusters, p.ClusterName())
		}
		return clusters, err
	case *clusterv1.MachineDeployment, *clusterv1.MachinePool:
		p := pool.Of(o)
		schedules, err := snapshot.SchedulesOf(ctx, p)
		if s.Pauses && !HasOwnPause(p, schedules) {
			return nil, err
		}
		return []string{p.ClusterName()}, err
	}
	return nil, err
}
