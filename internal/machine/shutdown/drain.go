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

package shutdown

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// These annotations store a [Drain] on a Machine. Their prefix is reserved, so a machineTemplate cannot set them.
const (
	DrainStartAnnotation = v1alpha1.ShutdownSinceAnnotation + ".drain-start"
	DrainEndAnnotation   = v1alpha1.ShutdownSinceAnnotation + ".drain-end"
)

// cordonAnnotation marks a cordon that a drain has set, so that the manager never removes an administrator's. The value
// is the start of that drain.
const cordonAnnotation = "5spot.finos.org/drain-cordon"

// Drain is the progress of the drain that precedes the deletion of a Machine. The times come from the real clock, like
// those of Cluster API's drain.
type Drain struct {
	// Started is zero if there is no such drain.
	Started time.Time
	// Ended is set when the Pods are gone or the drain has timed out. It is the start of nodeVolumeDetachTimeout.
	// Evictions continue afterwards.
	Ended time.Time
}

// DrainOf returns the drain that is stored on a Machine. An invalid time counts as missing.
func DrainOf(machine *clusterv1.Machine) Drain {
	var d Drain
	d.Started, _ = time.Parse(time.RFC3339Nano, machine.Annotations[DrainStartAnnotation])
	d.Ended, _ = time.Parse(time.RFC3339Nano, machine.Annotations[DrainEndAnnotation])
	return d
}

// Equal reports whether two drains have the same times.
func (d Drain) Equal(other Drain) bool {
	return d.Started.Equal(other.Started) && d.Ended.Equal(other.Ended)
}

// SetOn writes the annotations, and removes those whose time is zero.
func (d Drain) SetOn(machine *metav1.ObjectMeta) {
	setTime(machine, DrainStartAnnotation, d.Started)
	setTime(machine, DrainEndAnnotation, d.Ended)
}

// Cordon keeps new Pods off a Node, unless another user or controller has already cordoned it. It also takes over the
// cordon of a cancelled drain, so that a concurrent [Uncordon] fails with a conflict.
func (d Drain) Cordon(ctx context.Context, workload client.Client, node *corev1.Node) error {
	if node.Spec.Unschedulable && !HasDrainCordon(node) {
		return nil
	}

	_, err := taints.Write(ctx, workload, node, v1alpha1.NodeFieldManager, func(node *corev1.Node) {
		node.Spec.Unschedulable = true
		setTime(&node.ObjectMeta, cordonAnnotation, d.Started)
	})
	if err != nil {
		return fmt.Errorf("cordoning the Node: %w", err)
	}
	return nil
}

// HasDrainCordon reports whether [Drain.Cordon] has cordoned a Node.
func HasDrainCordon(node *corev1.Node) bool {
	return metav1.HasAnnotation(node.ObjectMeta, cordonAnnotation)
}

// Uncordon removes the cordon of a cancelled drain. The Node must have that cordon.
func Uncordon(ctx context.Context, workload client.Client, node *corev1.Node) error {
	_, err := taints.Write(ctx, workload, node, v1alpha1.NodeFieldManager, func(node *corev1.Node) {
		node.Spec.Unschedulable = false
		delete(node.Annotations, cordonAnnotation)
	})
	if err != nil {
		return fmt.Errorf("uncordoning the Node: %w", err)
	}
	return nil
}

// Timeouts limit a drain. In the manager's, any Pod keeps the Machine until Pods expires. Afterwards, volumes, stopping
// Pods and a Node that cannot be checked keep it until Volumes expires. Zero means no limit.
type Timeouts struct {
	Pods, Volumes time.Duration
}

// Deadline returns the end of the timeout that a drain has reached, or zero if it has no limit.
func (t Timeouts) Deadline(progress Drain) time.Time {
	if !progress.Ended.IsZero() {
		return Deadline(progress.Ended, t.Volumes)
	}
	return Deadline(progress.Started, t.Pods)
}
