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

package requeue

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
)

func TestAfterReturnsTheDelayUntilTheEarliestDeadline(t *testing.T) {
	g, now := NewWithT(t), time.Now()
	past, soon, later := now.Add(-time.Hour), now.Add(time.Minute), now.Add(time.Hour)
	g.Expect(After(now, time.Time{})).To(BeZero())
	g.Expect(After(now, later, time.Time{}, soon)).To(Equal(time.Minute))
	g.Expect(After(now, later, past)).To(Equal(immediately))
	g.Expect(After(now, instants.Next(now, later, past, now))).To(Equal(time.Hour))
}

func TestFailedReconcileIsRetriedAtItsDeadlineOrAfterTheBackoff(t *testing.T) {
	const backoff = 30 * time.Second
	for deadline, want := range map[time.Duration]time.Duration{time.Second: time.Second, time.Hour: backoff, -time.Second: backoff} {
		synctest.Test(t, func(t *testing.T) {
			g, start, q := NewWithT(t), time.Now(), priorityqueue.New[reconcile.Request]("")
			defer q.ShutDown()
			k := &deadlineKeeper{queue: q, next: reconcile.Func(func(context.Context, reconcile.Request) (reconcile.Result, error) {
				return reconcile.Result{RequeueAfter: After(start, start.Add(deadline))}, errors.New("rejected")
			})}
			g.Expect(k.Reconcile(t.Context(), reconcile.Request{})).Error().To(MatchError("rejected"))
			q.AddAfter(reconcile.Request{}, backoff) // controller-runtime adds this backoff after an error.
			q.Get()
			g.Expect(time.Since(start)).To(Equal(want), "deadline in %s", deadline)
		})
	}
}
