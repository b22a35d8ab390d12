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

package scheduledmachine

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// With spec.shutdownWhenIdle, a Machine is deleted before the end of its grace period if no workload Pods
// run on its Node. The nodetaints controller counts the Pods and writes status.nodeWork, because it
// already accesses workload clusters without letting an unreachable cluster block the others.

// Find the Pods that Cluster API's drain skips, so that shutdownWhenIdle does not wait for them.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machinedrainrules,verbs=list

// currentNodeWork returns status.nodeWork, the count of Pods that keep the Node from being idle, if it was
// recorded during the current shutdown, and nil otherwise.
func (o observed) currentNodeWork() *v1alpha1.NodeWork {
	since, recorded := o.shutdownSince()
	shutdownStart, work := metav1.NewTime(since).Rfc3339Copy(), o.sm.Status.NodeWork
	if !o.sm.Spec.ShutdownWhenIdle || !recorded || work == nil || !work.ShutdownSince.Equal(&shutdownStart) {
		return nil
	}
	return work
}

// searchesForNode reports whether the idle wait needs the manager to find out if the host has joined. Without a control
// plane, Cluster API never reports a missing Node.
func (o observed) searchesForNode() bool {
	waitsForIdle := o.machine != nil && o.want == schedule.Off && o.sm.Spec.ShutdownWhenIdle
	return waitsForIdle && capi.HasNoControlPlane(o.cluster) && capi.IsNodeUnknown(o.machine)
}

func (o observed) isNodeIdle() bool {
	work := o.currentNodeWork()
	return work != nil && ptr.Deref(work.Pods, 1) == 0
}

// describeGracePeriod returns a message fragment that explains when a Machine in its grace period will be
// deleted.
func (o observed) describeGracePeriod() string {
	deadline := o.gracePeriodEnd().UTC().Format(time.RFC3339)
	if !o.sm.Spec.ShutdownWhenIdle {
		return fmt.Sprintf("at %s unless the window opens again", deadline)
	}
	since, _ := o.shutdownSince()
	waitingFor := "for the Pods on the Node to be counted"
	switch work, failure := o.currentNodeWork(), conditions.GetMessage(o.sm, v1alpha1.IdleCheckFailedCondition); {
	case annotations.HasPaused(o.machine):
		waitingFor += ". The Node is not checked while the Machine has the annotation " + clusterv1.PausedAnnotation
	case failure != "":
		waitingFor += ". " + failure
	case work != nil:
		waitingFor = "for Pod " + work.Example
		if more := ptr.Deref(work.Pods, 1) - 1; more > 0 {
			waitingFor += fmt.Sprintf(" and %d more", more)
		}
	}
	return fmt.Sprintf("when its Node becomes idle or at %s, whichever comes first. The Machine is kept if the window opens again. Shutdown started at %s and is waiting %s",
		deadline, since.UTC().Format(time.RFC3339), waitingFor)
}
