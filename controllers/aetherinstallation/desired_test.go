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
	"encoding/json"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
)

var renderer = aether.NewRenderer(manifests.Files, manifests.ReleaseFor, manifests.Source, manifests.Version, nil)

var (
	usual = agent.Folders{Conf: "/etc/cni/net.d", Bin: "/opt/cni/bin"}
	k3s   = agent.Folders{Conf: "/var/lib/rancher/k3s/agent/etc/cni/net.d", Bin: "/var/lib/rancher/k3s/data/cni"}
	snap  = agent.Folders{Conf: "/var/snap/net.d", Bin: "/var/snap/bin"}
)

// renderWithDirs renders the manifests for the given CNI directories.
func renderWithDirs(g Gomega, f agent.Folders) []*unstructured.Unstructured {
	objects, err := renderer.Install(v1alpha1.AetherSpec{Agent: v1alpha1.AetherAgent{CNIConfDir: f.Conf, CNIBinDir: f.Bin}})
	g.Expect(err).NotTo(HaveOccurred())
	return objects
}

// running returns the live objects of an installation: an agent DaemonSet that uses the directories f and cleans up the
// directories cleans.
func running(g Gomega, rolledOut bool, f agent.Folders, cleans ...agent.Folders) map[string]client.Object {
	for _, o := range renderWithDirs(g, f) {
		if memberID(o) == agentsID {
			ds := aether.WithCleanupDirs(o, cleans).DeepCopy()
			ds.SetGeneration(2)
			observed := int64(1)
			if rolledOut {
				observed = 2
			}
			g.Expect(unstructured.SetNestedField(ds.Object, observed, "status", "observedGeneration")).To(Succeed())
			return map[string]client.Object{agentsID: ds}
		}
	}
	return nil
}

func TestDesiredObjectsCleanPreviousCNIDirsOnceUnused(t *testing.T) {
	g := NewWithT(t)
	for name, row := range map[string]struct {
		present  map[string]client.Object
		recorded []agent.Folders
		want     agent.Folders
		removing bool
		cleans   []agent.Folders
	}{
		"a first installation":                       {nil, nil, usual, false, nil},
		"nothing has changed":                        {running(g, true, usual), []agent.Folders{usual}, usual, false, nil},
		"the directories change":                     {running(g, true, usual), []agent.Folders{usual}, k3s, false, nil},
		"agents use both old and new directories":    {running(g, false, k3s), []agent.Folders{usual, k3s}, k3s, false, nil},
		"all agents use the new directories":         {running(g, true, k3s), []agent.Folders{usual, k3s}, k3s, false, []agent.Folders{usual}},
		"the cleanup is rolling out":                 {running(g, false, k3s, usual), []agent.Folders{usual, k3s}, k3s, false, []agent.Folders{usual}},
		"the directories change again":               {running(g, true, k3s, usual), []agent.Folders{usual, k3s}, snap, false, []agent.Folders{usual}},
		"the change is reverted":                     {running(g, true, k3s, usual), []agent.Folders{usual, k3s}, usual, false, nil},
		"uninstall during a rollout":                 {running(g, false, k3s), []agent.Folders{usual, k3s}, k3s, true, []agent.Folders{usual}},
		"uninstall together with a directory change": {running(g, true, usual), []agent.Folders{usual}, k3s, true, []agent.Folders{usual}},
		"installed by an earlier release":            {running(g, true, usual), nil, k3s, true, []agent.Folders{usual}},
		"the DaemonSet was deleted":                  {nil, []agent.Folders{usual, k3s}, k3s, false, []agent.Folders{usual}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			list, err := json.Marshal(row.recorded)
			g.Expect(err).NotTo(HaveOccurred())
			inv := &inventory{parent: &corev1.ConfigMap{Data: map[string]string{cniDirsKey: string(list)}}, members: row.present}
			s := &scope{deleting: row.removing, state: newClusterState(), snapshot: &nodeSnapshot{}}
			want := renderWithDirs(g, row.want)
			desired, err := s.desiredObjects(inv, want)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(aether.CleanupDirs(findAgents(desired))).To(Equal(row.cleans))
			g.Expect(inv.usedCNIDirs(want)).To(ContainElement(row.want))
			g.Expect(aether.CleanupDirs(findAgents(want))).To(BeEmpty(), "the rendered objects must not be modified")
		})
	}
}
