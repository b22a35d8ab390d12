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

package reclaim

import (
	"cmp"
	"context"
	"fmt"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

const (
	// fieldOwner differs from the field manager of the scheduledmachine controller, which removes annotations that
	// it owns and that are not in spec.machineTemplate.
	fieldOwner = client.FieldOwner("5spot-reclaim")
	// maxReasonLength is the limit of spec.reason in a ScheduleOverride.
	maxReasonLength = 256
	// hostReadTimeout limits how long a provider's conversion webhook can delay a reclaim.
	hostReadTimeout = 2 * time.Second
)

// IsRequested reports whether the agent of a Node asks for a reclaim. node may be nil.
func IsRequested(node *corev1.Node) bool {
	return node != nil && node.Annotations[requestedAnnotation] == "true"
}

// IsUnderWay reports whether a reclaim is removing the Machine, which must exist. Its Node must then be cordoned.
func IsUnderWay(objects inputs.Objects, now time.Time) bool {
	isEnabled := len(objects.ScheduledMachine.Spec.KillIfCommands) > 0
	return isEnabled && schedule.Reclaimed(objects.Override, now) || skipsDrain(objects.Machine)
}

// reclaim acts on the request of a Node's agent. It writes the override first, so that a crash cannot lead to a
// new Machine on the reclaimed host.
func (r *Reconciler) reclaim(ctx context.Context, sm *v1alpha1.ScheduledMachine, machine *clusterv1.Machine, node *corev1.Node) error {
	reason := fmt.Sprintf("%.*s", maxReasonLength, cmp.Or(node.Annotations[reasonAnnotation], "no reason given"))
	// A terminating ScheduledMachine creates no further Machine, and its namespace may reject new objects.
	if sm.DeletionTimestamp.IsZero() {
		if err := r.writeOverride(ctx, sm, r.reclaimedHost(ctx, sm, machine), reason); err != nil {
			return fmt.Errorf("recording the reclaim request of Node %s in a ScheduleOverride: %w", node.Name, err)
		}
	}

	r.Status.Recorder.Eventf(sm, corev1.EventTypeWarning, v1alpha1.EmergencyReclaimEvent,
		"Node %s requested an emergency reclaim (%q). Deleting Machine %s without a drain", node.Name, reason, machine.Name)
	ctrl.LoggerFrom(ctx).Info("Reclaiming the host", "Node", klog.KObj(node), "reason", reason)
	return r.skipDrain(ctx, machine)
}

// reclaimedHost returns the address of the Machine's host, or "" if it has no fixed one. If the infrastructure object
// cannot be read, it returns the address in the spec, because a reclaim must not wait.
func (r *Reconciler) reclaimedHost(ctx context.Context, sm *v1alpha1.ScheduledMachine, machine *clusterv1.Machine) string {
	ctx, cancel := context.WithTimeout(ctx, hostReadTimeout)
	defer cancel()
	host, err := providers.Client{Client: r.Client, APIReader: r.Status.Live}.HostOf(ctx, machine)
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to read the address of the reclaimed host; using the address in the spec")
		return providers.Sources(sm.Spec).Infrastructure.FixedHost()
	}
	return host
}

// writeOverride creates the override of a ScheduledMachine with the state Reclaimed, or replaces an existing one.
func (r *Reconciler) writeOverride(ctx context.Context, sm *v1alpha1.ScheduledMachine, host, reason string) error {
	// The admission policy requires the caller's name in spec.by. Every authenticated user may ask for it.
	review := &authenticationv1.SelfSubjectReview{}
	if err := r.Client.Create(ctx, review); err != nil {
		return err
	}

	key := inputs.OverrideKey(sm)
	override := &v1alpha1.ScheduleOverride{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name}}
	_, err := controllerutil.CreateOrPatch(ctx, r.Client, override, func() error {
		override.Spec = v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideReclaimed, By: review.Status.UserInfo.Username, Reason: reason}
		delete(override.Annotations, v1alpha1.ReclaimedHostAnnotation)
		if host != "" {
			metav1.SetMetaDataAnnotation(&override.ObjectMeta, v1alpha1.ReclaimedHostAnnotation, host)
		}
		return controllerutil.SetOwnerReference(sm, override, r.Client.Scheme())
	})
	return err
}

// skipsDrain reports whether skipDrain has annotated the Machine.
func skipsDrain(machine *clusterv1.Machine) bool {
	return machine.Annotations[clusterv1.ExcludeNodeDrainingAnnotation] == v1alpha1.EmergencyReclaimEvent
}

// skipDrain makes Cluster API delete the host without draining the Node or waiting for volumes. It also ends a
// drain that is in progress. The scheduledmachine controller undoes this if the reclaim ends before the deletion.
func (r *Reconciler) skipDrain(ctx context.Context, machine *clusterv1.Machine) error {
	if skipsDrain(machine) {
		return nil
	}
	before := machine.DeepCopy()
	before.UID = "" // The patch then contains the UID, so it fails on another Machine that has taken the name.
	shutdown.SkipDrain(&machine.ObjectMeta, v1alpha1.EmergencyReclaimEvent)
	shutdown.SkipVolumeWait(&machine.ObjectMeta, v1alpha1.EmergencyReclaimEvent)
	if err := r.Client.Patch(ctx, machine, client.MergeFrom(before), fieldOwner); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("excluding Machine %s from the drain: %w", machine.Name, err)
	}
	return nil
}
