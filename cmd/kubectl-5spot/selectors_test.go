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
	"cmp"
	"encoding/json"
	"net/http"
	"path"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

// changingCommands lists the commands that modify the objects they select, with their required flags.
var changingCommands = []string{"start --for 1h", "stop --for 1h", "resume", "pause", "unpause", "book --running-machines --for 1h --name x"}

// rowPattern matches the name of a ScheduledMachine, or the name that a pool shares with its ScheduledPool.
var rowPattern = regexp.MustCompile(`\w+-(host|pool)\b`)

// logInToLabelledFleet serves the Clusters hub, dev and test, and the Cluster remote in the namespace team. Each has
// the rows NAME-host and NAME-pool in `kubectl 5spot status`, except that hub has no pool. Each row starts in a state
// that the given command would change. The returned set collects the rows that the command writes to.
func logInToLabelledFleet(t *testing.T, command string) sets.Set[string] {
	all := &fleetfixture.Fleet{}
	for name, env := range map[string]string{"hub": "prod", "dev": "dev", "test": "dev", "remote": "dev"} {
		f := &fleetfixture.Fleet{Now: time.Now()}
		f.Cluster(name).Labels["env"] = env
		sm := f.Machine(name, name+"-host", environment.AlwaysOpen(), true)
		schedules := []client.Object{sm}
		if name != "hub" {
			md := f.Deployment(name, name+"-pool", 1)
			md.Labels = map[string]string{"disk": name}
			sp := f.Schedule(md, md.Name, environment.AlwaysOpen(), 1)
			sp.Labels = map[string]string{"team": name}
			schedules = append(schedules, sp)
		}
		if name == "dev" {
			sm.Labels = map[string]string{"env": env, "team": name}
		}
		for _, o := range schedules {
			switch command {
			case "resume":
				f.Start(o, time.Hour)
			case "unpause":
				plugintest.PauseAs("ben", o)
			}
		}
		for _, o := range f.Objects {
			if name == "remote" {
				o.SetNamespace("team")
			}
		}
		all.Objects = append(all.Objects, f.Objects...)
	}
	changed := sets.New[string]()
	var mu sync.Mutex
	plugintest.LogInToFleet(t, all).BeforeWrite = func(_ http.ResponseWriter, r *http.Request) bool {
		mu.Lock()
		defer mu.Unlock()
		changed.Insert(rowOf(r))
		return true
	}
	return changed
}

// rowOf returns the name of the status row that a write request affects.
func rowOf(r *http.Request) string {
	var written struct{ Metadata metav1.ObjectMeta }
	_ = json.NewDecoder(r.Body).Decode(&written) // Only a new object has its name in the body.
	name := cmp.Or(written.Metadata.Name, path.Base(r.URL.Path))
	cluster, booksPools := strings.CutPrefix(name, "x-")
	if booksPools {
		return cluster + "-pool"
	}
	return rowPattern.FindString(name)
}

// rowsIn returns the row names that appear in the warnings that contain a phrase.
func rowsIn(warnings, phrase string) sets.Set[string] {
	rows := sets.New[string]()
	for line := range strings.Lines(warnings) {
		if strings.Contains(line, phrase) {
			rows.Insert(rowPattern.FindAllString(line, -1)...)
		}
	}
	return rows
}

func TestCommandsChangeWhatStatusShowsOrNameTheDifference(t *testing.T) {
	for _, row := range []struct {
		// types holds the resource types that precede the selector. The commands status and book do not take them.
		types, selector string
		// isExact is true if each command must change exactly the rows that status shows.
		isExact bool
	}{
		{"", "cluster/dev", true},
		{"sm,sp", "--all", true},
		{"sm,sp", "--all -A", true},
		{"sm,sp", "--all -n team", true},
		{"sm,sp", "--all --cluster dev", true},
		{"sm,sp", "--all -A --cluster remote", true},
		{"cluster", "-l env=dev", true},
		{"cluster", "-l env=dev -A", true},
		{"cluster", "-l env=dev --cluster test", true},
		{"", "--all", false},
		{"", "--all --cluster dev", false},
		{"", "-l env=dev", false},
		{"", "-l env=dev -A", false},
		{"", "-l env=dev --cluster dev", false},
		{"", "-l team=dev", false},
		{"sm,sp", "-l env=dev", false},
		{"sm,sp", "-l env!=prod", false},
		{"sm,sp", "-l disk=test", false},
		{"cluster", "-l team=dev", false},
	} {
		for _, command := range changingCommands {
			line := command + " " + row.types + " " + row.selector
			if strings.HasPrefix(command, "book") {
				line = command + " " + row.selector
			}
			t.Run(line, func(t *testing.T) {
				g := NewWithT(t)
				changed := logInToLabelledFleet(t, command)
				names, _, err := plugin.ExecuteLine(t, "status -o jsonpath={.items[*].name} "+row.selector)
				shown := sets.New(rowPattern.FindAllString(names, -1)...)
				g.Expect(shown, err).NotTo(BeEmpty())

				_, warnings, err := plugin.ExecuteLine(t, line)
				if len(changed) > 0 {
					g.Expect(err).NotTo(HaveOccurred())
				}
				g.Expect(rowsIn(warnings, "leaves out")).To(Equal(shown.Difference(changed)), warnings)
				g.Expect(rowsIn(warnings, "also selects")).To(Equal(changed.Difference(shown)), warnings)
				if row.isExact {
					g.Expect(changed).To(Equal(shown))
				}
			})
		}
	}
}

func TestPauseKeepsItsSelectionAndSuggestsTheLabelsOfClusters(t *testing.T) {
	g := NewWithT(t)
	changed := logInToLabelledFleet(t, "pause")
	_, warnings, err := plugin.ExecuteLine(t, "pause -l env=dev")
	g.Expect(warnings, err).To(ContainSubstring("specify `cluster -l 'env=dev'`"))
	g.Expect(sets.List(changed)).To(ConsistOf("dev-host"))
}

func TestClusterFlagNamesAClusterEvenIfTheKubeconfigHasSuchAnEntry(t *testing.T) {
	for _, command := range changingCommands {
		line := command + " sm,sp --all --cluster dev"
		if strings.HasPrefix(command, "book") {
			line = command + " --all --cluster dev"
		}
		t.Run(line, func(t *testing.T) {
			changed := logInToLabelledFleet(t, command)
			plugintest.AddKubeconfigEntry(t, "dev")

			_, _, err := plugin.ExecuteLine(t, line)
			NewWithT(t).Expect(sets.List(changed), err).To(ConsistOf("dev-host", "dev-pool"))
		})
	}
}

func TestCommandsFailIfTheySelectNothingToChange(t *testing.T) {
	for _, command := range changingCommands {
		for _, selector := range []string{" -l env=typo", " -l team=test"} { // The second matches only a ScheduledPool.
			if strings.HasSuffix(command, "pause") && selector == " -l team=test" {
				continue // A pause needs no type to select ScheduledPools.
			}
			t.Run(command+selector, func(t *testing.T) {
				logInToLabelledFleet(t, command)
				_, _, err := plugin.ExecuteLine(t, command+selector)
				NewWithT(t).Expect(err).To(MatchError(ContainSubstring("is selected, so nothing was ")))
			})
		}
	}
}

func TestCommandsRejectAClusterFlagThatTheyCannotApply(t *testing.T) {
	logInToLabelledFleet(t, "uninstall")
	plugintest.AddKubeconfigEntry(t, "hub")
	for _, command := range []string{"uninstall --yes", "preview -f pool.yaml"} {
		_, _, err := plugin.ExecuteLine(t, command+" --cluster hub")
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring("--cluster")), command)
	}
}

func TestNodesSelectsTheClusterOfTheFlag(t *testing.T) {
	g := NewWithT(t)
	f := &fleetfixture.Fleet{Now: time.Now()}
	for _, name := range []string{"hub", "dev"} {
		sm := f.Machine(f.Cluster(name).Name, name+"-host", environment.AlwaysOpen(), true)
		machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}}
		machine.Labels = map[string]string{v1alpha1.ScheduledMachineLabel: sm.Name}
		sm.UID = types.UID(name)
		machine.OwnerReferences = []metav1.OwnerReference{{UID: sm.UID, Controller: new(true)}}
		machine.Spec.ClusterName = name
		machine.Status.NodeRef.Name = sm.Name
		f.Objects = append(f.Objects, machine)
	}
	plugintest.LogInToFleet(t, f)
	plugintest.AddKubeconfigEntry(t, "hub")
	const line = "nodes -o jsonpath={.items[*].name} --cluster "

	out, warnings, _ := plugin.ExecuteLine(t, line+"dev") // The Nodes cannot be read, but are listed.
	g.Expect(out + warnings).To(Equal("dev-host"))
	out, warnings, _ = plugin.ExecuteLine(t, line+"hub")
	g.Expect(out + warnings).To(Equal("hub-host"))
}
