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

package nodes

import (
	"os"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

func readStored(g Gomega, version string, objects map[string]any) {
	for file, o := range objects {
		data, err := os.ReadFile("../../hack/compatibility/released/stored/" + version + "/" + file + ".yaml")
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(yaml.UnmarshalStrict(data, o)).To(Succeed())
	}
}

func TestNoticeOfAReleaseOutlastsAMissingSchedule(t *testing.T) {
	g := NewWithT(t)
	objects := inputs.Objects{ScheduledMachine: &v1alpha1.ScheduledMachine{}, Machine: &clusterv1.Machine{}, Cluster: &clusterv1.Cluster{}}
	readStored(g, "v0.1.4", map[string]any{"scheduledmachine": objects.ScheduledMachine, "machine": objects.Machine, "cluster": objects.Cluster})
	objects.ScheduledMachine.Spec.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: "missing"}}
	announced := time.Date(2026, time.December, 30, 5, 0, 0, 0, time.UTC)
	r := &Reconciler{Clock: clocktesting.NewFakePassiveClock(announced.Add(-time.Hour))}

	n := r.noticeOf(objects)
	g.Expect(n.drain).To(BeTemporally("==", announced))
	g.Expect(n.keys).To(ConsistOf(HaveSuffix("closes-within-3h")))
}

// The Cluster's variable has the taint general, and the pool overrides it with batch. Both are NoExecute taints.
func TestFollowerOfAReleaseKeepsItsTaints(t *testing.T) {
	for version, key := range map[string]string{"v0.1.9": "general", "v0.1.10": "batch"} {
		t.Run(version, func(t *testing.T) {
			g := NewWithT(t)
			objects := inputs.Objects{ScheduledMachine: &v1alpha1.ScheduledMachine{}, Machine: &clusterv1.Machine{}, Cluster: &clusterv1.Cluster{}}
			followed := &clusterv1.MachineDeployment{}
			readStored(g, version, map[string]any{
				"running-scheduledmachine": objects.ScheduledMachine, "running-machine": objects.Machine, "cluster": objects.Cluster, "followed-pool": followed,
			})
			r := newSite(t, objects.ScheduledMachine, followed).reconciler

			in := r.newInput(t.Context(), objects, decide.AllTaints)
			g.Expect(in.Taints).To(ConsistOf(HaveField("Key", key)))
			g.Expect(in.Taints).To(Equal(objects.ScheduledMachine.Status.AppliedNodeTaints), "an upgrade would evict the Node's Pods")
		})
	}
}
