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

// Package program embeds the controllers with the API of the latest release. Only change it for an intended break.
package program

import (
	"context"
	"strings"
	"time"

	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers"
)

// Run runs all controllers.
func Run(ctx context.Context, cfg *rest.Config) error {
	if err := controllers.FeatureGates().Set("NodeGates=true,ScheduledPools=true"); err != nil {
		return err
	}
	options := controllers.ManagerOptions("mine", "", 10*time.Minute)
	options.Metrics.BindAddress = "0"
	mgr, err := ctrl.NewManager(cfg, options)
	if err != nil {
		return err
	}
	settings := controllers.Options{
		Name: "mine", NodeTaintsConcurrency: 10, Metrics: metrics.Registry, PoolSettlingTime: new(2 * time.Minute),
		AetherImageDigests: map[string]string{"aether-agent": "sha256:" + strings.Repeat("0", 64)},
	}
	if err := controllers.Setup(ctx, mgr, settings); err != nil {
		return err
	}
	return mgr.Start(ctx)
}
