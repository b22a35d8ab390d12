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

package aetherinstallation

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

var noon = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

// agentOn returns an agent Pod that has not been Ready since noon.
func agentOn(node string, containers ...corev1.ContainerStatus) corev1.Pod {
	return corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Name: "aether-agent-" + strings.Repeat(node[len(node)-1:], 5), CreationTimestamp: metav1.NewTime(noon.Add(-time.Hour))},
		Spec:       corev1.PodSpec{NodeName: node},
		Status: corev1.PodStatus{
			Conditions:        []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionFalse, LastTransitionTime: metav1.NewTime(noon)}},
			ContainerStatuses: containers,
		},
	}
}

func containerWaiting(reason, message string) corev1.ContainerStatus {
	return corev1.ContainerStatus{Name: "aether-agent", Image: "agent:v2", State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason, Message: message}}}
}

func crashed(state corev1.ContainerState, message string) corev1.ContainerStatus {
	return corev1.ContainerStatus{Name: "aether-agent", State: state, LastTerminationState: corev1.ContainerState{
		Terminated: &corev1.ContainerStateTerminated{ExitCode: 1, Reason: "Error", Message: message},
	}}
}

func warning(kind, about, reason, message string, at time.Duration) corev1.Event {
	return corev1.Event{
		InvolvedObject: corev1.ObjectReference{Kind: kind, Name: about}, Reason: reason, Message: message, LastTimestamp: metav1.NewTime(noon.Add(at)),
	}
}

func TestExplainPodsNamesWhyPodsAreNotReady(t *testing.T) {
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
	backOff := corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff", Message: "back-off 10s restarting failed container"}}
	const log = "{\"msg\":\"Starting\"}\n" + `{"time":"2026-03-01T12:00:01Z","level":"ERROR","msg":"The agent has ended","err":"address already in use"}` + "\n"
	const crash = "container aether-agent exited with code 1, Error: The agent has ended: address already in use"
	const single = "00-multus.conf is in the way"
	const readOnly = `MountVolume.SetUp failed for volume "cni-bin" : mkdir /opt/cni: read-only file system`
	fine := agentOn("c")
	fine.Status.Conditions[0].Status = corev1.ConditionTrue
	unscheduled := agentOn("x")
	unscheduled.Spec.NodeName = ""
	unscheduled.Status.Conditions = append(unscheduled.Status.Conditions, corev1.PodCondition{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Message: "Too many pods"})

	for name, row := range map[string]struct {
		pods   []corev1.Pod
		events []corev1.Event
		want   string
	}{
		"a container is still being created": {pods: []corev1.Pod{agentOn("a", containerWaiting("ContainerCreating", "")), fine}},
		"ErrImagePull":                       {pods: []corev1.Pod{agentOn("a", containerWaiting("ErrImagePull", "not found"))}, want: "a: image agent:v2 cannot be pulled: not found"},
		"ImagePullBackOff": {
			pods: []corev1.Pod{agentOn("a", containerWaiting("ImagePullBackOff", `Back-off pulling image "agent:v2": ErrImagePull: not found`))},
			want: "a: image agent:v2 cannot be pulled: not found",
		},
		"CreateContainerConfigError": {
			pods: []corev1.Pod{agentOn("a", containerWaiting("CreateContainerConfigError", `secret "x" not found`))},
			want: `a: container aether-agent: CreateContainerConfigError: secret "x" not found`,
		},
		"a crash loop during backoff":           {pods: []corev1.Pod{agentOn("a", crashed(backOff, log))}, want: "a: " + crash},
		"a crash loop while the container runs": {pods: []corev1.Pod{agentOn("a", crashed(running, log))}, want: "a: " + crash},
		"the most common reason is reported": {
			pods:   []corev1.Pod{agentOn("d", containerWaiting("ErrImagePull", "not found")), agentOn("b"), agentOn("a"), fine},
			events: []corev1.Event{warning("Node", "a", "AgentUnchained", single, 0), warning("Node", "b", "AgentUnchained", single, 0), warning("Node", "c", "AgentUnchained", "old", 0)},
			want:   "a and 1 more: " + single,
		},
		"a resolved warning on a Node that is down": {
			pods: []corev1.Pod{agentOn("down")}, events: []corev1.Event{warning("Node", "down", "AgentUnchained", single, -2*time.Minute)},
			want: "down: the Node is not Ready",
		},
		"a Pod without a network": {
			pods:   []corev1.Pod{agentOn("a")},
			events: []corev1.Event{warning("Pod", "aether-agent-aaaaa", "FailedCreatePodSandBox", `no network for sandbox "`+strings.Repeat("0f", 32)+`": no aether-cni`, 0)},
			want:   "a: no network for sandbox: no aether-cni",
		},
		"a host directory cannot be mounted": {
			pods: []corev1.Pod{agentOn("a", containerWaiting("ContainerCreating", "")), agentOn("b", corev1.ContainerStatus{State: running})},
			events: []corev1.Event{
				warning("Pod", "aether-agent-aaaaa", "FailedMount", readOnly, 0), warning("Pod", "aether-agent-bbbbb", "FailedMount", readOnly, 0),
			},
			want: "a: " + readOnly,
		},
		"an unschedulable Pod": {pods: []corev1.Pod{unscheduled}, want: "aether-agent-xxxxx: Too many pods"},
		"Pod creation is rejected": {
			pods:   []corev1.Pod{agentOn("a")},
			events: []corev1.Event{warning("DaemonSet", agent.Name, failedCreate, `(combined from similar events): Error creating: pods "aether-agent-x7k2p" is forbidden`, 0), warning("Job", "other", failedCreate, "no", 0)},
			want:   `DaemonSet aether-agent: Error creating: pods "aether-agent" is forbidden`,
		},
		"Pod creation was rejected earlier": {pods: []corev1.Pod{fine}, events: []corev1.Event{warning("DaemonSet", agent.Name, failedCreate, "no", -2*time.Hour)}},
	} {
		t.Run(name, func(t *testing.T) {
			events := map[string]corev1.Event{}
			for _, e := range row.events {
				events[e.InvolvedObject.Name] = e
			}
			NewWithT(t).Expect(explainPods(agent.Name, row.pods, events, sets.New("down"))).To(Equal(row.want))
		})
	}
}

// A cluster can have thousands of Events.
func TestListWarningsFiltersEventsOnTheServer(t *testing.T) {
	g := NewWithT(t)
	events := fake.NewClientBuilder()
	for field, of := range map[string]func(*corev1.Event) string{
		"source": func(e *corev1.Event) string { return e.Source.Component },
		"type":   func(e *corev1.Event) string { return e.Type },
		"reason": func(e *corev1.Event) string { return e.Reason },
	} {
		events.WithIndex(&corev1.Event{}, field, func(o client.Object) []string { return []string{of(o.(*corev1.Event))} })
	}
	for about, reason := range map[string]string{"agents": failedCreate, "guard": "FailedCreatePodSandBox", "agent": "FailedMount", "other": "Unhealthy"} {
		e := warning("", about, reason, "", 0)
		e.Namespace, e.Name = agent.Namespace, about
		events.WithObjects(&e)
	}
	warnings, err := listWarnings(t.Context(), events.Build())
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(slices.Sorted(maps.Keys(warnings))).To(Equal([]string{"agent", "agents", "guard"}))
}

// Every change of the message causes a status write and another reconcile.
func TestExplainPodsIsStable(t *testing.T) {
	g := NewWithT(t)
	var pods []corev1.Pod
	for n := range 2 * maxDiagnosedPods {
		pods = append(pods, agentOn(fmt.Sprintf("node-%03d", n), containerWaiting("ErrImagePull", "not found")))
	}
	first := explainPods(agent.Name, pods, nil, nil)
	g.Expect(first).To(Equal("node-000 and many more: image agent:v2 cannot be pulled: not found"))
	slices.Reverse(pods)
	g.Expect(explainPods(agent.Name, pods[50:], nil, nil)).To(Equal(first))
	g.Expect(stableMessage(`pods aether-guard-5d4f7b9c8d-x7k2p and aether-guard, volume "kube-api-access-x7k2p"`)).To(Equal(`pods aether-guard and aether-guard, volume "kube-api-access"`))
}
