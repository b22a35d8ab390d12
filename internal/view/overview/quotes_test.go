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

package overview

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

func TestReportShowsTheErrorOfAProviderAsText(t *testing.T) {
	g := NewWithT(t)
	f := fleetfixture.Fleet{Now: time.Date(2026, 12, 21, 12, 0, 0, 0, time.UTC)}
	f.Cluster("dev")
	sm := f.Machine("dev", "batch", fleetfixture.Weekdays("08:00", "18:00"), true)
	sm.Status.Conditions = f.Ready(metav1.ConditionFalse, v1alpha1.NodeMissingReason, "AWSMachine batch reports <img src=x>\x1b[2J")
	report, err := Read(t.Context(), f.Client(), Options{Now: f.Now})
	g.Expect(err).NotTo(HaveOccurred())

	var page, text strings.Builder
	g.Expect(report.HTML(&page)).To(Succeed())
	g.Expect(page.String()).To(And(ContainSubstring("&lt;img src=x&gt;"), Not(ContainSubstring("<img src=x>"))))
	g.Expect(report.Text(&text, TextOptions{})).To(Succeed())
	g.Expect(text.String()).To(And(ContainSubstring("<img src=x>"), Not(ContainSubstring("\x1b"))))
}

func TestReportNamesTheErrorOfAProviderBeforeTheDeadline(t *testing.T) {
	const message = "AWSMachine batch reports InstanceReady: InsufficientInstanceCapacity"
	for _, isListed := range []bool{true, false} {
		g := NewWithT(t)
		f := fleetfixture.Fleet{Now: time.Date(2026, 12, 21, 12, 0, 0, 0, time.UTC)}
		f.Cluster("dev")
		sm := f.Machine("dev", "batch", fleetfixture.Weekdays("08:00", "18:00"), true)
		sm.Status.Conditions = f.Ready(metav1.ConditionTrue, v1alpha1.StartingReason, message)
		sm.Status.Outcome = &v1alpha1.Outcome{WantedNodes: 1, ProviderReports: isListed}
		report, err := Read(t.Context(), f.Client(), Options{Now: f.Now})
		g.Expect(err).NotTo(HaveOccurred())

		var text, page strings.Builder
		g.Expect(report.Text(&text, TextOptions{})).To(Succeed())
		g.Expect(report.HTML(&page)).To(Succeed())
		for _, output := range []string{text.String(), page.String()} {
			g.Expect(strings.Contains(output, "Waiting for a provider")).To(Equal(isListed), output)
			g.Expect(strings.Contains(output, message)).To(Equal(isListed), output)
		}
		g.Expect(report.Healthy).To(BeTrue())
	}
}

func TestReportNamesThePodThatBlocksADrainBeforeTheDeadline(t *testing.T) {
	g := NewWithT(t)
	f := fleetfixture.Fleet{Now: time.Date(2026, 12, 21, 18, 10, 0, 0, time.UTC)}
	f.Cluster("dev")
	sm := f.Machine("dev", "batch", fleetfixture.Weekdays("08:00", "18:00"), false)
	sm.Status.Conditions = f.Ready(metav1.ConditionTrue, v1alpha1.DrainBlockedReason, "Pod jobs/build: cannot evict pod")
	report, err := Read(t.Context(), f.Client(), Options{Now: f.Now})
	g.Expect(err).NotTo(HaveOccurred())

	var text, page strings.Builder
	g.Expect(report.Text(&text, TextOptions{})).To(Succeed())
	g.Expect(report.HTML(&page)).To(Succeed())
	for _, output := range []string{text.String(), page.String()} {
		g.Expect(output).To(MatchRegexp("(?s)Blocked drains.*sm/batch: Pod jobs/build: cannot evict pod.*DrainBlocked"))
	}
	g.Expect(report.Healthy).To(BeTrue())
}

func TestItemDescribesAListAsSentences(t *testing.T) {
	var item Item
	item.Message = "Drain not completed yet:\n* Pod jobs/build: cannot evict pod"
	NewWithT(t).Expect(describe(item)).To(HaveSuffix(": Drain not completed yet. Pod jobs/build: cannot evict pod"))
}

func TestAttentionListsIdenticalMessagesOnce(t *testing.T) {
	var report Report
	add := func(cluster, message string, names ...string) {
		for _, name := range names {
			finding := health.Warning.Because(v1alpha1.VersionMissingReason, message)
			report.Items = append(report.Items, Item{Namespace: "team", Cluster: cluster, Kind: "ScheduledMachine", Name: name, Finding: finding})
		}
	}
	add("dev", "Set spec.version", "a", "b")
	add("dev", "Another cause", "c")
	add("lab", "Set spec.version", "d", "e", "f", "g", "h")
	NewWithT(t).Expect(report.Attention()).To(Equal([]Line{
		{health.Warning, "Cluster team/dev, sm/a, sm/b, Cluster team/lab, sm/d, sm/e, sm/f and 2 more: Set spec.version"},
		{health.Warning, "Cluster team/dev, sm/c: Another cause"},
	}))
}
