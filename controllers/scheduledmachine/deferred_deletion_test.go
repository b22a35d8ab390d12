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
	"errors"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestDecideDefersADeletionThatCannotEnd(t *testing.T) {
	whenIdle := func(o *observed) { o.sm.Spec.ShutdownWhenIdle = true }
	for name, o := range map[string]observed{
		"outdated":               newObserved(schedule.On, provisioning, outdatedInfrastructure, checked()),
		"unhealthy":              newObserved(schedule.On, unhealthy),
		"idle":                   newObserved(schedule.Off, whenIdle, provisioning, shutdownRecorded),
		"after the grace period": newObserved(schedule.Off, gracePeriodExpired, provisioning, shutdownRecorded),
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			g.Expect(decide(o).action).To(Equal(actionDeleteMachine))

			o.obstacleErr = errors.New("no answer")
			g.Expect(decide(o)).To(Equal(step{err: o.obstacleErr}))

			o.obstacle, o.obstacleErr = &providers.Obstacle{Object: &unstructured.Unstructured{}}, nil
			g.Expect(decide(o).action).To(Equal(actionNone))
			g.Expect(decide(o).reason).To(Equal(v1alpha1.DeletionDeferredReason))
			g.Expect(o.hasUnwantedHost()).To(BeFalse())

			o.want = schedule.Gone
			g.Expect(decide(o).action).To(Equal(actionDeleteMachine))
		})
	}
}

func TestStatusWarnsThatADeferredDeletionBlocksItsHost(t *testing.T) {
	g, o := NewWithT(t), newObserved(schedule.Off, gracePeriodExpired, provisioning, shutdownRecorded)
	o.obstacle = &providers.Obstacle{
		Object: &unstructured.Unstructured{Object: map[string]any{"kind": "RemoteMachine", "spec": map[string]any{"address": "192.0.2.10"}}},
		Cause:  "RemoteMachine worker has no SSH key", Remedy: "set spec.sshKeyRef.name",
	}
	s := newStatusBuilder(o, decide(o), nil)
	s.computeStatus(func(gk schema.GroupKind) (schema.GroupVersionKind, error) { return gk.WithVersion("v1"), nil })
	var events []string
	ownedStatus.Events(o.sm, s.sm, func(eventType, reason, message string) { events = append(events, eventType+" "+reason+": "+message) })
	g.Expect(events).To(ConsistOf(MatchRegexp("^Warning DeletionDeferred: .*set spec.sshKeyRef.name.*host 192.0.2.10:22.*remove the finalizers of the RemoteMachine")))
}
