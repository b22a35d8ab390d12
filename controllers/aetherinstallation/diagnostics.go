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
	"encoding/json"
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
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

const (
	// firstInquiry is how long Pods have to start before anybody asks: most updates need no more.
	firstInquiry = 5 * time.Second
	// inquiryPause is the time between two inquiries. It doubles up to longestInquiryPause while the
	// answer is the same, since a node may be down for weeks.
	inquiryPause        = 10 * time.Second
	longestInquiryPause = 5 * time.Minute

	// enoughPods is how many that do not run are looked at: in a large cluster they say the same.
	maxDiagnosedPods = 100
)

// inquiry is what a workload cluster said last of Pods that do not run. Neither these nor Events are
// watched: that would cost all clusters more than a look costs the few where something is wrong.
type inquiry struct {
	answer string
	// version is the workload's, whose status changes with its Pods.
	version string
	at      time.Time
	pause   time.Duration
}

// subject is whose Pods an inquiry is about.
type subject struct {
	cluster  client.ObjectKey
	workload string
}

// why says what keeps the Pods of a workload from running, or nothing where nobody knows, and when to
// ask again.
func (r *Reconciler) why(ctx context.Context, cluster client.ObjectKey, workload client.Object) (answer string, again time.Duration) {
	now, version := time.Now(), workload.GetResourceVersion()
	known, _ := r.inquiries.LoadOrStore(subject{cluster, workload.GetName()}, &inquiry{at: now, pause: firstInquiry})
	last := known.(*inquiry) // One reconcile at a time is about a cluster.
	pause := last.pause
	if last.version != version {
		pause = min(pause, inquiryPause)
	}
	if left := last.at.Add(pause).Sub(now); left > 0 {
		return last.answer, left
	}
	answer, err := r.inquire(ctx, cluster, workload.GetName())
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Cannot find out why Pods of Aether do not run", "workload", workload.GetName())
		answer = last.answer
	}
	again = inquiryPause
	if answer != "" && answer == last.answer && version == last.version {
		again = min(2*last.pause, longestInquiryPause)
	}
	*last = inquiry{answer, version, now, again}
	return answer, again
}

func (r *Reconciler) inquire(ctx context.Context, cluster client.ObjectKey, workload string) (answer string, err error) {
	err = r.Clusters.Do(ctx, cluster, func(live client.Client) error {
		events, err := listWarnings(ctx, live)
		if err != nil {
			return err
		}
		pods, err := listWorkloadPods(ctx, live, workload)
		if err != nil {
			return err
		}
		down, err := readDown(ctx, live, pods)
		answer = explainPods(workload, pods, events, down)
		return err
	})
	return answer, err
}

// readDown names the Nodes that are not Ready, of those with Pods that do not run. A cache of all Nodes
// would stay, in each cluster whose Pods ever took their time.
func readDown(ctx context.Context, live client.Reader, pods []corev1.Pod) (sets.Set[string], error) {
	asked, down := 0, sets.New[string]()
	for i := range pods {
		name := pods[i].Spec.NodeName
		if name == "" || gate.Serves(&pods[i]) {
			continue
		}
		if asked++; asked > maxDiagnosedPods {
			break
		}
		node := &corev1.Node{}
		if err := live.Get(ctx, client.ObjectKey{Name: name}, node); client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("reading Node %s: %w", name, err)
		}
		if !util.IsNodeReady(node) {
			down.Insert(name)
		}
	}
	return down, nil
}

// readWarnings reads what is said of Pods that do not run: by agents of their Nodes, by whoever cannot
// create a Pod, and by kubelets that cannot give it a network or a folder of the node, as where that is
// read-only. It returns the latest about each object.
func listWarnings(ctx context.Context, live client.Reader) (map[string]corev1.Event, error) {
	events := map[string]corev1.Event{}
	for _, which := range [][]client.ListOption{
		{client.InNamespace(metav1.NamespaceDefault), client.MatchingFields{"source": agent.Name, "type": corev1.EventTypeWarning}},
		{client.InNamespace(agent.Namespace), client.MatchingFields{"reason": failedCreate}},
		{client.InNamespace(agent.Namespace), client.MatchingFields{"reason": "FailedCreatePodSandBox"}},
		{client.InNamespace(agent.Namespace), client.MatchingFields{"reason": "FailedMount"}},
	} {
		list := &corev1.EventList{}
		if err := live.List(ctx, list, append(which, client.Limit(pageSize))...); err != nil {
			return nil, fmt.Errorf("listing Events: %w", err)
		}
		for _, e := range list.Items {
			if last, ok := events[e.InvolvedObject.Name]; !ok || last.LastTimestamp.Before(&e.LastTimestamp) {
				events[e.InvolvedObject.Name] = e
			}
		}
	}
	return events, nil
}

// failedCreate is the reason of Events on whatever cannot create a Pod.
const failedCreate = "FailedCreate"

// readPods reads a workload's Pods until enough are known that do not run.
func listWorkloadPods(ctx context.Context, live client.Reader, workload string) (pods []corev1.Pod, err error) {
	lacking := 0
	for page, err := range listPages[corev1.PodList](ctx, live, client.InNamespace(agent.Namespace), client.MatchingLabels{agent.NameLabel: workload}) {
		if err != nil {
			return nil, fmt.Errorf("listing Pods: %w", err)
		}
		for i := range page.Items {
			if !gate.Serves(&page.Items[i]) {
				lacking++
			}
		}
		pods = append(pods, page.Items...)
		if lacking >= maxDiagnosedPods {
			break
		}
	}
	return pods, nil
}

// explainPods says what keeps most of a workload's Pods from running that do not, and where.
func explainPods(workload string, pods []corev1.Pod, events map[string]corev1.Event, down sets.Set[string]) string {
	var youngest metav1.Time
	lacking, where := 0, map[string][]string{}
	for i := range pods {
		pod := &pods[i]
		if youngest.Before(&pod.CreationTimestamp) {
			youngest = pod.CreationTimestamp
		}
		if gate.Serves(pod) || !pod.DeletionTimestamp.IsZero() {
			continue
		}
		lacking++
		if what := stableMessage(explainPod(pod, events, down)); what != "" {
			where[what] = append(where[what], cmp.Or(pod.Spec.NodeName, pod.Name))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(events)) {
		// One that was created since shows that it can be.
		if e := events[name]; e.Reason == failedCreate && strings.HasPrefix(name, workload) && !e.LastTimestamp.Before(&youngest) {
			return stableMessage(fmt.Sprintf("%s %s: %s", e.InvolvedObject.Kind, name, e.Message))
		}
	}
	if len(where) == 0 {
		return ""
	}
	what := slices.MaxFunc(slices.Sorted(maps.Keys(where)), func(a, b string) int { return len(where[a]) - len(where[b]) })
	first, others := slices.Min(where[what]), ""
	switch more := len(where[what]) - 1; {
	case lacking >= maxDiagnosedPods:
		others = " and many more"
	case more > 0:
		others = fmt.Sprintf(" and %d more", more)
	}
	return first + others + ": " + what
}

// whyNot says what keeps a Pod from being Ready; empty: nobody knows, or it takes its time.
func explainPod(pod *corev1.Pod, events map[string]corev1.Event, down sets.Set[string]) string {
	containers := slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
	for _, c := range containers {
		if what := containerFailure(&c); what != "" {
			return what
		}
	}
	about := []string{pod.Name, pod.Spec.NodeName}
	if slices.ContainsFunc(containers, func(c corev1.ContainerStatus) bool { return c.State.Running != nil }) {
		about = about[1:] // What kept the Pod from starting is past.
	}
	for _, name := range about {
		// An agent warns in the very seconds in which its Pod ceases to be Ready. What is older is mended.
		if e, ok := events[name]; ok && e.LastTimestamp.Add(time.Minute).After(gate.Readiness(pod).LastTransitionTime.Time) {
			return e.Message
		}
	}
	if down.Has(pod.Spec.NodeName) {
		return "the Node is not Ready"
	}
	for _, c := range containers {
		if ended := c.LastTerminationState.Terminated; !c.Ready && ended != nil {
			return terminationMessage(c.Name, ended)
		}
	}
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse {
			return c.Message
		}
	}
	return ""
}

// stuck says what keeps a container from running at this moment.
func containerFailure(c *corev1.ContainerStatus) string {
	waiting, ended := c.State.Waiting, cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated)
	switch {
	case c.Ready || c.State.Running != nil:
		return ""
	case waiting != nil && waiting.Reason == "ErrImagePull":
		return fmt.Sprintf("image %s cannot be pulled: %s", c.Image, waiting.Message)
	case waiting != nil && waiting.Reason == "ImagePullBackOff":
		// The kubelet tries, and then waits, in turn.
		_, cause, _ := strings.Cut(waiting.Message, "ErrImagePull: ")
		return fmt.Sprintf("image %s cannot be pulled: %s", c.Image, cmp.Or(cause, waiting.Message))
	case waiting != nil && waiting.Message != "" && waiting.Reason != "CrashLoopBackOff":
		return fmt.Sprintf("container %s: %s: %s", c.Name, waiting.Reason, waiting.Message)
	case ended != nil && ended.ExitCode != 0:
		return terminationMessage(c.Name, ended)
	}
	return ""
}

// lastWords quotes the last line that a container has written.
func terminationMessage(container string, ended *corev1.ContainerStateTerminated) string {
	text := strings.TrimSpace(ended.Message)
	text = text[strings.LastIndex(text, "\n")+1:]
	var logged struct{ Msg, Err string }
	if json.Unmarshal([]byte(text), &logged) == nil {
		text = logged.Msg + ": " + logged.Err
	}
	return fmt.Sprintf("container %s ended with exit code %d, %s: %s", container, ended.ExitCode, ended.Reason, text)
}

// ofOne is what tells of one Pod or one attempt alone: what follows a workload's name in that of a
// Pod or ReplicaSet, or ends that of the volume with a Pod's token, a sandbox' ID, and what is put
// before an Event that has come too often.
var volatileText = regexp.MustCompile(`(\b(?:` + agent.Name + `|` + agent.GuardName + `|kube-api-access))(?:-[a-z0-9]{5,10})+\b| "[0-9a-f]{64}"|\(combined from similar events\): `)

// lasting is a text that stays the same as long as what it tells, and for all Pods that share it.
func stableMessage(text string) string {
	return status.Shorten(status.Message(volatileText.ReplaceAllString(text, "$1")), 500)
}
