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

package runtimeextension_test

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// dryRunCluster creates a Cluster in a dry run.
func dryRunCluster(changes ...func(*clusterv1.Topology)) (*clusterv1.Cluster, error) {
	tried := cluster("tried", class, changes...)
	return tried, env.Client.Create(ctx, tried, client.DryRunAll)
}

const (
	replicas = "replicas: {inside: 3, outside: 0}"
	weekdays = `{daysOfWeek: [mon-fri], hoursOfDay: ["9-17"], ` + replicas + `}`
	atlantis = `{daysOfWeek: [mon-fri], hoursOfDay: ["9-17"], timezone: Europe/Atlantis, ` + replicas + `}`
)

// refusals lists invalid values of the variables, with the path and message of Cluster API's error.
var refusals = []struct{ name, value, at, message string }{
	{"nodeTaints", `batch`, "", "must be of type array"},
	{"nodeTaints", `[{key: a, effect: NoSchedule, colour: red}]`, "", "not specified in the variable schema"},
	{"nodeTaints", `[{effect: NoSchedule}]`, "[0].key", "Required value"},
	{"nodeTaints", `[{key: a}]`, "[0].effect", "Required value"},
	{"nodeTaints", `[{key: a, effect: Never}]`, "[0].effect", `supported values: "NoSchedule", "PreferNoSchedule", "NoExecute"`},
	{"nodeTaints", `[{key: a, effect: NoSchedule}, {key: -a, effect: NoSchedule}]`, "[1].key", "must be a qualified name, such as workload or example.com/workload"},
	{"nodeTaints", `[{key: a, value: "a b", effect: NoSchedule}]`, "[0].value", "must be empty or a valid label value, such as batch"},
	{"nodeTaints", `[{key: aether.io/a, effect: NoSchedule}]`, "[0].key", "this prefix is reserved"},
	{"nodeTaints", `[{key: 5spot.finos.org/a, effect: NoSchedule}]`, "[0].key", "this prefix is reserved"},
	{"nodeTaints", `[{key: node.cluster.x-k8s.io/a, effect: NoSchedule}]`, "[0].key", "this prefix is reserved"},
	{"nodeTaints", `[{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]`, "[0].key", "add the role to metadata.labels of the MachineDeployment"},
	{"nodeTaints", "[" + many(51, "{key: k%d, effect: NoSchedule}") + "]", "", "must have at most 50 items"},

	{"schedule", `{daysOfWeek: [mon], hoursOfDay: ["9"]}`, ".replicas", "Required value"},
	{"schedule", `{daysOfWeek: [mon], hoursOfDay: ["9"], replicas: {inside: 1}}`, ".replicas.outside", "Required value"},
	{"schedule", `{daysOfWeek: [mon], hoursOfDay: ["9"], replicas: {inside: 1, outside: -1}}`, ".replicas.outside", "should be greater than or equal to 0"},
	{"schedule", `{daysOfWeek: [mon], hoursOfDay: ["9"], replicas: {inside: 1.5, outside: 1}}`, ".replicas.inside", "must be of type integer"},
	{"schedule", `{` + replicas + `}`, "", "this schedule is never active"},
	{"schedule", `{daysOfWeek: [mon], ` + replicas + `}`, ".hoursOfDay", "hoursOfDay is required when daysOfWeek is set"},
	{"schedule", `{hoursOfDay: ["9"], ` + replicas + `}`, ".daysOfWeek", "daysOfWeek is required when hoursOfDay is set"},
	{"schedule", `{daysOfWeek: [monday], hoursOfDay: ["9"], ` + replicas + `}`, ".daysOfWeek[0]", "must be weekdays in lower case"},
	{"schedule", `{daysOfWeek: [mon], hoursOfDay: ["24"], ` + replicas + `}`, ".hoursOfDay[0]", "must be hours from 0 to 23"},
	{"schedule", `{daysOfWeek: [mon], hoursOfDay: ["9"], timezone: Zürich, ` + replicas + `}`, ".timezone", "must be an IANA time zone, such as UTC or Europe/Berlin"},
	{"schedule", `{daysOfWeek: [mon], hoursOfDay: ["9"], timezone: Local, ` + replicas + `}`, ".timezone", "this time zone name depends on the host"},
	{"schedule", `{daysOfWeek: [mon], hoursOfDay: ["9"], windows: [{days: [mon], start: "09:00", end: "10:00"}], ` + replicas + `}`, ".windows", "set either windows or daysOfWeek with hoursOfDay, not both"},
	{"schedule", `{windows: [{days: [Mon], start: "09:00", end: "10:00"}], ` + replicas + `}`, ".windows[0].days[0]", "must be weekdays in lower case"},
	{"schedule", `{windows: [{days: [mon], start: "9:00", end: "10:00"}], ` + replicas + `}`, ".windows[0].start", "must be a time of day as HH:MM"},
	{"schedule", `{windows: [{days: [mon], start: "09:00", end: "24:00"}], ` + replicas + `}`, ".windows[0].end", "must be a time of day as HH:MM"},
	{"schedule", `{exceptions: [{from: "2026-02-30", to: "2026-12-24", active: true}], ` + replicas + `}`, ".exceptions[0].from", "must be a valid date as YYYY-MM-DD"},
	{"schedule", `{exceptions: [{from: "2026-02-03", to: "24.12.2026", active: true}], ` + replicas + `}`, ".exceptions[0].to", "must be a valid date as YYYY-MM-DD"},
	{"schedule", `{exceptions: [{from: "2026-12-24", to: "2026-12-23", active: true}], ` + replicas + `}`, ".exceptions[0].to", "'to' must not be before 'from'"},
	{"schedule", `{exceptions: [{from: "2026-12-24", to: "2026-12-24", start: "14", active: true}], ` + replicas + `}`, ".exceptions[0].start", "must be a time of day as HH:MM"},
	{"schedule", `{exceptions: [{from: "2026-12-24", to: "2026-12-24", end: "24:00", active: true}], ` + replicas + `}`, ".exceptions[0].end", "omit 'end' to include the rest of the day"},
	{"schedule", `{exceptions: [{from: "2026-12-24", to: "2026-12-24", end: "00:00", active: true}], ` + replicas + `}`, ".exceptions[0].end", "the exception ends before it begins"},
	{"schedule", `{ref: {name: office-hours}, ` + replicas + `}`, "", "a pool's schedule cannot refer to SharedSchedules"},
	{"schedule", `{exceptionsFrom: [{name: holidays}], ` + replicas + `}`, "", "a pool's schedule cannot refer to SharedSchedules"},
	{"schedule", `{ref: {name: Office}, daysOfWeek: [mon], hoursOfDay: ["9"], ` + replicas + `}`, ".ref", "ref cannot be combined with daysOfWeek"},
	{"schedule", `{ref: {name: Office, namespace: a.b}, timezone: Europe/Berlin, ` + replicas + `}`, ".timezone", "the time zone comes from the SharedSchedule in ref"},
	{"schedule", `{ref: {name: Office}, ` + replicas + `}`, ".ref.name", "must be the name of a SharedSchedule"},
	{"schedule", `{ref: {name: office, namespace: a.b}, ` + replicas + `}`, ".ref.namespace", "must be the name of a namespace"},
	{"schedule", `{exceptionsFrom: [{name: Holidays}], ` + replicas + `}`, ".exceptionsFrom[0].name", "must be the name of a SharedSchedule"},
	{"schedule", `{exceptionsFrom: [{name: holidays, namespace: a.b}], ` + replicas + `}`, ".exceptionsFrom[0].namespace", "must be the name of a namespace"},
}

func many(n int, format string) string {
	items := make([]string, n)
	for i := range items {
		items[i] = fmt.Sprintf(format, i)
	}
	return strings.Join(items, ", ")
}

// rulesOf lists the paths and messages of the CEL rules in a variable's schema. List indices are [].
func rulesOf(at string, schema clusterv1.JSONSchemaProps) map[string][]string {
	rules := map[string][]string{}
	for _, rule := range schema.XValidations {
		rules[at+rule.FieldPath] = append(rules[at+rule.FieldPath], rule.Message)
	}
	add := func(at string, schema clusterv1.JSONSchemaProps) {
		for at, messages := range rulesOf(at, schema) {
			rules[at] = append(rules[at], messages...)
		}
	}
	for name, property := range schema.Properties {
		add(at+"."+name, property)
	}
	if schema.Items != nil {
		add(at+"[]", *schema.Items)
	}
	return rules
}

const evicting = `[{key: tier, effect: NoExecute}]`

var index = regexp.MustCompile(`\[\d+\]`)

var _ = Describe("A Cluster that is applied", func() {
	It("is accepted with valid nodeTaints and schedule variables", func() {
		tried, err := dryRunCluster(
			expectations.Variable("nodeTaints", `[{key: workload, value: batch, effect: NoSchedule}, {key: example.com/a, effect: NoExecute}]`),
			expectations.Variable("schedule", `{daysOfWeek: [mon-fri], hoursOfDay: ["9-17"], `+replicas+`}`),
			environment.Workers("gpu", 1, expectations.WithoutReplicas, expectations.Override("nodeTaints", "[]"), expectations.Override("schedule", `{exceptions: [{from: "2026-12-24", to: "2026-12-24", active: true}], timezone: Europe/Berlin, `+replicas+`}`)),
			expectations.OverrideControlPlane("nodeTaints", `[{key: a, effect: NoSchedule}]`),
		)
		Expect(err).NotTo(HaveOccurred())
		By("checking that the defaults match a ScheduledMachine's")
		Expect(tried.Spec.Topology.Variables[1].Value.Raw).To(MatchJSON(`{"daysOfWeek": ["mon-fri"], "hoursOfDay": ["9-17"],
			"timezone": "UTC", "enabled": true, "replicas": {"inside": 3, "outside": 0}}`))
	})

	DescribeTable("is rejected for errors that the schema cannot detect:", func(message string, changes ...func(*clusterv1.Topology)) {
		_, err := dryRunCluster(changes...)
		Expect(err).To(MatchError(ContainSubstring(message)))
	},
		Entry("an unknown time zone", "variable schedule: must be an IANA time zone that the API server knows",
			environment.Workers("cpu", 1), environment.Workers("gpu", 1, expectations.WithoutReplicas, expectations.Override("schedule", atlantis))),
		Entry("a duplicate taint", "variable nodeTaints: a Node has at most one taint for each key and effect",
			expectations.OverrideControlPlane("nodeTaints", `[{key: a, value: x, effect: NoSchedule}, {key: a, value: z, effect: NoSchedule}]`)),
		Entry("a NoExecute taint for a control plane", "a NoExecute taint would evict the Pods of the control plane",
			expectations.OverrideControlPlane("nodeTaints", evicting)),
		Entry("a schedule for a control plane", "a schedule scales MachineDeployments only", expectations.OverrideControlPlane("schedule", weekdays)),
	)

	It("is accepted with unrelated variables of the same names", func() {
		foreign := &clusterv1.ClusterClass{ObjectMeta: metav1.ObjectMeta{Name: "of-others"}}
		for _, value := range []string{`nightly`, `{timezone: Europe/Atlantis}`, `[{replicas: 1}]`} {
			Expect(env.Client.Create(ctx, cluster("foreign", foreign, expectations.Variable("schedule", value), expectations.Variable("nodeTaints", value)), client.DryRunAll)).To(Succeed(), value)
		}
	})

	It("can be edited if it was stored with values that are now rejected", func() {
		var binding client.Object
		for _, o := range config.AdmissionPolicy() {
			if b, is := o.(*admissionregistrationv1.ValidatingAdmissionPolicyBinding); is && strings.HasSuffix(b.Name, "cluster-variables") {
				binding = b
			}
		}
		wrong := []func(*clusterv1.Topology){
			environment.Workers("gpu", 1), expectations.Variable("schedule", atlantis), expectations.OverrideControlPlane("nodeTaints", evicting),
		}
		Expect(env.Client.Delete(ctx, binding)).To(Succeed())
		stored := cluster("stored", class, wrong...)
		Eventually(func() error { return env.Client.Create(ctx, stored) }).Should(Succeed())
		DeferCleanup(func(ctx context.Context) { expectations.Delete(ctx, env.Client, stored) })
		Expect(env.Client.Create(ctx, binding)).To(Succeed())
		Eventually(func() error { _, err := dryRunCluster(wrong...); return err }).Should(HaveOccurred())

		expectations.EditTopology(ctx, env.Client, stored, expectations.Pool("gpu", func(pool *clusterv1.MachineDeploymentTopology) { pool.Replicas = ptr.To[int32](2) }))
		expectations.EditTopology(ctx, env.Client, stored,
			expectations.OverrideControlPlane("nodeTaints", `[{key: tier, effect: NoExecute}, {key: added, effect: NoSchedule}]`))
	})

	It("is rejected with a remedy for every validation rule", func() {
		messagesByField := map[string]string{}
		for _, r := range refusals {
			_, err := dryRunCluster(expectations.Variable(r.name, r.value))
			at := fmt.Sprintf("spec.topology.variables[%s]", r.name)
			if r.at != "" {
				at += ".value" + r.at
			}
			var status apierrors.APIStatus
			Expect(errors.As(err, &status)).To(BeTrue(), "%s: %v", r.value, err)
			// Cluster API reports a type error in a list at .[0].key, and a violated rule at [0].key.
			Expect(strings.ReplaceAll(err.Error(), ".[", "[")).To(And(ContainSubstring(at), ContainSubstring(r.message)), r.value)
			for _, cause := range status.Status().Details.Causes {
				messagesByField[index.ReplaceAllString(cause.Field, "[]")] += cause.Message
			}
		}
		var known int
		for _, v := range class.Status.Variables {
			for at, messages := range rulesOf("", v.Definitions[0].Schema.OpenAPIV3Schema) {
				for _, message := range messages {
					known++
					Expect(messagesByField[fmt.Sprintf("spec.topology.variables[%s].value%s", v.Name, at)]).To(ContainSubstring(message))
				}
			}
		}
		Expect(known).To(BeNumerically(">", 15))
	})

	It("is rejected with the pool's name if a variable override is invalid", func() {
		const reserved = `[{key: kubernetes.io/a, effect: NoSchedule}]`
		_, err := dryRunCluster(environment.Workers("cpu", 1), environment.Workers("gpu", 1, expectations.Override("nodeTaints", reserved)))
		Expect(err).To(MatchError(And(
			ContainSubstring("spec.topology.workers.machineDeployments[gpu].variables.overrides[nodeTaints].value[0].key"), ContainSubstring("this prefix is reserved"))))
		_, err = dryRunCluster(expectations.OverrideControlPlane("nodeTaints", reserved))
		Expect(err).To(MatchError(ContainSubstring("spec.topology.controlPlane.variables.overrides[nodeTaints].value[0].key")))
	})
})
