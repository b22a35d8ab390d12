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

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

const validNodeGate = `
apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata:
  name: cni
  namespace: default
spec:
  clusterSelector: {}
  taint: {key: example.com/cni-not-ready}
  daemonSets: [{namespace: kube-system, name: cni}]
`

var nodeGateRules = []rule{{
	name:    "the taint key has a domain and ends in not-ready",
	accepts: []string{"{taint: {key: cni.istio.io/not-ready}}", "{taint: {key: a.io/" + x(54) + "not-ready}}"},
	refuses: []refusal{
		{"{taint: {key: cni-not-ready}}", []string{"spec.taint.key", "must be a domain"}},
		{"{taint: {key: nvidia.com/gpu}}", []string{"spec.taint.key", "ends in not-ready"}},
		{"{taint: {key: a.io/" + x(55) + "not-ready}}", []string{"spec.taint.key", "at most 63"}},
	},
}, {
	name: "reserved prefixes are rejected, except those that autoscalers know and the key of the Aether mesh",
	accepts: []string{
		"{taint: {key: readiness.k8s.io/not-ready}}", "{taint: {key: startup-taint.cluster-autoscaler.kubernetes.io/cni-not-ready}}",
		"{taint: {key: aether.io/agent-not-ready}}",
	},
	refuses: []refusal{
		{"{taint: {key: node.kubernetes.io/not-ready}}", []string{"spec.taint.key", "reserved"}},
		{"{taint: {key: aether.io/other-not-ready}}", []string{"spec.taint.key", "reserved"}},
	},
}, {
	name:    "DaemonSets are selected either by name or by label",
	accepts: []string{"{daemonSets: [{namespace: a, selector: {matchLabels: {app: b}}, csiDriver: ebs.csi.aws.com}]}"},
	refuses: []refusal{
		{"{daemonSets: [{namespace: a}]}", []string{"spec.daemonSets[0]", "exactly one of name and selector"}},
		{"{daemonSets: [{namespace: a, name: b, selector: {}}]}", []string{"spec.daemonSets[0]", "exactly one of name and selector"}},
	},
}, {
	name:    "the grace period, the limit and the Cluster selector must be valid",
	accepts: []string{"{gracePeriod: 1h0m0s, maxGated: 0}", "{gracePeriod: 1s, maxGated: 100%}"},
	refuses: []refusal{
		{"{gracePeriod: 0s}", []string{"spec.gracePeriod", "between 1s and 1h"}},
		{"{gracePeriod: 1d}", []string{"spec.gracePeriod", "between 1s and 1h"}},
		{"{maxGated: half}", []string{"spec.maxGated", "percentage"}},
		{"{clusterSelector: {matchExpressions: [{key: a, operator: In}]}}", []string{"spec.clusterSelector.matchExpressions", "with values"}},
	},
}, {
	name:    "a gate waits for DaemonSets, Node conditions or both",
	accepts: []string{`{daemonSets: null, nodeConditions: [{type: a, status: "False"}], nodeSelector: {}, timeout: 1m}`},
	refuses: []refusal{
		{"{daemonSets: null}", []string{"spec.daemonSets", "set daemonSets, nodeConditions or both"}},
		{"{nodeConditions: [{type: a, status: Unknown}]}", []string{"spec.nodeConditions[0].status", "supported values"}},
		{`{nodeConditions: [{type: a, status: "True"}, {type: a, status: "False"}]}`, []string{"spec.nodeConditions[1]", "Duplicate"}},
		{"{nodeSelector: {matchExpressions: [{key: a, operator: In}]}}", []string{"spec.nodeSelector.matchExpressions", "with values"}},
	},
}, {
	name:    "the timeout exceeds the grace period and minReadySeconds",
	accepts: []string{"{timeout: 24h}", "{timeout: 2m1s, daemonSets: [{namespace: a, name: b, minReadySeconds: 120}]}"},
	refuses: []refusal{
		{"{timeout: 25h}", []string{"spec.timeout", "at most 24h"}},
		{"{timeout: 30s}", []string{"spec.timeout", "decrease gracePeriod"}},
		{"{timeout: 2m, daemonSets: [{namespace: a, name: b, minReadySeconds: 120}]}", []string{"spec.timeout", "decrease minReadySeconds"}},
	},
}}

var _ = It("A NodeGate requires permission to patch Clusters, and its taint key is immutable", func(ctx context.Context) {
	writeGates := may("*", "5spot.finos.org", "nodegates")
	limited := user(ctx, "gates-only", writeGates)
	forbidden := MatchError(ContainSubstring("user gates-only may not patch clusters.cluster.x-k8s.io in namespace default"))
	Eventually(try).WithContext(ctx).WithArguments(limited, changed(validNodeGate, "{}")).Should(forbidden)

	stored := changed(validNodeGate, "{}")
	stored.SetName("stored")
	expectations.Create(ctx, user(ctx, "gates-and-clusters", writeGates, may("patch", "cluster.x-k8s.io", "clusters")), stored)
	controller := user(ctx, "gates-and-status", writeGates, may("patch", "5spot.finos.org", "nodegates/status"))
	for patch, byController := range map[string]OmegaMatcher{
		`{"spec":{"dryRun":true}}`:                                                                 HaveOccurred(),
		`{"metadata":{"annotations":{"cluster.x-k8s.io/paused":""}}}`:                              HaveOccurred(),
		`{"metadata":{"annotations":{"clusterctl.cluster.x-k8s.io/delete-for-move":""}}}`:          HaveOccurred(),
		`{"metadata":{"labels":{"cluster.x-k8s.io/watch-filter":"other"}}}`:                        HaveOccurred(),
		`{"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"Pod","name":"a","uid":"a"}]}}`: HaveOccurred(),
		`{"metadata":{"annotations":{"` + v1alpha1.NodeGateClustersAnnotation + `":"a"}}}`:         Succeed(),
		`{"metadata":{"finalizers":["` + v1alpha1.NodeGateFinalizer + `"]}}`:                       Succeed(),
	} {
		Expect(dryRunPatch(ctx, limited, stored, patch)).To(forbidden, patch)
		Expect(dryRunPatch(ctx, controller, stored, patch)).To(byController, patch)
	}
	Expect(limited.Delete(ctx, stored, client.DryRunAll)).To(forbidden)
	namespaceController := user(ctx, "deletes-clusters", writeGates, may("delete", "cluster.x-k8s.io", "clusters"))
	Expect(namespaceController.DeleteAllOf(ctx, stored, client.InNamespace("default"), client.DryRunAll)).To(Succeed())
	Expect(dryRunPatch(ctx, limited, stored, `{"metadata":{"labels":{"a":"b"}}}`)).To(Succeed())
	Expect(dryRunPatch(ctx, admin, stored, `{"spec":{"taint":{"key":"a.io/not-ready"}}}`)).To(MatchError(ContainSubstring("is immutable")))
})
