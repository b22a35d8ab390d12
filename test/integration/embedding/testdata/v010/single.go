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

package v010

import (
	"context"
	"errors"

	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine"
	"github.com/5spot/cluster-api-addon-provider-5spot/exp/pools"
)

// RunSingleReconcilers runs two reconcilers in a manager with the default cache.
func RunSingleReconcilers(ctx context.Context, cfg *rest.Config) error {
	mgr, err := ctrl.NewManager(cfg, ctrl.Options{Scheme: controllers.NewScheme(), Metrics: metricsserver.Options{BindAddress: "0"}})
	if err != nil {
		return err
	}
	recorder := mgr.GetEventRecorderFor("mine")
	machines := &scheduledmachine.Reconciler{
		Client: mgr.GetClient(), Cache: mgr.GetCache(), APIReader: mgr.GetAPIReader(), Recorder: recorder, Clock: clock.RealClock{},
	}
	scaler := &pools.Reconciler{Client: mgr.GetClient(), Recorder: recorder, Clock: clock.RealClock{}}
	if err := errors.Join(
		index.Add(ctx, mgr), machines.SetupWithManager(ctx, mgr, controller.Options{}), scaler.SetupWithManager(ctx, mgr, controller.Options{}),
	); err != nil {
		return err
	}
	return mgr.Start(ctx)
}
