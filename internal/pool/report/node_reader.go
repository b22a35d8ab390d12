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

package report

import (
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// NodeReader reads Nodes for one reconcile, and notes whether it has missed any that are about to arrive.
type NodeReader struct {
	Read WhyUnschedulableFunc
	// Awaits reports whether the unread Nodes of a Cluster are about to arrive.
	Awaits func(client.ObjectKey) bool
	// Missed is true if a result may be too good, because such a Node may be cordoned. Its arrival triggers a reconcile.
	Missed bool
}

// WhyUnschedulable is a [WhyUnschedulableFunc].
func (n *NodeReader) WhyUnschedulable(cluster client.ObjectKey, node string) (reason string, known bool) {
	reason, known = n.Read(cluster, node)
	if !known && n.Awaits(cluster) {
		n.Missed = true
	}
	return reason, known
}
