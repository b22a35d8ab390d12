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

// Package aetherinstallation keeps Aether in one workload cluster as an AetherInstallation
// says, and takes it off there when that is deleted.
//
// What is ours is recorded in the workload cluster itself, as an ApplySet, so that nothing
// is lost with a manager or a status. Everything there is watched. A reconcile compares
// what should be with what the watches have brought; only where that differs does it ask
// the API server, and then writes what differs. So the steady state costs no request, and
// a crash between any two writes leaves what the next reconcile goes on from.
package aetherinstallation

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/predicates"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/access"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

const controllerName = "aetherinstallation"

// The AetherInstallation itself: read, finalizer, annotation and owner reference, status.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=aetherinstallations,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=5spot.finos.org,resources=aetherinstallations/status,verbs=patch
// The Cluster is read for existence, pause and deletion.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters,verbs=get;list;watch
// Its kubeconfig Secret is what the workload cluster is reached with.
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;list;watch
// What happened is told by Events.
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch

// Reconciler keeps Aether in workload clusters.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	// Clusters connects to workload clusters.
	Clusters access.Clusters
	// Recorder takes the Events.
	Recorder record.EventRecorder
	// WatchFilterValue limits the controller to objects with that value of the
	// label cluster.x-k8s.io/watch-filter; empty means all.
	WatchFilterValue string

	controller controller.Controller
	// present is the release that this build of the provider brings.
	present string
	// inquiries are by their subjects, mirrors and fights by their clusters.
	inquiries, mirrors, driftBackoff sync.Map
}

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	filter := predicates.ResourceHasFilterLabel(mgr.GetScheme(), ctrl.LoggerFrom(ctx).WithValues("controller", controllerName), r.WatchFilterValue)
	c, err := ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		WithOptions(options).
		For(&v1alpha1.AetherInstallation{}, builder.WithPredicates(filter)).
		// An AetherInstallation bears its Cluster's name.
		Watches(&clusterv1.Cluster{}, &handler.EnqueueRequestForObject{}, builder.WithPredicates(filter, index.ClusterLifecycle())).
		Watches(&corev1.Secret{}, handler.EnqueueRequestsFromMapFunc(access.OfKubeconfig(sameName)), builder.WithPredicates(access.KubeconfigChanged())).
		WatchesRawSource(r.Clusters.Source(sameName)).
		Build(r)
	if err != nil {
		return err
	}
	r.controller, r.present = c, manifests.Release()
	return nil
}

// Reconcile brings Aether in one workload cluster to what its AetherInstallation says.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	installation := &v1alpha1.AetherInstallation{}
	if err := r.Client.Get(ctx, req.NamespacedName, installation); err != nil {
		r.unwatch(req.NamespacedName)
		r.driftBackoff.Delete(req.NamespacedName)
		for _, what := range []string{agent.Name, agent.GuardName, bypassedPods} {
			r.inquiries.Delete(subject{req.NamespacedName, what})
		}
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if !index.Ours(installation, r.WatchFilterValue) {
		return ctrl.Result{}, nil
	}
	cluster, err := util.GetClusterByName(ctx, r.Client, req.Namespace, installation.Spec.ClusterName)
	if client.IgnoreNotFound(err) != nil {
		return ctrl.Result{}, err
	}
	known, _ := r.driftBackoff.LoadOrStore(req.NamespacedName, &driftBackoff{all: map[string]*driftHistory{}})
	s := &scope{
		key: req.NamespacedName, installation: installation, removing: !installation.DeletionTimestamp.IsZero(), cluster: cluster,
		before: installation.DeepCopy(), driftBackoff: known.(*driftBackoff),
	}
	if paused, err := status.Paused(ctx, r.Client, s.cluster, installation); err != nil || paused {
		return ctrl.Result{}, err
	}
	working, done := inTime(ctx)
	err = r.step(working, s)
	done()
	result := s.result
	if err != nil {
		result, err = r.explain(ctx, s, err)
	}
	if s.untold {
		return result, err
	}
	s.sum()
	result = status.Stall(installation, result)
	return result, errors.Join(err, status.Write(ctx, status.Writer{Client: r.Client, Recorder: r.Recorder}, part, s.before, installation))
}

// telling is what is kept of a reconcile's time for what came of it. A workload cluster that answers
// slowly may take the rest, and a rollout would wait for ever for one of which nothing is said.
const statusWriteBudget = 15 * time.Second

func inTime(ctx context.Context) (context.Context, context.CancelFunc) {
	end, ok := ctx.Deadline()
	if !ok {
		return context.WithCancel(ctx)
	}
	return context.WithDeadline(ctx, end.Add(-statusWriteBudget))
}

// scope is everything that one reconcile reads and finds out.
type scope struct {
	// key is that of the AetherInstallation, and of its Cluster.
	key          client.ObjectKey
	installation *v1alpha1.AetherInstallation
	// removing: the AetherInstallation is being deleted.
	removing bool
	// before is the AetherInstallation as the API server has it.
	before  *v1alpha1.AetherInstallation
	cluster *clusterv1.Cluster // nil: there is none
	// mirror is of the workload cluster, once that is watched.
	mirror       *mirror
	driftBackoff *driftBackoff
	// untold: status is left as it is.
	untold bool
	// settled: the rollout need not wait for this Cluster any more.
	settled bool
	// result says when to look at what no event tells of; zero: there is nothing.
	result ctrl.Result
}

// lookAgain has the next look no later than after some time; zero: that needs none.
func (s *scope) requeueAfter(after time.Duration) {
	s.result = util.LowestNonZeroResult(s.result, ctrl.Result{RequeueAfter: after})
}

func (r *Reconciler) step(ctx context.Context, s *scope) error {
	name := s.installation.Spec.ClusterName
	switch {
	case s.removing:
		return r.remove(ctx, s)
	case s.cluster == nil:
		s.unknown(v1alpha1.ClusterNotFoundReason, fmt.Sprintf("There is no Cluster %s in namespace %s", name, s.installation.Namespace))
		return nil
	case !s.cluster.DeletionTimestamp.IsZero():
		s.unknown(v1alpha1.ClusterDeletingReason, fmt.Sprintf("Cluster %s is being deleted, and Aether with it", name))
		return nil
	}
	return r.install(ctx, s)
}

// install brings the workload cluster to what spec says, and tells how Aether does there.
func (r *Reconciler) install(ctx context.Context, s *scope) error {
	// Without the Cluster as an owner `clusterctl move` would leave the AetherInstallation behind.
	owner := metav1.OwnerReference{APIVersion: clusterv1.GroupVersion.String(), Kind: "Cluster", Name: s.cluster.Name, UID: s.cluster.UID}
	if !util.HasExactOwnerRef(s.installation.OwnerReferences, owner) {
		_, err := r.note(ctx, s, func(i *v1alpha1.AetherInstallation) {
			i.OwnerReferences = util.EnsureOwnerRef(i.OwnerReferences, owner)
		})
		return err
	}
	if err := r.watch(ctx, s); err != nil {
		return err
	}
	if s.installation.Spec.Release != r.present {
		return r.leave(ctx, s)
	}
	want, err := aether.Install(s.installation.Spec.AetherSpec)
	if err != nil {
		s.set(v1alpha1.AppliedCondition, metav1.ConditionFalse, v1alpha1.InvalidPatchesReason, err.Error())
		return nil
	}
	// It comes before the first write to the workload cluster, and only there: where that was never reached
	// there is nothing to remove.
	if !controllerutil.ContainsFinalizer(s.installation, v1alpha1.AetherInstallationFinalizer) {
		_, err := r.note(ctx, s, func(i *v1alpha1.AetherInstallation) {
			controllerutil.AddFinalizer(i, v1alpha1.AetherInstallationFinalizer)
		})
		return err
	}
	inv, err := r.ensure(ctx, s, want)
	if err != nil || inv == nil {
		return err
	}
	s.set(v1alpha1.AppliedCondition, metav1.ConditionTrue, v1alpha1.AetherAppliedReason, "")
	r.report(ctx, s, inv)
	if others := s.driftBackoff.tell(s.requeueAfter); others != "" {
		s.set(v1alpha1.AppliedCondition, metav1.ConditionFalse, v1alpha1.ChangedByOthersReason, others)
	} else if len(inv.left) > 0 {
		s.untold = true // It is put back in a moment.
	}
	return nil
}

// leave looks at what another release of this provider has applied, and changes nothing.
func (r *Reconciler) leave(ctx context.Context, s *scope) error {
	inv, err := r.look(ctx, s)
	if apierrors.IsTimeout(err) { // The watches have not brought it yet.
		err = r.Clusters.Do(ctx, s.key, func(live client.Client) (err error) {
			inv, err = readInventory(ctx, live, false)
			return err
		})
	}
	if err != nil {
		return err
	}
	is, message := metav1.ConditionTrue, "What release %s applied is left as it is until AetherAddon %s rolls the present release, %s, out to this Cluster"
	if inv.parent == nil {
		is, message = metav1.ConditionFalse, "Release %s cannot be applied any more: this waits until AetherAddon %s rolls the present release, %s, out to this Cluster"
	}
	spec := s.installation.Spec
	s.set(v1alpha1.AppliedCondition, is, v1alpha1.WaitingForRolloutReason, fmt.Sprintf(message, spec.Release, spec.AddonName, r.present))
	r.report(ctx, s, inv)
	return nil
}

// note writes metadata. What it writes is an event that brings the next reconcile.
func (r *Reconciler) note(ctx context.Context, s *scope, change func(*v1alpha1.AetherInstallation)) (written bool, err error) {
	if written, err = status.Metadata(ctx, r.Client, s.before, change); err != nil {
		err = fmt.Errorf("%w: writing the metadata of AetherInstallation %s: %w", errManagement, s.installation.Name, err)
	}
	return written, err
}
