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

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/internal/providers"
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

			o.obstacle, o.obstacleErr = &providers.Obstacle{}, nil
			g.Expect(decide(o).action).To(Equal(actionNone))
			g.Expect(decide(o).reason).To(Equal(v1alpha1.DeletionDeferredReason))
			g.Expect(o.hasUnwantedHost()).To(BeFalse())

			o.want = schedule.Gone
			g.Expect(decide(o).action).To(Equal(actionDeleteMachine))
		})
	}
}
