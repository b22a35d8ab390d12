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

package live

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestNodesWarnsOnceAboutAKindThatTheUserMayNotList(t *testing.T) {
	for _, kind := range []string{"ScheduledPool", "MachineDeployment", "MachinePool"} {
		t.Run(kind, func(t *testing.T) {
			g, warnings := NewWithT(t), &strings.Builder{}
			_, objects := scheduledFleet()
			c, _ := countingClient(g, append(objects, &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Namespace: "team-0", Name: "office"}}), kind+"List")
			r := NewReader(c, "").WithWarnings(warnings)
			for range 2 {
				g.Expect(r.Nodes(t.Context(), "team-0")).To(HaveLen(3))
			}
			g.Expect(warnings.String()).To(MatchRegexp(`^Warning: you may not list %ss, .*\n$`, kind))
		})
	}
}

func TestNodesIncludesAWorkerPoolThatHasOnlyThePendingTaint(t *testing.T) {
	g := NewWithT(t)
	newMachine := func(name, taintKey string) *clusterv1.Machine {
		m := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: name}}
		m.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: name + "s"}
		m.Spec = clusterv1.MachineSpec{ClusterName: "dev", Taints: []clusterv1.MachineTaint{{Key: taintKey}}}
		m.Status.NodeRef.Name = name
		return m
	}
	etcd := newMachine("etcd", v1alpha1.PendingTaint)
	etcd.Labels["rke.cattle.io/etcd-role"] = "true"
	c, _ := countingClient(g, []client.Object{newMachine("worker", v1alpha1.PendingTaint), newMachine("other", "gpu"), etcd})

	g.Expect(NewReader(c, "").Nodes(t.Context(), "team")).To(ConsistOf(And(HaveField("Machine.Name", "worker"), HaveField("Pool.Name", "workers"))))
}
