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
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	authorizationv1 "k8s.io/api/authorization/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/capi"
)

var _ = It("The API server accepts all examples and documented manifests, except the deliberately invalid one", func(ctx context.Context) {
	all, err := doctest.All()
	Expect(err).NotTo(HaveOccurred())
	Expect(capi.Install(ctx, cluster.Config())).To(Succeed())
	// The SharedSchedule of docs/how-to/fleet.md is in this namespace.
	Expect(admin.Create(ctx, parse("{apiVersion: v1, kind: Namespace, metadata: {name: platform}}"))).To(Succeed())
	tried := 0
	for _, page := range all {
		for name, text := range page.Manifests {
			for manifest := range strings.SplitSeq(text, "\n---\n") {
				object := parse(strings.ReplaceAll(manifest, "${CLUSTER_NAME}", "my-cluster"))
				if !strings.HasPrefix(page.Name, "examples/") && object.GroupVersionKind().Group != v1alpha1.GroupVersion.Group {
					continue
				}
				if object.GetNamespace() == "" {
					object.SetNamespace("default")
				}
				verdict := Succeed()
				if name == "scheduledmachine-bad-taint.yaml" {
					verdict = MatchError(And(
						ContainSubstring("node roles are set with labels: add the role to spec.machineTemplate.labels"),
						ContainSubstring(taintRemedy), ContainSubstring("a Node has at most one taint for each key and effect")))
				}
				Expect(try(ctx, admin, object)).To(verdict, "%s: %s", page.Name, name)
				tried++
			}
		}
	}
	Expect(tried).To(BeNumerically(">", 5))
})

var _ = It("The documented Role for pools is enough to create a ScheduledPool", func(ctx context.Context) {
	example, err := doctest.Read("examples/scheduledpool-ci.yaml")
	Expect(err).NotTo(HaveOccurred())
	schedule := parse(example.Manifests["scheduledpool-ci.yaml"])
	schedule.SetNamespace("default")
	team := user(ctx, "pool-team", expectations.ExampleRole("scheduledpools.yaml").Rules...)
	Expect(try(ctx, team, schedule)).To(Succeed())
})

var _ = It("The documented Role is enough for a ScheduledMachine with inline specs, and for one from templates", func(ctx context.Context) {
	role := expectations.ExampleRole("scheduledmachines.yaml")
	inline, err := doctest.Read("docs/kind.md")
	Expect(err).NotTo(HaveOccurred())
	team := user(ctx, "team", role.Rules...)
	Expect(try(ctx, team, parse(inline.Manifests["batch-worker.yaml"]))).To(Succeed())
	example, err := doctest.Read("examples/scheduledmachine-tainted.yaml")
	Expect(err).NotTo(HaveOccurred())
	Expect(try(ctx, team, parse(example.Manifests["scheduledmachine-tainted.yaml"]))).To(Succeed())

	By("reading Events and Clusters, and replacing only the team's own Machine")
	for _, row := range []struct {
		verb, group, resource, name string
		allowed                     bool
	}{
		{"list", "", "events", "", true},
		{"list", "cluster.x-k8s.io", "clusters", "", true},
		{"delete", "cluster.x-k8s.io", "machines", "batch-worker", true},
		{"delete", "cluster.x-k8s.io", "machines", "control-plane-1", false},
	} {
		review := &authorizationv1.SelfSubjectAccessReview{}
		review.Spec.ResourceAttributes = &authorizationv1.ResourceAttributes{
			Namespace: "default", Verb: row.verb, Group: row.group, Resource: row.resource, Name: row.name,
		}
		Expect(team.Create(ctx, review)).To(Succeed())
		Expect(review.Status.Allowed).To(Equal(row.allowed), "%v", row)
	}
})
