//go:build periodic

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

package metrics_test

import (
	"os"
	"path/filepath"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
)

// rules copies the rule files without their "for" durations, so that alerts fire at once, and returns the paths of the
// copies. test/alerts tests the durations.
func rules() []string {
	GinkgoHelper()
	paths, err := filepath.Glob(template("alerts", "*.yaml"))
	Expect(err).NotTo(HaveOccurred())
	dir := folder("rules")
	for i, path := range paths {
		data, err := os.ReadFile(path)
		Expect(err).NotTo(HaveOccurred())
		var file struct {
			Groups []struct {
				Name  string           `json:"name"`
				Rules []map[string]any `json:"rules"`
			} `json:"groups"`
		}
		Expect(yaml.UnmarshalStrict(data, &file)).To(Succeed())
		for _, group := range file.Groups {
			for _, rule := range group.Rules {
				delete(rule, "for")
			}
		}
		data, err = yaml.Marshal(file)
		Expect(err).NotTo(HaveOccurred())
		paths[i], err = dir.WriteFile(filepath.Base(path), data)
		Expect(err).NotTo(HaveOccurred())
	}
	return paths
}

// alerts checks that alerts fire and resolve. It covers only those that can resolve during a test.
func alerts() {
	for _, row := range []struct {
		alert      string
		cause, fix func()
	}{
		{"FiveSpotMachineMissing", func() {
			Expect(env.Client.Create(ctx, environment.ScheduledMachine("nowhere", "lost"))).To(Succeed())
		}, func() {
			Expect(env.Client.Delete(ctx, environment.ScheduledMachine("nowhere", "lost"))).To(Succeed())
		}},
		{"FiveSpotTaintConflict", func() {}, func() { setValue(held, "1") }},
		{"FiveSpotNodeGateNotReady", func() {}, func() { // The gate's DaemonSet has never existed.
			Expect(env.Client.Delete(ctx, environment.NodeGate(environment.DaemonSet("missing")))).To(Succeed())
		}},
		{"FiveSpotClusterUnreachable", func() {}, func() { // This alert has been firing from the start.
			Expect(env.Client.Delete(ctx, &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: gone}})).To(Succeed())
		}},
		{"FiveSpotInstallationStuck", func() { setAvailable(0) }, func() { setAvailable(1) }},
		{"FiveSpotWithoutLeader", func() { Expect(manager.Stop()).To(Succeed()) }, startManager},
		{"AetherNodeGated", func() {}, func() { // This alert has been firing from the start.
			Expect(workload.Client.Delete(ctx, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: gated}})).To(Succeed())
		}},
		{"AetherAgentUnchained", func() { configure("no JSON") }, func() { configure(chained) }},
		{"AetherGuardMissing", func() { stopGuard() }, startGuard},
	} {
		By(row.alert)
		row.cause()
		Eventually(firing).Should(ContainElement(row.alert))
		row.fix()
		Eventually(firing).ShouldNot(ContainElement(row.alert))
	}
}

// firing returns the names of the firing alerts.
func firing(g Gomega) []string {
	var names []string
	for _, sample := range queryPrometheus(g, `ALERTS{alertstate="firing"}`) {
		names = append(names, string(sample.Metric["alertname"]))
	}
	return names
}

// setAvailable sets the number of available agents in a DaemonSet that wants one.
func setAvailable(nodes int32) {
	GinkgoHelper()
	ds := &appsv1.DaemonSet{}
	Expect(workload.Client.Get(ctx, client.ObjectKey{Namespace: agent.Namespace, Name: agent.Name}, ds)).To(Succeed())
	before := client.MergeFrom(ds.DeepCopy())
	ds.Status.NumberAvailable = nodes
	Expect(workload.Client.Status().Patch(ctx, ds, before)).To(Succeed())
}
