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

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// Where spec.shutdownWhenIdle asks for it, a Machine goes before its grace is over if nothing works on its
// Node. What does the nodetaints controller says in status: it goes to Nodes, and lets no cluster that is
// silent hold up others.

// work is what it found in this shutdown; nil: that is not known.
func (o observed) currentNodeWork() *v1alpha1.NodeWork {
	since, recorded := o.shutdownSince()
	shutdownStart, work := metav1.NewTime(since).Rfc3339Copy(), o.sm.Status.NodeWork
	if !o.sm.Spec.ShutdownWhenIdle || !recorded || work == nil || !work.ShutdownSince.Equal(&shutdownStart) {
		return nil
	}
	return work
}

func (o observed) isNodeIdle() bool {
	work := o.currentNodeWork()
	return work != nil && ptr.Deref(work.Pods, 1) == 0
}

// grace says when a Machine is deleted whose grace runs.
func (o observed) describeGracePeriod() string {
	deadline := o.gracePeriodEnd().UTC().Format(time.RFC3339)
	if !o.sm.Spec.ShutdownWhenIdle {
		return fmt.Sprintf("at %s unless the window opens again", deadline)
	}
	since, _ := o.shutdownSince()
	waitingFor := "to be told what works there"
	if work := o.currentNodeWork(); work != nil {
		waitingFor = "for Pod " + work.Example
		if more := ptr.Deref(work.Pods, 1) - 1; more > 0 {
			waitingFor += fmt.Sprintf(" and %d more", more)
		}
	}
	return fmt.Sprintf("once its Node is idle, at %s at the latest, unless the window opens again. Since %s it waits %s",
		deadline, since.UTC().Format(time.RFC3339), waitingFor)
}
