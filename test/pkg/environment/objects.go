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

package environment

import (
	"context"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/retry"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// ScheduledMachine returns a ScheduledMachine for a Cluster, with the changes applied. By default, its schedule is
// always active and its Node is Ready as soon as it joins.
func ScheduledMachine(cluster, name string, changes ...func(*v1alpha1.ScheduledMachine)) *v1alpha1.ScheduledMachine {
	sm := &v1alpha1.ScheduledMachine{
		ObjectMeta: metav1.ObjectMeta{Namespace: Namespace, Name: name},
		Spec: v1alpha1.ScheduledMachineSpec{
			ClusterName:             cluster,
			Schedule:                AlwaysOpen(),
			BootstrapSpec:           Embedded("bootstrap.cluster.x-k8s.io/v1beta2", "HostConfig", `{}`),
			InfrastructureSpec:      Embedded("infrastructure.cluster.x-k8s.io/v1beta2", "HostMachine", `{}`),
			Version:                 kubernetesVersion,
			GracefulShutdownTimeout: "0s",
			NodeDrainTimeout:        "30s",
		},
	}
	for _, change := range changes {
		change(sm)
	}
	return sm
}

// Embedded returns an EmbeddedObject with the given JSON spec.
func Embedded(apiVersion, kind, spec string) *v1alpha1.EmbeddedObject {
	return &v1alpha1.EmbeddedObject{APIVersion: apiVersion, Kind: kind, Spec: runtime.RawExtension{Raw: []byte(spec)}}
}

// Taints returns a change that sets spec.nodeTaints from kubectl's key=value:Effect syntax.
func Taints(texts ...string) func(*v1alpha1.ScheduledMachine) {
	return func(sm *v1alpha1.ScheduledMachine) { sm.Spec.NodeTaints = ParseTaints(texts...) }
}

// AlwaysOpen returns a schedule that is always active.
func AlwaysOpen() v1alpha1.Schedule {
	return v1alpha1.Schedule{Windows: []v1alpha1.Window{{Days: []string{"mon-sun"}, Start: "00:00", End: "00:00"}}}
}

// NeverOpen returns a schedule that was only active in the past.
func NeverOpen() v1alpha1.Schedule {
	return v1alpha1.Schedule{Exceptions: []v1alpha1.Exception{{From: "2000-01-01", To: "2000-01-01", Active: ptr.To(true)}}}
}

// Window returns a schedule that is active daily between two times of day, in UTC and truncated to minutes.
func Window(from, to time.Time) v1alpha1.Schedule {
	return v1alpha1.Schedule{Windows: []v1alpha1.Window{{
		Days: []string{"mon-sun"}, Start: from.UTC().Format("15:04"), End: to.UTC().Format("15:04"),
	}}}
}

// Override returns a ScheduleOverride that starts or stops its target until the given time, as a user
// would write it without the plugin.
func Override(target client.Object, state v1alpha1.OverrideState, until time.Time) *v1alpha1.ScheduleOverride {
	return &v1alpha1.ScheduleOverride{
		ObjectMeta: metav1.ObjectMeta{Namespace: target.GetNamespace(), Name: inputs.OverrideKey(target).Name},
		Spec:       v1alpha1.ScheduleOverrideSpec{State: state, Until: metav1.NewTime(until), By: "anna"},
	}
}

// ParseTaints parses taints in the form key=value:Effect or key:Effect.
func ParseTaints(texts ...string) []v1alpha1.NodeTaint {
	taints := make([]v1alpha1.NodeTaint, 0, len(texts))
	for _, text := range texts {
		taint := ParseTaint(text)
		taints = append(taints, v1alpha1.NodeTaint{Key: taint.Key, Value: taint.Value, Effect: v1alpha1.TaintEffect(taint.Effect)})
	}
	return taints
}

// ParseTaint parses a taint in the form key=value:Effect or key:Effect.
func ParseTaint(text string) corev1.Taint {
	pair, effect, _ := strings.Cut(text, ":")
	key, value, _ := strings.Cut(pair, "=")
	return corev1.Taint{Key: key, Value: value, Effect: corev1.TaintEffect(effect)}
}

// conflictBackoff allows enough retries to update an object that controllers write frequently.
var conflictBackoff = wait.Backoff{Duration: 20 * time.Millisecond, Jitter: 1, Factor: 1, Steps: 250}

// Edit reads an object, applies the change and updates it, retrying on conflicts.
func Edit[T client.Object](ctx context.Context, c client.Client, o T, change func(T)) error {
	return retry.OnConflict(conflictBackoff, func() error {
		if err := c.Get(ctx, client.ObjectKeyFromObject(o), o); err != nil {
			return err
		}
		change(o)
		return c.Update(ctx, o)
	})
}

// Condition formats an object's condition as "Status/Reason". It returns "" if the condition is missing or has not
// observed the current generation.
func Condition(o interface {
	client.Object
	conditions.Getter
}, conditionType string) string {
	c := conditions.Get(o, conditionType)
	if c == nil || c.ObservedGeneration != o.GetGeneration() {
		return ""
	}
	return fmt.Sprintf("%s/%s", c.Status, c.Reason)
}

// TaintTexts returns a Node's taints in kubectl's syntax, in their original order.
func TaintTexts(node *corev1.Node) []string {
	texts := make([]string, 0, len(node.Spec.Taints))
	for i := range node.Spec.Taints {
		texts = append(texts, node.Spec.Taints[i].ToString())
	}
	return texts
}
