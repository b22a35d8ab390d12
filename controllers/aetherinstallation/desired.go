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
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cluster-api/util/annotations"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
)

// desiredObjects returns the objects that the workload cluster should contain now. It is the only place
// that adapts the rendered manifests to the state of the cluster. It sends no requests, and it does not
// modify the rendered objects, which are shared between Clusters.
func (s *scope) desiredObjects(inv *inventory, rendered []*unstructured.Unstructured) (desired []*unstructured.Unstructured, err error) {
	if findAgents(rendered) == nil {
		return rendered, nil // A patch broke the DaemonSet. The API server will reject it with a precise error.
	}

	desired = slices.Clone(rendered)
	agents := indexOf(desired, agentsID)
	guard := indexOf(desired, guardID)
	// If the CNI directories have changed, the installer also removes Aether's files from the previous ones. Except in
	// an uninstall, that waits until all agents use the new directories, which shows that these are right.
	desired[agents] = aether.WithCleanupDirs(desired[agents], inv.cniDirsToClean(rendered, s.deleting))

	if s.deleting {
		// The DaemonSet now runs the uninstaller, which must reach every Node that has the CNI plugin.
		desired[agents], err = withUninstallPlacement(desired[agents], s.snapshot)
		if err != nil {
			return nil, err
		}
		if s.currentRelease { // Only a Cluster that is on the current release has tried the desired image.
			desired[agents] = withWorkingImage(desired[agents], s.snapshot)
		}
		desired[agents], err = withHandover(desired[agents])
		return desired, err
	}

	if guard < 0 || asTyped[appsv1.Deployment](desired[guard]) == nil {
		return desired, nil // A user's patch removed or broke the guard Deployment. The status will report it.
	}

	// A new version of the agents is tested with a canary Pod. The guard's annotation names the last verified version.
	// The canary is created once enough new agents are Ready. It passes, and is left out again, as soon as it is Ready.
	agentsHash := sourceHash(desired[agents])
	verifiedHash := inv.lastVerifiedHash(agentsHash)
	needsCanary := verifiedHash != agentsHash && inv.canRunCanary(agentsHash)
	includeCanary := needsCanary && s.state.nodes.canaryHash == agentsHash // Its Nodes must be chosen for this version.
	if includeCanary {
		canary, err := newCanary(desired[guard], findAgents(rendered).Spec.Template.Spec.ServiceAccountName, agentsHash, s.state.nodes.canaryNodes)
		if err != nil {
			return nil, err
		}
		desired = append(desired, canary)
	}

	// A new value also restarts the guard's Pods, whose readiness then shows that new Pods have a working network.
	desired[guard], err = withAgentsAnnotation(desired[guard], verifiedHash)
	return desired, err
}

// indexOf returns the index of the object with the given ID, or -1.
func indexOf(objects []*unstructured.Unstructured, id string) int {
	return slices.IndexFunc(objects, func(o *unstructured.Unstructured) bool { return memberID(o) == id })
}

// findAgents returns the agent DaemonSet from the rendered objects, which always include it.
// It returns nil if a patch has made the DaemonSet undecodable.
func findAgents(objects []*unstructured.Unstructured) *appsv1.DaemonSet {
	return asTyped[appsv1.DaemonSet](objects[indexOf(objects, agentsID)])
}

// extendSourceHash appends a suffix to the annotation that holds the hash of an object's manifest, so that
// the object is applied again whenever the suffix changes.
func extendSourceHash(o *unstructured.Unstructured, suffix string) {
	annotations.AddAnnotations(o, map[string]string{v1alpha1.SourceHashAnnotation: sourceHash(o) + "-" + suffix})
}

// hashNames returns a short digest of a list of object names.
func hashNames(names []string) string {
	hash := sha256.Sum256([]byte(strings.Join(names, ",")))
	return hex.EncodeToString(hash[:4])
}

// podSpecPath returns the path of a Pod spec field within a DaemonSet or Deployment.
func podSpecPath(field string) []string { return []string{"spec", "template", "spec", field} }

// templateContainers returns the containers and init containers of a workload for editing in place.
// Callers use it to build the canary's containers and to replace the image for an uninstall.
func templateContainers(workload *unstructured.Unstructured) []map[string]any {
	var containers []map[string]any
	for _, field := range []string{"initContainers", "containers"} {
		value, _, _ := unstructured.NestedFieldNoCopy(workload.Object, podSpecPath(field)...)
		items, _ := value.([]any)
		for _, item := range items {
			if container, ok := item.(map[string]any); ok {
				containers = append(containers, container)
			}
		}
	}
	return containers
}
