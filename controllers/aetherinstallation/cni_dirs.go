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

package aetherinstallation

import (
	"context"
	"encoding/json"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
)

const (
	// cniDirsKey is the key in the ApplySet parent that lists all CNI directories that agents have ever
	// used. Any manager that later uninstalls Aether must clean all of them.
	cniDirsKey = "folders"
	// cniDirsManager is the field manager for the list of CNI directories. With the usual field manager, an
	// older provider release that does not know the list would delete it by server-side apply after a
	// rollback.
	cniDirsManager = v1alpha1.AetherFieldManager + "-folders"
)

// recordCNIDirs stores the CNI directories in the ApplySet parent. It runs before the DaemonSet is
// applied, so that uninstall can clean all of them.
func (inv *inventory) recordCNIDirs(ctx context.Context, live client.Client, desired []*unstructured.Unstructured) error {
	used := inv.usedCNIDirs(desired)
	if len(used) == len(inv.recordedCNIDirs()) {
		return nil
	}
	return inv.updateParent(ctx, live, parentData(cniDirsKey, codec.Encode(used)), cniDirsManager)
}

// usedCNIDirs returns the recorded CNI directories plus those of the current and the desired DaemonSet.
// The current directories may be unrecorded if an earlier release or the kustomize base installed the agents.
func (inv *inventory) usedCNIDirs(desired []*unstructured.Unstructured) []agent.Folders {
	used := inv.recordedCNIDirs()
	for _, ds := range []*appsv1.DaemonSet{inv.agents(), inv.unadoptedAgents, findAgents(desired)} {
		if ds == nil {
			continue
		}
		if dirs := aether.CNIDirs(ds); dirs.Conf != "" && dirs.Bin != "" && !slices.Contains(used, dirs) {
			used = append(used, dirs)
		}
	}
	return used
}

// recordedCNIDirs returns the CNI directories stored in the ApplySet parent. A malformed value counts
// as empty and is overwritten by the next apply.
func (inv *inventory) recordedCNIDirs() []agent.Folders {
	var recorded []agent.Folders
	if inv.parent != nil {
		_ = json.Unmarshal([]byte(inv.parent.Data[cniDirsKey]), &recorded)
	}
	return recorded
}

// cniDirsToClean returns the previously used CNI directories from which the next agents should remove
// Aether's files.
//
// If the new directories are wrong, Pods would start without Aether once the old ones are clean. The old
// directories are therefore cleaned by a second update, once all agents use the new directories. An
// uninstall cleans all directories at once.
func (inv *inventory) cniDirsToClean(rendered []*unstructured.Unstructured, uninstalling bool) []agent.Folders {
	next := aether.CNIDirs(findAgents(rendered))
	previous := slices.DeleteFunc(inv.usedCNIDirs(rendered), func(dirs agent.Folders) bool { return dirs == next })
	if ds := inv.agents(); !uninstalling && ds != nil && (aether.CNIDirs(ds) != next || daemonSetProblem(ds) != "") {
		alreadyCleaning := aether.CleanupDirs(ds)
		previous = slices.DeleteFunc(previous, func(dirs agent.Folders) bool { return !slices.Contains(alreadyCleaning, dirs) })
	}
	return previous
}
