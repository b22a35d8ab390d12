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

package remover

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// Condition is one of the things that have to be so before Pods may come to a Node.
type Condition struct {
	// Name says what has to be so; it is logged while it is not.
	Name string
	// Met returns an error that says what is amiss. Not to know is amiss as well. Its
	// context ends after a second.
	Met func(context.Context) error
}

// patience is how long a condition may take to be answered.
const conditionTimeout = time.Second

// open tells whether all conditions are met, now, and logs which is the first that is
// not whenever that is another than before.
func (r *Reconciler) conditionsMet(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, conditionTimeout)
	defer cancel()
	conditions := append([]Condition{{Name: "the agent's Pod is Ready", Met: r.podReady}}, r.Gate...)
	for _, c := range conditions {
		err := c.Met(ctx)
		if err == nil {
			continue
		}
		if r.gated.unmetCondition != c.Name {
			r.gated.unmetCondition = c.Name
			ctrl.LoggerFrom(ctx).Info("The startup taint stays on the Node", "until", c.Name, "because", err.Error())
		}
		return false
	}
	return true
}

// podReady is the one condition that the guard can see as well.
func (r *Reconciler) podReady(ctx context.Context) error {
	pod := &corev1.Pod{}
	if err := r.Client.Get(ctx, client.ObjectKey{Namespace: agent.Namespace, Name: r.Pod}, pod); err != nil {
		return fmt.Errorf("reading Pod %s: %w", r.Pod, err)
	}
	if !isReadyAgent(pod) {
		return errors.New("the API server knows it not to be Ready, to be about to end, or not to be the DaemonSet's")
	}
	return nil
}

// counts tells whether a Pod counts as an agent for the guard: it serves, and it is the
// DaemonSet's.
func isReadyAgent(pod *corev1.Pod) bool {
	owner := metav1.GetControllerOf(pod)
	return owner != nil && owner.Kind == "DaemonSet" && owner.Name == agent.Name && gate.Serves(pod)
}
