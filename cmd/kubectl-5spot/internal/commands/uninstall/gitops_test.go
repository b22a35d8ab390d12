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

package uninstall

import (
	"testing"

	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestDescribeWritersNamesEveryToolThatWroteASpec(t *testing.T) {
	const managedFields = `
metadata:
  managedFields:
  - {manager: %s, fieldsV1: {"f:spec": {"f:schedule": {}}}}
  - {manager: kubectl-5spot, fieldsV1: {"f:spec": {"f:inside": {}}}}
  - {manager: kubectl-label, fieldsV1: {"f:metadata": {"f:labels": {}}}}`
	withVariable := parse(cluster(reachable), `
metadata:
  managedFields:
  - {manager: terraform, fieldsV1: {"f:spec": {"f:topology": {"f:variables": {}}}}}
  - {manager: capi-topology, fieldsV1: {"f:spec": {"f:controlPlaneRef": {}}}}
spec: {topology: {variables: [%s]}}`, closedVariable)
	f := &fleet{clusters: byKey([]*clusterv1.Cluster{withVariable}), scheduledPools: []*v1alpha1.ScheduledPool{
		parse(closed("a", "a", ""), managedFields, "fleetagent"),
		parse(closed("b", "b", ""), managedFields, "fleetagent"),
		parse(closed("c", "c", ""), managedFields, "argocd-controller"),
	}}
	NewWithT(t).Expect(f.describeWriters()).To(HaveExactElements(
		"Field manager argocd-controller: ScheduledPool default/c",
		"Field manager fleetagent: ScheduledPool default/a, ScheduledPool default/b",
		"Field manager terraform: Cluster default/shop",
	))
}

func TestUninstallNamesEachHelmReleaseBeforeTheDeletionOfTheCRDs(t *testing.T) {
	const inRelease = `{metadata: {annotations: {meta.helm.sh/release-namespace: team, meta.helm.sh/release-name: %s}}}`
	w := newWorld(t, append(installation(), parse(closed("a", "a", ""), inRelease, "first"), parse(closed("b", "b", ""), inRelease, "second"))...)
	const releases = `\s+Helm release team/first: ScheduledPool default/a\s+Helm release team/second: ScheduledPool default/b\n`
	w.Expect(w.uninstall(Options{DryRun: true})).To(MatchRegexp(`Stop any that applies them.*:` + releases))
	w.Expect(w.uninstall(Options{})).To(MatchRegexp(`(?s)1\. Remove.*` + releases + `2\. .*helm upgrade.*3\. Delete the provider`))
}
