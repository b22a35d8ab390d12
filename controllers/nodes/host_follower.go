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

package nodes

import (
	"context"
	"fmt"
	"time"

	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/declared"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// Read the declared taints of the pool that a ScheduledMachine follows.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machinedeployments,verbs=list;watch

// addPoolTaints adds the declared taints of the named pool. A held Node stays held until all of them are known.
func (r *Reconciler) addPoolTaints(ctx context.Context, objects inputs.Objects, name string, in *decide.Input) {
	sources, err := r.readPool(ctx, objects, name)
	if availability.Ignore(err) != nil { // The error must not delay a shutdown.
		ctrl.LoggerFrom(ctx).Error(err, "Failed to read the taints of a pool", "MachineDeployment", klog.KRef(objects.ScheduledMachine.Namespace, name))
		sources.IsPoolUnknown = true
		in.RecheckAfter = time.Minute
	}

	sources.IgnoreVariable = r.IgnoreVariable

	ofPool := declared.TaintsOf(sources)
	in.AddPoolTaints(ofPool)
	switch {
	case len(ofPool.Unstored) > 0:
		in.HoldBecause = declared.ExplainUnstored(sources, ofPool)
	case ofPool.Incomplete != "":
		in.HoldBecause = fmt.Sprintf("%s. Restore MachineDeployment %s, or correct spec.templatesFrom and replace the Machine", ofPool.Incomplete, name)
	}
}

func (r *Reconciler) readPool(ctx context.Context, objects inputs.Objects, name string) (declared.Sources, error) {
	md, err := templates.ReadPool(ctx, r.Client, objects.ScheduledMachine, name)
	sources := declared.Followed(objects.Cluster, md)
	if md == nil {
		return sources, err
	}

	sources.Schedules, err = schedules.Schedules(ctx, pool.Indexed(r.Client), sources.Pool)
	return sources, err
}
