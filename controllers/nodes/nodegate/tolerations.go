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

package nodegate

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// withAether prepends Aether to the gates if it is installed. Aether cannot yield, so it counts as the oldest gate.
func withAether(gates []*runningGate, all []*appsv1.DaemonSet) []*runningGate {
	for _, ds := range all {
		if client.ObjectKeyFromObject(ds) == gate.AetherDaemonSet {
			aether := &runningGate{object: &v1alpha1.NodeGate{}, policy: gate.Policy{Key: gate.Aether, IsAetherGuard: true}, daemonSets: []requiredDaemonSet{{DaemonSet: ds}}}
			return append([]*runningGate{aether}, gates...)
		}
	}
	return gates
}

// markNotTolerated sets notTolerated for each gate whose taint would block a Pod that is needed to remove it.
// If gates block each other's DaemonSets, the newest of them yields. managerPod is nil unless the manager runs
// in the same cluster.
func markNotTolerated(gates []*runningGate, managerPod *corev1.Pod) {
	var tainting []*runningGate
	for _, g := range gates {
		g.notTolerated = ""
		if blocked := blockedWorkload(g, tainting, managerPod); blocked != "" && !g.policy.IsAetherGuard {
			g.notTolerated = fmt.Sprintf("%s does not tolerate the taint, so the NodeGate taints no Node. "+
				"Add the toleration {key: %s, operator: Exists} to its Pod template", blocked, g.policy.Key)
		} else if !g.object.Spec.DryRun {
			tainting = append(tainting, g)
		}
	}
}

// blockedWorkload names a workload that must run for the gate's taint to be removed but does not tolerate it.
// It returns "" if there is none.
func blockedWorkload(g *runningGate, older []*runningGate, managerPod *corev1.Pod) string {
	if managerPod != nil && !g.policy.Key.ToleratedBy(&managerPod.Spec) {
		return fmt.Sprintf("The manager's Deployment in namespace %s runs in this Cluster and", managerPod.Namespace)
	}
	if ds := g.daemonSetBlockedBy(g); ds != "" {
		return ds
	}

	// Follow the gates whose taints must be removed before this gate's DaemonSets can start.
	for needed, i := []*runningGate{g}, 0; i < len(needed); i++ {
		for _, other := range older {
			if slices.Contains(needed, other) || needed[i].daemonSetBlockedBy(other) == "" {
				continue
			}
			if ds := other.daemonSetBlockedBy(g); ds != "" {
				return fmt.Sprintf("This NodeGate and %s would block each other. %s", other.displayName(), ds)
			}
			needed = append(needed, other)
		}
	}
	return ""
}

func (g *runningGate) displayName() string {
	if g.policy.IsAetherGuard {
		return "Aether, whose tolerations are restricted by an AetherAddon's spec.agent.tolerations or by the mesh's chart,"
	}
	return "NodeGate " + g.object.Name
}

// daemonSetBlockedBy names one of the gate's DaemonSets that does not tolerate the other gate's taint, or returns "".
func (g *runningGate) daemonSetBlockedBy(other *runningGate) string {
	for _, ds := range g.daemonSets {
		if !other.policy.Key.ToleratedBy(&ds.Spec.Template.Spec) {
			return fmt.Sprintf("DaemonSet %s/%s", ds.Namespace, ds.Name)
		}
	}
	return ""
}
