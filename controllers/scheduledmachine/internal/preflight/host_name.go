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

package preflight

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// SameHostName maps a ScheduledMachine to those in other namespaces whose provider would look for a virtual machine
// of the same name.
func SameHostName(c client.Reader) handler.MapFunc {
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		kind := infrastructureKind(ctx, c, o.(*v1alpha1.ScheduledMachine))
		if !providers.FindsHostByName(kind) {
			return nil
		}
		list := &v1alpha1.ScheduledMachineList{} // The items are shared with the cache and must not be modified.
		if err := c.List(ctx, list, client.MatchingFields{index.NameIndex: o.GetName()}, client.UnsafeDisableDeepCopy); err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "Failed to list the ScheduledMachines of the same name", "ScheduledMachine", klog.KObj(o))
			return nil
		}
		return object.RequestsForItems(list.Items, func(other *v1alpha1.ScheduledMachine) bool {
			return other.Namespace != o.GetNamespace() && infrastructureKind(ctx, c, other) == kind
		})
	}
}

func infrastructureKind(ctx context.Context, c client.Reader, sm *v1alpha1.ScheduledMachine) schema.GroupKind {
	return providers.InfrastructureKind(templates.Read(ctx, c, sm).Fill(sm.Spec))
}

// hostNameWarnings warns if two ScheduledMachines may claim one virtual machine. This is not an error, because their
// cloud accounts may differ. The message omits the other namespace, which may belong to another tenant.
func hostNameWarnings(ctx context.Context, s Subject) []error {
	others := SameHostName(s.Objects.Client)(ctx, s.ScheduledMachine)
	if len(others) == 0 {
		return nil
	}
	return []error{warning{status.NewProblem(v1alpha1.NameTakenReason, fmt.Sprintf(
		"metadata.name: a ScheduledMachine in another namespace also creates %s %s. If both use the same cloud account, "+
			"one can delete the virtual machine of the other without a drain; use a name that is unique in the account, for example with the Cluster's name as a prefix",
		s.Sources.Infrastructure.Kind.Kind, s.ScheduledMachine.Name))}}
}
