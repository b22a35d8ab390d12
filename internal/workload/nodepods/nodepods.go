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

// Package nodepods lists the Pods of one Node, without making the API server read all Pods of the cluster.
//
// The API server's cache has an index of the Nodes, but can lag. For a current list, an API server with an old etcd reads
// every Pod. So the Nodes of a Cluster share the resource version of a current list: a cached list that has reached this
// version is at least as new.
package nodepods

import (
	"context"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
)

// MaxAge is how long the resource version of a current list is shared.
const MaxAge = time.Minute

// Query selects the Pods of a Node.
type Query struct {
	Cluster client.ObjectKey
	Node    string
	// OnlyMetadata reads only the metadata, and omits the Pods that have succeeded or failed.
	OnlyMetadata bool
}

// FromServerCache is the option for a list that may be out of date.
func FromServerCache() client.ListOption {
	return &client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: "0"}}
}

// Cached lists the Pods from the API server's cache.
func (q Query) Cached(ctx context.Context, live client.Reader) (*corev1.PodList, error) {
	return q.list(ctx, live, FromServerCache())
}

func (q Query) list(ctx context.Context, live client.Reader, options ...client.ListOption) (*corev1.PodList, error) {
	pods := &corev1.PodList{}
	onNode := fields.OneTermEqualSelector("spec.nodeName", q.Node)
	if !q.OnlyMetadata {
		return pods, live.List(ctx, pods, append(options, client.MatchingFieldsSelector{Selector: onNode})...)
	}

	unfinished := fields.AndSelectors(onNode,
		fields.OneTermNotEqualSelector("status.phase", string(corev1.PodSucceeded)),
		fields.OneTermNotEqualSelector("status.phase", string(corev1.PodFailed)),
	)
	metadata := NewMetadataList()
	err := live.List(ctx, metadata, append(options, client.MatchingFieldsSelector{Selector: unfinished})...)

	pods.ListMeta = metadata.ListMeta
	for _, pod := range metadata.Items {
		pods.Items = append(pods.Items, corev1.Pod{ObjectMeta: pod.ObjectMeta})
	}
	return pods, err
}

// NewMetadataList returns an empty list for the metadata of Pods.
func NewMetadataList() *metav1.PartialObjectMetadataList {
	return &metav1.PartialObjectMetadataList{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "PodList"}}
}

// HasReached reports whether a resource version of Pods is known to be at least as new as another one.
func HasReached(version, other string) bool {
	order, err := resourceversion.CompareResourceVersion(version, other)
	return err == nil && order >= 0
}

// Lister lists Pods that are newer than a given time. It is safe for concurrent use, and the zero value is ready to use.
type Lister struct {
	mu sync.Mutex
	// marks holds the recent current lists of each Cluster.
	marks memo.Expiring[client.ObjectKey, []mark]
}

// mark is a resource version that includes every change before a time.
type mark struct {
	at      time.Time
	version string
}

// Since returns a list that includes every change before the given time, which must come from the real clock.
func (l *Lister) Since(ctx context.Context, live client.Reader, q Query, since time.Time) (*corev1.PodList, error) {
	marks, _ := l.marks.Get(q.Cluster)
	// The cache reaches the earliest mark first.
	if i := slices.IndexFunc(marks, func(m mark) bool { return m.at.After(since) }); i >= 0 {
		pods, err := q.Cached(ctx, live)
		if err != nil || HasReached(pods.ResourceVersion, marks[i].version) {
			return pods, err
		}
	}

	sent := time.Now()
	pods, err := q.list(ctx, live)
	if err == nil {
		l.add(q.Cluster, mark{at: sent, version: pods.ResourceVersion})
	}
	return pods, err
}

func (l *Lister) add(cluster client.ObjectKey, latest mark) {
	l.mu.Lock()
	defer l.mu.Unlock()

	marks, _ := l.marks.Get(cluster)
	recent := slices.DeleteFunc(slices.Clone(marks), func(m mark) bool { return latest.at.Sub(m.at) > MaxAge })
	l.marks.Set(cluster, append(recent, latest), MaxAge)
}
