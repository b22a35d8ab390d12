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

package workload

import (
	"context"
	"sync"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
)

func TestInformerReportsThatItHasSyncedOnlyAfterAllListedObjects(t *testing.T) {
	calls := make(chan string, 3)
	nodes := &listedNodes{Items: []corev1.Node{{ObjectMeta: metav1.ObjectMeta{Name: "a"}}, {ObjectMeta: metav1.ObjectMeta{Name: "b"}}}}
	var lock sync.Mutex
	watches := Watches{Lifetime: t.Context(), Lock: &lock, OnSync: func() { calls <- "synced" }}

	lock.Lock()
	StartInformer(watches, nodes, "", (*corev1.Node).DeepCopy, nil, func(_, after *corev1.Node) { calls <- after.Name })
	lock.Unlock()

	NewWithT(t).Expect([]string{<-calls, <-calls, <-calls}).To(Equal([]string{"a", "b", "synced"}))
}

// listedNodes is a client whose Nodes never change.
type listedNodes corev1.NodeList

func (l *listedNodes) List(context.Context, metav1.ListOptions) (*corev1.NodeList, error) {
	return (*corev1.NodeList)(l), nil
}

func (l *listedNodes) Watch(ctx context.Context, _ metav1.ListOptions) (watch.Interface, error) {
	<-ctx.Done()
	return nil, ctx.Err()
}
