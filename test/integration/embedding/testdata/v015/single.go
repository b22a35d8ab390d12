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

// Package v015 embeds a reconciler that v0.1.5 first exported. Only change it for an intended breaking change.
package v015

import (
	"context"
	"time"

	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/controller"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/nodegate"
)

// RunNodeGates runs only the reconciler of NodeGates, with Cluster API's ClusterCache.
func RunNodeGates(ctx context.Context, cfg *rest.Config) error {
	options := controllers.ManagerOptions("mine", "", 10*time.Minute)
	options.Metrics.BindAddress = "0"
	mgr, err := ctrl.NewManager(cfg, options)
	if err != nil {
		return err
	}
	cacheOptions := clustercache.Options{SecretClient: mgr.GetCache(), Client: clustercache.ClientOptions{UserAgent: "mine"}}
	clusterCache, err := clustercache.SetupWithManager(ctx, mgr, cacheOptions, controller.Options{})
	if err != nil {
		return err
	}
	gates := &nodegate.Reconciler{Client: mgr.GetClient(), Recorder: mgr.GetEventRecorderFor("mine"), Clock: clock.RealClock{}}
	gates.Clusters.ClusterCache = clusterCache
	gates.Clusters.Secrets = mgr.GetCache()
	gates.Clusters.Scheme = mgr.GetScheme()
	gates.Clusters.Controller = nodegate.ControllerName
	if err := gates.SetupWithManager(ctx, mgr, controller.Options{}); err != nil {
		return err
	}
	return mgr.Start(ctx)
}
