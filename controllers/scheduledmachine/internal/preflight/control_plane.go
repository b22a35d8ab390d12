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
	"cmp"
	"context"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
)

const (
	// ControlPlaneTTL is how long one read of a control plane serves all decisions about the Machines of an unchanged Cluster.
	ControlPlaneTTL = 10 * time.Second
	// controlPlaneTimeout limits the read, which can depend on the provider's conversion webhook.
	controlPlaneTimeout = 3 * time.Second
)

// controlPlaneState holds the Kubernetes versions and the type of a control plane. A version is empty if it is unknown.
type controlPlaneState struct {
	// version is the lowest running version, because a kubelet must not be newer than any API server. It is the
	// desired version if the control plane is not running yet.
	version string
	// target is the version that the control plane will have after its current or pending upgrade.
	target string
	// provisioning is true if the control plane has a desired version but reports no running version yet.
	provisioning bool
}

func (s controlPlaneState) isUpgrading() bool { return IsOlder(s.version, s.target) }

// newControlPlaneState combines what a Cluster and its control plane object report. The object is empty if it could
// not be read. The Cluster's status lists the versions in ascending order, but only in recent Cluster API releases.
func newControlPlaneState(cluster *clusterv1.Cluster, controlPlane *unstructured.Unstructured) controlPlaneState {
	desired, _, _ := unstructured.NestedString(controlPlane.Object, "spec", "version")
	lowest, _, _ := unstructured.NestedString(controlPlane.Object, "status", "version")
	highest := lowest
	reported := cluster.Status.ControlPlane
	if reported != nil && len(reported.Versions) > 0 {
		lowest = reported.Versions[0].Version
		highest = reported.Versions[len(reported.Versions)-1].Version
	}
	return controlPlaneState{
		version:      cmp.Or(lowest, desired, cluster.Spec.Topology.Version),
		target:       cmp.Or(topologyTarget(cluster), desired, highest),
		provisioning: lowest == "" && desired != "",
	}
}

// topologyTarget returns the version that a Cluster's topology requests. During an upgrade across several minor
// versions, that is the version of the current step.
func topologyTarget(cluster *clusterv1.Cluster) string {
	return cmp.Or(cluster.Annotations[clusterv1.ClusterTopologyUpgradeStepAnnotation], cluster.Spec.Topology.Version)
}

// clusterFingerprint returns a hash of the Cluster fields that the preflight check depends on. Control plane objects
// are not watched, but an upgrade also changes the versions or replica counts in the Cluster's status.
func clusterFingerprint(cluster *clusterv1.Cluster) string {
	return providers.HashJSON([]any{
		cluster.UID, cluster.Spec.ControlPlaneRef, topologyTarget(cluster), capi.UpgradeSequence(cluster), cluster.Status.ControlPlane, cluster.Status.FailureDomains,
	})
}

// ClusterChanged accepts the Cluster updates that can change the result of the preflight check.
var ClusterChanged = predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
	return clusterFingerprint(e.ObjectOld.(*clusterv1.Cluster)) != clusterFingerprint(e.ObjectNew.(*clusterv1.Cluster))
}}

// controlPlaneCache shares the reads of control plane objects between reconciles. The zero value is ready to use.
type controlPlaneCache struct {
	// results maps the UID of a Cluster to its latest controlPlaneRead.
	results memo.Expiring[types.UID, controlPlaneRead]
	reads   memo.Reads[string, controlPlaneRead]
}

type controlPlaneRead struct {
	fingerprint string
	state       controlPlaneState
	err         error
	// readAt is on the injected clock.
	readAt, realTime time.Time
}

// get returns the recent result for a Cluster, or calls read. Errors are cached too, so that a request that hangs
// is not repeated for each ScheduledMachine.
func (c *controlPlaneCache) get(ctx context.Context, s Subject, read func() (controlPlaneState, error)) (controlPlaneState, error) {
	fingerprint := clusterFingerprint(s.Cluster)
	if last, found := c.recent(s, fingerprint); found {
		return last.state, last.err
	}

	result, err := c.reads.Get(ctx, fingerprint, memo.Freshness{}, func() (controlPlaneRead, error) {
		if last, found := c.recent(s, fingerprint); found { // Another worker was faster.
			return last, nil
		}
		state, err := read()
		result := controlPlaneRead{fingerprint: fingerprint, state: state, err: err, readAt: s.Now, realTime: time.Now()}
		c.results.Set(s.Cluster.UID, result, usualPolling.period)
		return result, nil
	})
	return result.state, cmp.Or(err, result.err)
}

// recent returns the last read if it is fresh enough for the subject. Only a control plane at rest is trusted for
// longer than ControlPlaneTTL.
func (c *controlPlaneCache) recent(s Subject, fingerprint string) (controlPlaneRead, bool) {
	last, found := c.results.Get(s.Cluster.UID)
	if !found || last.fingerprint != fingerprint {
		return last, false
	}
	if time.Since(last.realTime) < ControlPlaneTTL {
		return last, true
	}

	isProvisioned := last.err == nil && !last.state.provisioning
	isAtRest := isProvisioned && !last.state.isUpgrading()
	return last, isAtRest && s.Objects.Freshness.Accepts(last.readAt)
}

// readControlPlane returns the versions of a Cluster's control plane. It uses only the Cluster if the control plane
// object does not exist, if the manager may not read it, or if it returns an error.
func (r *Checker) readControlPlane(ctx context.Context, s Subject) (controlPlaneState, error) {
	cluster := s.Cluster
	ref := cluster.Spec.ControlPlaneRef
	if !ref.IsDefined() {
		return newControlPlaneState(cluster, &unstructured.Unstructured{}), nil
	}
	return r.controlPlanes.get(ctx, s, func() (controlPlaneState, error) {
		ctx, cancel := context.WithTimeout(ctx, controlPlaneTimeout)
		defer cancel()
		obj, err := s.Objects.Read(ctx, ref.GroupKind(), client.ObjectKey{Namespace: cluster.Namespace, Name: ref.Name})
		state := newControlPlaneState(cluster, obj)
		if client.IgnoreNotFound(err) == nil || apierrors.IsForbidden(err) || meta.IsNoMatchError(err) {
			return state, nil
		}
		return state, fmt.Errorf("reading the version of the control plane of Cluster %s: %w", cluster.Name, err)
	})
}
