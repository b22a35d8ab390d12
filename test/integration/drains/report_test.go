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

package drains_test

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// A host that waits for the long timeout fails its spec.
const shortTimeout, longTimeout = "15s", "1h"

// closingHost describes a host. It also has the Pods of addUsualPods.
type closingHost struct {
	name, description string
	volumeTimeout     string
	prepare           func(host)
	// duringVolumeWait runs after the drain has timed out. It may be nil.
	duringVolumeWait func(host)
	lostPods         int
	losesVolume      bool
}

var closings = []closingHost{{
	name: "quiet", description: "whose Pods all leave", volumeTimeout: longTimeout,
	prepare: func(host) {},
}, {
	name: "finalizer", description: "whose finished Pod has a finalizer", volumeTimeout: longTimeout,
	prepare: func(h host) {
		pod := h.pod("backup")
		pod.Finalizers = []string{"example.com/stuck"}
		setPhase(expectations.RunPod(ctx, workload.Client, pod), corev1.PodSucceeded)
	},
}, {
	name: "slow", description: "with a job that ends slowly, and a protected Pod", volumeTimeout: shortTimeout, lostPods: 2,
	prepare: func(h host) {
		h.addSlowJob()
		expectations.BlockDrain(ctx, workload.Client, h.pod("database"))
	},
}, {
	name: "one-budget", description: "with six Pods under one budget", volumeTimeout: longTimeout, lostPods: 6,
	prepare: func(h host) { expectations.BlockDrain(ctx, workload.Client, h.pods("database", 6)...) },
}, {
	name: "full", description: "with more names than the status has room for", volumeTimeout: longTimeout, lostPods: 18,
	prepare: func(h host) {
		expectations.BlockDrain(ctx, workload.Client, h.pods(strings.Repeat("long-", 45), 18)...)
	},
}, {
	name: "two-budgets", description: "with a Pod under two budgets", volumeTimeout: longTimeout, lostPods: 1,
	prepare: host.addPodWithTwoBudgets,
}, {
	name: "denied", description: "with a denied eviction", volumeTimeout: longTimeout, lostPods: 1,
	prepare: host.addPodWithDeniedEviction,
}, {
	name: "unreachable", description: "with an unreachable Node, an evicted job and a protected Pod", volumeTimeout: longTimeout, lostPods: 2,
	prepare: func(h host) {
		h.addSlowJob()
		expectations.BlockDrain(ctx, workload.Client, h.pod("database"))
		h.addSkippedTerminatingPods()
		h.loseContact()
	},
}, {
	name: "late-job", description: "whose only job finishes during the wait for a volume", volumeTimeout: longTimeout,
	prepare:          addJobWithVolume,
	duringVolumeWait: finishJobWithVolume,
}, {
	name: "late-and-protected", description: "with such a job, and four protected Pods", volumeTimeout: longTimeout, lostPods: 4,
	prepare: func(h host) {
		addJobWithVolume(h)
		expectations.BlockDrain(ctx, workload.Client, h.pods("database", 4)...)
	},
	duringVolumeWait: finishJobWithVolume,
}, {
	name: "attached", description: "with four budgets, and a volume that never detaches", volumeTimeout: shortTimeout, lostPods: 4, losesVolume: true,
	prepare: func(h host) {
		h.attachVolume()
		for _, pod := range h.pods("database", 4) {
			expectations.BlockDrain(ctx, workload.Client, pod)
		}
	},
}}

func addJobWithVolume(h host) {
	h.addSlowJob()
	h.attachVolume()
}

func finishJobWithVolume(h host) {
	h.finishSlowJob()
	expectations.SetVolumes(ctx, workload.Client, string(h))
}

func (c closingHost) hostOf(drainer string) host { return host(drainer + "-" + c.name) }

var listOfPods = regexp.MustCompile(`Still running \((\d+)\): ([^ ,]+(?:, [^ ,]+)*)(?: and (\d+) more)?\.(?: |$)`)

// listedPods returns the Pods that a message lists, and the number that it omits. It checks the message's count.
func listedPods(message string) (names []string, omitted int) {
	GinkgoHelper()
	match := listOfPods.FindStringSubmatch(message)
	Expect(match).NotTo(BeNil(), "no list of Pods in %q", message)

	names = strings.Split(match[2], ", ")
	omitted, _ = strconv.Atoi(match[3]) // A complete list has no such number.
	Expect(match[1]).To(Equal(strconv.Itoa(len(names)+omitted)), message)
	return names, omitted
}

func warningsAbout(o client.Object) func(Gomega) []corev1.Event {
	return func(g Gomega) []corev1.Event {
		events := &corev1.EventList{}
		g.Expect(env.Client.List(ctx, events, client.MatchingFields{"type": corev1.EventTypeWarning, "involvedObject.uid": string(o.GetUID())})).To(Succeed())
		return events.Items
	}
}

func expectNoWarning(h host, sm *v1alpha1.ScheduledMachine) {
	GinkgoHelper()
	Consistently(warningsAbout(sm)).Should(BeEmpty())

	h.finishShutdown()
	expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseInactive)
	Expect(expectations.Get(ctx, env.Client, sm)(Default).Status.LastFailedWindow).To(BeNil())
	Expect(warningsAbout(sm)(Default)).To(BeEmpty())
}

func expectReport(h host, sm *v1alpha1.ScheduledMachine, lost []string, losesVolume bool) {
	GinkgoHelper()
	timeouts := expectations.Events(ctx, env.Client, sm, v1alpha1.DrainTimedOutEvent)
	Eventually(timeouts).Should(HaveLen(1))
	event := timeouts(Default)[0]
	inEvent, omitted := listedPods(event)
	Expect(inEvent).To(ConsistOf(lost))
	Expect(omitted).To(BeZero())
	Expect(strings.Contains(event, h.volume())).To(Equal(losesVolume), "whether the Event names the volume: %s", event)

	h.finishShutdown()
	expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseInactive)
	status := expectations.Get(ctx, env.Client, sm)(Default).Status
	Expect(status.LastFailedWindow).NotTo(BeNil())
	for _, message := range []string{status.LastFailedWindow.Message, status.Verdict.Message} {
		inStatus, omitted := listedPods(message)
		Expect(lost).To(ContainElements(inStatus))
		Expect(len(inStatus) + omitted).To(Equal(len(lost)))
		Expect(omitted > 0).To(Equal(len(lost) >= 10), "whether the message omits a Pod: %s", message)
	}
}

// All hosts close together. They then share their timeouts, and compete for the manager's workers.
var _ = Describe("At the end of its window,", Ordered, ContinueOnFailure, func() {
	var (
		drainers  = []string{drainedByClusterAPI, drainedByManager}
		schedules = map[host]*v1alpha1.ScheduledMachine{}
		opening   time.Time
		pool      *clusterv1.MachineDeployment
		hours     *v1alpha1.ScheduledPool
		poolHosts []host
	)

	forEachHost := func(visit func(c closingHost, drainer string, h host)) {
		for _, c := range closings {
			for _, drainer := range drainers {
				visit(c, drainer, c.hostOf(drainer))
			}
		}
	}

	BeforeAll(func() {
		DeferCleanup(now.Reset) // The plugin uses the real time, so the overrides of later specs would expire at once.
		end := now.TransitionTime()
		opening = end.Add(-time.Hour)
		window := environment.Window(opening, end)

		By("starting the hosts")
		forEachHost(func(c closingHost, _ string, h host) {
			schedules[h] = expectations.Create(ctx, env.Client, environment.ScheduledMachine(withControlPlane, string(h), func(sm *v1alpha1.ScheduledMachine) {
				sm.Spec.Schedule = window
				sm.Spec.NodeDrainTimeout = shortTimeout
				sm.Spec.NodeVolumeDetachTimeout = c.volumeTimeout
				sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"simulated":{"heartbeatInterval":"1h"}}`) // A heartbeat would undo loseContact.
			}))
		})
		Expect(env.AddMachineTemplates(ctx, "pool", infrav1.HostMachineSpec{})).To(Succeed())
		pool = expectations.Create(ctx, env.Client, environment.MachineDeployment(withControlPlane, "pool", "pool", 3))
		hours = expectations.Create(ctx, env.Client, environment.ScheduledPool(withControlPlane, pool.Name, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Schedule = window
			sp.Spec.Inside.Replicas = pool.Spec.Replicas
			sp.Spec.NodeDrainTimeout = shortTimeout
		}))

		By("adding their Pods")
		forEachHost(func(c closingHost, drainer string, h host) {
			Eventually(expectations.Condition(ctx, env.Client, schedules[h], v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
			h.leaveDrainTo(drainer)
			h.delayShutdown()
			h.addUsualPods()
			c.prepare(h)
		})
		Eventually(expectations.Get(ctx, env.Client, pool)).Should(HaveField("Status.ReadyReplicas", HaveValue(BeEquivalentTo(3))))
		for i, name := range slices.Sorted(maps.Keys(expectations.WaitForMachines(ctx, env.Client, pool, 3))) {
			h := host(name)
			poolHosts = append(poolHosts, h)
			h.delayShutdown()
			h.addUsualPods()
			if i > 0 {
				h.leaveDrainTo(drainers[i-1])
				expectations.BlockDrain(ctx, workload.Client, h.pods("database", 4)...)
			}
		}

		By("closing the window")
		recordDeletedPods()
		now.Jump(end)
		forEachHost(func(c closingHost, _ string, h host) {
			if c.duringVolumeWait != nil {
				Eventually(h.waitsForVolumes).Should(BeTrue(), string(h))
				c.duringVolumeWait(h)
			}
		})
	})

	forEachHost(func(c closingHost, drainer string, h host) {
		It("a host "+c.description+" is deleted and reports exactly its loss, under the drain of "+drainer, func() {
			lost := h.lostPods()
			Expect(lost).To(HaveLen(c.lostPods))
			if len(lost) == 0 {
				expectNoWarning(h, schedules[h])
			} else {
				expectReport(h, schedules[h], lost, c.losesVolume)
			}
		})
	})

	It("a pool has an Event for each Machine that lost a Pod, and a Warning until its next start", func() {
		for i, h := range poolHosts {
			lost := h.lostPods()
			if i == 0 {
				Expect(lost).To(BeEmpty())
			} else {
				Expect(lost).To(HaveLen(4))
				Eventually(expectations.Events(ctx, env.Client, pool, v1alpha1.DrainTimedOutEvent)).Should(
					ContainElement(And(ContainSubstring("Machine "+string(h)), ContainSubstring(lost[0]))))
			}
			h.finishShutdown()
		}
		expectations.WaitForMachines(ctx, env.Client, pool, 0)
		Eventually(expectations.Get(ctx, env.Client, hours)).Should(HaveField("Status.Verdict.Message", MatchRegexp("last window failed.*Machine pool-")))

		now.Jump(opening.Add(24 * time.Hour))
		Eventually(expectations.Get(ctx, env.Client, hours)).Should(HaveField("Status.Verdict.Severity", v1alpha1.SeverityOK))
	})
})
