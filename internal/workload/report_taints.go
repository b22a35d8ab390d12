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

package workload

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// ReportTaints reports a successful write of a Node's taints in the log, the metrics and an Event for owner.
func ReportTaints(ctx context.Context, recorder record.EventRecorder, owner runtime.Object, node *corev1.Node, plan taints.Plan) {
	ctrl.LoggerFrom(ctx).Info("Applied taints", "Node", klog.KObj(node), "change", plan.Summary())

	// The automatic hold comes and goes without a report.
	plan.Removed = slices.DeleteFunc(slices.Clone(plan.Removed), func(t v1alpha1.NodeTaint) bool {
		return taints.IsAutomaticHold(corev1.Taint{Key: t.Key, Value: t.Value})
	})
	NodeWrites.WithLabelValues(plan.WriteReason()).Inc()

	changesTaints := len(plan.Added)+len(plan.Updated)+len(plan.Removed) > 0
	if changesTaints {
		recorder.Eventf(owner, corev1.EventTypeNormal, v1alpha1.NodeTaintsAppliedEvent, "Node %s: %s", node.Name, plan.Summary())
	}
	if plan.RecordError != nil {
		ctrl.LoggerFrom(ctx).Error(plan.RecordError, "Replaced the Node's invalid taint ownership annotation; previously applied taints stay on the Node but are no longer managed", "Node", klog.KObj(node))
	}
}
