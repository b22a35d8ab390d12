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

package aether_test

import (
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/e2e/aether/cluster"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
)

// createPod creates a Pod without tolerations that can run on only one node.
func createPod(namespace string, on *nodes.Node) *corev1.Pod {
	GinkgoHelper()
	pod := cluster.PodFor(on.Name())
	pod.Namespace = namespace
	Expect(aether.Client.Create(ctx, pod)).To(Succeed())
	return pod
}

// startAttachedPod starts a Pod, and expects that the node's agent has attached it.
func startAttachedPod(on *nodes.Node) *corev1.Pod {
	GinkgoHelper()
	pod := createPod(metav1.NamespaceDefault, on)
	Eventually(state(pod)).Should(Equal(running))
	Expect(attached(pod, on)).To(BeTrue())
	return pod
}

// state returns a function that summarizes the status of a Pod.
func state(pod *corev1.Pod) func() string {
	return func() string {
		if err := aether.Client.Get(ctx, client.ObjectKeyFromObject(pod), pod); err != nil {
			return err.Error()
		}
		switch {
		case pod.Spec.NodeName == "":
			return "unscheduled"
		case isReady(pod):
			return fmt.Sprintf("ready after %d restarts", pod.Status.ContainerStatuses[0].RestartCount)
		}
		return strings.ToLower(string(pod.Status.Phase))
	}
}

// running is the state of a Pod that has never restarted.
const running = "ready after 0 restarts"

func isReady(pod *corev1.Pod) bool {
	return gate.Readiness(pod).Status == corev1.ConditionTrue
}

// sandboxErrors returns the kubelet's errors about creating a Pod's sandbox.
func sandboxErrors(pod *corev1.Pod) func() []string {
	return func() []string {
		GinkgoHelper()
		events := &corev1.EventList{}
		Expect(aether.Client.List(ctx, events, client.InNamespace(pod.Namespace), client.MatchingFields{
			"involvedObject.uid": string(pod.UID), "reason": "FailedCreatePodSandBox",
		})).To(Succeed())
		var messages []string
		for _, event := range events.Items {
			messages = append(messages, event.Message)
		}
		return messages
	}
}
