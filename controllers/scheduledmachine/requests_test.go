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

package scheduledmachine_test

import (
	"context"
	"maps"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// If you add a request, also add it to the table of requests in docs/development/benchmarks.md.
func TestRequestsOfAWindowAndOfAnHourAtRest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(v1alpha1.ScheduledMachineSpec{
			Schedule:                v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: "office"}},
			GracefulShutdownTimeout: "0s",
			NodeDrainTimeout:        "1h",
			NodeTaints:              []v1alpha1.NodeTaint{{Key: declaredTaint, Effect: "NoSchedule"}},
		})
		w.management.put(&v1alpha1.SharedSchedule{
			ObjectMeta: metav1.ObjectMeta{Namespace: worker.Namespace, Name: "office"},
			Spec:       v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"9", "10", "11"}},
		})
		g, midnight := NewWithT(t), time.Now()
		w.run(time.Hour)
		for _, phase := range []struct {
			name    string
			endsAt  time.Duration
			hasNode bool
			limits  map[string]int
		}{
			{"at rest", 5 * time.Hour, false, nil},
			{"before the window", 8 * time.Hour, false, map[string]int{"dry run HostConfig": 1, "dry run HostMachine": 1, "dry run Machine": 1, "get Secret": 1}},
			{"opening", 10 * time.Hour, true, map[string]int{
				"create HostConfig": 1, "create HostMachine": 1, "create Machine": 1, "get Secret": 1, "get ScheduledMachine": 1, "get Machine": 1,
				"status ScheduledMachine": 2, "status Machine": 1, "Event": 2,
			}},
			{"open", 11 * time.Hour, true, nil},
			{"closing", 13 * time.Hour, false, map[string]int{
				"get ScheduledMachine": 1, "get Machine": 1, "get Cluster": 1, "get SharedSchedule": 1, "get ScheduleOverride": 2, "list BookingList": 1,
				"delete Machine": 1, "status ScheduledMachine": 3, "Event": 1,
			}},
		} {
			w.requests = nil
			w.run(time.Until(midnight.Add(phase.endsAt)))
			g.Expect(w.node() != nil).To(Equal(phase.hasNode), phase.name)
			left := map[string]int{}
			maps.Copy(left, phase.limits)
			for _, request := range w.requests {
				left[request]--
				g.Expect(left[request]).To(BeNumerically(">=", 0), "%s, the manager sends too many of %q: %q", phase.name, request, w.requests)
			}
		}
	})
}

// countingClient records the requests that would reach an API server.
type countingClient struct {
	client.Client
	requests *[]string
	isCached bool
}

// requestsLock is needed because a reconcile can send requests in parallel.
var requestsLock sync.Mutex

func count(requests *[]string, request string) {
	requestsLock.Lock()
	defer requestsLock.Unlock()
	*requests = append(*requests, request)
}

func (c countingClient) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	if !c.isCached {
		count(c.requests, "get "+kindOf(o))
	}
	return c.Client.Get(ctx, key, o, options...)
}

func (c countingClient) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	if !c.isCached {
		count(c.requests, "list "+kindOf(list))
	}
	return c.Client.List(ctx, list, options...)
}

func (c countingClient) Create(ctx context.Context, o client.Object, options ...client.CreateOption) error {
	verb := "create "
	if slices.Contains(options, client.CreateOption(client.DryRunAll)) {
		verb = "dry run "
	}
	count(c.requests, verb+kindOf(o))
	return c.Client.Create(ctx, o, options...)
}

func (c countingClient) Patch(ctx context.Context, o client.Object, patch client.Patch, options ...client.PatchOption) error {
	count(c.requests, "patch "+kindOf(o))
	return c.Client.Patch(ctx, o, patch, options...)
}

func (c countingClient) Delete(ctx context.Context, o client.Object, options ...client.DeleteOption) error {
	count(c.requests, "delete "+kindOf(o))
	return c.Client.Delete(ctx, o, options...)
}

func (c countingClient) Status() client.SubResourceWriter {
	return countingStatusWriter{c.Client.Status(), c.requests}
}

type countingStatusWriter struct {
	client.SubResourceWriter
	requests *[]string
}

func (w countingStatusWriter) Patch(ctx context.Context, o client.Object, patch client.Patch, options ...client.SubResourcePatchOption) error {
	count(w.requests, "status "+kindOf(o))
	return w.SubResourceWriter.Patch(ctx, o, patch, options...)
}

type countingRecorder struct {
	record.EventRecorder
	requests, reasons *[]string
}

func (r countingRecorder) Event(_ runtime.Object, _, reason, _ string) {
	count(r.requests, "Event")
	count(r.reasons, reason)
}

func (r countingRecorder) Eventf(o runtime.Object, eventType, reason, format string, _ ...any) {
	r.Event(o, eventType, reason, format)
}
