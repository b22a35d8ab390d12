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
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"
	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	bootstrapv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
)

func newObject(apiVersion, kind, fields string) client.Object {
	return parse(&unstructured.Unstructured{}, `{apiVersion: %s, kind: %s, %s}`, apiVersion, kind, fields)
}

func TestUninstallChangesNothingWhileSomethingWouldStrandNodesOrHang(t *testing.T) {
	type objects = []client.Object
	const registration = `{joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: register-with-taints, value: "a=b:NoSchedule,%s:NoSchedule"}]}}}`
	template := func(taint string) client.Object {
		return parse(&bootstrapv1.KubeadmConfigTemplate{ObjectMeta: named("workers")}, `{spec: {template: {spec: `+registration+`}}}`, taint)
	}
	class := func(spec string) client.Object {
		return parse(&clusterv1.ClusterClass{ObjectMeta: named("class")}, `{spec: %s}`, spec)
	}
	withVariable := func(variable string) *clusterv1.Cluster { // The Cluster is being created, so it needs no API server.
		return parse(&clusterv1.Cluster{ObjectMeta: named("new")}, `{spec: {topology: {classRef: {name: class}, variables: [%s]}}}`, variable)
	}
	const taintsVariable = `{name: nodeTaints, value: [{key: a, effect: NoSchedule}]}`
	schedule := func(metadata string) client.Object { return parse(closed("a", "a", ""), `{metadata: %s}`, metadata) }
	const byFlux = `{labels: {kustomize.toolkit.fluxcd.io/name: apps, kustomize.toolkit.fluxcd.io/namespace: flux-system}}`
	kustomization := func(spec string) client.Object {
		return newObject("kustomize.toolkit.fluxcd.io/v1", "Kustomization", `metadata: {namespace: flux-system, name: apps}, spec: `+spec)
	}
	byArgo := schedule(`{annotations: {argocd.argoproj.io/tracking-id: "apps:5spot.finos.org/ScheduledPool:default/a"}}`)
	application := func(policy string) client.Object {
		return newObject("argoproj.io/v1alpha1", "Application", `metadata: {namespace: argocd, name: apps}, spec: {syncPolicy: `+policy+`}`)
	}
	const pendingInTaints = `{taints: [{key: ` + v1alpha1.PendingTaint + `, effect: NoSchedule, propagation: OnInitialization}]}`
	const addsPending = `definitions: [{jsonPatches: [{op: add, value: ` + pendingInTaints + `}]}]`
	const optionalHold = `{name: holdUntilTainted, enabledIf: "{{ .holdUntilTainted }}", ` + addsPending + `}`
	sm, machine := runningMachine(reachable, "desk")
	starting := with(machine.DeepCopy(), func(m *clusterv1.Machine) { m.Status = clusterv1.MachineStatus{} })
	held := parse(&bootstrapv1.KubeadmConfig{ObjectMeta: named("desk")}, `{metadata: {ownerReferences: [{kind: Machine, name: desk}]}, spec: `+registration+`}`, v1alpha1.PendingTaint)
	heldNode := parse(node("desk"), `{spec: {taints: [{key: %s, effect: NoSchedule}]}}`, v1alpha1.PendingTaint)
	expiredLease := parse(&coordinationv1.Lease{}, `{metadata: {namespace: caap5spot-system, name: controller-leader-election-caap5spot}, spec: {renewTime: "1999-01-01T00:00:00.000000Z"}}`)
	paused := parse(&clusterv1.Cluster{ObjectMeta: named("moving")}, `{spec: {paused: true}}`)

	for name, test := range map[string]struct {
		objects objects
		options Options
		// want is a pattern for the only blocker, or empty if there is none.
		want string
	}{
		"an unreachable Cluster":       {objects: objects{cluster(unreachable), runningGate("lost=x")}, want: "Cluster default/lost is unreachable.*--give-up default/lost.*connection refused"},
		"a Cluster that is given up":   {objects: objects{cluster(unreachable), runningGate("lost=x")}, options: Options{GiveUp: []string{unreachable}}},
		"a paused Cluster with a gate": {objects: objects{paused, runningGate("moving=x")}, want: "Cluster default/moving is paused.*5spot pause --all -A"},
		"another paused Cluster":       {objects: objects{paused}},
		"a paused Machine":             {objects: objects{sm, with(machine.DeepCopy(), pauseByPlugin)}, want: "Machine default/desk is paused"},
		"a stopped manager":            {objects: objects{expiredLease, sm}, want: "A manager is not running.*start or reinstall it"},
		"a stopped manager and pools":  {objects: objects{expiredLease, closed("a", "a", "")}},
		"Aether":                       {objects: objects{&v1alpha1.AetherAddon{ObjectMeta: named("aether")}}, want: "first uninstall Aether"},
		"a Node without a Machine": {objects: objects{parse(node("old"), `{spec: {taints: [{key: 5spot.finos.org/closing, value: NodeWithoutMachine, effect: NoSchedule}]}}`)},
			want: "Node old of Cluster default/shop has no Machine"},
		"an invalid saved size": {objects: objects{parse(deployment("a", 0), `{metadata: {annotations: {5spot.finos.org/saved-replicas: two}}}`)},
			want: `size of MachineDeployment default/a is unknown.*"two"`},

		"the pending taint in a template": {objects: objects{template(v1alpha1.PendingTaint)}, want: "KubeadmConfigTemplate default/workers has the taint .*5spot-pending"},
		"the pending taint in an optional patch": {objects: objects{class(`{patches: [{name: other, enabledIf: "true"}, ` + optionalHold + `]}`)},
			want: "ClusterClass default/class has the taint .*5spot-pending in the patch holdUntilTainted, so .* if a Cluster turns it on: remove"},
		"the pending taint also in a patch for every Cluster": {objects: objects{class(`{patches: [` + optionalHold + `, {name: always, ` + addsPending + `}]}`)},
			want: "ClusterClass default/class has the taint .*5spot-pending, so new Nodes would stay unschedulable: remove the taint"},
		"the taint of a gate in a template": {objects: objects{template("example.com/cni-not-ready"), runningGate("")},
			want: "KubeadmConfigTemplate default/workers has the taint example.com/cni-not-ready of NodeGate default/cni"},
		"a similar taint in a template": {objects: objects{template("example.com/cni-not-ready-yet"), runningGate("")}},
		"a held Machine that is kept":   {objects: objects{sm, starting, held}, options: Options{KeepMachines: true}, want: "Machine default/desk is starting"},
		"a held Machine that Cluster API has not seen yet": {
			objects: objects{sm, starting, with(held.DeepCopy(), func(c *bootstrapv1.KubeadmConfig) { c.OwnerReferences[0].Kind = "ScheduledMachine" })},
			options: Options{KeepMachines: true}, want: "Machine default/desk is starting",
		},
		"a held Machine that is deleted": {objects: objects{sm, starting, held}},
		"a held Machine that has joined": {objects: objects{sm, machine, held}, options: Options{KeepMachines: true}},
		"a held Node that is kept":       {objects: objects{sm, machine, held, heldNode}, options: Options{KeepMachines: true}, want: "Machine default/desk is starting"},
		"the pending taint in the taints of a pool": {objects: objects{parse(deployment("a", 0), `{spec: {template: {spec: `+pendingInTaints+`}}}`)},
			want: "MachineDeployment default/a has the taint .*5spot-pending.*: remove the taint. If it is in a bootstrap configuration, wait"},
		"a kept Machine that starts with the taints of a pool": {objects: objects{sm, parse(starting.DeepCopy(), `{spec: `+pendingInTaints+`}`)},
			options: Options{KeepMachines: true}, want: "Machine default/desk is starting"},
		"a kept Machine that has joined with the taints of a pool": {objects: objects{sm, parse(machine.DeepCopy(), `{spec: `+pendingInTaints+`}`)},
			options: Options{KeepMachines: true}},
		"a held Node whose pool no longer has the pending taint": {
			objects: objects{sm, parse(machine.DeepCopy(), `{status: {conditions: [{type: NodeHeld, status: "True"}]}}`), heldNode},
			options: Options{KeepMachines: true}, want: "Machine default/desk is starting"},
		"a readiness gate":                    {objects: objects{with(deployment("a", 0), environment.ReadyOnceUngated)}, want: "MachineDeployment default/a depends on the condition NodeGated"},
		"a health check":                      {objects: objects{parse(&clusterv1.MachineHealthCheck{ObjectMeta: named("a")}, `{spec: {checks: {unhealthyMachineConditions: [{type: NodeTainted}]}}}`)}, want: "MachineHealthCheck default/a depends"},
		"the runtime extension":               {objects: objects{class(`{patches: [{external: {discoverVariablesExtension: discover-variables.5spot}}]}`)}, want: "uses the runtime extension"},
		"the description of a variable":       {objects: objects{class(`{variables: [{schema: {openAPIV3Schema: {description: ` + v1alpha1.PendingTaint + `}}}]}`)}},
		"the variable holdUntilTainted":       {objects: objects{withVariable(`{name: holdUntilTainted, value: true}`)}, want: "sets the variable holdUntilTainted"},
		"the variable nodeTaints":             {objects: objects{withVariable(`{name: nodeTaints, value: []}`)}, want: "sets the variable nodeTaints"},
		"other variables with the same names": {objects: objects{withVariable(`{name: nodeTaints, value: a}, {name: schedule, value: a}, {name: holdUntilTainted, value: false}`)}},
		"another list named nodeTaints":       {objects: objects{withVariable(`{name: nodeTaints, value: [{name: a}]}`)}},
		"nodeTaints for an inline patch": {objects: objects{withVariable(taintsVariable),
			class(`{patches: [{definitions: [{jsonPatches: [{valueFrom: {template: "{{ toJson .nodeTaints }}"}}]}]}]}`)}},
		"nodeTaints of another extension": {objects: objects{withVariable(taintsVariable), parse(class(`{patches: [{name: a, external: {discoverVariablesExtension: a.other}}]}`),
			`{status: {variables: [{name: nodeTaints, definitions: [{from: a}]}]}}`)}},
		"nodeTaints beside other patches": {objects: objects{withVariable(taintsVariable), class(`{patches: [{name: nodeTaints, external: {discoverVariablesExtension: a.other}}]}`)},
			want: "sets the variable nodeTaints"},
		"a required schedule": {objects: objects{withVariable(closedVariable), class(`{variables: [{name: schedule, required: true}]}`)}, want: "ClusterClass default/class requires"},

		"Flux":                    {objects: objects{schedule(byFlux), kustomization(`{}`)}, want: "Kustomization flux-system/apps would apply ScheduledPool default/a again: suspend it"},
		"Flux with the variable":  {objects: objects{parse(withVariable(closedVariable), `{metadata: %s}`, byFlux), kustomization(`{}`)}, want: "would apply Cluster default/new again"},
		"Flux that is paused":     {objects: objects{schedule(byFlux), kustomization(`{suspend: true}`)}},
		"Flux in another cluster": {objects: objects{schedule(byFlux)}, want: "pass --ignore-gitops"},
		"Flux that is ignored":    {objects: objects{schedule(byFlux)}, options: Options{IgnoreGitOps: true}},
		"Argo CD":                 {objects: objects{byArgo, application(`{automated: {}}`)}, want: "Application apps would apply.*turn off its automated sync"},
		"Argo CD that is paused":  {objects: objects{byArgo, application(`{automated: {enabled: false}}`)}},
		"another controller":      {objects: objects{schedule(`{ownerReferences: [{apiVersion: example.com/v1, kind: Team, name: a, controller: true}]}`)}, want: "Team default/a would apply"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t, slices.Concat(installation(), test.objects)...)
				out, err := w.uninstall(test.options)
				if test.want == "" {
					w.Expect(err).NotTo(HaveOccurred(), out)
					return
				}
				w.Expect(err).To(MatchError(errBlocked), out)
				_, blockers, _ := strings.Cut(out, "Problems that block the uninstall:\n")
				w.Expect(strings.Split(strings.TrimSpace(blockers), "\n")).To(ConsistOf(MatchRegexp(test.want)))
				w.Expect(w.writes).To(BeZero())
			})
		})
	}
}

func TestUninstallChangesNothingWithoutAPermission(t *testing.T) {
	w := newWorld(t, append(installation(), closed("a", "a", ""))...)
	w.forbidden = "machinedeployments"
	out, err := w.uninstall(Options{})
	w.Expect(err).To(MatchError(errBlocked))
	w.Expect(out).To(ContainSubstring("You may not patch machinedeployments.cluster.x-k8s.io, patch machinedeployments.cluster.x-k8s.io/status"))
	w.Expect(w.writes).To(BeZero())
}
