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

// Package newnodes_test checks with a real scheduler that no wrong Pod gets or keeps a new Node, without any setting.
package newnodes_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

const (
	cluster = "mornings"
	// class is also the name of its templates.
	class = "slow"

	reserved      = "team=ci:NoSchedule"
	automaticHold = v1alpha1.PendingTaint + "=automatic:NoSchedule"
)

var (
	ctx      context.Context
	env      *environment.Environment
	workload *environment.Workload
	restart  func(whileStopped ...func())
	// namespace holds the Pods of the running spec.
	namespace string
	serial    int
)

func TestNewNodes(t *testing.T) { expectations.Run(t, "New Nodes") }

var _ = BeforeSuite(func() {
	ctx, env = expectations.Start(environment.Options{ControllerManager: true, CoreFeatureGates: map[string]bool{"ClusterTopology": true}})
	_, err := env.AddClass(ctx, class, environment.WithInlineVariables)
	Expect(err).NotTo(HaveOccurred())
	expectations.Edit(ctx, env.Client, &infrav1.HostMachineTemplate{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: class}},
		func(t *infrav1.HostMachineTemplate) { t.Spec.Template.Spec = slowHost })

	workload, err = env.AddTopologyWorkload(ctx, cluster, class, controlplane.Options{ControllerManager: true, Scheduler: true, Audit: true})
	Expect(err).NotTo(HaveOccurred())
	restart = expectations.StartRestartableManager(env, environment.ManagerOptions{})
})

// Each spec starts in a Cluster without Nodes, and with a namespace that admits Pods on the host network.
var _ = BeforeEach(func() {
	Eventually(nodes).Should(BeEmpty())
	namespace = uniqueName("spec")
	labels := map[string]string{"pod-security.kubernetes.io/enforce": "privileged"}
	Expect(workload.Client.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace, Labels: labels}})).To(Succeed())
	Eventually(expectations.Get(ctx, workload.Client, &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "default"}})).ShouldNot(BeNil())
})

func uniqueName(prefix string) string {
	serial++
	return fmt.Sprintf("%s-%d", prefix, serial)
}

func nodes(g Gomega) []corev1.Node {
	list := &corev1.NodeList{}
	g.Expect(workload.Client.List(ctx, list)).To(Succeed())
	return list.Items
}

// taintsOf returns the taints of a Node, except those of Kubernetes and Cluster API.
func taintsOf(node string) func(Gomega) []string {
	return func(g Gomega) []string {
		texts := environment.TaintTexts(expectations.Get(ctx, workload.Client, expectations.NewNode(node))(g))
		return slices.DeleteFunc(texts, func(text string) bool {
			key := environment.ParseTaint(text).Key
			return key == corev1.TaintNodeNotReady || key == "node.cluster.x-k8s.io/uninitialized"
		})
	}
}

// createHost creates a ScheduledMachine whose Node has its name, and stays not Ready until setReady is called.
func createHost(changes ...func(*v1alpha1.ScheduledMachine)) *v1alpha1.ScheduledMachine {
	GinkgoHelper()
	sm := environment.ScheduledMachine(cluster, uniqueName("host"), simulated(`{"readyAfter":"1h"}`))
	sm.Spec.NodeDrainTimeout = "1s" // Cluster API would check the evicted Pods again only after 20 seconds.
	return expectations.Create(ctx, env.Client, sm, changes...)
}

func simulated(settings string) func(*v1alpha1.ScheduledMachine) {
	return func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"simulated":` + settings + `}`)
	}
}

func setReady(node string, ready bool) {
	GinkgoHelper()
	Eventually(func() error { return env.Backend.SetReady(client.ObjectKeyFromObject(workload.Cluster), node, ready) }).Should(Succeed())
}

func podTemplate(app string, changes ...func(*corev1.PodSpec)) corev1.PodTemplateSpec {
	template := corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{"app": app}}, Spec: expectations.NewPod("", "").Spec}
	for _, change := range changes {
		change(&template.Spec)
	}
	return template
}

// createDeployment creates Pods that lose nothing in an eviction, and waits until they exist.
func createDeployment(app string, replicas int32, changes ...func(*corev1.PodSpec)) {
	GinkgoHelper()
	template := podTemplate(app, changes...)
	expectations.Create(ctx, workload.Client, &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: app},
		Spec:       appsv1.DeploymentSpec{Replicas: &replicas, Selector: &metav1.LabelSelector{MatchLabels: template.Labels}, Template: template},
	})
	Eventually(pods(app)).Should(HaveLen(int(replicas)))
}

func createDaemonSet(app string, changes ...func(*corev1.PodSpec)) *appsv1.DaemonSet {
	GinkgoHelper()
	template := podTemplate(app, changes...)
	return expectations.Create(ctx, workload.Client, &appsv1.DaemonSet{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: app},
		Spec:       appsv1.DaemonSetSpec{Selector: &metav1.LabelSelector{MatchLabels: template.Labels}, Template: template},
	})
}

func tolerating(key string) func(*corev1.PodSpec) {
	return func(pod *corev1.PodSpec) {
		pod.Tolerations = append(pod.Tolerations, corev1.Toleration{Key: key, Operator: corev1.TolerationOpExists})
	}
}

// partOfCNI makes a Pod run on a Node that is not Ready, and tolerate no other taint.
func partOfCNI(pod *corev1.PodSpec) {
	pod.HostNetwork = true
	tolerating(corev1.TaintNodeNotReady)(pod)
}

// pods returns the Pods of an app that are not terminating.
func pods(app string) func(Gomega) []corev1.Pod {
	return func(g Gomega) []corev1.Pod {
		list := &corev1.PodList{}
		g.Expect(workload.Client.List(ctx, list, client.InNamespace(namespace), client.MatchingLabels{"app": app})).To(Succeed())
		return slices.DeleteFunc(list.Items, func(pod corev1.Pod) bool { return !pod.DeletionTimestamp.IsZero() })
	}
}

// allOn matches Pods that are bound to a Node. With an empty name, it matches Pods that wait for one.
func allOn(node string) OmegaMatcher { return HaveEach(HaveField("Spec.NodeName", node)) }

// watchBindings returns a function that lists each Pod of an app that has ever been bound, as "POD on NODE".
func watchBindings(app string) func() []string {
	GinkgoHelper()
	var bound sync.Map
	stop, err := versions.Watch(ctx, workload.Client, &corev1.PodList{}, "", func(event watch.Event) {
		pod, isPod := event.Object.(*corev1.Pod)
		if isPod && pod.Spec.NodeName != "" {
			bound.Store(pod.UID, pod.Name+" on "+pod.Spec.NodeName)
		}
	}, client.InNamespace(namespace), client.MatchingLabels{"app": app})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(stop)

	return func() (all []string) {
		for _, binding := range bound.Range {
			all = append(all, binding.(string))
		}
		return all
	}
}

func uidsOf(list []corev1.Pod) (uids []types.UID) {
	for i := range list {
		uids = append(uids, list[i].UID)
	}
	return uids
}
