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

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

const (
	validAddon = `
apiVersion: 5spot.finos.org/v1alpha1
kind: AetherAddon
metadata:
  name: aether
  namespace: default
spec:
  clusterSelector: {}
`
	validInstallation = `
apiVersion: 5spot.finos.org/v1alpha1
kind: AetherInstallation
metadata:
  name: production
  namespace: default
spec:
  clusterName: production
  addonName: aether
  release: a
`

	operatorRemedy = "operator must be In or NotIn with values, or Exists or DoesNotExist without values"
	shareRemedy    = "must be a number of nodes, such as 2, or a percentage, such as 20%"
)

func selecting(expression string) string {
	return fmt.Sprintf("{clusterSelector: {matchExpressions: [%s]}}", expression)
}

// addonRules apply only to AetherAddons.
var addonRules = []rule{
	{
		name: "clusterSelector is a label selector",
		accepts: []string{
			"{clusterSelector: {matchLabels: {aether: 'yes'}}}",
			selecting("{key: a, operator: In, values: [b, c]}, {key: a, operator: NotIn, values: [d]}, {key: e, operator: Exists}, {key: f, operator: DoesNotExist, values: []}"),
		},
		refuses: []refusal{
			{"null", []string{"spec: Required value"}},
			{"{clusterSelector: null}", []string{"spec.clusterSelector: Required value"}},
			{selecting("{key: a, operator: Is, values: [b]}"), []string{"spec.clusterSelector.matchExpressions", operatorRemedy}},
			{selecting("{key: a, operator: Exists}, {key: a, operator: In}"), []string{"spec.clusterSelector.matchExpressions", operatorRemedy}},
			{selecting("{key: a, operator: NotIn, values: []}"), []string{"spec.clusterSelector.matchExpressions", operatorRemedy}},
			{selecting("{key: a, operator: DoesNotExist, values: [b]}"), []string{"spec.clusterSelector.matchExpressions", operatorRemedy}},
			{selecting("{operator: Exists}"), []string{"spec.clusterSelector.matchExpressions[0].key: Required value"}},
		},
	},
	{
		name:    "maxClusters is a number from 1 to 1000",
		accepts: []string{"{rollout: {}}", "{rollout: {maxClusters: 1}}", "{rollout: {maxClusters: 1000}}"},
		refuses: []refusal{
			{"{rollout: {maxClusters: 0}}", []string{"spec.rollout.maxClusters", "greater than or equal to 1"}},
			{"{rollout: {maxClusters: 1001}}", []string{"spec.rollout.maxClusters", "less than or equal to 1000"}},
			{"{rollout: {maxClusters: 10%}}", []string{"spec.rollout.maxClusters", "must be of type integer"}},
		},
	},
}

// installationRules apply only to AetherInstallations.
var installationRules = []rule{
	{
		name:    "the name equals clusterName",
		accepts: []string{"{}"},
		refuses: []refusal{
			{"null", []string{"spec: Required value"}},
			{"{clusterName: other}", []string{"spec.clusterName", "metadata.name must equal spec.clusterName"}},
			{"{clusterName: null}", []string{"spec.clusterName: Required value"}},
			{"{clusterName: ''}", []string{"spec.clusterName", "at least 1 chars long"}},
			{"{clusterName: " + x(64) + "}", []string{"spec.clusterName: Too long: may not be more than 63 bytes"}},
		},
	},
	{
		name:    "addonName and release are required",
		accepts: []string{"{addonName: " + x(253) + ", release: " + x(128) + "}"},
		refuses: []refusal{
			{"{addonName: null}", []string{"spec.addonName: Required value"}},
			{"{addonName: ''}", []string{"spec.addonName", "at least 1 chars long"}},
			{"{addonName: " + x(254) + "}", []string{"spec.addonName: Too long: may not be more than 253 bytes"}},
			{"{release: null}", []string{"spec.release: Required value"}},
			{"{release: ''}", []string{"spec.release", "at least 1 chars long"}},
			{"{release: " + x(129) + "}", []string{"spec.release: Too long: may not be more than 128 bytes"}},
		},
	},
}

// aetherRules apply to both AetherAddons and AetherInstallations.
var aetherRules = []rule{
	images("agent"),
	images("guard"),
	tolerations("agent"),
	tolerations("guard"),
	folder("cniConfDir", "must be an absolute path, such as /etc/cni/net.d"),
	folder("cniBinDir", "must be an absolute path, such as /opt/cni/bin"),
	{
		name:    "conflistReassert is true or false",
		accepts: []string{"{agent: {conflistReassert: false}}"},
		refuses: []refusal{{"{agent: {conflistReassert: 'no'}}", []string{"spec.agent.conflistReassert", "must be of type boolean"}}},
	},
	port("healthPort"),
	port("metricsPort"),
	resources("agent"),
	resources("guard"),
	{
		name:    "the guard has 1 to 5 replicas",
		accepts: []string{"{guard: {replicas: 1}}", "{guard: {replicas: 5}}"},
		refuses: []refusal{
			{"{guard: {replicas: 0}}", []string{"spec.guard.replicas", "greater than or equal to 1"}},
			{"{guard: {replicas: 6}}", []string{"spec.guard.replicas", "less than or equal to 5"}},
		},
	},
	{
		name: "maxClosed is a number of nodes or a percentage",
		accepts: []string{
			"{guard: {maxClosed: 0}}", "{guard: {maxClosed: 3}}", "{guard: {maxClosed: 100000}}",
			"{guard: {maxClosed: 0%}}", "{guard: {maxClosed: 20%}}", "{guard: {maxClosed: 100%}}",
		},
		refuses: []refusal{
			{"{guard: {maxClosed: -1}}", []string{"spec.guard.maxClosed", shareRemedy}},
			{"{guard: {maxClosed: 100001}}", []string{"spec.guard.maxClosed", shareRemedy}},
			{"{guard: {maxClosed: 101%}}", []string{"spec.guard.maxClosed", shareRemedy}},
			{"{guard: {maxClosed: '2'}}", []string{"spec.guard.maxClosed", shareRemedy}},
			{"{guard: {maxClosed: a fifth}}", []string{"spec.guard.maxClosed", shareRemedy}},
			{"{guard: {maxClosed: 0.2}}", []string{"spec.guard.maxClosed"}},
		},
	},
	{
		name: "patches use the kustomize format",
		accepts: []string{
			"{patches: [{patch: a}]}", "{patches: [{patch: a, target: {kind: DaemonSet}}]}",
			"{patches: [" + many(50, "{patch: p%d}") + "]}", "{patches: [{patch: " + x(16384) + "}]}",
		},
		refuses: append([]refusal{
			{"{patches: [{target: {kind: DaemonSet}}]}", []string{"spec.patches[0].patch: Required value"}},
			{"{patches: [{patch: ''}]}", []string{"spec.patches[0].patch", "at least 1 chars long"}},
			{"{patches: [{patch: " + x(16385) + "}]}", []string{"spec.patches[0].patch: Too long: may not be more than 16384 bytes"}},
			{"{patches: [" + many(51, "{patch: p%d}") + "]}", []string{"spec.patches: Too many", "at most 50 items"}},
			{"{patches: [{patch: a, target: {}}]}", []string{"spec.patches[0].target", "at least 1 properties"}},
		}, targets(map[string]int{
			"group": 253, "version": 63, "kind": 63, "name": 253, "namespace": 253, "labelSelector": 1024, "annotationSelector": 1024,
		})...),
	},
	{
		name:    "deletionPolicy is Delete or Orphan",
		accepts: []string{"{deletionPolicy: Delete}", "{deletionPolicy: Orphan}"},
		refuses: []refusal{{"{deletionPolicy: Keep}", []string{"spec.deletionPolicy: Unsupported value", `supported values: "Delete", "Orphan"`}}},
	},
}

func images(of string) rule {
	with := func(image string) string { return fmt.Sprintf("{images: {%s: %q}}", of, image) }
	return rule{
		name:    "images." + of + " is a reference",
		accepts: []string{with("registry.example.com/aether:v1"), with(x(512))},
		refuses: []refusal{
			{with(""), []string{"spec.images." + of, "at least 1 chars long"}},
			{with(x(513)), []string{"spec.images." + of + ": Too long: may not be more than 512 bytes"}},
		},
	}
}

func tolerations(component string) rule {
	with := func(items string) string { return fmt.Sprintf("{%s: {tolerations: [%s]}}", component, items) }
	return rule{
		name:    component + ".tolerations has 1 to 50 items",
		accepts: []string{with("{operator: Exists}"), with(many(50, "{key: k%d}"))},
		refuses: []refusal{
			{with(""), []string{"spec." + component + ".tolerations", "at least 1 items"}},
			{with(many(51, "{key: k%d}")), []string{"spec." + component + ".tolerations: Too many", "at most 50 items"}},
		},
	}
}

func port(field string) rule {
	return rule{
		name:    field + " is a port",
		accepts: []string{"{agent: {" + field + ": 1}}", "{agent: {" + field + ": 65535}}"},
		refuses: []refusal{
			{"{agent: {" + field + ": 0}}", []string{"spec.agent." + field, "greater than or equal to 1"}},
			{"{agent: {" + field + ": 65536}}", []string{"spec.agent." + field, "less than or equal to 65535"}},
		},
	}
}

func folder(field, remedy string) rule {
	with := func(path string) string { return fmt.Sprintf("{agent: {%s: %q}}", field, path) }
	r := rule{
		name:    field + " is an absolute path",
		accepts: []string{with("/a"), with("/var/lib/rancher/k3s/agent/etc/cni/net.d"), with("/a..b/.c/..."), with("/" + x(511))},
		refuses: []refusal{
			{with("/"), []string{"spec.agent." + field, "at least 2 chars long"}},
			{with("/" + x(512)), []string{"spec.agent." + field + ": Too long: may not be more than 512 bytes"}},
		},
	}
	for _, bad := range []string{"etc/cni", "/etc/", "/etc//cni", "/etc/../root", "/etc/.", "/etc/a b", "/etc/$(id)", "/etc\n"} {
		r.refuses = append(r.refuses, refusal{with(bad), []string{"spec.agent." + field, remedy}})
	}
	return r
}

func resources(of string) rule {
	return rule{
		name:    of + ".resources are quantities",
		accepts: []string{fmt.Sprintf("{%s: {resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {memory: 1Gi}}}}", of)},
		refuses: []refusal{{fmt.Sprintf("{%s: {resources: {limits: {memory: much}}}}", of), []string{"spec." + of + ".resources.limits.memory"}}},
	}
}

func targets(longest map[string]int) []refusal {
	var all []refusal
	for field, most := range longest {
		all = append(all, refusal{
			fmt.Sprintf("{patches: [{patch: a, target: {%s: %s}}]}", field, x(most+1)),
			[]string{fmt.Sprintf("spec.patches[0].target.%s: Too long: may not be more than %d bytes", field, most)},
		})
	}
	return all
}

var _ = Describe("A stored AetherInstallation", func() {
	It("has an immutable clusterName and a mutable addonName", func(ctx context.Context) {
		object := changed(validInstallation, "{}")
		Expect(admin.Create(ctx, object)).To(Succeed())
		DeferCleanup(func(ctx context.Context) { Expect(admin.Delete(ctx, object)).To(Succeed()) })

		Expect(dryRunPatch(ctx, admin, object, `{"spec":{"clusterName":"other"}}`)).To(MatchError(ContainSubstring("clusterName cannot be changed")))
		Expect(dryRunPatch(ctx, admin, object, `{"spec":{"addonName":"other"}}`)).To(Succeed())
		Expect(dryRunPatch(ctx, admin, object, `{"spec":{"release":"b"}}`)).To(Succeed())
	})
})
