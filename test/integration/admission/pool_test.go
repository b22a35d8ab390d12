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

package admission

import (
	"context"
	"fmt"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

const validPool = `
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  name: office
  namespace: default
spec:
  clusterName: production
  machineDeployment: office
  schedule:
    daysOfWeek: [mon-fri]
    hoursOfDay: ["9-17"]
  outside: {replicas: 1}
`

const (
	forMachinePool = "{machineDeployment: null, machinePool: office}"
	forAllPools    = "{machineDeployment: null, selector: {}}"
)

// poolRules returns the rules of a ScheduledPool, including those that it shares with a ScheduledMachine.
func poolRules() []rule {
	oneTarget := []string{"spec.machineDeployment", "set exactly one of machineDeployment, machinePool and selector"}
	needsCluster := []string{"spec.clusterName", "it can be omitted only with a selector that is not empty"}
	needsTimeout := []string{"spec.nodeDrainTimeout", "set a duration such as 10m, or 0s to wait forever"}
	needsGrace := []string{"spec.gracefulShutdownTimeout", "shutdownWhenIdle needs a grace period"}
	all := []rule{{
		name:    "it has exactly one target",
		accepts: []string{"{}", forMachinePool, forAllPools, "{clusterName: null, machineDeployment: null, selector: {matchLabels: {env: dev}}}"},
		refuses: []refusal{
			{"{machineDeployment: null}", oneTarget},
			{"{machinePool: office}", oneTarget},
			{"{selector: {}}", oneTarget},
			{"{clusterName: null}", needsCluster},
			{"{clusterName: null, machineDeployment: null, selector: {matchLabels: {}}}", needsCluster},
			{"{clusterName: -a}", []string{"spec.clusterName", clusterNameRemedy}},
			{"{machineDeployment: null, selector: {matchExpressions: [{key: env, operator: In}]}}", []string{"spec.selector.matchExpressions", "In or NotIn with values"}},
		},
	}, {
		name: "scaling to zero needs a drain timeout",
		accepts: []string{
			"{outside: null, inside: {replicas: 3}}", "{outside: {replicas: 0}, nodeDrainTimeout: 0s}", "{outside: {replicas: null, min: 0, max: 1}}",
			"{outside: {replicas: 0}, machineDeployment: null, machinePool: office}",
		},
		refuses: []refusal{
			{"{inside: null, outside: null}", []string{"spec.outside", "set outside, inside, or both"}},
			{"{outside: {replicas: 0}}", needsTimeout},
			{"{outside: {replicas: null, min: 0, max: 0}}", needsTimeout},
			{"{nodeDrainTimeout: 25h}", []string{"spec.nodeDrainTimeout", durationRemedy}},
		},
	}, {
		name:    "a size fits in 32 bits",
		accepts: []string{"{inside: {replicas: null, min: 1, max: 2147483647}}"},
		refuses: []refusal{{"{inside: {replicas: null, min: 1, max: 9999999999}}", []string{"spec.inside.max", "less than or equal to 2147483647"}}},
	}, {
		name:    "shutdownWhenIdle needs a grace period",
		accepts: []string{"{shutdownWhenIdle: true, gracefulShutdownTimeout: 1h}", "{shutdownWhenIdle: false}"},
		refuses: []refusal{
			{"{shutdownWhenIdle: true}", needsGrace},
			{"{shutdownWhenIdle: true, gracefulShutdownTimeout: 0h0m}", needsGrace},
			{"{gracefulShutdownTimeout: 1d}", []string{"spec.gracefulShutdownTimeout", durationRemedy}},
		},
	}, clusterSelectorRule(), sizeRule("inside"), sizeRule("outside")}
	for _, r := range rules {
		if name, _, _ := strings.Cut(r.accepts[0][1:], ":"); slices.Contains([]string{"schedule", "startEarly", "shutdownNotice", "nodeTaints"}, name) {
			all = append(all, r)
		}
	}
	return all
}

// forDevClusters returns a change that selects Clusters by label, with further fields.
func forDevClusters(fields string) string {
	return "{clusterName: null, machineDeployment: null, clusterSelector: {matchLabels: {env: dev}}, " + fields + "}"
}

func clusterSelectorRule() rule {
	const (
		withoutTarget = "{clusterName: null, machineDeployment: null, "
		lacksValues   = "{matchExpressions: [{key: env, operator: In}]}"
	)
	exclusive := []string{"spec.clusterSelector", "cannot be combined with clusterName, machineDeployment, machinePool or selector"}
	return rule{
		name:    "clusterSelector is not empty and excludes the other ways to select pools",
		accepts: []string{forDevClusters(""), forDevClusters("poolSelector: {matchLabels: {role: worker}}")},
		refuses: []refusal{
			{"{machineDeployment: null, clusterSelector: {matchLabels: {env: dev}}}", exclusive},
			{"{clusterName: null, clusterSelector: {matchLabels: {env: dev}}}", exclusive},
			{forDevClusters("machinePool: office"), exclusive},
			{forDevClusters("selector: {matchLabels: {role: worker}}"), exclusive},
			{withoutTarget + "clusterSelector: {}}", []string{"spec.clusterSelector", "must not be empty"}},
			{withoutTarget + "clusterSelector: " + lacksValues + "}", []string{"spec.clusterSelector.matchExpressions", "In or NotIn with values"}},
			{forDevClusters("poolSelector: " + lacksValues), []string{"spec.poolSelector.matchExpressions", "In or NotIn with values"}},
			{"{poolSelector: {}}", []string{"spec.poolSelector", "requires clusterSelector"}},
		},
	}
}

func sizeRule(name string) rule {
	size := func(fields string) string { return fmt.Sprintf("{%s: {%s}}", name, fields) }
	oneForm := []string{"spec." + name, "set either replicas, or both min and max"}
	return rule{
		name:    name + " has either replicas or bounds",
		accepts: []string{size("replicas: 3"), size("replicas: null, min: 2, max: 2")},
		refuses: []refusal{
			{size("replicas: null"), oneForm},
			{size("replicas: null, min: 1"), oneForm},
			{size("replicas: 1, min: 1, max: 2"), oneForm},
			{size("replicas: null, min: 3, max: 2"), []string{"spec." + name + ".max", "must not be less than min"}},
			{size("replicas: -1"), []string{"spec." + name + ".replicas", "greater than or equal to 0"}},
		},
	}
}

var _ = Describe("The authorization policy for ScheduledPools", func() {
	const capi = "cluster.x-k8s.io"
	writePools := may("*", "5spot.finos.org", "scheduledpools")
	mayNotPatch := func(resource string) OmegaMatcher {
		return MatchError(ContainSubstring("may not patch all " + resource + ".cluster.x-k8s.io in namespace default"))
	}

	It("requires permission to patch every pool that can match", func(ctx context.Context) {
		partial := user(ctx, "pool-partial", writePools, may("patch", capi, "machinedeployments/scale"), may("patch", capi, "machinedeployments", "office"))
		Eventually(try).WithContext(ctx).WithArguments(partial, changed(validPool, "{}")).Should(mayNotPatch("machinedeployments"))

		c := user(ctx, "pool-deployments", writePools, may("patch", capi, "machinedeployments"))
		Expect(try(ctx, c, changed(validPool, "{}"))).To(Succeed())
		Expect(try(ctx, c, changed(validPool, forMachinePool))).To(mayNotPatch("machinepools"))
		Expect(try(ctx, c, changed(validPool, forAllPools))).To(mayNotPatch("machinepools"))
		Expect(try(ctx, c, changed(validPool, forDevClusters("")))).To(mayNotPatch("machinepools"))
		Expect(try(ctx, partial, changed(validPool, forDevClusters("")))).To(mayNotPatch("machinedeployments"))
		Expect(try(ctx, c, changed(validPool, "{schedule: {exceptionsFrom: [{name: holidays, namespace: kube-public}]}}"))).
			To(MatchError(ContainSubstring("may not get at least one of these SharedSchedules: kube-public/holidays")))
	})

	It("checks every update and deletion that can resize the current pool", func(ctx context.Context) {
		stored := changed(validPool, "{}")
		stored.SetName("stored")
		expectations.Create(ctx, admin, stored)
		c := user(ctx, "pool-machinepools", writePools, may("patch", capi, "machinepools"))
		Expect(try(ctx, c, changed(validPool, forMachinePool))).To(Succeed())
		Expect(dryRunPatch(ctx, c, stored, `{"metadata":{"labels":{"a":"b"},"annotations":{"a":"b"}}}`)).To(Succeed())
		for _, patch := range []string{
			`{"spec":{"outside":{"replicas":9}}}`,
			`{"spec":{"machineDeployment":null,"machinePool":"other"}}`,
			`{"metadata":{"annotations":{"cluster.x-k8s.io/paused":""}}}`,
			`{"metadata":{"labels":{"cluster.x-k8s.io/watch-filter":"other"}}}`,
			`{"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"owner","uid":"1"}]}}`,
		} {
			Expect(dryRunPatch(ctx, c, stored, patch)).To(mayNotPatch("machinedeployments"), patch)
		}
		Expect(c.Delete(ctx, stored, client.DryRunAll)).To(mayNotPatch("machinedeployments"))
		Expect(c.DeleteAllOf(ctx, &v1alpha1.ScheduledPool{}, client.InNamespace("default"), client.DryRunAll)).To(mayNotPatch("machinedeployments"))

		By("allowing a deletion with the permissions of the namespace controller")
		Expect(user(ctx, "pool-cleanup", writePools, may("delete", "*", "*")).Delete(ctx, stored, client.DryRunAll)).To(Succeed())
	})
})
