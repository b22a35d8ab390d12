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

package management

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure"
	hostcontrolplanev1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/controlplane/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/backend"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/backend/kubelet"
)

// Workload is the name of the Cluster that the ScheduledMachine in docs/kind.md refers to.
const Workload = "my-cluster"

// ServeMachines waits until Cluster API is installed, creates the Cluster named by Workload, and calls ready.
// Until ctx is done, it then provisions the Cluster's Machines as real nodes that join with kubeadm.
func (c *Cluster) ServeMachines(ctx context.Context, ready func()) (err error) {
	if err := c.waitForClusterAPI(ctx); err != nil {
		return err
	}
	workload, err := controlplane.Start(ctx, controlplane.Options{
		Name: Workload, Address: c.options.Network.Address(), SharedEtcd: c.ControlPlane, ControllerManager: true, Scheduler: true, Kubeadm: true, Out: c.options.Out,
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, workload.Stop()) }()
	kinds, err := infrastructure.CRDs()
	if err != nil {
		return err
	}
	if err := crds.Install(ctx, c.Config(), kinds...); err != nil {
		return err
	}
	for _, o := range append(bootstrapRBAC(), environment.HostRole()) {
		if err := c.Client.Create(ctx, o); err != nil && !apierrors.IsAlreadyExists(err) {
			return fmt.Errorf("granting access to the host provider's kinds: %w", err)
		}
	}
	machines := &kubelet.Backend{Network: c.options.Network, SandboxImage: images.Pause, Registries: c.options.Registry.Mirrors()}
	machines.AddCluster(client.ObjectKey{Namespace: metav1.NamespaceDefault, Name: Workload}, workload.NodeCredentials)
	mgr, err := infrastructure.NewManager(c.Config(), infrastructure.Options{Backend: backend.ByType{infrav1.KubeletBackend: machines}})
	if err != nil {
		return err
	}
	if err := c.register(ctx, workload); err != nil {
		return err
	}
	ready()
	return mgr.Start(ctx)
}

// bootstrapRBAC returns RBAC objects that let the kubeadm bootstrap provider read the version of a
// HostControlPlane. By default, it can only read KubeadmControlPlanes.
func bootstrapRBAC() []client.Object {
	meta := metav1.ObjectMeta{Name: "host-control-planes"}
	return []client.Object{
		&rbacv1.ClusterRole{ObjectMeta: meta, Rules: []rbacv1.PolicyRule{{
			APIGroups: []string{hostcontrolplanev1.GroupVersion.Group}, Resources: []string{"hostcontrolplanes"}, Verbs: []string{"get"},
		}}},
		&rbacv1.ClusterRoleBinding{
			ObjectMeta: meta,
			RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: meta.Name},
			Subjects:   []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.GroupKind, Name: "system:serviceaccounts:capi-kubeadm-bootstrap-system"}},
		},
	}
}

// waitForClusterAPI waits until Cluster API's webhook rejects an invalid Cluster. Waiting for the CRDs is not enough,
// because the webhooks are installed later.
func (c *Cluster) waitForClusterAPI(ctx context.Context) error {
	return wait.PollUntilContextCancel(ctx, time.Second, true, func(ctx context.Context) (bool, error) {
		probe := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "probe"}}
		probe.Spec.InfrastructureRef = clusterv1.ContractVersionedObjectReference{APIGroup: infrav1.GroupVersion.Group, Kind: "HostCluster", Name: probe.Name}
		probe.Spec.ClusterNetwork.Pods.CIDRBlocks = []string{"none"}
		err := c.Client.Create(ctx, probe, client.DryRunAll)
		return err != nil && strings.Contains(err.Error(), "denied the request"), nil
	})
}

// register creates the Cluster and its CA Secret for a workload cluster.
func (c *Cluster) register(ctx context.Context, workload *controlplane.ControlPlane) error {
	kubeconfig, err := workload.Kubeconfig(workload.Config())
	if err != nil {
		return err
	}

	version, err := workload.Version()
	if err != nil {
		return err
	}

	cluster, err := infrastructure.NewCluster(ctx, c.Client, infrastructure.ClusterOptions{
		Namespace: metav1.NamespaceDefault, Name: workload.Name(), Kubeconfig: kubeconfig, Version: version,
	})
	if err != nil {
		return err
	}
	return infrastructure.AddAuthority(ctx, c.Client, cluster, workload.Authority())
}
