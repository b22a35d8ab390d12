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
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
)

var (
	usual = agent.Folders{Conf: "/etc/cni/net.d", Bin: "/opt/cni/bin"}
	k3s   = agent.Folders{Conf: "/var/lib/rancher/k3s/agent/etc/cni/net.d", Bin: "/var/lib/rancher/k3s/data/cni"}
	snap  = agent.Folders{Conf: "/var/snap/net.d", Bin: "/var/snap/bin"}
)

// wanting are the objects for agents that use folders.
func wanting(g Gomega, f agent.Folders) []*unstructured.Unstructured {
	objects, err := aether.Install(v1alpha1.AetherSpec{Agent: v1alpha1.AetherAgent{CNIConfDir: f.Conf, CNIBinDir: f.Bin}})
	g.Expect(err).NotTo(HaveOccurred())
	return objects
}

// running is a DaemonSet in a workload cluster, that uses folders and cleans others.
func running(g Gomega, rolledOut bool, f agent.Folders, cleans ...agent.Folders) map[string]client.Object {
	for _, o := range wanting(g, f) {
		if isAgents(o) {
			ds := aether.Clean(o, cleans).DeepCopy()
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

func TestFormerFoldersAreCleanedOnceNoAgentUsesThem(t *testing.T) {
	g := NewWithT(t)
	for name, row := range map[string]struct {
		present  map[string]client.Object
		recorded []agent.Folders
		want     agent.Folders
		removing bool
		cleans   []agent.Folders
	}{
		"a first installation":                      {nil, nil, usual, false, nil},
		"nothing has changed":                       {running(g, true, usual), []agent.Folders{usual}, usual, false, nil},
		"others are chosen":                         {running(g, true, usual), []agent.Folders{usual}, k3s, false, nil},
		"agents with both are there":                {running(g, false, k3s), []agent.Folders{usual, k3s}, k3s, false, nil},
		"all agents use the others":                 {running(g, true, k3s), []agent.Folders{usual, k3s}, k3s, false, []agent.Folders{usual}},
		"these are being told to clean":             {running(g, false, k3s, usual), []agent.Folders{usual, k3s}, k3s, false, []agent.Folders{usual}},
		"a third choice":                            {running(g, true, k3s, usual), []agent.Folders{usual, k3s}, snap, false, []agent.Folders{usual}},
		"back to the first":                         {running(g, true, k3s, usual), []agent.Folders{usual, k3s}, usual, false, nil},
		"removal, however far that has come":        {running(g, false, k3s), []agent.Folders{usual, k3s}, k3s, true, []agent.Folders{usual}},
		"removal, with another choice at once":      {running(g, true, usual), []agent.Folders{usual}, k3s, true, []agent.Folders{usual}},
		"an earlier release has installed it":       {running(g, true, usual), nil, k3s, true, []agent.Folders{usual}},
		"somebody has deleted the agents meanwhile": {nil, []agent.Folders{usual, k3s}, k3s, false, []agent.Folders{usual}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			list, err := json.Marshal(row.recorded)
			g.Expect(err).NotTo(HaveOccurred())
			inv := &inventory{parent: &corev1.ConfigMap{Data: map[string]string{cniDirsKey: string(list)}}, members: row.present}
			s := &scope{removing: row.removing}
			want := wanting(g, row.want)
			g.Expect(aether.Cleans(findAgents(s.cleaning(inv, want)))).To(Equal(row.cleans))
			g.Expect(inv.used(want)).To(ContainElement(row.want))
			g.Expect(aether.Cleans(findAgents(want))).To(BeEmpty(), "they are shared")
		})
	}
}

// TestApplyGoesOnFromWhereItEnded: a control plane on a slow disk takes seconds for each write, and what is
// refused is tried again for as long as it is.
func TestApplyGoesOnFromWhereItEnded(t *testing.T) {
	want := wanting(NewWithT(t), usual)
	for name, row := range map[string]struct {
		takes   time.Duration
		refuses bool
		// last is what the second reconcile does.
		last types.GomegaMatcher
	}{
		"it takes too long": {takes: 3 * time.Second, last: BeNumerically("<", 15)},
		"one is refused":    {refuses: true, last: Equal(1)},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g, writes := NewWithT(t), 0
				live := fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
					Apply: func(ctx context.Context, c client.WithWatch, o runtime.ApplyConfiguration, options ...client.ApplyOption) error {
						writes++
						time.Sleep(row.takes)
						text, err := json.Marshal(o)
						g.Expect(err).NotTo(HaveOccurred())
						if row.refuses && strings.Contains(string(text), `"kind":"Deployment"`) {
							return errors.New("refused")
						}
						if ctx.Err() != nil {
							return ctx.Err()
						}
						return c.Apply(ctx, o, options...)
					},
				}).Build()
				reconcile := func() error {
					writes = 0
					ctx, cancel := context.WithTimeout(t.Context(), 45*time.Second)
					defer cancel()
					inv, err := readInventory(ctx, live, true)
					g.Expect(err).NotTo(HaveOccurred())
					return (&Reconciler{}).apply(ctx, &scope{before: &v1alpha1.AetherInstallation{}, driftBackoff: &driftBackoff{}}, live, inv, want)
				}
				g.Expect(reconcile()).NotTo(Succeed())
				again := reconcile()
				g.Expect(again != nil).To(Equal(row.refuses))
				g.Expect(writes).To(row.last)
			})
		})
	}
}
