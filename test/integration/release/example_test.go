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

package release_test

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// `make test-compat` also runs this test against the oldest supported API server, which cannot run the policy.
func TestExamplePutsAPoolToSleepWithoutThePolicyForTakeOver(t *testing.T) {
	g, ctx := NewWithT(t), context.WithoutCancel(t.Context()) // The cleanup functions stop the servers.
	g.SetDefaultEventuallyTimeout(timeouts.Suite)
	g.SetDefaultEventuallyPollingInterval(200 * time.Millisecond)
	example, err := doctest.Read("examples/scheduledpool-dev-clusters.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	sp := &v1alpha1.ScheduledPool{}
	g.Expect(yaml.UnmarshalStrict([]byte(example.Manifests["scheduledpool-dev-clusters.yaml"]), sp)).To(Succeed())
	sp.Namespace = environment.Namespace

	env, err := environment.Start(ctx, environment.Options{CoreLean: true, Out: t.Output()})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(env.Stop()).To(Succeed()) })
	workload, err := env.AddWorkload(ctx, "dev-1", controlplane.Options{})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(environment.Edit(ctx, env.Client, workload.Cluster, func(c *clusterv1.Cluster) {
		metav1.SetMetaDataLabel(&c.ObjectMeta, "env", "dev")
	})).To(Succeed())
	g.Expect(env.AddMachineTemplates(ctx, "workers", infrav1.HostMachineSpec{})).To(Succeed())
	md := environment.MachineDeployment("dev-1", "workers", "workers", 2)
	md.Spec.Template.Annotations = map[string]string{clusterv1.ExcludeNodeDrainingAnnotation: ""} // A drain takes 20 seconds.
	g.Expect(env.Client.Create(ctx, md)).To(Succeed())

	noon := time.Date(2026, 1, 5, 11, 0, 0, 0, time.UTC) // A Monday in Berlin.
	now := environment.NewClockAt(noon)
	stop, err := env.StartManager(environment.ManagerOptions{Clock: now, PoolSettlingTime: environment.ShortSettlingTime})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(stop()).To(Succeed()) })
	expectMachines := func(count int) {
		t.Helper()
		g.Eventually(expectations.MachineUIDs(ctx, env.Client, md)).Should(HaveLen(count))
		g.Eventually(expectations.Condition(ctx, env.Client, sp, v1alpha1.ReadyCondition)).Should(Equal("True/" + v1alpha1.PoolAtSizeReason))
	}

	g.Expect(env.Client.Create(ctx, sp)).To(Succeed())
	expectMachines(2)

	t.Log("At 18:00, the pool goes to sleep.")
	now.Jump(noon.Add(6 * time.Hour))
	expectMachines(0)

	t.Log("At 08:00, it wakes with its own size.")
	now.Jump(noon.Add(20 * time.Hour))
	expectMachines(2)
}
