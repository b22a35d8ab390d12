//go:build e2e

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

package e2e_test

import (
	"fmt"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var _ = Describe("A stream of Jobs across the end of a pool's window", expectations.Periodic, func() {
	DescribeTable("loses", func(name string, notices, wantEvicted []string) {
		Expect(env.AddMachineTemplates(ctx, name, infrav1.HostMachineSpec{Backend: infrav1.KubeletBackend})).To(Succeed())
		expectations.Create(ctx, env.Client, environment.MachineDeployment(cluster, name, name, 0))
		opens := now.TransitionTime()
		closes := opens.Add(4 * time.Hour)
		now.Jump(opens)
		sp := expectations.Create(ctx, env.Client, environment.ScheduledPool(cluster, name, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Schedule, sp.Spec.Inside.Replicas, sp.Spec.ShutdownNotice = environment.Window(opens, closes), new(int32(1)), notices
		}))
		Eventually(expectations.Get(ctx, env.Client, sp)).Should(HaveField("Status.ReadyNodes", HaveValue(BeEquivalentTo(1))))
		stream := &jobStream{node: nodesOfPool(name)(Default)[0], running: map[*batchv1.Job]time.Time{}}

		for taints, minutesLeft := range []time.Duration{130, 60, 5} {
			stream.advance(closes.Add(-minutesLeft * time.Minute))
			Eventually(expectations.Get(ctx, workload.Client, expectations.NewNode(stream.node))).Should(HaveField("Spec.Taints", HaveLen(min(taints, len(notices)))))
			stream.submit(fmt.Sprintf("long-%d", minutesLeft), 110*time.Minute)
			stream.submit(fmt.Sprintf("short-%d", minutesLeft), 10*time.Minute, tolerates(v1alpha1.NoticeTaintPrefix+"2h:NoSchedule"))
		}
		stream.advance(closes)
		Eventually(nodesOfPool(name)).Should(BeEmpty())
		Eventually(stream.evicted).Should(ConsistOf(wantEvicted))
		Expect(stream.finished).To(ConsistOf("long-130", "short-130", "short-60"))
	},
		Entry("no Job with shutdownNotice", "notice", []string{"2h", "15m"}, []string{}),
		Entry("the late Jobs without it", "no-notice", nil, []string{"long-60", "long-5", "short-5"}),
	)
})

// jobStream runs Jobs for one Node. Their durations follow the injected clock.
type jobStream struct {
	node     string
	finished []string
	// running holds the time at which each running Job finishes.
	running map[*batchv1.Job]time.Time
}

// submit creates a Job, and waits until it runs or the scheduler has rejected it.
func (s *jobStream) submit(name string, duration time.Duration, changes ...podChange) {
	GinkgoHelper()
	job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: s.node + "-" + name}}
	job.Spec.BackoffLimit, job.Spec.Template.Labels = new(int32(0)), map[string]string{"app": job.Name}
	job.Spec.Template.Spec = podSpec(append(changes, onNode(s.node), func(spec *corev1.PodSpec) { spec.RestartPolicy = corev1.RestartPolicyNever })...)
	createIn(job)
	Eventually(podsOf).WithArguments(job.Name).Should(ConsistOf(HaveField("Status.Conditions", ContainElement(HaveField("Type", corev1.PodScheduled)))))
	if podsOf(job.Name)[0].Spec.NodeName != "" {
		Eventually(readyOn(job.Name, s.node)).Should(Equal(1))
		s.running[job] = now.Now().Add(duration)
	}
}

// advance finishes the Jobs that end before a time, and then sets the clock to it.
func (s *jobStream) advance(to time.Time) {
	GinkgoHelper()
	for job, end := range s.running {
		if end.Before(to) {
			finishPod(&podsOf(job.Name)[0])
			Eventually(expectations.Get(ctx, workload.Client, job)).Should(HaveField("Status.Succeeded", BeEquivalentTo(1)))
			delete(s.running, job)
			s.finished = append(s.finished, strings.TrimPrefix(job.Name, s.node+"-"))
		}
	}
	now.Jump(to)
}

// evicted returns the unfinished Jobs whose Pods the drain evicted. It omits finished Jobs, whose Pods the drain evicts
// too.
func (s *jobStream) evicted(g Gomega) (names []string) {
	evictions, err := workload.Audit(func(e controlplane.AuditEvent) bool {
		return e.Subresource == "eviction" && strings.HasPrefix(e.Name, s.node)
	})
	g.Expect(err).NotTo(HaveOccurred())
	for _, e := range evictions {
		names = append(names, e.Name[len(s.node)+1:strings.LastIndex(e.Name, "-")])
	}
	return slices.DeleteFunc(names, func(name string) bool { return slices.Contains(s.finished, name) })
}
