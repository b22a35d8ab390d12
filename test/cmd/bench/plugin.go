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

package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// comparison is a command of the plugin, and the arguments with which kubectl reads or writes the same objects.
type comparison struct{ plugin, kubectl string }

const (
	getHost       = "get sm pc-0 -o json"
	getHosts      = "get sm -o json"
	annotateHost  = "annotate sm pc-0 --overwrite bench=true"
	annotateHosts = "annotate sm --all --overwrite bench=true"
	annotatePools = "annotate sp --all --overwrite bench=true"
)

var (
	oneObjectReads = []comparison{
		{"status sm/pc-0", getHost},
		{"explain pc-0", getHost},
		{"preview pc-0", getHost},
		{"explain sp/dev-0", "get sp dev-0 -o json"},
	}
	oneObjectChanges = []comparison{
		{"start pc-0 --for 1h", annotateHost},
		{"stop pc-0 --for 1h", annotateHost},
		{"resume pc-0", annotateHost},
		{"pause pc-0", annotateHost},
		{"unpause pc-0", annotateHost},
		{"book dev-0 --from tomorrow --for 1h", annotateHost},
	}
	fleetCommands = []comparison{
		{"status", "get " + statusKinds + " -o json"},
		{"explain lab", getHosts},
		{"explain sp --all", "get sp -o json"},
		{"preview lab", getHosts},
		{"preview sp --all", "get sp -o json"},
		{"nodes", "get machines -o json"},
		{"start sm --all --for 1h", annotateHosts},
		{"stop sm --all --for 1h", annotateHosts},
		{"resume sm --all", annotateHosts},
		{"pause sm --all", annotateHosts},
		{"unpause sm --all", annotateHosts},
		{"stop sp --all --for 1h", annotatePools},
		{"resume sp --all", annotatePools},
		{"book -l env=dev --from tomorrow --for 1h", annotatePools},
	}
)

// timePlugin compares each command that needs a cluster with kubectl, for one object and for n hosts. Half as many
// Clusters have a ScheduledPool each. The manager is stopped until the uninstall, so that no command starts a Machine.
func timePlugin(ctx context.Context, n int) (_ []row, err error) {
	// Restrict Cluster API's controllers to an empty namespace, so that they do not compete with the commands.
	env, err := startManagement(ctx, environment.Options{CoreLean: true, CoreArgs: []string{"--namespace=" + metav1.NamespacePublic}})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()

	clusters := max(n/2, 1)
	if err := createPluginFleet(ctx, env, n, clusters); err != nil {
		return nil, err
	}

	t, err := newTerminal(ctx)
	if err != nil {
		return nil, err
	}

	disconnect, err := t.connect(ctx, env)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, disconnect()) }()

	sample := fmt.Sprintf("%d hosts and %d Clusters", n, clusters)
	reads, err := t.compare(ctx, sample+", median of 5", 5, oneObjectReads)
	if err != nil {
		return nil, err
	}

	others, err := t.compare(ctx, sample, 1, slices.Concat(oneObjectChanges, fleetCommands))
	if err != nil {
		return nil, err
	}

	manager, err := startManager(ctx, env)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, manager.Stop()) }()
	if err := untilWritesStop(ctx, env); err != nil {
		return nil, err
	}

	last, err := t.compare(ctx, sample, 1, []comparison{{"uninstall --dry-run", ""}, {"uninstall --yes", ""}})
	return slices.Concat(reads, others, last), err
}

// createPluginFleet creates schedules whose window opens in six hours, and lets the manager write their status. The
// hosts are in the Cluster lab, and each has a Booking in three days.
func createPluginFleet(ctx context.Context, env *environment.Environment, hosts, clusters int) error {
	opens := time.Now().UTC().Add(6 * time.Hour)
	nights := &v1alpha1.SharedSchedule{
		ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "nights"}, Spec: environment.Window(opens, opens.Add(10*time.Hour)),
	}
	hours := v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: nights.Name}}
	newCluster := func(name, stage string) *clusterv1.Cluster {
		cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: name, Labels: map[string]string{"env": stage}}}
		cluster.Spec.InfrastructureRef = clusterv1.ContractVersionedObjectReference{APIGroup: infrav1.GroupVersion.Group, Kind: "HostCluster", Name: name}
		return cluster
	}

	objects := []client.Object{nights, newCluster("lab", "lab")}
	for i := range hosts {
		name := fmt.Sprint("pc-", i)
		booking := environment.Booking("lab", name, opens.Add(72*time.Hour), opens.Add(73*time.Hour))
		booking.Spec.ScheduledMachine = name
		objects = append(objects, booking, environment.ScheduledMachine("lab", name, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = hours }))
	}
	for i := range clusters {
		name := fmt.Sprint("dev-", i)
		objects = append(objects, newCluster(name, "dev"), emptyPool(name, name, "lab"),
			environment.ScheduledPool(name, name, func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule = hours }))
	}

	create := func(i int) error { return env.Client.Create(ctx, objects[i]) }
	if err := errors.Join(env.AddMachineTemplates(ctx, "lab", infrav1.HostMachineSpec{}), each(len(objects), "creating objects", create)); err != nil {
		return err
	}

	manager, err := startManager(ctx, env)
	if err != nil {
		return err
	}

	hasStatus := func(sm *v1alpha1.ScheduledMachine) bool { return conditions.Has(sm, v1alpha1.ScheduleActiveCondition) }
	return errors.Join(untilAll(ctx, env, "ScheduledMachines have a status", hasStatus), untilWritesStop(ctx, env), manager.Stop())
}

// These templates have a placeholder for a number.
const (
	hostManifest = `---
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata: {name: pc-%[1]d, namespace: default}
spec:
  clusterName: lab
  schedule: {daysOfWeek: [mon-fri], hoursOfDay: ["9-17"], timezone: Europe/Berlin}
  bootstrapSpec: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: K0sWorkerConfig, spec: {version: v1.34.3+k0s.0}}
  infrastructureSpec: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: RemoteMachine, spec: {address: pc-%[1]d.example.com}}
`
	meetingEvent = "BEGIN:VEVENT\nUID:meeting-%d\nDTSTART:20270104T100000Z\nDTEND:20270104T110000Z\nSUMMARY:Meeting\nEND:VEVENT\n"
	holidayEvent = "BEGIN:VEVENT\nUID:holiday\nDTSTART;VALUE=DATE:20270101\nRRULE:FREQ=YEARLY\nSUMMARY:Holiday\nEND:VEVENT\n"
)

// offlineKubeconfig has a placeholder for an address that refuses connections.
const offlineKubeconfig = `{clusters: [{name: a, cluster: {server: "http://%s"}}], contexts: [{name: a, context: {cluster: a}}], current-context: a}`

// timeOfflinePlugin compares the commands that need no cluster with kubectl, for files with n hosts or meetings.
func timeOfflinePlugin(ctx context.Context, n int) (_ []row, err error) {
	t, err := newTerminal(ctx)
	if err != nil {
		return nil, err
	}

	t.dir, err = os.MkdirTemp("", "bench-plugin-")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(t.dir)) }()

	var hosts, meetings strings.Builder
	for i := range n {
		fmt.Fprintf(&hosts, hostManifest, i)
		fmt.Fprintf(&meetings, meetingEvent, i)
	}

	closed, err := ports.ReserveN(1)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, ports.Release(closed...)) }()

	t.kubeconfig = filepath.Join(t.dir, "kubeconfig")
	for name, content := range map[string]string{
		"kubeconfig": fmt.Sprintf(offlineKubeconfig, closed[0].Address()),
		"hosts.yaml": hosts.String(),
		"office.ics": "BEGIN:VCALENDAR\nVERSION:2.0\n" + holidayEvent + meetings.String() + "END:VCALENDAR\n",
	} {
		if err := os.WriteFile(filepath.Join(t.dir, name), []byte(content), 0o600); err != nil {
			return nil, err
		}
	}

	const annotateFile = "annotate --local -f hosts.yaml -o yaml bench=true"
	return t.compare(ctx, fmt.Sprintf("%d hosts or meetings", n), 1, []comparison{
		{"version", "version --client"},
		{"convert -f hosts.yaml", annotateFile},
		{"preview -f hosts.yaml", annotateFile},
		{"holidays office.ics --only Holiday --timezone UTC", ""},
	})
}
