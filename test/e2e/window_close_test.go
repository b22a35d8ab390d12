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
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
)

// deployment returns a Deployment of two Pods that tolerate the batch taint.
func deployment(name string) *appsv1.Deployment {
	labels := map[string]string{"app": name}
	return &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: name},
		Spec: appsv1.DeploymentSpec{
			Replicas: ptr.To[int32](2),
			Selector: &metav1.LabelSelector{MatchLabels: labels},
			Template: corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: labels}, Spec: podSpec(tolerates(batch))},
		},
	}
}

// podsOf lists the Pods of an app.
func podsOf(app string) []corev1.Pod {
	GinkgoHelper()
	list := &corev1.PodList{}
	Expect(workload.Client.List(ctx, list, client.InNamespace(metav1.NamespaceDefault), client.MatchingLabels{"app": app})).To(Succeed())
	return list.Items
}

// readyOn counts the Ready Pods of an app on a Node.
func readyOn(app, node string) func() int {
	return func() int {
		n := 0
		for _, pod := range podsOf(app) {
			if pod.Spec.NodeName == node && isReady(&pod) {
				n++
			}
		}
		return n
	}
}

// watched records the readiness and the deletion of Pods.
type watched struct {
	mu    sync.Mutex
	ready map[string]bool // The readiness of each Pod of the app that has a disruption budget.
	least int
	asked map[string]time.Time
	gone  map[string]time.Time
}

func watchPods(guarded string) *watched {
	GinkgoHelper()
	w := &watched{ready: map[string]bool{}, least: 2, asked: map[string]time.Time{}, gone: map[string]time.Time{}}
	stop, err := versions.Watch(ctx, workload.Client, &corev1.PodList{}, "", func(event watch.Event) {
		pod, ok := event.Object.(*corev1.Pod)
		if !ok {
			return
		}
		w.mu.Lock()
		defer w.mu.Unlock()
		if _, known := w.asked[pod.Name]; !known && !pod.DeletionTimestamp.IsZero() {
			w.asked[pod.Name] = time.Now()
		}
		if event.Type == watch.Deleted {
			w.gone[pod.Name] = time.Now()
		}
		if pod.Labels["app"] != guarded {
			return
		}
		full := len(w.ready) == 2
		delete(w.ready, pod.Name)
		if event.Type != watch.Deleted && isReady(pod) {
			w.ready[pod.Name] = true
		}
		if full || w.least < 2 {
			w.least = min(w.least, len(w.ready))
		}
	}, client.InNamespace(metav1.NamespaceDefault))
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(stop)
	return w
}

var _ = Describe("A window that closes", func() {
	It("drains the Node by Cluster API's rules, and gives each container SIGTERM and its grace period", func() {
		end := now.TransitionTime()
		sm := createTainted("closes", environment.Taints(batch), schedule(environment.Window(end.Add(-time.Hour), end)),
			func(sm *v1alpha1.ScheduledMachine) { sm.Spec.NodeDrainTimeout = "3m" })
		guarded := deployment("guarded")
		createIn(guarded)
		createIn(&policyv1.PodDisruptionBudget{
			ObjectMeta: metav1.ObjectMeta{Namespace: guarded.Namespace, Name: guarded.Name},
			Spec:       policyv1.PodDisruptionBudgetSpec{MinAvailable: ptr.To(intstr.FromInt32(1)), Selector: guarded.Spec.Selector},
		})
		daemons := &appsv1.DaemonSet{
			ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "daemon"},
			Spec: appsv1.DaemonSetSpec{
				Selector: guarded.Spec.Selector.DeepCopy(),
				Template: *guarded.Spec.Template.DeepCopy(),
			},
		}
		daemons.Spec.Selector.MatchLabels["app"], daemons.Spec.Template.Labels["app"] = "daemon", "daemon"
		createIn(daemons)
		full := 8 * time.Second
		slow := createPod("slow", onNode("closes"), tolerates(batch), args("--linger=1h"), func(spec *corev1.PodSpec) {
			spec.TerminationGracePeriodSeconds = ptr.To(int64(full.Seconds()))
		})
		unhurried := createPod("unhurried", onNode("closes"), tolerates(batch), args("--linger=3s"), func(spec *corev1.PodSpec) {
			spec.Volumes = []corev1.Volume{{Name: "scratch", VolumeSource: corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}}}
			spec.Containers[0].VolumeMounts = []corev1.VolumeMount{{Name: "scratch", MountPath: "/scratch"}}
		})
		Eventually(state(slow)).Should(Equal("ready on closes"))
		Eventually(state(unhurried)).Should(Equal("ready on closes"))
		Eventually(readyOn("guarded", "closes")).Should(Equal(2))
		Eventually(readyOn("daemon", "closes")).Should(Equal(1))

		By("adding a Node for the evicted Pods")
		createTainted("spare", environment.Taints(batch))
		Eventually(readyOn("daemon", "spare")).Should(Equal(1))
		logs := map[string]*output{"slow": follow(slow), "unhurried": follow(unhurried)}
		moved := []string{"slow", "unhurried"}
		for _, pod := range podsOf("guarded") {
			logs[pod.Name] = follow(&pod)
			moved = append(moved, pod.Name)
		}
		stays := ""
		for _, pod := range podsOf("daemon") {
			if pod.Spec.NodeName == "closes" {
				stays = pod.Name
			}
		}
		seen := watchPods("guarded")
		Eventually(func() int { seen.mu.Lock(); defer seen.mu.Unlock(); return len(seen.ready) }).Should(Equal(2))

		now.Jump(end)
		expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseShuttingDown)
		Eventually(expectations.Get(ctx, env.Client, sm)).Should(expectations.HavePhase(v1alpha1.PhaseInactive))
		expectNothingOf(sm)
		Eventually(readyOn("guarded", "spare")).Should(Equal(2))

		seen.mu.Lock()
		defer seen.mu.Unlock()
		Expect(seen.least).To(Equal(1), "the budget allows exactly one disruption at a time")
		Expect(seen.gone["slow"].Sub(seen.asked["slow"])).To(BeNumerically(">=", full-time.Second), "the Pod gets its whole grace period")
		Expect(logs["unhurried"].between("received SIGTERM", "exiting")).To(BeNumerically(">=", 3*time.Second))
		for _, name := range moved {
			Expect(logs[name].text()).To(ContainSubstring("received SIGTERM"), name)
		}
		evicted, err := workload.Audit(func(e controlplane.AuditEvent) bool {
			return e.Resource == "pods" && e.Subresource == "eviction" && e.Code < 300
		})
		Expect(err).NotTo(HaveOccurred())
		var names []string
		for _, e := range evicted {
			Expect(expectations.ByManager(e)).To(BeTrue(), "Cluster API does not repeat the drain")
			names = append(names, e.Name)
		}
		Expect(names).To(ContainElements(moved))
		Expect(names).NotTo(ContainElement(stays), "a drain leaves DaemonSets alone")
	})

	It("names all Pods that outlast the drain, and none that has left", expectations.Periodic, func() {
		end := now.TransitionTime()
		sm := createTainted("overrun", environment.Taints(batch), schedule(environment.Window(end.Add(-time.Hour), end)),
			func(sm *v1alpha1.ScheduledMachine) {
				sm.Spec.NodeDrainTimeout, sm.Spec.NodeVolumeDetachTimeout = "10s", "5s"
			})
		endsSlowly := func(spec *corev1.PodSpec) { spec.TerminationGracePeriodSeconds = new(int64(3600)) }

		var pods []*corev1.Pod
		for i := range 3 {
			pods = append(pods, createPod(fmt.Sprintf("a-leaves-%d", i), onNode(sm.Name), tolerates(batch)))
		}
		for i := range 5 {
			pods = append(pods, createPod(fmt.Sprintf("job-%d", i), onNode(sm.Name), tolerates(batch), args("--linger=1h"), endsSlowly))
		}
		protected := createPod("protected", onNode(sm.Name), tolerates(batch))
		createIn(&policyv1.PodDisruptionBudget{
			ObjectMeta: metav1.ObjectMeta{Namespace: protected.Namespace, Name: protected.Name},
			Spec:       policyv1.PodDisruptionBudgetSpec{MinAvailable: new(intstr.FromInt32(1)), Selector: &metav1.LabelSelector{MatchLabels: protected.Labels}},
		})
		for _, pod := range append(pods, protected) {
			Eventually(state(pod)).Should(Equal("ready on " + sm.Name))
		}

		now.Jump(end)
		const list = "Still running (6): default/job-0, default/job-1, default/job-2, default/job-3, default/job-4, default/protected."
		Eventually(expectations.Events(ctx, env.Client, sm, v1alpha1.DrainTimedOutEvent)).Should(ConsistOf(ContainSubstring(list)))
		Eventually(expectations.Get(ctx, env.Client, sm)).Should(HaveField("Status.Verdict.Message", ContainSubstring(list)))
	})
})
