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

package taints

// DescribeCordon explains that a Node accepts no Pods because it is cordoned. Embedding programs that supply no
// Nodes report a cordon with this text, so it must not change.
func DescribeCordon(node string) string {
	return "Node " + node + " is cordoned: run `kubectl uncordon " + node + "` in the workload cluster to use it"
}
