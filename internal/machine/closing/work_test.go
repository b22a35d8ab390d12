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

package closing

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

func TestListWorkHasThePodsThatADrainWaitsFor(t *testing.T) {
	with := func(change func(*corev1.Pod)) *corev1.Pod {
		p := pod("web")
		change(p)
		return p
	}
	for name, row := range map[string]struct {
		pod    *corev1.Pod
		isWork bool
	}{
		"a Pod without an owner":         {pod("web"), true},
		"a terminating Pod":              {terminating(pod("web")), true},
		"a Pod that the drain waits for": {with(func(p *corev1.Pod) { p.Labels[clusterv1.PodDrainLabel] = "wait-completed" }), true},
		"a Pod that its label skips":     {with(func(p *corev1.Pod) { p.Labels[clusterv1.PodDrainLabel] = "skip" }), false},
		"a Pod that a rule skips":        {pod("cache"), false},
		"a finished Pod":                 {with(func(p *corev1.Pod) { p.Status.Phase = corev1.PodSucceeded }), false},
		"a static Pod":                   {with(func(p *corev1.Pod) { p.Annotations = map[string]string{corev1.MirrorPodAnnotationKey: ""} }), false},
		"a DaemonSet Pod":                {daemonPod(), false},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), newFixture()
			remote := workloadtest.WithPods(row.pod, &appsv1.DaemonSet{ObjectMeta: inJobs("agent")})
			work, err := new(SharedReads).ListWork(t.Context(), f.drainer(ruleThatSkips("cache")).APIReader, remote, f.cluster, f.machine, f.node.Name, time.Now())
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(len(work) > 0).To(Equal(row.isWork))
		})
	}
}

func TestListWorkFindsAPodWhoseNamespaceIsNewerThanTheSharedList(t *testing.T) {
	g, f := NewWithT(t), newFixture()
	reads, management, remote := new(SharedReads), f.drainer().APIReader, workloadtest.WithPods(pod("web"))
	g.Expect(reads.ListWork(t.Context(), management, remote, f.cluster, f.machine, f.node.Name, time.Now())).To(ConsistOf("jobs/web"))

	build := pod("build")
	build.Namespace = "ci-17"
	g.Expect(remote.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: build.Namespace}})).To(Succeed())
	g.Expect(remote.Create(t.Context(), build)).To(Succeed())
	g.Expect(reads.ListWork(t.Context(), management, remote, f.cluster, f.machine, f.node.Name, time.Now())).To(HaveExactElements("ci-17/build", "jobs/web"))
}
