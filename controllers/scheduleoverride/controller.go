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

// Package scheduleoverride handles ScheduleOverrides whose target does not exist, for example because its name is
// misspelled, and those that end with a drain. The controller of the target handles all other overrides.
package scheduleoverride

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/overrides"
)

// ControllerName identifies the controller in logs and metrics.
const ControllerName = "scheduleoverride"

// recheckInterval is how often an override without an owner is checked. Events expire after an hour by default, so
// the warning stays visible.
const recheckInterval = 30 * time.Minute

// targetKinds maps the suffix of an override's name to the kind of its target.
var targetKinds = map[string]string{
	v1alpha1.ScheduledMachineOverrideSuffix: "ScheduledMachine",
	v1alpha1.ScheduledPoolOverrideSuffix:    "ScheduledPool",
	v1alpha1.SharedScheduleOverrideSuffix:   "SharedSchedule",
}

// Find overrides whose target does not exist, and delete them when they expire.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduleoverrides,verbs=get;list;watch;delete
// Warn that the target of an override does not exist.
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch

// Reconciler warns about overrides without a target, and deletes them when they expire.
type Reconciler struct {
	Client   client.Client
	Recorder record.EventRecorder
	Clock    clock.PassiveClock
	// WatchFilterValue limits the controller to overrides whose cluster.x-k8s.io/watch-filter label has this value.
	WatchFilterValue string
}

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(_ context.Context, mgr ctrl.Manager, options controller.Options) error {
	return ctrl.NewControllerManagedBy(mgr).Named(ControllerName).WithOptions(options).For(&v1alpha1.ScheduleOverride{}).Complete(r)
}

// Reconcile checks whether the target of one override exists.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	override := &v1alpha1.ScheduleOverride{}
	if err := r.Client.Get(ctx, req.NamespacedName, override); err != nil || !index.Ours(override, r.WatchFilterValue) {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	suffix := path.Ext(override.Name)
	kind, name := targetKinds[suffix], strings.TrimSuffix(override.Name, suffix)
	if kind != "" && override.Spec.EndsWithDrain && override.Spec.State == v1alpha1.OverrideStopped {
		return r.deleteAfterDrain(ctx, override, kind, name)
	}

	// An unknown suffix may belong to a later release. The garbage collector deletes an override with its owner.
	if kind == "" || slices.ContainsFunc(override.OwnerReferences, func(o metav1.OwnerReference) bool { return o.Kind == kind && o.Name == name }) {
		return ctrl.Result{}, nil
	}

	target, err := r.Client.Scheme().New(v1alpha1.GroupVersion.WithKind(kind))
	if err != nil {
		return ctrl.Result{}, err
	}

	result := ctrl.Result{RequeueAfter: recheckInterval}
	switch err := r.Client.Get(ctx, client.ObjectKey{Namespace: override.Namespace, Name: name}, target.(client.Object)); {
	case err == nil:
		return result, nil // The target can be deleted later.
	case !apierrors.IsNotFound(err) && !meta.IsNoMatchError(err):
		return ctrl.Result{}, fmt.Errorf("reading %s %s: %w", kind, name, err)
	}

	if until := override.Spec.Until; !until.IsZero() {
		if result.RequeueAfter = min(recheckInterval, until.Sub(r.Clock.Now())); result.RequeueAfter <= 0 {
			return ctrl.Result{}, overrides.Reconcile(ctx, r.Client, override, target.(client.Object), true)
		}
	}

	r.Recorder.Eventf(override, corev1.EventTypeWarning, v1alpha1.TargetNotFoundEvent,
		"There is no %s %s in namespace %s, so this override has no effect: create the %s, or recreate the override with the name of its target followed by %s",
		kind, name, override.Namespace, kind, suffix)
	return result, nil
}
