//go:build integration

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

package scheduledpool_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	hostcontrolplanev1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/controlplane/v1beta2"
)

var _ = It("A sleeping pool without a ClusterClass is at risk after its control plane is upgraded, until the pool is upgraded too", func() {
	plain, err := env.Register(ctx, "without-class", workload.Config())
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() error { return env.Client.Delete(ctx, plain) })
	md := addDeployment("behind", 0, func(md *clusterv1.MachineDeployment) {
		md.Spec.ClusterName = plain.Name
		md.Spec.Template.Spec.ClusterName = plain.Name
		md.Spec.Template.Spec.Version = "v1.33.0"
	})
	opening, closing := window()
	sp := addSchedule(md.Name, opening, closing, func(sp *v1alpha1.ScheduledPool) { sp.Spec.ClusterName = plain.Name })
	risk := func(g Gomega) string {
		return conditions.GetReason(expectations.Get(ctx, env.Client, sp)(g), pool.ScheduleAtRiskCondition)
	}
	becomes(md, outOfWindow)
	Expect(risk(Default)).To(BeEmpty())

	controlPlane := &hostcontrolplanev1.HostControlPlane{ObjectMeta: metav1.ObjectMeta{Namespace: plain.Namespace, Name: plain.Name}}
	expectations.Edit(ctx, env.Client, controlPlane, func(cp *hostcontrolplanev1.HostControlPlane) { cp.Spec.Version = "v1.37.0" })
	Eventually(risk).Should(Equal(pool.PoolVersionSkewReason))

	expectations.Edit(ctx, env.Client, md, func(md *clusterv1.MachineDeployment) { md.Spec.Template.Spec.Version = "v1.37.0" })
	Eventually(risk).Should(BeEmpty())
})
