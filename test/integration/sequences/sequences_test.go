//go:build extended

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

// Package sequences_test replays generated sequences on a real API server, with the manager and Cluster API. After
// each action, the pool must reach the same state as in the model of test/sequences, and keep the same guarantees.
package sequences_test

import (
	"context"
	"flag"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/sequences"
)

var (
	count = flag.Int("sequences", 1, "The number of sequences to replay.")
	seed  = flag.Int("seed", 1, "The seed of the first sequence.")

	ctx      context.Context
	env      *environment.Environment
	workload *environment.Workload
	// modelled holds the trace of each sequence in the model.
	modelled []sequences.Trace
)

const templates = "sequences"

func TestSequences(t *testing.T) {
	g := NewWithT(t)
	g.Expect(flag.Set("rapid.steps", "6")).To(Succeed())
	for i := range *count {
		trace, err := sequences.ForRealServers().Example(*seed + i).Run(t)
		g.Expect(err).NotTo(HaveOccurred())
		modelled = append(modelled, trace)
	}
	expectations.Run(t, "Sequences of changes to a pool")
}

var _ = BeforeSuite(func() {
	var err error
	ctx, env = expectations.Start(environment.Options{})
	workload, err = env.AddWorkload(ctx, "workload", controlplane.Options{})
	Expect(err).NotTo(HaveOccurred())
	Expect(env.AddMachineTemplates(ctx, templates, infrav1.HostMachineSpec{})).To(Succeed())
	expectations.Create(ctx, workload.Client, &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "default"}})
})

var _ = Describe("A pool on real servers", func() {
	for i, model := range modelled {
		It(fmt.Sprintf("follows the model and keeps the guarantees in sequence %d", *seed+i), func() {
			Expect(replay(fmt.Sprint("pool-", *seed+i), model).Check()).To(Succeed())
		})
	}
})

// replay performs the actions of a trace on a new pool, and returns what happened to that pool.
func replay(name string, model sequences.Trace) (trace sequences.Trace) {
	user := sequences.User{Client: env.Client, Namespace: environment.Namespace, Cluster: workload.Cluster.Name, Pool: name}
	md := environment.MachineDeployment(user.Cluster, name, templates, model[0].Replicas)
	md.Annotations = model[0].Bounds.Annotations()
	md.Spec.Template.Annotations = map[string]string{clusterv1.ExcludeNodeDrainingAnnotation: ""} // A drain takes 20 seconds.
	expectations.Create(ctx, env.Client, md)

	now := clocktesting.NewFakePassiveClock(sequences.Start)
	before := sequences.Setup{ManagerDown: true}
	DeferCleanup(func() { Expect(user.Perform(ctx, before, sequences.Action{})).To(Succeed()) })
	var stop func() error
	for i, want := range model {
		now.SetTime(want.Now)
		Expect(user.Perform(ctx, before, want.Action)).To(Succeed())
		switch {
		case want.ManagerDown == before.ManagerDown:
		case want.ManagerDown:
			Expect(stop()).To(Succeed())
		default:
			stop = expectations.StartManager(env, environment.ManagerOptions{Clock: now, PoolSettlingTime: sequences.SettlingTime})
		}
		before = want.Setup
		Eventually(syncPods).WithArguments(md, want.Busy).Should(Succeed())
		fireTimers(md, i)
		got := want
		Eventually(func(g Gomega) {
			seen, err := user.Observe(ctx)
			g.Expect(err).NotTo(HaveOccurred())
			syncPods(g, md, want.Busy)
			g.Expect(seen.Summary).To(Equal(want.Summary))
			g.Expect(storedState(expectations.Get(ctx, env.Client, md)(g).Annotations)).To(Equal(storedState(want.Annotations)))
			got.Snapshot, got.Warnings = seen, warnings(md)
			if slices.Contains(want.Warnings, v1alpha1.NodeMissingReason) {
				g.Expect(got.Warnings).To(ContainElement(v1alpha1.NodeMissingReason))
			}
		}).Should(Succeed(), "after these steps:\n%s", model[:i+1])
		trace = append(trace, got)
	}
	return trace
}

// varying matches the parts of the stored state that depend on names and UIDs.
var varying = regexp.MustCompile(`"(pool|name|revision|cause)":"[^"]*"|"(?:overrides|changed|of)":\[[^]]*]`)

func storedState(all map[string]string) (values []string) {
	for _, key := range []string{sizing.RecordAnnotation, sizing.SavedReplicasAnnotation, sizing.SavedBoundsAnnotation, sizing.GracePeriodAnnotation, sizing.SchedulesAnnotation} {
		values = append(values, varying.ReplaceAllString(all[key], "$1"))
	}
	return values
}

// syncPods runs a Pod on every Node of the pool, or on none.
func syncPods(g Gomega, md *clusterv1.MachineDeployment, busy bool) {
	machines, err := pool.Of(md).Machines(ctx, env.Client)
	g.Expect(err).NotTo(HaveOccurred())
	for _, m := range machines { // The host provider names a Node after its Machine.
		if pod := expectations.NewPod(m.Name, m.Name); busy {
			g.Expect(client.IgnoreAlreadyExists(workload.Client.Create(ctx, pod))).To(Succeed())
		} else {
			g.Expect(client.IgnoreNotFound(workload.Client.Delete(ctx, pod, client.GracePeriodSeconds(0)))).To(Succeed())
		}
	}
}

// fireTimers makes the manager reconcile the pool and those of its Machines that are shutting down. The manager's clock
// stands still between actions, so that all times equal those of the model.
func fireTimers(md *clusterv1.MachineDeployment, step int) {
	touch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"metadata":{"labels":{"step":"%d"}}}`, step))
	Expect(env.Client.Patch(ctx, md, touch)).To(Succeed())
	machines, err := pool.Of(md).Machines(ctx, env.Client)
	Expect(err).NotTo(HaveOccurred())
	for _, m := range machines {
		if shutdown.PoolRecordOf(&m).Stage != "" {
			Expect(client.IgnoreNotFound(env.Client.Patch(ctx, &m, touch))).To(Succeed())
		}
	}
}

// warnings returns the reasons of the Warnings about the pool's ScheduledPools.
func warnings(md *clusterv1.MachineDeployment) (reasons []string) {
	events := &corev1.EventList{}
	Expect(env.Client.List(ctx, events, client.MatchingFields{"type": corev1.EventTypeWarning, "involvedObject.kind": "ScheduledPool"})).To(Succeed())
	for _, e := range events.Items {
		if strings.HasPrefix(e.InvolvedObject.Name, md.Name+"-") {
			reasons = append(reasons, e.Reason)
		}
	}
	return reasons
}
