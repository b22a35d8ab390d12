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
	"cmp"
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/cluster-api/util"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/sentences"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/pages"
)

const (
	// firstDiagnosisDelay is how long Pods may be unready before they are diagnosed. Most updates finish sooner.
	firstDiagnosisDelay = 5 * time.Second
	// minDiagnosisInterval is the time between two diagnoses. It doubles up to maxDiagnosisInterval while
	// the result stays the same, because a Node may be down for weeks.
	minDiagnosisInterval = 10 * time.Second
	maxDiagnosisInterval = 5 * time.Minute

	// maxDiagnosedPods limits how many unready Pods are examined. If more are unready, they probably share a
	// cause.
	maxDiagnosedPods = 100

	// failedCreate is the reason of the Event that a workload controller emits if it cannot create a Pod.
	failedCreate = "FailedCreate"
	// nodeNotReady is the cause for a Pod whose Node is down.
	nodeNotReady = "the Node is not Ready"
)

// diagnosis is the last known reason why a workload's Pods are not Ready. Pods and Events are polled,
// because watching them in every cluster would cost more than polling the few clusters with a problem.
type diagnosis struct {
	// cause is empty if the reason is unknown.
	cause string
	// resourceVersion is the workload's version, which changes when the state of its Pods does.
	resourceVersion string
	checkedAt       time.Time
	interval        time.Duration
}

// diagnose returns why a workload's Pods are not Ready. If the cause is unknown, it returns a kubectl
// command for investigating. It queries the workload cluster with backoff, and requeues for the next
// query.
func (r *Reconciler) diagnose(ctx context.Context, s *scope, workload client.Object) string {
	now, name, version := time.Now(), workload.GetName(), workload.GetResourceVersion()
	last, ok := s.state.diagnoses[name]
	if !ok {
		last = diagnosis{checkedAt: now, interval: firstDiagnosisDelay}
	}
	if last.resourceVersion != version {
		last.interval = min(last.interval, minDiagnosisInterval)
	}
	if now.Sub(last.checkedAt) >= last.interval {
		next := diagnosis{resourceVersion: version, checkedAt: now, interval: minDiagnosisInterval}
		if err := r.Clusters.Do(ctx, s.key, func(live client.Client) (err error) {
			next.cause, err = findCause(ctx, live, name)
			return err
		}); err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "Failed to find out why Aether's Pods are not Ready", "workload", name)
			next.cause = last.cause
		}
		if next.cause != "" && next.cause == last.cause && version == last.resourceVersion {
			next.interval = min(2*last.interval, maxDiagnosisInterval)
		}
		last = next
	}

	s.state.diagnoses[name] = last
	s.requeueAfter(last.checkedAt.Add(last.interval).Sub(now))
	return cmp.Or(last.cause, fmt.Sprintf("for details, run `kubectl -n %s get pods -o wide` in workload cluster %s", agent.Namespace, s.key.Name))
}

// findCause queries the workload cluster for the reason why a workload's Pods are not Ready.
// It returns "" if it finds none.
func findCause(ctx context.Context, live client.Reader, workloadName string) (string, error) {
	events, err := listWarnings(ctx, live)
	if err != nil {
		return "", err
	}

	pods, err := listWorkloadPods(ctx, live, workloadName)
	if err != nil {
		return "", err
	}

	nodes, err := getNodesOfUnreadyPods(ctx, live, pods)
	if err != nil {
		return "", err
	}

	unreadyNodes := sets.New[string]()
	for _, node := range nodes {
		if !util.IsNodeReady(node) {
			unreadyNodes.Insert(node.Name)
		}
	}

	cause, hint := explainPods(workloadName, pods, events, unreadyNodes), ""
	switch workloadName {
	case agent.Name:
		hint, err = blockedPodsHint(ctx, live, nodes)
	case agent.GuardName:
		hint, err = guardTolerationsHint(ctx, live, pods)
	}

	return sentences.Join(cause, hint), err
}

// getNodesOfUnreadyPods reads the Nodes of unready Pods one by one. A Node informer would stay in memory
// for every cluster whose Pods were ever slow to start. A deleted Node is returned with only its name set.
func getNodesOfUnreadyPods(ctx context.Context, live client.Reader, pods []corev1.Pod) ([]*corev1.Node, error) {
	names := sets.List(nodesWithPod(pods, func(pod *corev1.Pod) bool { return pod.Spec.NodeName != "" && !gate.IsAgentReady(pod) }))
	var nodes []*corev1.Node
	for _, name := range names[:min(len(names), maxDiagnosedPods)] {
		node := &corev1.Node{}
		if err := live.Get(ctx, client.ObjectKey{Name: name}, node); client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("reading Node %s: %w", name, err)
		}
		node.Name = name
		nodes = append(nodes, node)
	}
	return nodes, nil
}

// listWarnings returns, by object name, the latest Event that may explain an unready Pod. These are the
// agents' warnings on their Nodes, and failures to create a Pod, set up its network or mount its volumes.
func listWarnings(ctx context.Context, live client.Reader) (map[string]corev1.Event, error) {
	events := map[string]corev1.Event{}
	for _, options := range [][]client.ListOption{
		{client.InNamespace(metav1.NamespaceDefault), client.MatchingFields{"source": agent.Name, "type": corev1.EventTypeWarning}},
		{client.InNamespace(agent.Namespace), client.MatchingFields{"reason": failedCreate}},
		{client.InNamespace(agent.Namespace), client.MatchingFields{"reason": "FailedCreatePodSandBox"}},
		{client.InNamespace(agent.Namespace), client.MatchingFields{"reason": "FailedMount"}},
	} {
		list := &corev1.EventList{}
		if err := live.List(ctx, list, append(options, client.Limit(pages.Size))...); err != nil {
			return nil, fmt.Errorf("listing Events: %w", err)
		}
		for _, e := range list.Items {
			if e.Reason != agent.TaintConflictEvent { // A taint conflict does not affect the agent's readiness.
				keepLatest(events, e)
			}
		}
	}
	return events, nil
}

// keepLatest stores an Event under the name of its object, unless a newer Event is already stored.
func keepLatest(events map[string]corev1.Event, e corev1.Event) {
	if last, ok := events[e.InvolvedObject.Name]; !ok || last.LastTimestamp.Before(&e.LastTimestamp) {
		events[e.InvolvedObject.Name] = e
	}
}

// listWorkloadPods lists a workload's Pods. It stops after the page that reaches maxDiagnosedPods
// unready ones.
func listWorkloadPods(ctx context.Context, live client.Reader, workloadName string) (pods []corev1.Pod, err error) {
	unready := 0
	for page, err := range pages.List[corev1.PodList](ctx, live, client.InNamespace(agent.Namespace), client.MatchingLabels{agent.NameLabel: workloadName}) {
		if err != nil {
			return nil, fmt.Errorf("listing Pods: %w", err)
		}
		for i := range page.Items {
			if !gate.IsAgentReady(&page.Items[i]) {
				unready++
			}
		}
		pods = append(pods, page.Items...)
		if unready >= maxDiagnosedPods {
			break
		}
	}
	return pods, nil
}

// explainPods returns the most common reason why a workload's Pods are not Ready, prefixed with one of
// the affected Nodes.
func explainPods(workloadName string, pods []corev1.Pod, events map[string]corev1.Event, unreadyNodes sets.Set[string]) string {
	occupied := nodesWithPod(pods, func(pod *corev1.Pod) bool { return pod.Spec.NodeName != "" })

	var newest metav1.Time
	unready, nodesByCause := 0, map[string][]string{}
	for i := range pods {
		pod := &pods[i]
		if newest.Before(&pod.CreationTimestamp) {
			newest = pod.CreationTimestamp
		}
		if gate.IsAgentReady(pod) || !pod.DeletionTimestamp.IsZero() {
			continue
		}

		// An uninstall Pod is meant to wait for the agent on its Node. Only a Node that is down never ends that wait.
		if node := gate.NodeOf(pod); isWaitingUninstaller(pod) && occupied.Has(node) {
			if unreadyNodes.Has(node) {
				nodesByCause[nodeNotReady] = append(nodesByCause[nodeNotReady], node)
			}
			continue
		}

		unready++
		if cause := stableMessage(explainPod(pod, events, unreadyNodes)); cause != "" {
			nodesByCause[cause] = append(nodesByCause[cause], cmp.Or(pod.Spec.NodeName, pod.Name))
		}
	}

	for _, name := range slices.Sorted(maps.Keys(events)) {
		// Ignore a FailedCreate Event if a Pod has been created since.
		if e := events[name]; e.Reason == failedCreate && strings.HasPrefix(name, workloadName) && !e.LastTimestamp.Before(&newest) {
			return stableMessage(fmt.Sprintf("%s %s: %s", e.InvolvedObject.Kind, name, e.Message))
		}
	}

	if len(nodesByCause) == 0 {
		return ""
	}

	cause := slices.MaxFunc(slices.Sorted(maps.Keys(nodesByCause)), func(a, b string) int { return len(nodesByCause[a]) - len(nodesByCause[b]) })
	first, others := slices.Min(nodesByCause[cause]), ""
	switch more := len(nodesByCause[cause]) - 1; {
	case unready >= maxDiagnosedPods:
		others = " and many more"
	case more > 0:
		others = fmt.Sprintf(" and %d more", more)
	}
	return first + others + ": " + cause
}

// explainPod returns why a Pod is not Ready, or "" if the reason is unknown or the Pod is still
// starting.
func explainPod(pod *corev1.Pod, events map[string]corev1.Event, unreadyNodes sets.Set[string]) string {
	if failure := gate.PodFailure(pod); failure != "" {
		return failure
	}

	containers := slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
	involvedObjects := []string{pod.Name, pod.Spec.NodeName}
	if slices.ContainsFunc(containers, func(c corev1.ContainerStatus) bool { return c.State.Running != nil }) {
		involvedObjects = involvedObjects[1:] // The Pod has started, so its sandbox and mount errors are resolved.
	}

	for _, name := range involvedObjects {
		// An agent emits its warning within seconds of becoming unready. Older Events describe past problems.
		if e, ok := events[name]; ok && e.LastTimestamp.Add(time.Minute).After(gate.Readiness(pod).LastTransitionTime.Time) {
			return e.Message
		}
	}

	if unreadyNodes.Has(pod.Spec.NodeName) {
		return nodeNotReady
	}
	return gate.PastFailure(pod)
}

// volatileText matches the parts of a message that differ between Pods or attempts: generated name
// suffixes, sandbox IDs and the prefix of aggregated Events.
var volatileText = regexp.MustCompile(`(\b(?:` + agent.Name + `|` + agent.GuardName + `|` + agent.CanaryName + `|kube-api-access))(?:-[a-z0-9]{5,10})+\b` +
	`| "[0-9a-f]{64}"|\(combined from similar events\): `)

// stableMessage removes volatile text, so that the same problem always yields the same message and
// causes no further status writes.
func stableMessage(text string) string {
	return status.Shorten(status.Message(volatileText.ReplaceAllString(text, "$1")), 1000)
}
