//go:build e2e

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

package aether_test

import (
	"slices"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
)

// version is one observed version of a Node.
type version struct {
	*corev1.Node
	// seen is when this suite saw it.
	seen time.Time
}

// history holds all versions of all Nodes, oldest first.
var history struct {
	sync.Mutex
	versions []version
}

func watchNodes() {
	GinkgoHelper()
	stop, err := versions.Watch(ctx, aether.Client, &corev1.NodeList{}, "", func(event watch.Event) {
		if node, ok := event.Object.(*corev1.Node); ok {
			history.Lock()
			defer history.Unlock()
			history.versions = append(history.versions, version{node, time.Now()})
		}
	})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(stop)
}

// since returns the versions that a Node has had since the given time.
func since(then time.Time, of *nodes.Node) []version {
	GinkgoHelper()
	var found []version
	newest := HaveField("ResourceVersion", getNode(of).ResourceVersion)
	Eventually(func() []version {
		history.Lock()
		defer history.Unlock()
		found = slices.DeleteFunc(slices.Clone(history.versions), func(v version) bool { return v.Name != of.Name() })
		return found
	}).Should(ContainElement(newest), "the watch should catch up")
	return slices.DeleteFunc(found, func(v version) bool { return v.seen.Before(then) })
}

func getNode(n *nodes.Node) *corev1.Node {
	GinkgoHelper()
	node := &corev1.Node{}
	Expect(aether.Client.Get(ctx, client.ObjectKey{Name: n.Name()}, node)).To(Succeed())
	return node
}

// ready reports whether a Node exists and is Ready.
func ready(n *nodes.Node) func() bool {
	return func() bool {
		node := &corev1.Node{}
		err := aether.Client.Get(ctx, client.ObjectKey{Name: n.Name()}, node)
		return err == nil && util.IsNodeReady(node)
	}
}

// isGated reports whether a Node has the startup taint.
func isGated(n *nodes.Node) func() bool {
	return func() bool { return gate.Tainted(getNode(n)) }
}

// addStartupTaint adds the startup taint to a Node, as a user would.
func addStartupTaint(n *nodes.Node) {
	GinkgoHelper()
	Eventually(func() (*corev1.Node, error) {
		return taints.Write(ctx, aether.Client, getNode(n), "test", gate.Aether.AddTaint(time.Now()))
	}).ShouldNot(BeNil())
}
