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

package expectations

import (
	"context"
	"reflect"
	"slices"
	"strings"
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
)

// BeNotFound matches a NotFound error.
var BeNotFound = Satisfy(apierrors.IsNotFound)

// creatorSpecs maps the key of each ScheduledMachine passed to Create to the spec that created it.
var creatorSpecs sync.Map

// Create creates an object and deletes it after the spec, without waiting for the deletion to finish. It fails if
// two specs use the same ScheduledMachine name, because the first object may still be terminating when the second
// spec runs.
func Create[T client.Object](ctx context.Context, c client.Client, o T, changes ...func(T)) T {
	GinkgoHelper()
	for _, change := range changes {
		change(o)
	}
	if _, is := any(o).(*v1alpha1.ScheduledMachine); is {
		spec := CurrentSpecReport().FullText()
		by, _ := creatorSpecs.LoadOrStore(client.ObjectKeyFromObject(o), spec)
		Expect(by).To(Equal(spec), "two specs create ScheduledMachine %s; rename it in one of them", o.GetName())
	}
	Expect(c.Create(ctx, o)).To(Succeed())
	DeferCleanup(func(ctx context.Context) { // The spec's context is canceled before cleanup runs.
		Expect(client.IgnoreNotFound(c.Delete(ctx, o))).To(Succeed())
	})
	return o
}

// Edit reads an object, applies the changes and updates it, retrying on conflicts.
func Edit[T client.Object](ctx context.Context, c client.Client, o T, changes ...func(T)) {
	GinkgoHelper()
	Expect(environment.Edit(ctx, c, o, func(o T) {
		for _, change := range changes {
			change(o)
		}
	})).To(Succeed())
}

// Delete deletes an object and waits until it no longer exists.
func Delete(ctx context.Context, c client.Client, o client.Object, options ...client.DeleteOption) {
	GinkgoHelper()
	if o.GetUID() == "" { // Read the UID, because the object may be recreated immediately under the same name.
		Expect(client.IgnoreNotFound(c.Get(ctx, client.ObjectKeyFromObject(o), o))).To(Succeed())
	}
	Expect(client.IgnoreNotFound(c.Delete(ctx, o, options...))).To(Succeed())
	Eventually(Gone(ctx, c, o)).Should(BeTrue())
}

// Gone returns a function that reports whether an object has been deleted or replaced by one with another UID.
func Gone(ctx context.Context, c client.Client, o client.Object) func(Gomega) bool {
	uid := o.GetUID()
	return func(g Gomega) bool {
		current := o.DeepCopyObject().(client.Object)
		err := c.Get(ctx, client.ObjectKeyFromObject(o), current)
		g.Expect(client.IgnoreNotFound(err)).To(Succeed())
		return err != nil || uid != "" && current.GetUID() != uid
	}
}

// Get returns a function that reads the latest version of an object into o and returns o.
func Get[T client.Object](ctx context.Context, c client.Client, o T) func(Gomega) T {
	return func(g Gomega) T {
		// Decode into a new object. Decoding into o would keep the fields that the response omits.
		fresh := reflect.New(reflect.TypeOf(o).Elem())
		g.Expect(c.Get(ctx, client.ObjectKeyFromObject(o), fresh.Interface().(T))).To(Succeed())
		reflect.ValueOf(o).Elem().Set(fresh.Elem())
		return o
	}
}

// Conditioned is an object that has conditions.
type Conditioned interface {
	client.Object
	conditions.Getter
}

// Condition returns a function that reads a condition as "Status/Reason". The result is empty until the condition
// has observed the current generation.
func Condition[T Conditioned](ctx context.Context, c client.Client, o T, conditionType string) func(Gomega) string {
	get := Get(ctx, c, o)
	return func(g Gomega) string { return environment.Condition(get(g), conditionType) }
}

// Message returns a function that reads a condition's message. The result is empty until the condition has
// observed the current generation.
func Message[T Conditioned](ctx context.Context, c client.Client, o T, conditionType string) func(Gomega) string {
	get := Get(ctx, c, o)
	return func(g Gomega) string {
		if environment.Condition(get(g), conditionType) == "" {
			return ""
		}
		return conditions.GetMessage(o, conditionType)
	}
}

// Events returns a function that lists the messages of an object's Events with the given reasons, oldest first.
// Each message is repeated according to the Event's count.
func Events(ctx context.Context, c client.Client, o client.Object, reasons ...string) func(Gomega) []string {
	return func(g Gomega) []string {
		list := &corev1.EventList{}
		g.Expect(c.List(ctx, list, client.InNamespace(o.GetNamespace()))).To(Succeed())
		events := slices.DeleteFunc(list.Items, func(e corev1.Event) bool {
			return e.InvolvedObject.UID != o.GetUID() || !slices.Contains(reasons, e.Reason)
		})
		slices.SortStableFunc(events, func(a, b corev1.Event) int { return strings.Compare(a.Name, b.Name) })
		messages := []string{}
		for _, e := range events {
			messages = append(messages, slices.Repeat([]string{e.Message}, int(max(e.Count, 1)))...)
		}
		return messages
	}
}

// NodeTaints returns a function that reads a Node and formats its taints with TaintsOf.
func NodeTaints(ctx context.Context, c client.Client, node string) func(Gomega) []string {
	return func(g Gomega) []string {
		n := &corev1.Node{}
		g.Expect(c.Get(ctx, client.ObjectKey{Name: node}, n)).To(Succeed())
		return TaintsOf(n)
	}
}

// TaintsOf returns a Node's taints in kubectl's syntax, except the taints of Kubernetes and Cluster API.
func TaintsOf(node *corev1.Node) []string {
	return slices.DeleteFunc(environment.TaintTexts(node), func(taint string) bool {
		return strings.Contains(taint, "kubernetes.io/") || strings.Contains(taint, "cluster.x-k8s.io/")
	})
}
