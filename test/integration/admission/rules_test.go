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
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// rule is a validation rule, with spec patches that it accepts and rejects.
type rule struct {
	name    string
	accepts []string
	refuses []refusal
}

// refusal is a spec patch that must be rejected, with the texts that the error must contain.
type refusal struct {
	spec    string
	message []string
}

func x(n int) string { return strings.Repeat("x", n) }

func many(n int, format string) string {
	items := make([]string, n)
	for i := range items {
		items[i] = fmt.Sprintf(format, i)
	}
	return strings.Join(items, ", ")
}

const (
	clusterNameRemedy = "must be the name of a Cluster: 1 to 63 letters, digits"
	daysRemedy        = "must be weekdays in lower case (mon, tue, wed, thu, fri, sat, sun), ranges such as mon-fri"
	dashRemedy        = "contains a typographic dash: use an ASCII hyphen"
	hoursRemedy       = "must be hours from 0 to 23, ranges such as 9-17"
	durationRemedy    = "must be a duration of at most 24h in hours, minutes and seconds, such as 30s, 5m or 1h30m"
	earlyRemedy       = "must be auto, or a duration of at most 24h in hours, minutes and seconds, such as 10m"
	groupRemedy       = "must be the API group of a Cluster API provider and a version, such as bootstrap.cluster.x-k8s.io/v1beta2"
	refGroupRemedy    = "must be the API group of a Cluster API provider without a version, such as infrastructure.cluster.x-k8s.io"
	roleRemedy        = "this kind describes a cluster, a control plane or a MachinePool: use the provider's kind for one Machine"
	reservedRemedy    = "reserved: use a key without a prefix, or with a domain of your own, such as example.com/team"
	taintKeyRemedy    = "must be a qualified name, such as workload or example.com/workload"
	taintRemedy       = "this prefix is reserved (5spot.finos.org, kubernetes.io and k8s.io with their subdomains, aether.io, node.cluster.x-k8s.io): use a key without a prefix"
	labelKeyRemedy    = `use at most 63 letters, digits, "-", "_" or ".", beginning and ending with a letter or digit, after an optional DNS name and a slash`
	labelValueRemedy  = `use at most 63 letters, digits, "-", "_" or ".", beginning and ending with a letter or digit`
)

// template returns a patch that replaces an embedded spec with a template reference.
func template(of, apiGroup, kind, name string) string {
	return fmt.Sprintf("{%[1]sSpec: null, %[1]sRef: {apiGroup: %[2]q, kind: %[3]q, name: %[4]q}}", of, apiGroup, kind, name)
}

func embedded(of, apiVersion, kind string) string {
	return fmt.Sprintf("{%sSpec: {apiVersion: %q, kind: %q}}", of, apiVersion, kind)
}

var rules = []rule{
	{
		name:    "clusterName names a Cluster in 1 to 63 characters",
		accepts: []string{"{clusterName: a}", "{clusterName: " + x(63) + "}", "{clusterName: 9.Prod_eu-1}"},
		refuses: []refusal{
			{"{clusterName: null}", []string{"spec.clusterName: Required value"}},
			{"{clusterName: ''}", []string{"spec.clusterName", "at least 1 chars long"}},
			{"{clusterName: " + x(64) + "}", []string{"spec.clusterName: Too long: may not be more than 63 bytes"}},
			{`{clusterName: "a\n"}`, []string{"spec.clusterName", clusterNameRemedy}},
			{`{clusterName: "a\nb"}`, []string{"spec.clusterName", clusterNameRemedy}},
			{"{clusterName: zürich}", []string{"spec.clusterName", clusterNameRemedy}},
			{"{clusterName: -a}", []string{"spec.clusterName", clusterNameRemedy}},
			{"{clusterName: a/b}", []string{"spec.clusterName", clusterNameRemedy}},
		},
	},
	{
		name:    "spec, schedule and the fields of embedded objects are required",
		accepts: []string{"{}"},
		refuses: []refusal{
			{"null", []string{"spec: Required value"}},
			{"{schedule: null}", []string{"spec.schedule: Required value"}},
			{"{bootstrapSpec: {apiVersion: null}}", []string{"spec.bootstrapSpec.apiVersion: Required value"}},
			{"{bootstrapSpec: {kind: null}}", []string{"spec.bootstrapSpec.kind: Required value"}},
			{"{bootstrapSpec: {spec: null}}", []string{"spec.bootstrapSpec.spec: Required value"}},
			{"{bootstrapSpec: {spec: []}}", []string{"spec.bootstrapSpec.spec", "must be of type object"}},
		},
	},
	{
		name: "daysOfWeek are weekdays, ranges and comma lists",
		accepts: []string{
			"{schedule: {daysOfWeek: [mon]}}", "{schedule: {daysOfWeek: [fri-mon]}}",
			"{schedule: {daysOfWeek: ['mon-wed,fri-sun']}}", "{schedule: {daysOfWeek: [mon, 'wed,fri', sat-sun]}}",
		},
		refuses: []refusal{
			{"{schedule: {daysOfWeek: [monday]}}", []string{"spec.schedule.daysOfWeek[0]", daysRemedy}},
			{"{schedule: {daysOfWeek: [mon, Mon]}}", []string{"spec.schedule.daysOfWeek[1]", daysRemedy}},
			{"{schedule: {daysOfWeek: [mon-tuesday]}}", []string{"spec.schedule.daysOfWeek[0]", daysRemedy}},
			{"{schedule: {daysOfWeek: ['mon-']}}", []string{"spec.schedule.daysOfWeek[0]", daysRemedy}},
			{"{schedule: {daysOfWeek: ['']}}", []string{"spec.schedule.daysOfWeek[0]", daysRemedy}},
			{"{schedule: {daysOfWeek: ['sun#3']}}", []string{"spec.schedule.daysOfWeek[0]", "use repeat.nthOfMonth"}},
			{"{schedule: {daysOfWeek: [mon–fri]}}", []string{"spec.schedule.daysOfWeek[0]", dashRemedy}},
			{"{schedule: {daysOfWeek: [" + many(51, "mon") + "]}}", []string{"spec.schedule.daysOfWeek: Too many", "at most 50 items"}},
		},
	},
	{
		name: "hoursOfDay are hours from 0 to 23, ranges and comma lists",
		accepts: []string{
			"{schedule: {hoursOfDay: ['0']}}", "{schedule: {hoursOfDay: ['23']}}", "{schedule: {hoursOfDay: ['09-17']}}",
			"{schedule: {hoursOfDay: ['22-6']}}", "{schedule: {hoursOfDay: ['0-9,18-23', '12']}}",
		},
		refuses: []refusal{
			{"{schedule: {hoursOfDay: ['24']}}", []string{"spec.schedule.hoursOfDay[0]", hoursRemedy}},
			{"{schedule: {hoursOfDay: ['9-25']}}", []string{"spec.schedule.hoursOfDay[0]", hoursRemedy}},
			{"{schedule: {hoursOfDay: ['-1']}}", []string{"spec.schedule.hoursOfDay[0]", hoursRemedy}},
			{"{schedule: {hoursOfDay: ['9', '9-']}}", []string{"spec.schedule.hoursOfDay[1]", hoursRemedy}},
			{"{schedule: {hoursOfDay: ['9:30']}}", []string{"spec.schedule.hoursOfDay[0]", hoursRemedy}},
			{"{schedule: {hoursOfDay: ['']}}", []string{"spec.schedule.hoursOfDay[0]", hoursRemedy}},
			{"{schedule: {hoursOfDay: [9—17]}}", []string{"spec.schedule.hoursOfDay[0]", dashRemedy}},
			{"{schedule: {hoursOfDay: [9]}}", []string{"spec.schedule.hoursOfDay[0]", "must be of type string"}},
		},
	},
	{
		name:    "daysOfWeek and hoursOfDay require each other",
		accepts: []string{"{schedule: {daysOfWeek: [mon-sun], hoursOfDay: ['0-23']}}"},
		refuses: []refusal{
			{"{schedule: {hoursOfDay: null}}", []string{"spec.schedule.hoursOfDay", "hoursOfDay is required when daysOfWeek is set: use 0-23 for the whole day"}},
			{"{schedule: {hoursOfDay: []}}", []string{"spec.schedule.hoursOfDay", "use 0-23 for the whole day"}},
			{"{schedule: {daysOfWeek: null}}", []string{"spec.schedule.daysOfWeek", "daysOfWeek is required when hoursOfDay is set: use mon-sun for every day"}},
			{"{schedule: {hoursOfDay: null, enabled: false}}", []string{"spec.schedule.hoursOfDay", "use 0-23 for the whole day"}},
		},
	},
	{
		name:    "windows exclude daysOfWeek and hoursOfDay",
		accepts: []string{"{schedule: {daysOfWeek: null, hoursOfDay: null, windows: [{days: [mon-fri], start: '22:00', end: '07:00'}]}}"},
		refuses: []refusal{
			{"{schedule: {windows: [{days: [mon-fri], start: '22:00', end: '07:00'}]}}", []string{"spec.schedule.windows", "set either windows or daysOfWeek with hoursOfDay, not both"}},
		},
	},
	{
		name: "a window has days, a start and an end as HH:MM",
		accepts: []string{
			"{schedule: {daysOfWeek: null, hoursOfDay: null, windows: [{days: ['mon,wed', sat-sun], start: '00:00', end: '23:59'}]}}",
			"{schedule: {daysOfWeek: null, hoursOfDay: null, windows: [{days: [mon], start: '09:30', end: '09:30'}]}}",
		},
		refuses: []refusal{
			{"{schedule: {daysOfWeek: null, hoursOfDay: null, windows: [{days: [mon], start: '9:00', end: '10:00'}]}}", []string{"spec.schedule.windows[0].start", "must be a time of day as HH:MM, from 00:00 to 23:59"}},
			{"{schedule: {daysOfWeek: null, hoursOfDay: null, windows: [{days: [mon], start: '09:00', end: '24:00'}]}}", []string{"spec.schedule.windows[0].end", "midnight is 00:00"}},
			{"{schedule: {daysOfWeek: null, hoursOfDay: null, windows: [{days: [mon], start: '09:60', end: '10:00'}]}}", []string{"spec.schedule.windows[0].start", "must be a time of day as HH:MM"}},
			{"{schedule: {daysOfWeek: null, hoursOfDay: null, windows: [{days: [mon], start: '09:00:00', end: '10:00'}]}}", []string{"spec.schedule.windows[0].start", "must be a time of day as HH:MM"}},
			{"{schedule: {daysOfWeek: null, hoursOfDay: null, windows: [{days: [mon], start: '09:00'}]}}", []string{"spec.schedule.windows[0].end: Required value"}},
			{"{schedule: {daysOfWeek: null, hoursOfDay: null, windows: [{days: [], start: '09:00', end: '10:00'}]}}", []string{"spec.schedule.windows[0].days", "at least 1 items"}},
			{"{schedule: {daysOfWeek: null, hoursOfDay: null, windows: [{days: [Monday], start: '09:00', end: '10:00'}]}}", []string{"spec.schedule.windows[0].days[0]", daysRemedy}},
			{"{schedule: {daysOfWeek: null, hoursOfDay: null, windows: [{days: [mon−fri], start: '09:00', end: '10:00'}]}}", []string{"spec.schedule.windows[0].days[0]", dashRemedy}},
		},
	},
	{
		name: "exceptions are spans of real dates",
		accepts: []string{
			"{schedule: {exceptions: [{from: '2026-12-24', to: '2027-01-01', active: false}]}}",
			"{schedule: {exceptions: [{from: '2028-02-29', to: '2028-02-29', active: true}]}}",
			"{schedule: {exceptions: [{from: '2000-02-29', to: '9999-12-31', active: true}]}}",
			"{schedule: {daysOfWeek: null, hoursOfDay: null, exceptions: [{from: '2026-12-24', to: '2026-12-24', active: true}]}}",
		},
		refuses: []refusal{
			{"{schedule: {exceptions: [{from: '2026-2-1', to: '2026-12-24', active: true}]}}", []string{"spec.schedule.exceptions[0].from", "must be a valid date as YYYY-MM-DD, such as 2026-12-24"}},
			{"{schedule: {exceptions: [{from: '2026-12-24T00:00:00Z', to: '2026-12-24', active: true}]}}", []string{"spec.schedule.exceptions[0].from", "must be a valid date"}},
			{"{schedule: {exceptions: [{from: '2026-04-01', to: '2026-04-31', active: true}]}}", []string{"spec.schedule.exceptions[0].to", "must be a valid date"}},
			{"{schedule: {exceptions: [{from: '2026-02-29', to: '2026-03-01', active: true}]}}", []string{"spec.schedule.exceptions[0].from", "must be a valid date"}},
			{"{schedule: {exceptions: [{from: '2100-02-29', to: '2100-03-01', active: true}]}}", []string{"spec.schedule.exceptions[0].from", "must be a valid date"}},
			{"{schedule: {exceptions: [{from: '2026-13-01', to: '2026-13-01', active: true}]}}", []string{"spec.schedule.exceptions[0].from", "must be a valid date"}},
			{"{schedule: {exceptions: [{from: '2026‑12‑24', to: '2026‐12‐24', active: true}]}}", []string{"spec.schedule.exceptions[0].from", "spec.schedule.exceptions[0].to", dashRemedy}},
			{"{schedule: {exceptions: [{from: '2026-12-24', to: '2026-12-23', active: true}]}}", []string{"spec.schedule.exceptions[0].to", "'to' must not be before 'from': use the same date or a later one"}},
			{"{schedule: {exceptions: [{from: '2026-12-24', to: '2026-12-24'}]}}", []string{"spec.schedule.exceptions[0].active: Required value"}},
		},
	},
	{
		name: "an exception may begin and end within a day",
		accepts: []string{
			"{schedule: {exceptions: [{from: '2026-12-24', to: '2026-12-24', start: '14:00', active: false}]}}",
			"{schedule: {exceptions: [{from: '2026-12-24', to: '2026-12-24', end: '00:01', active: false}]}}",
			"{schedule: {exceptions: [{from: '2026-12-24', to: '2026-12-25', start: '14:00', end: '00:00', active: true}]}}",
		},
		refuses: []refusal{
			{"{schedule: {exceptions: [{from: '2026-12-24', to: '2026-12-24', start: 2pm, active: true}]}}", []string{"spec.schedule.exceptions[0].start", "must be a time of day as HH:MM, from 00:00 to 23:59"}},
			{"{schedule: {exceptions: [{from: '2026-12-24', to: '2026-12-24', end: '24:00', active: true}]}}", []string{"spec.schedule.exceptions[0].end", "omit 'end' to include the rest of the day"}},
			{"{schedule: {exceptions: [{from: '2026-12-24', to: '2026-12-24', start: '14:00', end: '14:00', active: true}]}}", []string{"spec.schedule.exceptions[0].end", "the exception ends before it begins"}},
			{"{schedule: {exceptions: [{from: '2026-12-24', to: '2026-12-24', end: '00:00', active: true}]}}", []string{"spec.schedule.exceptions[0].end", "the exception ends before it begins"}},
		},
	},
	{
		name:    "exceptionsFrom has valid SharedSchedule references",
		accepts: []string{"{schedule: {exceptionsFrom: [{name: holidays}, {name: more.days, namespace: default}]}}", "{schedule: {daysOfWeek: null, hoursOfDay: null, exceptionsFrom: [{name: holidays}]}}"},
		refuses: []refusal{
			{"{schedule: {exceptionsFrom: [{name: Holidays}]}}", []string{"spec.schedule.exceptionsFrom[0].name", "must be the name of a SharedSchedule: lower case letters"}},
			{"{schedule: {exceptionsFrom: [{name: holidays, namespace: a.b}]}}", []string{"spec.schedule.exceptionsFrom[0].namespace", "must be the name of a namespace: lower case letters"}},
			{"{schedule: {exceptionsFrom: [" + many(6, "{name: h%d}") + "]}}", []string{"spec.schedule.exceptionsFrom: Too many", "at most 5 items"}},
		},
	},
	{
		name:    "ref is a valid reference and excludes inline hours and time zones",
		accepts: []string{"{schedule: {daysOfWeek: null, hoursOfDay: null, ref: {name: office-hours}}}", "{schedule: {daysOfWeek: [], hoursOfDay: [], timezone: UTC, ref: {name: office-hours, namespace: default}}}"},
		refuses: []refusal{
			{"{schedule: {ref: {name: office-hours}}}", []string{"spec.schedule.ref", "ref cannot be combined with daysOfWeek, hoursOfDay or windows: remove either ref or those fields"}},
			{"{schedule: {daysOfWeek: null, hoursOfDay: null, timezone: Europe/Berlin, ref: {name: office-hours}}}", []string{"spec.schedule.timezone", "the time zone comes from the SharedSchedule in ref: remove the timezone field"}},
			{"{schedule: {daysOfWeek: null, hoursOfDay: null, ref: {name: Office}}}", []string{"spec.schedule.ref.name", "must be the name of a SharedSchedule: lower case letters"}},
			{"{schedule: {daysOfWeek: null, hoursOfDay: null, ref: {name: office, namespace: a.b}}}", []string{"spec.schedule.ref.namespace", "must be the name of a namespace: lower case letters"}},
		},
	},
	{
		name: "an enabled schedule is not empty",
		accepts: []string{
			"{schedule: {daysOfWeek: null, hoursOfDay: null, enabled: false}}",
			"{schedule: {daysOfWeek: [], hoursOfDay: [], enabled: false}}",
		},
		refuses: []refusal{
			{"{schedule: {daysOfWeek: null, hoursOfDay: null}}", []string{"spec.schedule", "this schedule is never active: set daysOfWeek with hoursOfDay, or windows, or exceptions, or ref; or set onDemand to true to run only when started"}},
			{"{schedule: {daysOfWeek: [], hoursOfDay: [], windows: [], exceptions: [], enabled: true}}", []string{"spec.schedule", "this schedule is never active"}},
		},
	},
	{
		name: "timezone is a name of the IANA database",
		accepts: []string{
			"{schedule: {timezone: UTC}}", "{schedule: {timezone: Europe/Berlin}}", "{schedule: {timezone: America/Argentina/Buenos_Aires}}",
			"{schedule: {timezone: America/Port-au-Prince}}", "{schedule: {timezone: Etc/GMT+5}}",
		},
		refuses: []refusal{
			{"{schedule: {timezone: ''}}", []string{"spec.schedule.timezone", "must be an IANA time zone, such as UTC or Europe/Berlin"}},
			{"{schedule: {timezone: '+02:00'}}", []string{"spec.schedule.timezone", "must be an IANA time zone, such as UTC or Europe/Berlin"}},
			{"{schedule: {timezone: ../../etc/passwd}}", []string{"spec.schedule.timezone", "must be an IANA time zone, such as UTC or Europe/Berlin"}},
			{"{schedule: {timezone: Europe//Berlin}}", []string{"spec.schedule.timezone", "must be an IANA time zone, such as UTC or Europe/Berlin"}},
			{"{schedule: {timezone: Local}}", []string{"spec.schedule.timezone", "this time zone name depends on the host: use an IANA time zone"}},
			{"{schedule: {timezone: " + x(65) + "}}", []string{"spec.schedule.timezone: Too long: may not be more than 64 bytes"}},
			{"{schedule: {timezone: Invalid/Timezone}}", []string{
				"spec.schedule.timezone: must be an IANA time zone that the API server knows, such as UTC or Europe/Berlin",
				"unknown time zone Invalid/Timezone",
			}},
			{"{schedule: {timezone: europe/berlin}}", []string{"spec.schedule.timezone: must be an IANA time zone", "unknown time zone europe/berlin"}},
		},
	},
	dateRules(),
	durations("gracefulShutdownTimeout"),
	durations("nodeDrainTimeout"),
	durations("nodeVolumeDetachTimeout"),
	{
		name:    "shutdownNotice has at most four durations from 1s to 24h",
		accepts: []string{"{shutdownNotice: [2h, 15m]}", "{shutdownNotice: [24h, 1h30m, 90m, 1s]}"},
		refuses: []refusal{
			{"{shutdownNotice: [2h, 0s]}", []string{"spec.shutdownNotice[1]", "from 1s to 24h"}},
			{"{shutdownNotice: [25h]}", []string{"spec.shutdownNotice[0]", "from 1s to 24h"}},
			{"{shutdownNotice: [1d]}", []string{"spec.shutdownNotice[0]", "from 1s to 24h"}},
			{"{shutdownNotice: [1m, 2m, 3m, 4m, 5m]}", []string{"spec.shutdownNotice", "at most 4 items"}},
		},
	},
	{
		name:    "startEarly is auto or a duration of at most 24h",
		accepts: []string{"{startEarly: auto}", "{startEarly: 10m}", "{startEarly: 24h}"},
		refuses: []refusal{
			{"{startEarly: Auto}", []string{"spec.startEarly", earlyRemedy}},
			{"{startEarly: 25h}", []string{"spec.startEarly", earlyRemedy}},
			{"{startEarly: ''}", []string{"spec.startEarly", earlyRemedy}},
		},
	},
	oneOf("bootstrap", "KubeadmConfigTemplate"),
	oneOf("infrastructure", "HostMachineTemplate"),
	{
		name: "an embedded object belongs to a provider's API group",
		accepts: []string{
			embedded("bootstrap", "bootstrap.cluster.x-k8s.io/v1beta1", "K0sWorkerConfig"),
			embedded("infrastructure", "infrastructure.cluster.x-k8s.io/v1alpha3", "RemoteMachine"),
			embedded("infrastructure", "k0smotron.io/v1beta1", "RemoteMachine"),
			embedded("infrastructure", "example.x-k8s.io/v1", "RemoteMachine"),
		},
		refuses: append(groups(embedded, ".apiVersion", "/v1", map[string]string{
			"apps":                       groupRemedy,
			"batch":                      groupRemedy,
			"policy":                     groupRemedy,
			"Bootstrap.cluster.x-k8s.io": groupRemedy,
			"autoscaling":                groupRemedy,
			"extensions":                 groupRemedy,
			"k8s.io":                     "built-in Kubernetes kinds (groups that end in .k8s.io) are not allowed: use the API group of a Cluster API provider",
			"rbac.authorization.k8s.io":  "built-in Kubernetes kinds (groups that end in .k8s.io) are not allowed: use the API group of a Cluster API provider",
			"networking.k8s.io":          "built-in Kubernetes kinds (groups that end in .k8s.io) are not allowed: use the API group of a Cluster API provider",
			"cluster.x-k8s.io":           "this API group contains no provider kinds: use the API group of a Cluster API provider",
			"5spot.finos.org":            "this API group contains no provider kinds: use the API group of a Cluster API provider",
		}), []refusal{
			{embedded("bootstrap", "v1", "Pod"), []string{"spec.bootstrapSpec.apiVersion", groupRemedy, "built-in Kubernetes kinds (v1, apps/v1) are not allowed"}},
			{embedded("bootstrap", "bootstrap.cluster.x-k8s.io", "KubeadmConfig"), []string{"spec.bootstrapSpec.apiVersion", groupRemedy}},
			{embedded("bootstrap", "bootstrap.cluster.x-k8s.io/v1/v2", "KubeadmConfig"), []string{"spec.bootstrapSpec.apiVersion", groupRemedy}},
			{embedded("bootstrap", "bootstrap.cluster.x-k8s.io/", "KubeadmConfig"), []string{"spec.bootstrapSpec.apiVersion", groupRemedy}},
			{embedded("bootstrap", "infrastructure.cluster.x-k8s.io/v1beta2", "HostMachine"), []string{"spec.bootstrapSpec.apiVersion", "must not be an infrastructure provider's API group: use a bootstrap provider's group, such as bootstrap.cluster.x-k8s.io/v1beta2"}},
			{embedded("infrastructure", "bootstrap.cluster.x-k8s.io/v1beta2", "KubeadmConfig"), []string{"spec.infrastructureSpec.apiVersion", "must not be a bootstrap provider's API group: use an infrastructure provider's group, such as infrastructure.cluster.x-k8s.io/v1beta2"}},
		}...),
	},
	{
		name:    "a kind does not describe a cluster, a control plane or a MachinePool",
		accepts: []string{template("infrastructure", "infrastructure.cluster.x-k8s.io", "ClusterHostTemplate", "workers")},
		refuses: []refusal{
			{template("infrastructure", "infrastructure.cluster.x-k8s.io", "AWSClusterTemplate", "workers"), []string{"spec.infrastructureRef.kind", roleRemedy}},
			{template("infrastructure", "infrastructure.cluster.x-k8s.io", "AWSMachinePoolTemplate", "workers"), []string{"spec.infrastructureRef.kind", roleRemedy}},
			{template("bootstrap", "controlplane.cluster.x-k8s.io", "KubeadmControlPlaneTemplate", "workers"), []string{"spec.bootstrapRef.kind", roleRemedy}},
			{embedded("infrastructure", "infrastructure.cluster.x-k8s.io/v1beta2", "AWSCluster"), []string{"spec.infrastructureSpec.kind", roleRemedy}},
		},
	},
	{
		name: "an embedded object's kind is in CamelCase",
		accepts: []string{
			embedded("bootstrap", "bootstrap.cluster.x-k8s.io/v1beta2", "RKE2Config"),
			embedded("infrastructure", "infrastructure.cluster.x-k8s.io/v1beta2", "M"),
		},
		refuses: []refusal{
			{embedded("bootstrap", "bootstrap.cluster.x-k8s.io/v1beta2", "kubeadmConfig"), []string{"spec.bootstrapSpec.kind", "must be a kind in CamelCase, such as KubeadmConfig"}},
			{embedded("bootstrap", "bootstrap.cluster.x-k8s.io/v1beta2", "kubeadmconfigs"), []string{"spec.bootstrapSpec.kind", "must be a kind in CamelCase"}},
			{embedded("infrastructure", "infrastructure.cluster.x-k8s.io/v1beta2", "Host-Machine"), []string{"spec.infrastructureSpec.kind", "must be a kind in CamelCase"}},
			{embedded("infrastructure", "infrastructure.cluster.x-k8s.io/v1beta2", "M"+x(63)), []string{"spec.infrastructureSpec.kind: Too long: may not be more than 63 bytes"}},
		},
	},
	{
		name: "a reference names a template in a provider's API group",
		accepts: []string{
			template("bootstrap", "bootstrap.cluster.x-k8s.io", "KubeadmConfigTemplate", "workers"),
			template("infrastructure", "infrastructure.cluster.x-k8s.io", "HostMachineTemplate", "workers.v2"),
			template("infrastructure", "k0smotron.io", "RemoteMachineTemplate", "workers"),
		},
		refuses: append(groups(func(of, apiGroup, kind string) string { return template(of, apiGroup, kind+"Template", "workers") }, ".apiGroup", "", map[string]string{
			"apps": refGroupRemedy,
			"infrastructure.cluster.x-k8s.io/v1beta2": refGroupRemedy,
			"k8s.io":           "built-in Kubernetes kinds (groups that end in .k8s.io) are not allowed: use the API group of a Cluster API provider",
			"storage.k8s.io":   "built-in Kubernetes kinds (groups that end in .k8s.io) are not allowed: use the API group of a Cluster API provider",
			"cluster.x-k8s.io": "this API group contains no provider templates: use the API group of a Cluster API provider",
			"5spot.finos.org":  "this API group contains no provider templates: use the API group of a Cluster API provider",
		}), []refusal{
			{template("bootstrap", "infrastructure.cluster.x-k8s.io", "HostMachineTemplate", "workers"), []string{"spec.bootstrapRef.apiGroup", "must not be an infrastructure provider's API group: use a bootstrap provider's group, such as bootstrap.cluster.x-k8s.io"}},
			{template("infrastructure", "bootstrap.cluster.x-k8s.io", "KubeadmConfigTemplate", "workers"), []string{"spec.infrastructureRef.apiGroup", "must not be a bootstrap provider's API group: use an infrastructure provider's group, such as infrastructure.cluster.x-k8s.io"}},
			{template("bootstrap", "bootstrap.cluster.x-k8s.io", "KubeadmConfig", "workers"), []string{"spec.bootstrapRef.kind", "must be a kind in CamelCase that ends in Template"}},
			{template("bootstrap", "bootstrap.cluster.x-k8s.io", "Template", "workers"), []string{"spec.bootstrapRef.kind", "that ends in Template"}},
			{template("bootstrap", "bootstrap.cluster.x-k8s.io", "kubeadmConfigTemplate", "workers"), []string{"spec.bootstrapRef.kind", "in CamelCase"}},
			{template("infrastructure", "infrastructure.cluster.x-k8s.io", "HostMachine", "workers"), []string{"spec.infrastructureRef.kind", "that ends in Template"}},
			{template("bootstrap", "bootstrap.cluster.x-k8s.io", "KubeadmConfigTemplate", "my workers"), []string{"spec.bootstrapRef.name", "must be the name of a template in this namespace: lower case letters"}},
			{template("infrastructure", "infrastructure.cluster.x-k8s.io", "HostMachineTemplate", "Workers"), []string{"spec.infrastructureRef.name", "must be the name of a template in this namespace: lower case letters"}},
			{template("infrastructure", "infrastructure.cluster.x-k8s.io", "HostMachineTemplate", ""), []string{"spec.infrastructureRef.name", "at least 1 chars long"}},
			{template("infrastructure", "infrastructure.cluster.x-k8s.io", "HostMachineTemplate", x(254)), []string{"spec.infrastructureRef.name: Too long: may not be more than 253 bytes"}},
		}...),
	},
	metadata("machineTemplate", func(m string) string { return "{machineTemplate: " + m + "}" }),
	metadata("bootstrapSpec.metadata", func(m string) string { return "{bootstrapSpec: {metadata: " + m + "}}" }),
	metadata("infrastructureSpec.metadata", func(m string) string { return "{infrastructureSpec: {metadata: " + m + "}}" }),
	{
		name:    "version is a Kubernetes version",
		accepts: []string{"{version: v1.36.3}", "{version: 1.36.3}", "{version: v1.30.0+k0s.0}", "{version: v1.36.0-rc.1+build.2}"},
		refuses: []refusal{
			{"{version: v1.36}", []string{"spec.version", "must be a Kubernetes version, such as v1.36.4"}},
			{"{version: latest}", []string{"spec.version", "must be a Kubernetes version, such as v1.36.4"}},
			{"{version: v1.036.3}", []string{"spec.version", "must be a Kubernetes version, such as v1.36.4"}},
		},
	},
	{
		name:    "versionSkewPolicy and the Machine's fields are checked",
		accepts: []string{"{versionSkewPolicy: Wait, failureDomain: a, minReadySeconds: 0, readinessGates: [{conditionType: example.com/Broken, polarity: Negative}]}"},
		refuses: []refusal{
			{"{versionSkewPolicy: Block}", []string{"spec.versionSkewPolicy", `"Warn", "Wait"`}},
			{"{minReadySeconds: -1}", []string{"spec.minReadySeconds", "greater than or equal to 0"}},
			{"{readinessGates: [{conditionType: two words}]}", []string{"spec.readinessGates[0].conditionType"}},
		},
	},
	{
		name:    "priority is a number from 0 to 255",
		accepts: []string{"{priority: 0}", "{priority: 255}"},
		refuses: []refusal{
			{"{priority: -1}", []string{"spec.priority", "greater than or equal to 0"}},
			{"{priority: 256}", []string{"spec.priority", "less than or equal to 255"}},
			{"{priority: high}", []string{"spec.priority", "must be of type integer"}},
		},
	},
	{
		name: "a taint's key is a qualified name",
		accepts: []string{
			taint("workload"), taint("example.com/workload"), taint("Work_load.1"), taint(x(63)),
			taint(strings.Repeat("a.", 126) + "b/" + x(63)),
		},
		refuses: []refusal{
			{taint(""), []string{"spec.nodeTaints[0].key", "at least 1 chars long"}},
			{taint("-a"), []string{"spec.nodeTaints[0].key", taintKeyRemedy}},
			{taint("a-"), []string{"spec.nodeTaints[0].key", taintKeyRemedy}},
			{taint("a b"), []string{"spec.nodeTaints[0].key", taintKeyRemedy}},
			{taint("Example.com/a"), []string{"spec.nodeTaints[0].key", taintKeyRemedy}},
			{taint("a/b/c"), []string{"spec.nodeTaints[0].key", taintKeyRemedy}},
			{taint("/a"), []string{"spec.nodeTaints[0].key", taintKeyRemedy}},
			{taint("example.com/"), []string{"spec.nodeTaints[0].key", taintKeyRemedy}},
			{taint(x(64)), []string{"spec.nodeTaints[0].key", taintKeyRemedy, "at most 63"}},
			{taint("example.com/" + x(64)), []string{"spec.nodeTaints[0].key", taintKeyRemedy}},
			{taint(strings.Repeat("a.", 127) + "b/a"), []string{"spec.nodeTaints[0].key", taintKeyRemedy, "at most 253"}},
			{taint(x(318)), []string{"spec.nodeTaints[0].key: Too long: may not be more than 317 bytes"}},
		},
	},
	{
		name: "a taint's key has no reserved prefix",
		accepts: []string{
			taint("kubernetes.io"), taint("aether.io"), taint("k8s.io.example.com/a"), taint("mykubernetes.io/a"), taint("node.example.com/a"),
			taint("cluster.x-k8s.io/a"), taint("agent.aether.io/a"),
		},
		refuses: []refusal{
			{taint("5spot.finos.org/a"), []string{"spec.nodeTaints[0].key", taintRemedy}},
			{taint("kubernetes.io/a"), []string{"spec.nodeTaints[0].key", taintRemedy}},
			{taint("node.kubernetes.io/not-ready"), []string{"spec.nodeTaints[0].key", taintRemedy}},
			{taint("node-role.kubernetes.io/control-plane"), []string{"spec.nodeTaints[0].key", "node roles are set with labels: add the role to spec."}},
			{taint("a.b.kubernetes.io/a"), []string{"spec.nodeTaints[0].key", taintRemedy}},
			{taint("k8s.io/a"), []string{"spec.nodeTaints[0].key", taintRemedy}},
			{taint("storage.k8s.io/a"), []string{"spec.nodeTaints[0].key", taintRemedy}},
			{taint("aether.io/agent-not-ready"), []string{"spec.nodeTaints[0].key", taintRemedy}},
			{taint("node.cluster.x-k8s.io/uninitialized"), []string{"spec.nodeTaints[0].key", taintRemedy}},
		},
	},
	{
		name: "a taint's value is a label value",
		accepts: []string{
			"{nodeTaints: [{key: a, effect: NoSchedule}]}", "{nodeTaints: [{key: a, value: '', effect: NoSchedule}]}",
			"{nodeTaints: [{key: a, value: B_a-t.ch1, effect: NoSchedule}]}", "{nodeTaints: [{key: a, value: " + x(63) + ", effect: NoSchedule}]}",
		},
		refuses: []refusal{
			{"{nodeTaints: [{key: a, value: " + x(64) + ", effect: NoSchedule}]}", []string{"spec.nodeTaints[0].value: Too long: may not be more than 63 bytes"}},
			{"{nodeTaints: [{key: a, value: '-a', effect: NoSchedule}]}", []string{"spec.nodeTaints[0].value", "must be empty or a valid label value, such as batch"}},
			{"{nodeTaints: [{key: a, value: 'a/b', effect: NoSchedule}]}", []string{"spec.nodeTaints[0].value", "must be empty or a valid label value, such as batch"}},
			{"{nodeTaints: [{key: a, value: true, effect: NoSchedule}]}", []string{"spec.nodeTaints[0].value", "must be of type string"}},
		},
	},
	{
		name: "a taint's effect is NoSchedule, PreferNoSchedule or NoExecute",
		accepts: []string{
			"{nodeTaints: [{key: a, effect: NoSchedule}, {key: b, effect: PreferNoSchedule}, {key: c, effect: NoExecute}]}",
		},
		refuses: []refusal{
			{"{nodeTaints: [{key: a, effect: noSchedule}]}", []string{"spec.nodeTaints[0].effect: Unsupported value", `supported values: "NoSchedule", "PreferNoSchedule", "NoExecute"`}},
			{"{nodeTaints: [{key: a}]}", []string{"spec.nodeTaints[0].effect: Required value"}},
		},
	},
	{
		name: "taints are unique by key and effect",
		accepts: []string{
			"{nodeTaints: [{key: a, effect: NoSchedule}, {key: a, effect: NoExecute}, {key: b, effect: NoSchedule}]}",
			"{nodeTaints: [" + many(50, "{key: k%d, effect: NoSchedule}") + "]}",
		},
		refuses: []refusal{
			{"{nodeTaints: [{key: a, value: x, effect: NoSchedule}, {key: a, value: z, effect: NoSchedule}]}", []string{
				"spec.nodeTaints[1]: Duplicate value",
				"spec.nodeTaints: ",
				"a Node has at most one taint for each key and effect: remove the duplicate entry or change its effect",
			}},
			{"{nodeTaints: [" + many(51, "{key: k%d, effect: NoSchedule}") + "]}", []string{"spec.nodeTaints: Too many", "at most 50 items"}},
		},
	},
}

func taint(key string) string {
	return fmt.Sprintf("{nodeTaints: [{key: %q, effect: NoSchedule}]}", key)
}

func durations(field string) rule {
	r := rule{name: field + " is a duration of at most 24h"}
	for _, ok := range []string{"30s", "2h", "24h", "1h30m", "5m", "0s", "1440m", "86400s", "1h0m1s"} {
		r.accepts = append(r.accepts, fmt.Sprintf("{%s: %s}", field, ok))
	}
	for _, bad := range []string{"25h", "24h0m1s", "5d", "5", "m", "5M", "-5m", "", "5m1h", "1.5h", "500ms", " 5m", "999999h999999m", "9999999999h"} {
		r.refuses = append(r.refuses, refusal{fmt.Sprintf("{%s: %q}", field, bad), []string{"spec." + field, durationRemedy}})
	}
	r.refuses = append(r.refuses, refusal{fmt.Sprintf("{%s: 300}", field), []string{"spec." + field, "must be of type string"}})
	return r
}

func oneOf(child, templateKind string) rule {
	const pool = "templatesFrom: {machineDeployment: workers}"
	group := child + ".cluster.x-k8s.io"
	return rule{
		name:    "exactly one of " + child + "Spec and " + child + "Ref is set, or neither with templatesFrom",
		accepts: []string{template(child, group, templateKind, "workers"), "{" + pool + "}", fmt.Sprintf("{%s, %sSpec: null}", pool, child)},
		refuses: []refusal{
			{fmt.Sprintf("{templatesFrom: {}, %sSpec: null}", child), []string{"spec.templatesFrom.machineDeployment: Required value"}},
			{fmt.Sprintf("{%s, %sRef: {apiGroup: %s, kind: %s, name: workers}}", pool, child, group, templateKind), []string{fmt.Sprintf("set exactly one of %[1]sSpec and %[1]sRef", child)}},
			{fmt.Sprintf("{%sSpec: null}", child), []string{fmt.Sprintf("spec.%sSpec", child), fmt.Sprintf("set exactly one of %[1]sSpec and %[1]sRef", child)}},
			{fmt.Sprintf("{%sRef: {apiGroup: %s, kind: %s, name: workers}}", child, group, templateKind), []string{fmt.Sprintf("spec.%sSpec", child), fmt.Sprintf("set exactly one of %[1]sSpec and %[1]sRef", child)}},
		},
	}
}

// groups returns a rejected case for each API group, as both the bootstrap and the infrastructure object.
func groups(manifest func(of, group, kind string) string, field, suffix string, remedies map[string]string) []refusal {
	var all []refusal
	for group, remedy := range remedies {
		for _, of := range []string{"bootstrap", "infrastructure"} {
			at := "spec." + of + "Spec" + field
			if field == ".apiGroup" {
				at = "spec." + of + "Ref" + field
			}
			all = append(all, refusal{manifest(of, group+suffix, "Thing"), []string{at, remedy}})
		}
	}
	return all
}

func metadata(field string, in func(string) string) rule {
	at := "spec." + field
	r := rule{
		name: field + " holds labels and annotations of one's own",
		accepts: []string{
			in("{labels: {team: '', example.com/team: A_1.b}, annotations: {team: any thing, Example.com/Team: ''}}"),
			// This is 5-Spot's own example. Subdomains of a reserved prefix are not reserved.
			in("{labels: {node-role.kubernetes.io/worker: '', topology.kubernetes.io/zone: zone-a}}"),
			in("{annotations: {5spot.finos.org/scheduled-by: office}, labels: {5spot.finos.org/scheduled-by: office}}"),
			in("{labels: {" + x(63) + ": " + x(63) + "}}"),
			in("{labels: {" + many(64, "l%d: a") + "}, annotations: {" + many(64, "a%d: b") + "}}"),
		},
		refuses: []refusal{
			{in("{labels: {" + many(65, "l%d: a") + "}}"), []string{at + ".labels: Too many", "at most 64"}},
			{in("{annotations: {" + many(65, "l%d: a") + "}}"), []string{at + ".annotations: Too many", "at most 64"}},
			{in("{labels: {a: " + x(64) + "}}"), []string{at + ".labels['a']", labelValueRemedy}},
			{in("{labels: {a: a b}}"), []string{at + ".labels['a']: 'a b'", labelValueRemedy}},
		},
	}
	for _, m := range []string{"labels", "annotations"} {
		for _, key := range []string{"kubernetes.io/a", "k8s.io/a", "cluster.x-k8s.io/cluster-name", "5spot.finos.org/scheduled-machine", "5spot.finos.org/applied-taints"} {
			r.refuses = append(r.refuses, refusal{in(fmt.Sprintf("{%s: {a: b, %s: c}}", m, key)), []string{at + "." + m + ": '" + key + "'", reservedRemedy}})
		}
		for _, key := range []string{"", "-a", "a-", "a b", "a/b/c", "/a", x(64), strings.Repeat("a.", 127) + "b/a"} {
			r.refuses = append(r.refuses, refusal{in(fmt.Sprintf("{%s: {%q: b}}", m, key)), []string{at + "." + m + ": '" + key + "'", labelKeyRemedy}})
		}
	}
	r.refuses = append(r.refuses, refusal{in("{labels: {Example.com/team: b}}"), []string{at + ".labels: 'Example.com/team'", labelKeyRemedy}})
	return r
}

// table holds a valid manifest of one kind, and the rules to test on it.
type table struct {
	valid string
	rules []rule
}

var tables = map[string]table{
	"ScheduledMachine":   {valid, rules},
	"AetherAddon":        {validAddon, append(addonRules, aetherRules...)},
	"Booking":            {validBooking, bookingRules},
	"NodeGate":           {validNodeGate, nodeGateRules},
	"ScheduledPool":      {validPool, poolRules()},
	"ScheduleOverride":   {validOverride, overrideRules},
	"SharedSchedule":     {validSharedSchedule, sharedScheduleRules()},
	"AetherInstallation": {validInstallation, append(installationRules, aetherRules...)},
}

var _ = Describe("The API server", func() {
	for kind, table := range tables {
		for _, rule := range table.rules {
			It("validates for a "+kind+" that "+rule.name, func(ctx context.Context) {
				for _, spec := range rule.accepts {
					Expect(dryRunSpec(ctx, table.valid, spec)).To(Succeed(), short(spec))
				}
				for _, bad := range rule.refuses {
					err := dryRunSpec(ctx, table.valid, bad.spec)
					Expect(apierrors.IsInvalid(err) || apierrors.IsForbidden(err)).To(BeTrue(), "%s: %v", short(bad.spec), err)
					for _, part := range bad.message {
						Expect(err).To(MatchError(ContainSubstring(part)), short(bad.spec))
					}
				}
			})
		}
	}
})

func short(s string) string {
	if len(s) > 100 {
		return s[:100] + fmt.Sprintf("… (%d characters)", len(s))
	}
	return s
}
