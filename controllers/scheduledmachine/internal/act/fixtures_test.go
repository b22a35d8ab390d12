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

package act

import (
	"context"
	"time"

	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/observe"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// newActor returns an Actor with no in-memory state and a clock set to noon. It does not store failures.
func newActor(cached client.Client, live client.Reader) *Actor {
	nodes := workloadtest.Connect(&workload.Nodes{}, client.ObjectKeyFromObject(NewSnapshot(schedule.On).Cluster), fake.NewClientBuilder().Build())
	return &Actor{
		Nodes:                  nodes,
		Answers:                func(context.Context, client.ObjectKey) (bool, time.Time) { return true, time.Now() },
		DeletePredecessorNodes: func(context.Context, *v1alpha1.ScheduledMachine) error { return nil },
		RecordInitialTaints:    func(context.Context, *v1alpha1.ScheduledMachine, *clusterv1.Cluster, *clusterv1.Machine) {},

		Observer: &observe.Observer{Objects: providers.Client{Client: cached, APIReader: live}, Drainer: &closing.Drainer{Nodes: nodes, ClusterAPI: handover.ClusterAPI{Client: cached, APIReader: live}}},
		Client:   cached, Recorder: &record.FakeRecorder{}, Clock: clocktesting.NewFakePassiveClock(Noon),
		StoreFailure: func(_ context.Context, s state.Snapshot, _ *v1alpha1.FailedWindow) state.Snapshot { return s },
	}
}

// actorWith returns an Actor whose cache and API server both have the given objects.
func actorWith(objects ...client.Object) *Actor {
	c := fake.NewClientBuilder().WithScheme(NewScheme()).WithObjects(objects...).Build()
	return newActor(c, c)
}
