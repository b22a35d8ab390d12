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

// Package controllers puts the provider's controllers into a manager.
package controllers

import (
	"context"
	"fmt"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/component-base/featuregate"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	runtimev1 "sigs.k8s.io/cluster-api/api/runtime/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/core/setup"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/aetheraddon"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/aetherinstallation"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/fleet"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/nodetaints"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/sharedschedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/exp/extension"
	"github.com/5spot/cluster-api-addon-provider-5spot/exp/pools"
	"github.com/5spot/cluster-api-addon-provider-5spot/exp/topology"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/access"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/feature"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/queue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// Options are what the manager's flags decide about the controllers.
type Options struct {
	// Name identifies the manager in user agents and leader election.
	Name string
	// WatchFilterValue limits all controllers to objects with that value of the
	// label cluster.x-k8s.io/watch-filter; empty means all.
	WatchFilterValue string
	// ScheduledMachineConcurrency, NodeTaintsConcurrency, AetherAddonConcurrency,
	// AetherInstallationConcurrency and ClusterCacheConcurrency are the numbers of objects
	// reconciled at once.
	ScheduledMachineConcurrency, NodeTaintsConcurrency, AetherAddonConcurrency, AetherInstallationConcurrency, ClusterCacheConcurrency int
	// ClusterCacheClientQPS and ClusterCacheClientBurst bound the requests to each
	// workload cluster, per second.
	ClusterCacheClientQPS   float32
	ClusterCacheClientBurst int
	// Extension says where the runtime extension is served.
	Extension extension.Options
	// Clock is what schedules are read by; nil means the real clock. Where it makes timers,
	// as a clock.Clock does, what controllers put off is due by it as well.
	Clock clock.PassiveClock
	// Metrics takes what is counted of all objects together; nil means that nobody asks.
	Metrics prometheus.Registerer
	// SkipNameValidation lets several managers run in one process, in tests.
	SkipNameValidation bool
}

// FeatureGates are those of the manager, for programs of others that have its controllers. What is
// set before Setup counts; AddFlag makes it the flag --feature-gates.
func FeatureGates() featuregate.MutableFeatureGate { return feature.MutableGates }

// Setup adds every controller to the manager.
func Setup(ctx context.Context, mgr ctrl.Manager, o Options) error {
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	if err := index.Add(ctx, mgr); err != nil {
		return err
	}
	secrets, err := setup.CreateSecretCachingClient(mgr)
	if err != nil {
		return fmt.Errorf("creating the client for kubeconfig Secrets: %w", err)
	}
	// No ClusterFilter to those clusters that have a ScheduledMachine: the ClusterCache
	// asks it on events of the Cluster alone, so that the first ScheduledMachine of a
	// cluster could wait for a connection until the next resync.
	cacheController := o.controller(o.ClusterCacheConcurrency)
	cacheController.NewQueue = queue.New // It reads the real clock itself, for how long it waits.
	clusterCache, err := clustercache.SetupWithManager(ctx, mgr, clustercache.Options{
		SecretClient:     secrets,
		WatchFilterValue: o.WatchFilterValue,
		Cache:            workloadCache(),
		Client:           workloadClient(o),
	}, cacheController)
	if err != nil {
		return fmt.Errorf("setting up the ClusterCache: %w", err)
	}
	clusters := func(controller string) access.Clusters {
		return access.Clusters{ClusterCache: clusterCache, Secrets: secrets, Live: mgr.GetAPIReader(), Scheme: mgr.GetScheme(), Controller: controller}
	}
	recorder, err := newRecorder(mgr)
	if err != nil {
		return err
	}
	statusCache := status.NewWriteCache()
	keeper := func(controller string) *nodes.Keeper {
		return &nodes.Keeper{
			APIReader:   mgr.GetAPIReader(),
			StatusCache: statusCache,
			Recorder:    recorder,
			Clusters:    clusters(controller),
		}
	}
	taints := &nodetaints.Reconciler{Client: mgr.GetClient(), Nodes: keeper("nodetaints"), Clock: o.Clock, WatchFilterValue: o.WatchFilterValue}
	all := []part{
		{"scheduledmachine", o.ScheduledMachineConcurrency, &scheduledmachine.Reconciler{
			Client: mgr.GetClient(), Cache: mgr.GetCache(), APIReader: mgr.GetAPIReader(), StatusCache: statusCache, Recorder: recorder,
			Clock: o.Clock, Answers: clusters("scheduledmachine").Answers, WatchFilterValue: o.WatchFilterValue,
		}},
		{"sharedschedule", fewConcurrency, &sharedschedule.Reconciler{
			Client: mgr.GetClient(), Recorder: recorder, Clock: o.Clock, WatchFilterValue: o.WatchFilterValue,
		}},
		{"nodetaints", o.NodeTaintsConcurrency, taints},
		{"aetheraddon", o.AetherAddonConcurrency, &aetheraddon.Reconciler{
			Client: mgr.GetClient(), APIReader: mgr.GetAPIReader(), Recorder: recorder, Release: manifests.Release(), WatchFilterValue: o.WatchFilterValue,
			// What applies a folder of manifests is done with all of them by then.
			HandoverTime: 10 * time.Second,
		}},
		{"aetherinstallation", o.AetherInstallationConcurrency, &aetherinstallation.Reconciler{
			Client: mgr.GetClient(), Recorder: recorder, Clusters: clusters("aetherinstallation"), WatchFilterValue: o.WatchFilterValue,
		}},
	}
	if feature.Gates.Enabled(feature.TopologyTaints) {
		taints.Inherited = topology.Inherited
		all = append(all, part{topology.ControllerName, o.NodeTaintsConcurrency, &topology.Reconciler{
			Client: mgr.GetClient(), Nodes: keeper(topology.ControllerName), WatchFilterValue: o.WatchFilterValue,
		}})
	}
	if feature.Gates.Enabled(feature.ScheduledPools) {
		all = append(all, part{"pools", fewConcurrency, &pools.Reconciler{
			Client: mgr.GetClient(), Recorder: recorder, Clock: o.Clock, WatchFilterValue: o.WatchFilterValue,
		}})
	}
	for _, c := range all {
		if err := c.SetupWithManager(ctx, mgr, o.controller(c.concurrency)); err != nil {
			return fmt.Errorf("setting up the %s controller: %w", c.name, err)
		}
	}
	o.Extension.WatchFilterValue = o.WatchFilterValue
	if err := extension.Setup(mgr, recorder, o.Extension); err != nil {
		return err
	}
	if o.Metrics == nil {
		return nil
	}
	counts := &fleet.Collector{
		Reader:           mgr.GetCache(),
		Elected:          mgr.Elected(),
		Clusters:         clusters("fleet"),
		WatchFilterValue: o.WatchFilterValue,
	}
	if err := o.Metrics.Register(counts); err != nil {
		return fmt.Errorf("registering the metrics of the fleet: %w", err)
	}
	return mgr.Add(counts)
}

// part is a controller, and how many objects it reconciles at once.
type part struct {
	name        string
	concurrency int
	reconciler
}

type reconciler interface {
	SetupWithManager(context.Context, ctrl.Manager, controller.Options) error
}

// fewConcurrency is the number of MachineDeployments, or SharedSchedules, that are looked after at once:
// a request each.
const fewConcurrency = 10

// Errors are retried after 50 ms at first and at the latest every 30 s: what a
// person mends (a missing template, a missing permission) raises no event of its
// own that would bring the next attempt.
const (
	firstRetry = 50 * time.Millisecond
	lastRetry  = 30 * time.Second
)

// reconcileTimeout frees a worker that waits for what does not come; it is that of
// Cluster API's own controllers.
const reconcileTimeout = time.Minute

func (o Options) controller(concurrency int) controller.Options {
	return controller.Options{
		MaxConcurrentReconciles: concurrency,
		ReconciliationTimeout:   reconcileTimeout,
		SkipNameValidation:      &o.SkipNameValidation,
		NewQueue:                queue.By(o.Clock),
		RateLimiter:             workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](firstRetry, lastRetry),
	}
}

// NewScheme returns a scheme with every type that the controllers use.
func NewScheme() *runtime.Scheme {
	scheme := runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(scheme))
	utilruntime.Must(clusterv1.AddToScheme(scheme))
	utilruntime.Must(runtimev1.AddToScheme(scheme))
	utilruntime.Must(apiextensionsv1.AddToScheme(scheme))
	utilruntime.Must(v1alpha1.AddToScheme(scheme))
	return scheme
}
