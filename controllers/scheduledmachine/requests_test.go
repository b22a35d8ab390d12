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
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// If you add a request, also add it to the table of requests in docs/development/benchmarks.md.
func TestRequestsOfAWindowAndOfAnHourAtRest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newOfficeWorld()
		g, midnight := NewWithT(t), time.Now()
		w.run(time.Hour)
		opening := map[string]int{
			"create HostConfig": 1, "create HostMachine": 1, "create Machine": 1, "get Secret": 1, "get ScheduledMachine": 1, "get Machine": 1,
			"status ScheduledMachine": 2, "status Machine": 1, "Event": 2,
		}
		slowOpening := maps.Clone(opening)
		slowOpening["status ScheduledMachine"] = 5
		slowOpening["get HostMachine"] = 1
		// The inputs are confirmed before the first eviction, and again before the deletion. The Pod needs a minute to stop.
		closing := map[string]int{
			"get ScheduledMachine": 2, "get Machine": 1, "get Cluster": 2, "get SharedSchedule": 2, "get ScheduleOverride": 4, "list BookingList": 2,
			"list MachineDrainRuleList": 7, "patch Machine": 2, "delete Machine": 1, "status ScheduledMachine": 4, "Event": 3,
		}
		checks := map[string]int{"dry run HostConfig": 1, "dry run HostMachine": 1, "dry run Machine": 1, "get Secret": 1}
		for _, phase := range []struct {
			name    string
			begin   func()
			endsAt  time.Duration
			hasNode bool
			limits  map[string]int
		}{
			{"at rest", nil, 5 * time.Hour, false, nil},
			{"before the window", nil, 8 * time.Hour, false, checks},
			{"opening", nil, 10 * time.Hour, true, opening},
			{"open", nil, 11 * time.Hour, true, nil},
			{"closing", nil, 13 * time.Hour, false, closing},
			{"before the next window", nil, 32 * time.Hour, false, checks},
			{"opening slowly", func() { w.startSlowly(midnight.Add(33 * time.Hour)) }, 34 * time.Hour, true, slowOpening},
			{"closing again", nil, 37 * time.Hour, false, closing},
		} {
			w.requests = nil
			if phase.begin != nil {
				phase.begin()
			}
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

func TestScheduledStartReportsAnErrorWithin30SecondsAndProgressAfterTwoMinutes(t *testing.T) {
	for reason, want := range map[string]time.Duration{"InstanceProvisionFailed": time.Minute, "InstanceNotReady": 123 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			w := newOfficeWorld()
			g, opens := NewWithT(t), time.Now().Add(9*time.Hour)
			message := func() string { return conditions.GetMessage(w.sm(), v1alpha1.MachineReadyCondition) }
			w.hostsFail = true
			w.run(time.Until(opens.Add(31 * time.Second)))
			host := clone(w.management.objects["HostMachine"]).(*unstructured.Unstructured)
			host.Object["status"] = map[string]any{"conditions": []any{map[string]any{"type": "InstanceReady", "status": "False", "reason": reason}}}
			w.management.put(host)
			w.reportStep("Booting")
			w.run(time.Until(opens.Add(want - time.Second)))
			g.Expect(message()).NotTo(ContainSubstring("Booting"), reason)
			g.Expect(conditions.Has(w.machine(), clusterv1.MachineUpToDateCondition)).To(BeTrue(), "the Machine does not wait for the status")
			w.run(time.Second)
			g.Expect(message()).To(And(ContainSubstring(reason), ContainSubstring("Booting")))
		})
	}
}

// newOfficeWorld returns a world whose window is open from 9:00 to 12:00, and whose manager polls the provider.
func newOfficeWorld() *world {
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
	w.controllers[1].minDelay = 0
	return w
}

// startSlowly simulates a host that is provisioned after 45 seconds, joins after 90, and is Ready after 130.
func (w *world) startSlowly(opens time.Time) {
	runUntil := func(seconds time.Duration) { w.run(time.Until(opens.Add(seconds * time.Second))) }
	w.hostsFail = true
	runUntil(5)
	w.reportStep("Waiting for bootstrap data")
	runUntil(15)
	w.reportStep("Waiting for a provider ID")
	runUntil(45)
	w.reportProviderID()
	edit(w.management, func(m *clusterv1.Machine) {
		m.Spec.ProviderID = "host://1"
		m.Status.Initialization.InfrastructureProvisioned = new(true)
	})
	w.reportStep("Waiting for a Node")
	runUntil(90)
	w.workload.put(&corev1.Node{
		ObjectMeta: metav1.ObjectMeta{Name: "node"},
		Spec:       corev1.NodeSpec{ProviderID: "host://1", Taints: []corev1.Taint{adminTaint}},
		Status:     corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionFalse}}},
	})
	edit(w.management, func(m *clusterv1.Machine) { m.Status.NodeRef.Name = "node" })
	w.reportStep("The Node is not Ready")
	runUntil(130)
	edit(w.workload, func(node *corev1.Node) { node.Status.Conditions[0].Status = corev1.ConditionTrue })
	w.hostsFail = false
}

// reportStep shows the progress of a start on the Machine, as Cluster API does.
func (w *world) reportStep(message string) {
	edit(w.management, func(m *clusterv1.Machine) {
		conditions.Set(m, metav1.Condition{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionFalse, Reason: clusterv1.MachineNotReadyReason, Message: message})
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
