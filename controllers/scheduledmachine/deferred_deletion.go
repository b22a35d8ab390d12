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

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// obstaclePollInterval is how often a deferred deletion is reconsidered, because Secrets are not watched.
const obstaclePollInterval = 30 * time.Second

func neverHadHost(machine *clusterv1.Machine) bool {
	return !isProvisioned(machine) && machine.Spec.ProviderID == "" && !machine.Status.NodeRef.IsDefined()
}

// deferIfEndless returns the given deletion, unless the provider could never finish it. A terminating Machine would
// block all later windows, whereas a Machine without a host can serve the next one. Deletions that the user
// demands, such as by killSwitch, are not deferred, because the Machine could still get a host.
func (o observed) deferIfEndless(deletion step) step {
	switch {
	case o.want != schedule.On && o.want != schedule.Off:
		return deletion
	case o.obstacleErr != nil:
		return step{err: o.obstacleErr}
	case o.obstacle == nil:
		return deletion
	}
	next := waitFor(v1alpha1.DeletionDeferredReason, "Machine %s is kept until its provider can delete it. %s: %s", o.machine.Name, o.obstacle.Cause, o.obstacle.Remedy)
	switch host, kind := o.obstacle.Host(), o.obstacle.Object.GetKind(); {
	case o.want == schedule.On && o.obstacle.Final:
		next.message += ". To replace the Machine now, delete it and then remove the finalizers of the " + kind
	case host != "":
		next.message += fmt.Sprintf(". Until then, no other ScheduledMachine can use host %s. To free the host now, delete the Machine and then remove the finalizers of the %s", host, kind)
	}
	next.requeueAt = o.now.Add(obstaclePollInterval)
	return next
}

// wasDeletionDeferred reports whether the previous reconcile kept the Machine, so that its deletion is not late.
func (o observed) wasDeletionDeferred() bool {
	return conditions.GetReason(o.sm, v1alpha1.MachineReadyCondition) == v1alpha1.DeletionDeferredReason
}

// obstacleHint describes the obstacle and its remedy in Cluster API's bullet format. It is empty if there is none.
func (o observed) obstacleHint() string {
	switch {
	case o.obstacle == nil:
		return ""
	case o.obstacle.Final && isDeleting(o.machine):
		return "\n* " + o.obstacle.Cause + ", so its provider cannot delete it" + finalizerHints([]*unstructured.Unstructured{o.obstacle.Object})
	default:
		return "\n* " + o.obstacle.Cause + ": " + o.obstacle.Remedy
	}
}
