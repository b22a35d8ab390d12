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

package workloadtest

import (
	"context"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// LaggingCache answers lists of Pods as an API server does whose cache receives changes only when told to.
type LaggingCache struct {
	client.WithWatch
	// CurrentLists counts the lists of Pods that have bypassed the cache.
	CurrentLists int

	version int
	cached  corev1.PodList
}

// CatchUp fills the cache with the present Pods.
func (c *LaggingCache) CatchUp(ctx context.Context) error {
	return c.listCurrent(ctx, &c.cached)
}

// listCurrent gives each list a new version, as if other kinds of objects kept changing.
func (c *LaggingCache) listCurrent(ctx context.Context, pods *corev1.PodList, options ...client.ListOption) error {
	err := c.WithWatch.List(ctx, pods, options...)
	c.version++
	pods.ResourceVersion = strconv.Itoa(c.version)
	return err
}

// List implements [client.Reader]. A list of Pods must select a Node.
func (c *LaggingCache) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	pods, isPods := list.(*corev1.PodList)
	if !isPods {
		return c.WithWatch.List(ctx, list, options...)
	}

	want := (&client.ListOptions{}).ApplyOptions(options)
	if want.Raw == nil || want.Raw.ResourceVersion != "0" {
		c.CurrentLists++
		return c.listCurrent(ctx, pods, options...)
	}

	node, _ := want.FieldSelector.RequiresExactMatch("spec.nodeName")
	c.cached.DeepCopyInto(pods)
	pods.Items = slices.DeleteFunc(pods.Items, func(pod corev1.Pod) bool { return pod.Spec.NodeName != node })
	return nil
}
