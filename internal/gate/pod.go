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

package gate

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

// Pod holds the few facts about an agent Pod that a gate needs.
type Pod struct {
	Name string
	// Ready is true if the Pod is Ready and not terminating.
	Ready, Terminating bool
	// bound is true if the Pod has been scheduled.
	bound bool
	// Problem explains why the Pod is not Ready. It is empty if the Pod's status gives no reason.
	Problem string

	// since is the time since which Ready has had its current value.
	created, since time.Time
}

// NewPod summarizes a Pod.
func NewPod(pod *corev1.Pod) Pod {
	p := Pod{
		Name:        pod.Name,
		Ready:       IsAgentReady(pod),
		Terminating: !pod.DeletionTimestamp.IsZero(),
		bound:       pod.Spec.NodeName != "",
		created:     pod.CreationTimestamp.Time,
		since:       Readiness(pod).LastTransitionTime.Time,
	}
	if !p.Ready {
		p.since = lastPossibleReadyTime(pod)
		p.Problem = cmp.Or(PodFailure(pod), PastFailure(pod), Readiness(pod).Message)
	}
	return p
}

// RequiredTerms returns the terms of a Pod's required node affinity.
func RequiredTerms(pod *corev1.PodSpec) []corev1.NodeSelectorTerm {
	if pod.Affinity == nil || pod.Affinity.NodeAffinity == nil {
		return nil
	}
	return ptr.Deref(pod.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution, corev1.NodeSelector{}).NodeSelectorTerms
}

// NodeOf returns the name of the Node that a DaemonSet's Pod is for, even if the Pod has not been scheduled. The
// DaemonSet controller specifies that Node in the Pod's affinity.
func NodeOf(pod *corev1.Pod) string {
	if pod.Spec.NodeName != "" {
		return pod.Spec.NodeName
	}

	for _, term := range RequiredTerms(&pod.Spec) {
		if len(term.MatchFields) == 1 && len(term.MatchFields[0].Values) == 1 {
			return term.MatchFields[0].Values[0]
		}
	}
	return ""
}

// Explain describes why an agent does not count as Ready. It also returns the Pod that the Node waits for, as
// namespace/name, if there is one.
func (a Agent) Explain() (pod, message string) {
	if len(a.Pods) == 0 {
		return "", fmt.Sprintf("DaemonSet %s/%s has no Pod on the Node", a.DaemonSet.Namespace, a.DaemonSet.Name)
	}

	newest := slices.MaxFunc(a.Pods, func(p, q Pod) int { return cmp.Or(p.created.Compare(q.created), cmp.Compare(p.Name, q.Name)) })
	switch {
	case newest.Terminating:
		message = "is being deleted"
	case !newest.Ready:
		message = strings.TrimSuffix(strings.TrimSpace("is not Ready: "+newest.Problem), ":")
	case a.MissingCSIDriver != "":
		message = "is Ready, but the CSINode does not list the driver " + a.MissingCSIDriver
	case a.MinReady > 0:
		message = fmt.Sprintf("has not been Ready for %s (minReadySeconds) since the Node started", a.MinReady)
	default: // The Pod's Ready status is from an earlier boot.
		message = "has not become Ready since the Node started"
	}

	pod = a.DaemonSet.Namespace + "/" + newest.Name
	return pod, "Pod " + pod + " " + message
}

// lastPossibleReadyTime returns the latest time at which an unready or terminating Pod could still
// have counted as Ready. For a Pod without a Ready condition, that is its creation.
func lastPossibleReadyTime(pod *corev1.Pod) time.Time {
	ready := Readiness(pod)
	until := ready.LastTransitionTime.Time
	if until.IsZero() {
		until = pod.CreationTimestamp.Time
	}
	if pod.DeletionTimestamp.IsZero() {
		return until
	}

	// The deletionTimestamp is the end of the grace period. The Pod stopped counting when its deletion was requested.
	requested := pod.DeletionTimestamp.Time
	period := pod.DeletionGracePeriodSeconds
	if period != nil {
		requested = requested.Add(-time.Duration(*period) * time.Second)
	}
	if ready.Status == corev1.ConditionTrue || requested.Before(until) {
		return requested
	}
	return until
}

// PastFailure returns how an unready container last exited, or why the Pod could not be scheduled, or "".
func PastFailure(pod *corev1.Pod) string {
	for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		terminated := c.LastTerminationState.Terminated
		if !c.Ready && terminated != nil {
			return terminationMessage(c.Name, terminated)
		}
	}

	isUnscheduled := func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse
	}
	return lists.First(pod.Status.Conditions, isUnscheduled).Message
}

// PodFailure returns the error of the first container of a Pod that cannot run, or "".
func PodFailure(pod *corev1.Pod) string {
	for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		failure := containerFailure(&c)
		if failure != "" {
			return failure
		}
	}
	return ""
}

// containerFailure returns the error that currently keeps a container from running, or "".
func containerFailure(c *corev1.ContainerStatus) string {
	if c.Ready || c.State.Running != nil {
		return ""
	}

	waiting := ptr.Deref(c.State.Waiting, corev1.ContainerStateWaiting{})
	terminated := cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated)
	switch {
	case waiting.Reason == "ErrImagePull":
		return fmt.Sprintf("image %s cannot be pulled: %s", c.Image, waiting.Message)
	case waiting.Reason == "ImagePullBackOff":
		// The kubelet alternates between ErrImagePull and ImagePullBackOff. Report both with the same text.
		_, cause, _ := strings.Cut(waiting.Message, "ErrImagePull: ")
		return fmt.Sprintf("image %s cannot be pulled: %s", c.Image, cmp.Or(cause, waiting.Message))
	case waiting.Message != "" && waiting.Reason != "CrashLoopBackOff":
		return fmt.Sprintf("container %s: %s: %s", c.Name, waiting.Reason, waiting.Message)
	case terminated != nil && terminated.ExitCode != 0:
		// This includes CrashLoopBackOff, whose own message does not give the cause.
		return terminationMessage(c.Name, terminated)
	}
	return ""
}

// terminationMessage describes a container's exit and quotes the last line of its output.
func terminationMessage(container string, terminated *corev1.ContainerStateTerminated) string {
	text := strings.TrimSpace(terminated.Message)
	text = text[strings.LastIndex(text, "\n")+1:]

	// Of a JSON log line, keep only the message and the error.
	var logged struct{ Msg, Err string }
	err := json.Unmarshal([]byte(text), &logged)
	if err == nil && logged.Msg != "" {
		text = logged.Msg + ": " + logged.Err
	}

	message := fmt.Sprintf("container %s exited with code %d, %s: %s", container, terminated.ExitCode, terminated.Reason, text)
	return strings.TrimSuffix(message, ": ")
}
