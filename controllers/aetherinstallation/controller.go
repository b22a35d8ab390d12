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

// Package aetherinstallation installs Aether in the workload cluster of an AetherInstallation, corrects
// drift, and uninstalls Aether when the AetherInstallation is deleted. It also starts the manager's replica of the guard.
//
// The applied objects are tracked as an ApplySet in the workload cluster itself, so nothing is lost when
// the manager restarts or `clusterctl move` drops the status. A reconcile compares the desired objects
// with a watch cache. Only if they differ does it read them from the API server and write the difference.
// The steady state therefore costs no requests, and the next reconcile can resume after a crash between
// any two writes.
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
	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/predicates"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/prerequisites"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

const controllerName = "aetherinstallation"

// Reconcile AetherInstallations, and update their finalizer, annotations, owner reference and status.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=aetherinstallations,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=5spot.finos.org,resources=aetherinstallations/status,verbs=patch
// Check whether the Cluster of an AetherInstallation exists, is paused or is being deleted.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters,verbs=get;list;watch
// Read the kubeconfig Secret to connect to the workload cluster.
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;list;watch
// Emit Events on AetherInstallations.
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch

// Reconciler installs, updates and uninstalls Aether in workload clusters.
type Reconciler struct {
	// Client accesses the management cluster. It reads from the manager's cache.
	Client client.Client
	// Clusters connects to workload clusters.
	Clusters workload.Clusters
	// Recorder emits Events on AetherInstallations.
	Recorder record.EventRecorder
	// Renderer renders Aether's manifests.
	Renderer *aether.Renderer
	// WatchFilterValue restricts the controller to objects whose cluster.x-k8s.io/watch-filter label
	// has this value. If it is empty, all objects are reconciled.
	WatchFilterValue string

	controller controller.Controller
	// states maps the key of each AetherInstallation to its *clusterState.
	states sync.Map

	progress status.Combiner
	evictor  eviction.Evictor
}

// clusterState is the in-memory state for one workload cluster. All of it is rebuilt after a restart.
// It needs no lock, because an AetherInstallation is never reconciled concurrently.
type clusterState struct {
	cache    *watchCache
	drift    driftBackoff
	nodes    nodeSummary
	bypassed bypassedPods
	// diagnoses holds the last known reason why each DaemonSet or Deployment is not Ready, by name.
	diagnoses map[string]diagnosis
	// nextPodRetry is zero while no Node lacks its agent Pod.
	nextPodRetry time.Time
}

func newClusterState() *clusterState {
	return &clusterState{
		drift:     driftBackoff{objects: map[string]*driftHistory{}},
		bypassed:  bypassedPods{checked: map[string]checkedReport{}, evictions: map[string]firstEviction{}},
		diagnoses: map[string]diagnosis{},
	}
}

// scope holds the inputs and findings of one reconcile.
type scope struct {
	// key identifies both the AetherInstallation and its Cluster.
	key          client.ObjectKey
	installation *v1alpha1.AetherInstallation
	// original is the AetherInstallation as stored in the API server, without pending status changes.
	original *v1alpha1.AetherInstallation
	// cluster is nil if the Cluster does not exist.
	cluster *clusterv1.Cluster
	state   *clusterState
	// deleting is true if the AetherInstallation is being deleted.
	deleting bool
	// currentRelease is true if spec.release is the release of the running provider.
	currentRelease bool

	// snapshot is nil until this reconcile has listed the Nodes and agent Pods.
	snapshot *nodeSnapshot
	// rolloutDone is true if the AetherAddon's rollout no longer needs to wait for this Cluster.
	rolloutDone bool
	// result holds the earliest requeue that was requested.
	result ctrl.Result
}

// requeueAfter requests another reconcile after at most the given delay. A zero delay is ignored.
func (s *scope) requeueAfter(delay time.Duration) {
	s.result = util.LowestNonZeroResult(s.result, ctrl.Result{RequeueAfter: delay})
}

// statusAction specifies whether a reconcile ends by writing the status.
type statusAction int

const (
	updateStatus statusAction = iota
	// skipStatusUpdate keeps the stored status, because the reconcile is retried shortly or the
	// AetherInstallation is about to disappear.
	skipStatusUpdate
)

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) (err error) {
	filter := predicates.ResourceHasFilterLabel(mgr.GetScheme(), ctrl.LoggerFrom(ctx).WithValues("controller", controllerName), r.WatchFilterValue)
	r.controller, err = ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		WithOptions(options).
		For(&v1alpha1.AetherInstallation{}, builder.WithPredicates(filter)).
		// An AetherInstallation has the same name as its Cluster.
		Watches(&clusterv1.Cluster{}, &handler.EnqueueRequestForObject{},
			builder.WithPredicates(filter, predicate.Or(index.ClusterLifecycle(), workload.ControlPlaneInitialized()))).
		Watches(&corev1.Secret{}, handler.EnqueueRequestsFromMapFunc(workload.OfKubeconfig(workload.SameName)), builder.WithPredicates(workload.KubeconfigChanged())).
		// Reconcile when the workload cluster connects or disconnects.
		WatchesRawSource(r.Clusters.Source(workload.SameName)).
		Build(r)
	return err
}

// Reconcile makes Aether in one workload cluster match its AetherInstallation.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	installation := &v1alpha1.AetherInstallation{}
	if err := r.Client.Get(ctx, req.NamespacedName, installation); err != nil {
		// A read from the cache fails if the AetherInstallation is gone, so drop what is kept in memory for it.
		r.progress.Forget(req.NamespacedName)
		state, ok := r.states.LoadAndDelete(req.NamespacedName)
		if ok {
			state.(*clusterState).stopWatches()
			state.(*clusterState).bypassed.setCount(0) // Remove this cluster from the gauge of Pods that run without Aether.
		}
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if !index.Ours(installation, r.WatchFilterValue) {
		return ctrl.Result{}, nil
	}

	ctx = ctrl.LoggerInto(ctx, ctrl.LoggerFrom(ctx, "Cluster", klog.KRef(req.Namespace, installation.Spec.ClusterName)))

	cluster, err := util.GetClusterByName(ctx, r.Client, req.Namespace, installation.Spec.ClusterName)
	if client.IgnoreNotFound(err) != nil {
		return ctrl.Result{}, err
	}

	state, _ := r.states.LoadOrStore(req.NamespacedName, newClusterState())
	s := &scope{
		key:            req.NamespacedName,
		installation:   installation,
		original:       installation.DeepCopy(),
		cluster:        cluster,
		state:          state.(*clusterState),
		deleting:       !installation.DeletionTimestamp.IsZero(),
		currentRelease: installation.Spec.Release == r.Renderer.Release(),
	}

	s.state.refreshStandby()

	// Paused also returns true if it has just written the Paused condition, which triggers another reconcile.
	mustStop, err := status.Paused(ctx, r.Client, s.cluster, installation)
	if err != nil || mustStop {
		return ctrl.Result{}, err
	}

	workCtx, cancel := reserveStatusWriteBudget(ctx)
	action, err := r.reconcile(workCtx, s)
	cancel()

	result := s.result
	if err != nil {
		action, result, err = r.handleError(ctx, s, err)
	}
	if action == skipStatusUpdate {
		return result, err
	}

	s.summarizeStatus()
	// Set the Stalled condition for a lasting failure, or requeue for the time when it becomes one.
	result = status.SetStalled(installation, result)
	// A status that only reports progress may be postponed, so that several changes need one write.
	result, statusErr := status.WriteCombined(ctx, status.Writer{Client: r.Client, Recorder: r.Recorder}, &r.progress, ownedStatus, s.original, installation, result)
	return result, errors.Join(err, statusErr)
}

// statusWriteBudget is the part of the reconcile timeout that is reserved for writing the status.
// Without it, a slow workload cluster would never be reported as unreachable and would block the rollout.
const statusWriteBudget = 15 * time.Second

func reserveStatusWriteBudget(ctx context.Context) (context.Context, context.CancelFunc) {
	deadline, ok := ctx.Deadline()
	if !ok {
		return context.WithCancel(ctx)
	}
	return context.WithDeadline(ctx, deadline.Add(-statusWriteBudget))
}

// reconcile chooses between uninstalling and installing. It installs nothing in a missing or terminating Cluster.
func (r *Reconciler) reconcile(ctx context.Context, s *scope) (statusAction, error) {
	name := s.installation.Spec.ClusterName
	switch {
	case s.deleting:
		return r.reconcileDelete(ctx, s)
	case s.cluster == nil:
		s.markAllUnknown(v1alpha1.ClusterNotFoundReason, fmt.Sprintf("Cluster %s does not exist in namespace %s", name, s.installation.Namespace))
		return updateStatus, nil
	case !s.cluster.DeletionTimestamp.IsZero():
		s.markAllUnknown(v1alpha1.ClusterDeletingReason, fmt.Sprintf("Cluster %s is being deleted, and Aether will be deleted with it", name))
		return updateStatus, nil
	}
	return r.reconcileNormal(ctx, s)
}

// reconcileNormal applies the spec to the workload cluster and sets the conditions. It returns after each patch of the
// metadata, because the patch triggers the next reconcile.
func (r *Reconciler) reconcileNormal(ctx context.Context, s *scope) (statusAction, error) {
	// `clusterctl move` only moves the AetherInstallation if the Cluster owns it.
	owner := capi.ClusterOwner(s.cluster)
	if !util.HasExactOwnerRef(s.installation.OwnerReferences, owner) {
		_, err := r.patchMetadata(ctx, s, func(i *v1alpha1.AetherInstallation) {
			i.OwnerReferences = util.EnsureOwnerRef(i.OwnerReferences, owner)
		})
		return updateStatus, err
	}

	// Without admission policies, Aether's RBAC roles would allow any change to a Node.
	if err := r.checkAdmissionPolicyAPI(ctx, s); err != nil {
		return updateStatus, err
	}
	if err := r.ensureWatches(ctx, s.key, s.state); err != nil {
		return updateStatus, err
	}
	if err := r.ensureStandby(s.key, s.state.cache); err != nil {
		return updateStatus, err
	}
	// The manager has only the manifests of its own release, and the AetherAddon decides when a Cluster gets them.
	if !s.currentRelease {
		return updateStatus, r.observeOtherRelease(ctx, s)
	}

	rendered, err := r.Renderer.Install(s.installation.Spec.AetherSpec)
	if err != nil {
		s.markNotApplied(v1alpha1.InvalidPatchesReason, err.Error())
		return updateStatus, nil
	}

	// Add the finalizer just before the first write to the workload cluster. A cluster that was never
	// reachable needs no cleanup and must not block deletion.
	if !controllerutil.ContainsFinalizer(s.installation, v1alpha1.AetherInstallationFinalizer) {
		_, err := r.patchMetadata(ctx, s, func(i *v1alpha1.AetherInstallation) {
			controllerutil.AddFinalizer(i, v1alpha1.AetherInstallationFinalizer)
		})
		return updateStatus, err
	}

	result, err := r.syncObjects(ctx, s, rendered)
	if err != nil {
		return updateStatus, err
	}
	if result.outcome != syncComplete {
		// Nothing was applied, because of a rate limit or an obstacle such as another owner's object.
		return s.reportIncompleteSync(result), nil
	}

	r.reportWorkloads(ctx, s, result.inventory)
	repeatedDrift, nextCorrection := s.state.drift.report()
	s.requeueAfter(nextCorrection)
	switch {
	case repeatedDrift != "":
		s.markNotApplied(v1alpha1.ChangedByOthersReason, repeatedDrift)
	case len(result.inventory.deferred) > 0:
		return skipStatusUpdate, nil // The drift will be corrected within seconds.
	default:
		s.setCondition(v1alpha1.AppliedCondition, metav1.ConditionTrue, v1alpha1.AetherAppliedReason, "")
	}
	return updateStatus, nil
}

// checkAdmissionPolicyAPI returns a NoMatch error if the workload cluster does not serve admission policies. Without
// them, Aether's RBAC roles would allow any change to a Node, so this check must precede the first write.
// The client caches a successful result.
func (r *Reconciler) checkAdmissionPolicyAPI(ctx context.Context, s *scope) error {
	return r.Clusters.Do(ctx, s.key, func(live client.Client) error {
		_, err := live.RESTMapper().RESTMapping(prerequisites.AdmissionPolicy.GroupKind(), prerequisites.AdmissionPolicy.Version)
		return err
	})
}

// observeOtherRelease reports on objects that another release of this provider applied, without changing them.
// It only keeps the record of Nodes that have the CNI plugin up to date.
func (r *Reconciler) observeOtherRelease(ctx context.Context, s *scope) error {
	inv, err := r.cachedInventory(ctx, s)
	if apierrors.IsTimeout(err) { // The watch cache has not synced yet.
		err = r.Clusters.Do(ctx, s.key, func(live client.Client) (err error) {
			inv, err = readInventory(ctx, live, false) // Obsolete kinds are not listed, because nothing is pruned.
			return err
		})
	}
	if err != nil {
		return err
	}
	return r.reportOtherRelease(ctx, s, inv)
}

// reportOtherRelease sets the conditions of a Cluster that the rollout of the current release has not reached. Its
// poll of the Nodes also updates the stored list of those that have the CNI plugin.
func (r *Reconciler) reportOtherRelease(ctx context.Context, s *scope, inv *inventory) error {
	if err := r.refreshNodesIfDue(ctx, s, inv); err != nil {
		return err
	}

	applied := metav1.ConditionTrue
	format := "Release %s stays installed until AetherAddon %s rolls out the current release, %s, to this Cluster"
	if inv.parent == nil { // Without the ApplySet parent ConfigMap, Aether counts as not installed.
		applied = metav1.ConditionFalse
		format = "Release %s can no longer be installed; waiting for AetherAddon %s to roll out the current release, %s, to this Cluster"
	}

	spec := s.installation.Spec
	s.setCondition(v1alpha1.AppliedCondition, applied, v1alpha1.WaitingForRolloutReason, fmt.Sprintf(format, spec.Release, spec.AddonName, r.Renderer.Release()))
	r.reportWorkloads(ctx, s, inv)
	return nil
}

// patchMetadata patches the metadata of the AetherInstallation, which triggers another reconcile.
func (r *Reconciler) patchMetadata(ctx context.Context, s *scope, mutate func(*v1alpha1.AetherInstallation)) (written bool, err error) {
	written, err = status.Metadata(ctx, r.Client, s.original, mutate)
	if err != nil {
		err = fmt.Errorf("%w: patching the metadata of AetherInstallation %s: %w", errManagement, s.installation.Name, err)
	}
	return written, err
}
