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

package main

import (
	"context"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
)

const appLabel = "app"

func podTemplate(app string) corev1.PodTemplateSpec {
	return corev1.PodTemplateSpec{
		ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{appLabel: app}},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "c", Image: "none"}}},
	}
}

// tolerations tolerates the taints with the given keys. An empty key matches all taints.
func tolerations(keys ...string) (all []corev1.Toleration) {
	for _, key := range keys {
		all = append(all, corev1.Toleration{Key: key, Operator: corev1.TolerationOpExists})
	}
	return all
}

func deploymentOf(template corev1.PodTemplateSpec, replicas int) *appsv1.Deployment {
	return &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: appsNamespace, Name: template.Labels[appLabel]},
		Spec: appsv1.DeploymentSpec{
			Replicas: new(int32(replicas)),
			Selector: &metav1.LabelSelector{MatchLabels: template.Labels},
			Template: template,
		},
	}
}

// watch calls handle for each event until the trial ends. A failed watch fails the trial.
func (t trial) watch(ctx context.Context, c client.WithWatch, list client.ObjectList, handle func(watch.EventType, client.Object), options ...client.ListOption) error {
	_, err := versions.Watch(ctx, c, list, "", func(event watch.Event) {
		if o, isObject := event.Object.(client.Object); isObject {
			handle(event.Type, o)
		} else {
			t.fail(fmt.Errorf("watching a %T: %v", list, event.Object))
		}
	}, options...)
	return err
}

// watchBoundPods calls handle for each version of a Pod that has a Node.
func (t trial) watchBoundPods(ctx context.Context, handle func(*corev1.Pod)) error {
	return t.watch(ctx, t.workload, &corev1.PodList{}, func(_ watch.EventType, o client.Object) {
		if pod := o.(*corev1.Pod); pod.Spec.NodeName != "" {
			handle(pod)
		}
	}, client.InNamespace(appsNamespace))
}

// after runs a kubelet's step after a delay. An error fails the trial, unless the object is gone.
func (t trial) after(delay time.Duration, step func() error) {
	time.AfterFunc(delay, func() {
		if err := client.IgnoreNotFound(step()); err != nil {
			t.fail(err)
		}
	})
}

// reportRunning marks a Pod as Running and Ready, which simulated kubelets do not do.
func (t trial) reportRunning(ctx context.Context, pod *corev1.Pod) error {
	running := pod.DeepCopy()
	running.Status.Phase = corev1.PodRunning
	running.Status.Conditions = append(running.Status.Conditions, corev1.PodCondition{
		Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.Now(),
	})
	return t.workload.Status().Patch(ctx, running, client.StrategicMergeFrom(pod))
}
