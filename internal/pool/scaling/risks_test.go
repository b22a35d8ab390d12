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

package scaling

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

func TestRiskConditionWarnsUntilTheRemedyIsApplied(t *testing.T) {
	for reason, row := range map[string]struct {
		cause   func(*fixture)
		message string
		remedy  func(*fixture)
	}{
		pool.ClientSideApplyReason: {
			func(f *fixture) { f.md.Annotations[corev1.LastAppliedConfigAnnotation] = `{"spec":{"replicas":0}}` },
			"remove spec.replicas from the manifest",
			func(f *fixture) { f.md.Annotations[corev1.LastAppliedConfigAnnotation] = `{"spec":{}}` },
		},
		pool.PoolVersionSkewReason: {
			func(f *fixture) {
				f.cluster.Spec.Topology.Version, f.md.Spec.Template.Spec.Version = "v1.36.4", "v1.36.3"
			},
			"skip-preflight-checks: ControlPlaneVersionSkew",
			func(f *fixture) {
				f.md.Annotations[clusterv1.MachineSetSkipPreflightChecksAnnotation] = "KubeadmVersionSkew, ControlPlaneVersionSkew"
			},
		},
		pool.AutoscalerConflictReason: {
			func(f *fixture) { f.withBounds("0", "4") },
			"a ScheduledPool that sets min and max",
			func(f *fixture) { f.sources = []pool.Source{closed(ptr.To(bounds(1, 4)), pool.Exactly(0))} },
		},
		pool.NoDrainTimeoutReason: {
			func(f *fixture) { f.md.Spec.Template.Spec.Deletion.NodeDrainTimeoutSeconds = nil },
			"set spec.topology.workers.machineDeployments[workers].deletion.nodeDrainTimeoutSeconds in Cluster office",
			func(f *fixture) { f.md.Spec.Template.Spec.Deletion.NodeDrainTimeoutSeconds = ptr.To[int32](60) },
		},
		pool.ScaleFromZeroReason: {
			func(f *fixture) {
				f.cluster.Spec.Topology.Variables, f.sources = nil, []pool.Source{closed(ptr.To(bounds(0, 4)), pool.Exactly(0))}
			},
			"must not run on this pool",
			func(f *fixture) {
				f.md.Annotations[capacityPrefix+"cpu"], f.md.Annotations[capacityPrefix+"memory"] = "4", "8Gi"
			},
		},
	} {
		t.Run(reason, func(t *testing.T) {
			g, f := NewWithT(t), newFixture(1)
			f.inTopology(alwaysFive)
			f.md.Spec.Template.Spec.Deletion.NodeDrainTimeoutSeconds = ptr.To[int32](600)
			row.cause(f)
			g.Expect(f.observe().riskCondition()).To(And(HaveField("Reason", reason), HaveField("Message", ContainSubstring(row.message))))
			row.remedy(f)
			g.Expect(f.observe().riskCondition()).To(BeNil())
		})
	}
}
