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

// Condition is a requirement that must be met before the startup taint is removed.
type Condition struct {
	// Name describes the requirement. It is logged while the requirement is not met.
	Name string
	// Met returns an error if the requirement is not met or cannot be checked. Its context expires
	// after at most one second.
	Met func(context.Context) error
}

// conditionTimeout is the time allowed for checking all conditions for removing the startup taint.
const conditionTimeout = time.Second

// conditionsMet reports whether every condition for removing the startup taint is met. It logs the
// first unmet condition, unless that condition was also the last one logged.
func (r *Reconciler) conditionsMet(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, conditionTimeout)
	defer cancel()
	// r.Gate holds local checks, such as whether the agent serves CNI requests.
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

// podReady checks that the API server reports the agent's Pod as Ready. aether-guard uses the same
// condition to decide whether to add the taint.
func (r *Reconciler) podReady(ctx context.Context) error {
	pod := &corev1.Pod{}
	if err := r.Client.Get(ctx, client.ObjectKey{Namespace: agent.Namespace, Name: r.Pod}, pod); err != nil {
		return fmt.Errorf("reading Pod %s: %w", r.Pod, err)
	}
	if !isReadyAgent(pod) {
		return errors.New("the agent's Pod is not Ready, is terminating, or is not owned by the agent DaemonSet")
	}
	return nil
}

// isReadyAgent reports whether the Pod is Ready and belongs to the agent DaemonSet. aether-guard makes
// the same check before it adds the startup taint, so the two components do not undo each other's
// changes.
func isReadyAgent(pod *corev1.Pod) bool {
	owner := metav1.GetControllerOf(pod)
	if owner == nil {
		return false
	}

	isAgent := owner.Kind == "DaemonSet" && owner.Name == agent.Name
	return isAgent && gate.IsAgentReady(pod)
}
