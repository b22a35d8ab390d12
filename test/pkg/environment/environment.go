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

// Package environment starts the clusters for test suites and the demo. The management cluster has Cluster API's
// core manager, this provider's CRDs and admission policy, and the host provider from test/pkg/infrastructure.
// Workload clusters are real API servers. This provider's manager runs in the calling process or as a separate
// process.
//
// The clusters have these properties:
//
//   - Machines come from the host provider, a test-only infrastructure provider. Its simulated backend writes the
//     Node objects that a kubelet would write. startError, deletionError, survives and registersWhileStopping in
//     spec.simulated imitate the faults of real providers.
//   - Suites install only version v1beta2 of Cluster API's core CRDs, because the API server converts each write for
//     every other version. test/e2e/clusterctl, the demo and the benchmarks use the unmodified CRDs.
//   - The clusters are as strict as OpenShift. Adding an owner reference requires permission to delete the object,
//     and the restricted Pod Security level is the default. test/integration/scheduledmachine also runs under a
//     ResourceQuota.
//   - The manager has only the RBAC permissions that it is installed with.
//   - Tests read the API servers' audit logs to find out who wrote an object, when, and how often.
package environment

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	bootstrapv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/stops"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/backend/kubelet"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/backend/simulated"
)

// Namespace holds the objects of suites and the demo. If the management cluster is shared, Start sets it to a
// unique name.
var Namespace = "default"

// kubernetesVersion is the version that Clusters, pools and Machines declare. A simulated Node reports the version of
// its Machine. A real kubelet has the version of the servers, so with Options.Nodes, Start replaces this value.
var kubernetesVersion = "v1.36.3"

// Options configures the management cluster.
type Options struct {
	// Shared uses the test runner's shared management cluster (see Host), if there is one and Kubeadm is false. That
	// cluster always has kube-controller-manager, the validation rules, lean CRDs and all the feature gates that tests
	// need. Of the other options for the management cluster, only CoreUnlimited then applies.
	Shared bool
	// ControllerManager runs kube-controller-manager in the management cluster, for
	// garbage collection by owner references.
	ControllerManager bool
	// WithoutRules installs the CRDs without validation rules and omits the admission policy, to simulate an
	// outdated or incomplete installation.
	WithoutRules bool
	// CoreFeatureGates enables or disables feature gates of Cluster API's core manager.
	CoreFeatureGates map[string]bool
	// CoreUnlimited sets capi.Options.Unlimited. Do not use it with Clusters that have a managed topology.
	CoreUnlimited bool
	// CoreLean sets capi.Options.Lean. The demo and benchmarks leave it false to run Cluster API unmodified.
	CoreLean bool
	// CoreArgs is capi.Options.ExtraArgs.
	CoreArgs []string
	// CoreProxy is capi.Options.Proxy.
	CoreProxy string
	// Kubeadm runs Cluster API's kubeadm bootstrap provider, for Machines with a KubeadmConfig. The shared
	// management cluster does not run it, because it takes several seconds to start.
	Kubeadm bool
	// Nodes lets HostMachines run as real nodes on this host, in workload clusters created with AddNodeWorkload.
	Nodes bool
	// Images names the images of this provider to preload on real nodes, with the tags that the manifests use.
	Images []string
	// Out receives build progress. It defaults to os.Stderr.
	Out io.Writer
	// Step, if set, is called with the name of each component before it starts.
	Step func(what string)
}

// Environment is a running management cluster with its workload clusters.
type Environment struct {
	// Management is the management cluster.
	Management *controlplane.ControlPlane
	// Core is Cluster API's core manager. It is nil if the management cluster is shared.
	Core *capi.Manager
	// Client is an uncached admin client.
	Client client.WithWatch
	// Backend drives the simulated machines.
	Backend *simulated.Backend
	// Kubelets controls the real nodes. It is nil unless Options.Nodes is true.
	Kubelets *kubelet.Backend

	ctx     context.Context
	options Options
	// ManagerEnv holds KEY=VALUE entries for the environment of the manager processes that are started later.
	ManagerEnv []string
	// watchNamespace restricts this environment's controllers to one namespace. If it is empty, they watch all namespaces.
	watchNamespace string
	// stopsMu lets several workload clusters start at once.
	stopsMu sync.Mutex
	stops   stops.Stack
}

// Start starts a management cluster, which runs until Stop is called or ctx is done.
func Start(ctx context.Context, options Options) (_ *Environment, err error) {
	if options.Out == nil {
		options.Out = os.Stderr
	}
	if options.Step == nil {
		options.Step = func(string) {}
	}
	if err := resetVariables(); err != nil {
		return nil, err
	}
	e := &Environment{ctx: ctx, options: options, Backend: simulated.New()}
	defer func() {
		if err != nil {
			err = errors.Join(err, e.Stop())
		}
	}()
	if options.Nodes {
		options.Step("a network for nodes")
		if err := e.startNetwork(ctx); err != nil {
			return nil, err
		}
	}

	if err := e.joinOrStartManagement(ctx); err != nil {
		return nil, err
	}

	if options.Nodes {
		kubernetesVersion, err = e.Management.Version()
	}
	return e, err
}

// joinOrStartManagement joins the shared management cluster or starts a dedicated one, and starts the host provider.
func (e *Environment) joinOrStartManagement(ctx context.Context) error {
	shared, err := requestSharedCluster(e.options)
	if err != nil {
		return err
	}
	if shared != nil {
		return e.join(ctx, *shared)
	}

	if err := e.startManagement(ctx, e.options); err != nil {
		return err
	}
	coreLog = e.Core.Process().LogPath()
	return e.startHostProvider("")
}

// startManagement starts the control plane and Cluster API's managers, and installs the CRDs. It does not start
// the controllers of this provider or the host provider.
func (e *Environment) startManagement(ctx context.Context, options Options) (err error) {
	options.Step("management cluster: etcd and kube-apiserver")
	e.Management, err = controlplane.Start(ctx, controlplane.Options{
		Name: "management", Audit: true, MutatingPolicies: true, ControllerManager: options.ControllerManager, Out: options.Out,
	})
	if err != nil {
		return err
	}
	e.onStop(e.Management.Stop)
	if e.Client, err = client.NewWithWatch(e.Management.Config(), client.Options{Scheme: NewScheme()}); err != nil {
		return fmt.Errorf("creating the client of the management cluster: %w", err)
	}
	options.Step("Cluster API's core manager")
	e.Core, err = capi.Start(ctx, e.Management, capi.Options{
		FeatureGates: options.CoreFeatureGates, Unlimited: options.CoreUnlimited, Lean: options.CoreLean, Proxy: options.CoreProxy, ExtraArgs: options.CoreArgs, Out: options.Out,
	})
	if err != nil {
		return err
	}
	e.onStop(e.Core.Stop)
	if options.Kubeadm {
		options.Step("Cluster API's kubeadm bootstrap provider")
		kubeadm, err := capi.StartKubeadm(ctx, e.Management, capi.Options{Unlimited: options.CoreUnlimited, Out: options.Out})
		if err != nil {
			return err
		}
		e.onStop(kubeadm.Stop)
	}
	options.Step("the ScheduledMachine API and the host provider")
	return e.installAPI(ctx)
}

// NewScheme returns a scheme with the types of this provider, the host provider and the kubeadm bootstrap
// provider.
func NewScheme() *runtime.Scheme {
	scheme := controllers.NewScheme()
	if err := errors.Join(infrastructure.AddToScheme(scheme), bootstrapv1.AddToScheme(scheme)); err != nil {
		panic(err) // Registration only fails because of a programming error.
	}
	return scheme
}

func (e *Environment) onStop(stop func() error) {
	e.stopsMu.Lock()
	defer e.stopsMu.Unlock()
	e.stops.Push(stop)
}

// Stop stops all components in the reverse order of their start.
func (e *Environment) Stop() error {
	return e.stops.Stop()
}

// Workload is a workload cluster's control plane and its Cluster object.
type Workload struct {
	*controlplane.ControlPlane
	// Client is an uncached admin client.
	Client client.WithWatch
	// Cluster is the object in the management cluster.
	Cluster *clusterv1.Cluster
}

// AddWorkload starts a workload cluster and creates a Cluster for it that uses the host provider. The cluster
// shares the management cluster's etcd.
func (e *Environment) AddWorkload(ctx context.Context, name string, options controlplane.Options) (*Workload, error) {
	w, err := e.startWorkload(ctx, name, options)
	if err != nil {
		return nil, err
	}
	if w.Cluster, err = e.Register(ctx, name, w.Config()); err != nil {
		return nil, err
	}
	if e.options.Kubeadm {
		err = infrastructure.AddAuthority(ctx, e.Client, w.Cluster, w.Authority())
	}
	return w, err
}

// startWorkload starts a workload cluster's control plane without creating a Cluster object.
func (e *Environment) startWorkload(ctx context.Context, name string, options controlplane.Options) (*Workload, error) {
	options.Name, options.Out = name, e.options.Out
	options.SharedEtcd = e.Management
	cp, err := controlplane.Start(ctx, options)
	if err != nil {
		return nil, err
	}
	e.onStop(cp.Stop)
	w := &Workload{ControlPlane: cp}
	if w.Client, err = client.NewWithWatch(cp.Config(), client.Options{Scheme: NewScheme()}); err != nil {
		return nil, fmt.Errorf("creating the client of workload cluster %s: %w", name, err)
	}
	return w, nil
}

// Register creates a Cluster for the API server that cfg points to.
func (e *Environment) Register(ctx context.Context, name string, cfg *rest.Config) (*clusterv1.Cluster, error) {
	kubeconfig, err := e.Management.Kubeconfig(cfg)
	if err != nil {
		return nil, err
	}
	cluster, err := infrastructure.NewCluster(ctx, e.Client, infrastructure.ClusterOptions{
		Namespace: Namespace, Name: name, Kubeconfig: kubeconfig, Version: kubernetesVersion,
	})
	if err != nil {
		return nil, fmt.Errorf("registering Cluster %s: %w", name, err)
	}
	return cluster, nil
}

func (e *Environment) installAPI(ctx context.Context) error {
	ours := config.CRDs()
	if e.options.WithoutRules {
		for i := range ours {
			ours[i] = WithoutRules(ours[i])
		}
	}
	hosts, err := infrastructure.CRDs()
	if err != nil {
		return err
	}
	if err := crds.Install(ctx, e.Management.Config(), append(ours, hosts...)...); err != nil {
		return err
	}
	if err := e.ensureNamespace(ctx, config.Namespace); err != nil {
		return err
	}
	if err := e.installRBAC(ctx); err != nil {
		return err
	}
	if e.options.WithoutRules {
		return nil
	}
	for _, o := range config.AdmissionPolicy() {
		if err := e.Client.Create(ctx, o); err != nil && !apierrors.IsAlreadyExists(err) {
			return fmt.Errorf("installing %s: %w", o.GetName(), err)
		}
	}
	return nil
}

func (e *Environment) ensureNamespace(ctx context.Context, name string) error {
	err := e.Client.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}})
	if err != nil && !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("creating namespace %s: %w", name, err)
	}
	return nil
}
