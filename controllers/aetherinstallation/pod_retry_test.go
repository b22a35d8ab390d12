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

package aetherinstallation

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
)

func TestRetryMissingPodsTouchesTheDaemonSetOnlyWhileANodeLacksItsPod(t *testing.T) {
	f := newInstalledFixture(t)
	state, start := newClusterState(), time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)
	for _, step := range []struct {
		second    int
		pods      int32
		retriedAt string
		requeue   time.Duration
	}{
		{0, 0, "", podRetryInterval},
		{20, 0, "", 10 * time.Second},
		{30, 0, "2027-01-01T00:00:30Z", podRetryInterval},
		{31, 0, "2027-01-01T00:00:30Z", 29 * time.Second},
		{60, 0, "2027-01-01T00:01:00Z", podRetryInterval},
		{90, 1, "2027-01-01T00:01:00Z", 0},
		{120, 0, "2027-01-01T00:01:00Z", podRetryInterval},
	} {
		s, ds := &scope{key: key, state: state}, f.agents()
		ds.Status.CurrentNumberScheduled = step.pods
		f.reconciler.retryMissingPods(f.ctx, s, ds, start.Add(time.Duration(step.second)*time.Second))
		f.Expect(f.agents().Annotations[retriedAtAnnotation]).To(Equal(step.retriedAt), "second %d", step.second)
		f.Expect(s.result.RequeueAfter).To(Equal(step.requeue), "second %d", step.second)
	}
}

func TestReconcileRetriesTheRejectedPodsOfAnUninstall(t *testing.T) {
	f := newInstalledFixture(t)
	f.uninstall()
	ds := f.agents()
	ds.Status.UpdatedNumberScheduled = 0 // The agent still runs.
	f.Expect(f.live.Status().Update(f.ctx, ds)).To(Succeed())

	state, _ := f.reconciler.states.Load(key)
	state.(*clusterState).nextPodRetry = time.Now()
	writes := f.agentWrites
	f.reconcile()
	f.Expect(f.agents().Annotations).To(HaveKey(retriedAtAnnotation))
	f.Expect(f.agentWrites).To(Equal(writes), "the annotation is no drift")
}

func TestAwaitsDaemonSetControllerOnlyIfAnotherSyncCanContinueAnUpdate(t *testing.T) {
	for name, row := range map[string]struct {
		current, ready, available int32
		want                      bool
	}{
		"the new Pod was rejected":          {2, 2, 2, true},
		"the new agent is not available":    {3, 3, 2, true},
		"the new agent does not turn Ready": {3, 2, 2, false},
	} {
		ds := &appsv1.DaemonSet{Status: appsv1.DaemonSetStatus{
			DesiredNumberScheduled: 3, CurrentNumberScheduled: row.current, NumberReady: row.ready, NumberAvailable: row.available,
		}}
		NewWithT(t).Expect(awaitsDaemonSetController(ds, false)).To(Equal(row.want), name)
	}
}
