//go:build extended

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

package operations_test

import (
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// chartedPool is a sleeping pool with takeOver, whose Helm chart sets one replica.
type chartedPool struct {
	md       *clusterv1.MachineDeployment
	schedule *v1alpha1.ScheduledPool
}

func addChartedPool() chartedPool {
	GinkgoHelper()
	Expect(env.InstallTakeOverPolicy(ctx)).To(Succeed())
	p := chartedPool{md: create(env.Client, environment.MachineDeployment(clusterName, "charted", templates, 0))}
	Eventually(func() (bool, error) { return ownership.PolicyApplies(ctx, env.Client, pool.Of(p.md)) }).Should(BeTrue())
	p.schedule = create(env.Client, environment.ScheduledPool(clusterName, p.md.Name, func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Schedule = environment.NeverOpen()
		sp.Spec.Inside = nil
		sp.Spec.TakeOver = true
	}))
	Eventually(expectations.Get(ctx, env.Client, p.md)).Should(HaveField("Annotations", HaveKeyWithValue(sizing.TakeOverAnnotation, sizing.HoldsSize)))
	p.apply()
	p.expectAsleep()
	return p
}

func (p chartedPool) apply() {
	GinkgoHelper()
	manifest := fmt.Appendf(nil, "{apiVersion: %s, kind: MachineDeployment, metadata: {name: %s}, spec: {replicas: 1}}", clusterv1.GroupVersion, p.md.Name)
	Expect(env.Client.Patch(ctx, p.md, client.RawPatch(types.ApplyPatchType, manifest), client.FieldOwner("helm"), client.ForceOwnership)).To(Succeed())
}

// expectAsleep expects the pool to have its saved size, and to stay at zero if the chart is applied.
func (p chartedPool) expectAsleep() {
	GinkgoHelper()
	waitUntilSettled(p.md)
	Expect(p.md.Annotations).To(HaveKeyWithValue(sizing.SavedReplicasAnnotation, "1"))
	p.apply()
	Expect(p.md.Spec.Replicas).To(HaveValue(BeZero()))
}
