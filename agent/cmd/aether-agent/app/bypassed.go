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

package app

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/cri"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/server"
)

const (
	// bypassPollInterval is how often the agent checks its node for Pods that run without Aether.
	bypassPollInterval = 5 * time.Second
	// bypassRequestTimeout limits a query of the container runtime, and a write of the Event.
	bypassRequestTimeout = 10 * time.Second
)

// bypassedPods describes the Pods of this node that run without Aether.
type bypassedPods struct {
	count int
	// names is the value of agent.PodNamesAnnotation. It is empty if the container runtime cannot be queried.
	names string
}

// findBypassedPods queries the container runtime only if the node has a network namespace that is not attached.
func (a *Agent) findBypassedPods(ctx context.Context, cni *server.Server) bypassedPods {
	unnamed := bypassedPods{count: cni.Bypassed(a.Netns)}
	if unnamed.count == 0 || a.Runtimes == "" {
		return unnamed
	}

	ctx, cancel := context.WithTimeout(ctx, bypassRequestTimeout)
	defer cancel()
	names, err := cri.UnattachedPods(ctx, a.Runtimes, a.Pod, cni.AttachedSandboxes())
	if err != nil {
		a.Log.V(1).Info("Cannot name the Pods that run without Aether", "reason", err.Error())
		return unnamed
	}
	return bypassedPods{count: len(names), names: strings.Join(names, ",")}
}

// bypassReporter keeps the PodsBypassed Event of a Node up to date. It does not use an EventRecorder, which drops
// frequent Events and their annotations, because the manager reads this Event as the current state of the Node.
type bypassReporter struct {
	client client.Client
	node   string
	log    logr.Logger
	find   func(context.Context) bypassedPods

	// previous is the result of the last poll, and reported is the last result that was written. Both start as nil.
	previous, reported *bypassedPods
	reportedAt         time.Time
}

// Start polls until ctx is done. It implements manager.Runnable.
func (r *bypassReporter) Start(ctx context.Context) error {
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		if err := r.poll(ctx, time.Now()); err != nil {
			r.log.Error(err, "Failed to report the Pods that run without Aether; will retry")
		}
	}, bypassPollInterval)
	return nil
}

// poll reports a result once it has found it twice in a row, because a Pod can seem unattached while it starts or stops.
func (r *bypassReporter) poll(ctx context.Context, now time.Time) error {
	found := r.find(ctx)
	isConfirmed := r.previous != nil && *r.previous == found
	r.previous = &found
	isReported := r.reported != nil && *r.reported == found
	mayExpire := found.count > 0 && now.Sub(r.reportedAt) >= agent.EventRepeatInterval
	if !isConfirmed || (isReported && !mayExpire) {
		return nil
	}
	if err := r.write(ctx, found, now); err != nil {
		return err
	}

	r.reported = &found
	r.reportedAt = now
	return nil
}

// write updates the Event, which may be from an earlier boot. It creates the Event only if there are Pods to report.
// The Event is Normal, because an agent may not read the tolerations of Pods. The manager does, and warns.
func (r *bypassReporter) write(ctx context.Context, found bypassedPods, now time.Time) error {
	ctx, cancel := context.WithTimeout(ctx, bypassRequestTimeout)
	defer cancel()
	node := &corev1.Node{}
	if err := r.client.Get(ctx, client.ObjectKey{Name: r.node}, node); err != nil {
		return fmt.Errorf("reading Node %s: %w", r.node, err)
	}

	event := &corev1.Event{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: metav1.NamespaceDefault, Name: node.Name + ".bypassed",
			Annotations: map[string]string{agent.PodsAnnotation: strconv.Itoa(found.count)},
		},
		InvolvedObject: corev1.ObjectReference{APIVersion: "v1", Kind: "Node", Name: node.Name, UID: node.UID},
		Source:         corev1.EventSource{Component: agent.Name},
		Type:           corev1.EventTypeNormal,
		Reason:         agent.PodsBypassedEvent,
		Message:        fmt.Sprintf("%d Pod(s) on this Node run without Aether", found.count),
		FirstTimestamp: metav1.NewTime(now),
		LastTimestamp:  metav1.NewTime(now),
		Count:          1,
	}

	if found.names != "" {
		event.Message += " until they are recreated: " + strings.ReplaceAll(found.names, ",", ", ")
	}

	// While the container runtime is down, the patch leaves the last known names in place.
	knowsNames := found.names != "" || found.count == 0
	if knowsNames {
		event.Annotations[agent.PodNamesAnnotation] = found.names
	}

	err := r.client.Patch(ctx, event, client.Merge)
	if apierrors.IsNotFound(err) && found.count > 0 {
		return r.client.Create(ctx, event)
	}
	return client.IgnoreNotFound(err)
}
