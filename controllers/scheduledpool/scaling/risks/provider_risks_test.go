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

package risks

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/yaml"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

func TestProviderRisks(t *testing.T) {
	const aws, hook = "AWSMachinePool", `{lifecycleHooks: [{lifecycleTransition: "autoscaling:EC2_INSTANCE_TERMINATING"}]}`
	none, drain, idle := shutdown.Policy{}, shutdown.Policy{DrainTimeout: new(time.Minute)}, shutdown.Policy{WhenIdle: true}
	for name, row := range map[string]struct {
		kind, spec string
		policy     shutdown.Policy
		want       string
	}{
		"within the limits":           {aws, `{minSize: 0, maxSize: 4}`, none, "^$"},
		"below the minimum":           {aws, `{minSize: 1, maxSize: 4}`, none, "^spec.minSize .* is 1, .* size of 0"},
		"above the maximum":           {aws, `{minSize: 0, maxSize: 3}`, none, "^spec.maxSize .* is 3"},
		"a managed node group":        {"AWSManagedMachinePool", `{scaling: {minSize: 1}}`, none, "^spec.scaling.minSize"},
		"an AKS system pool":          {"AzureManagedMachinePool", `{mode: System}`, none, "^spec.mode"},
		"an AKS user pool":            {"AzureManagedMachinePool", `{mode: User}`, drain, "^$"},
		"a drain timeout":             {aws, `null`, drain, "without a drain"},
		"a drain timeout with a hook": {aws, hook, drain, "^$"},
		"an idle wait with a hook":    {aws, hook, idle, "without a drain"},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), NewFixture(1, Closed(new(Bounds(1, 4)), sizing.Exactly(0)))
			f.MD.Spec.Template.Spec.InfrastructureRef.Kind, f.Sources[0].Policy = row.kind, row.policy
			var infrastructure map[string]any
			g.Expect(yaml.Unmarshal([]byte("spec: "+row.spec), &infrastructure)).To(Succeed())
			g.Expect(providerLimitRisk(f.Observe(), infrastructure) + providerDrainRisk(f.Observe(), infrastructure)).To(MatchRegexp(row.want))
		})
	}
}

func asMachinePool(f *Fixture) *decide.Observed {
	o := f.Observe()
	o.Pool = pool.Of(&clusterv1.MachinePool{ObjectMeta: f.MD.ObjectMeta})
	return o
}

func controlPlaneConditions(machinesReason string, initialized metav1.ConditionStatus) []metav1.Condition {
	return []metav1.Condition{
		{Type: clusterv1.ClusterControlPlaneMachinesReadyCondition, Status: metav1.ConditionTrue, Reason: machinesReason},
		{Type: clusterv1.ClusterControlPlaneInitializedCondition, Status: initialized},
	}
}

func TestOnlyAMachinePoolIsAtRiskIfClusterAPISkipsTheDrain(t *testing.T) {
	const none, some, noWarning = clusterv1.NoReplicasReason, clusterv1.ReadyReason, "^$"
	hosted := clusterv1.ContractVersionedObjectReference{APIGroup: "controlplane.cluster.x-k8s.io", Kind: "HostControlPlane", Name: "office"}
	missing := hosted
	missing.Name = "other"
	for name, row := range map[string]struct {
		ref         clusterv1.ContractVersionedObjectReference
		machines    string
		initialized metav1.ConditionStatus
		external    bool
		want        string
	}{
		"no control plane":                   {machines: none, initialized: "False", want: "has no control plane.* without a drain"},
		"stand-alone control plane Machines": {machines: some, initialized: "True", want: noWarning},
		"a control plane without Machines":   {ref: hosted, machines: none, initialized: "True", want: "^HostControlPlane office has no Machines"},
		"a control plane with Machines":      {ref: hosted, machines: some, initialized: "True", want: noWarning},
		"an external control plane":          {ref: hosted, machines: none, initialized: "True", external: true, want: noWarning},
		"a control plane that is starting":   {ref: hosted, machines: none, initialized: "False", want: noWarning},
		"an unreadable control plane":        {ref: missing, machines: none, initialized: "True", want: noWarning},
	} {
		t.Run(name, func(t *testing.T) {
			f := NewFixture(1, Closed(nil, sizing.Exactly(0)))
			f.Cluster.Spec.ControlPlaneRef = row.ref
			f.Cluster.Status.Conditions = controlPlaneConditions(row.machines, row.initialized)
			controlPlane := objectOf(hosted)
			controlPlane.Object["status"] = map[string]any{"externalManagedControlPlane": row.external}
			g, l := NewWithT(t), lookupsOf(controlPlane)
			g.Expect(clusterDrainRisk(t.Context(), asMachinePool(f), l)).To(MatchRegexp(row.want))
			g.Expect(clusterDrainRisk(t.Context(), f.Observe(), l)).To(BeEmpty())
		})
	}
}

func TestClusterDrainRiskIgnoresAReadOfTheControlPlaneFromBeforeItsStart(t *testing.T) {
	g := NewWithT(t)
	hosted := clusterv1.ContractVersionedObjectReference{APIGroup: "controlplane.cluster.x-k8s.io", Kind: "HostControlPlane", Name: "office"}
	f := NewFixture(1, Closed(nil, sizing.Exactly(0)))
	f.Cluster.Spec.ControlPlaneRef = hosted
	controlPlane := objectOf(hosted)
	l := lookupsOf(controlPlane)
	g.Expect(l.object(t.Context(), f.Cluster.Namespace, hosted)).NotTo(BeNil(), "the check of the version reads it")

	controlPlane.Object["status"] = map[string]any{"externalManagedControlPlane": true}
	l.ClusterAPI.APIReader = lookupsOf(controlPlane).ClusterAPI.APIReader
	f.Cluster.Status.Conditions = controlPlaneConditions(clusterv1.NoReplicasReason, metav1.ConditionTrue)
	g.Expect(clusterDrainRisk(t.Context(), asMachinePool(f), l)).To(BeEmpty())
}
