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

package browser_test

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/overview"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

// workingFleet returns the fleet in the README's picture, on a Tuesday at 10:00. It includes three documented manifests.
func workingFleet(t *testing.T, overrideReason string) *fleetfixture.Fleet {
	berlin, err := timezone.Load("Europe/Berlin")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	f := &fleetfixture.Fleet{Now: time.Date(2026, 10, 13, 10, 0, 0, 0, berlin)}

	office := fromPage[v1alpha1.ScheduledPool](t, "examples/scheduledpool-dev-clusters.yaml", "scheduledpool-dev-clusters.yaml")
	worker := batchWorker(t)
	cluster := f.Cluster(worker.Spec.ClusterName).Name
	// Restrict the example's ScheduledPool to one pool, because the Cluster's other pool has its own schedule.
	office.Spec.ClusterSelector, office.Spec.ClusterName, office.Spec.MachineDeployment = nil, cluster, cluster+"-md-0"
	f.Schedule(f.Deployment(cluster, office.Spec.MachineDeployment, 10), office.Name, office.Spec.Schedule, 10).Spec = office.Spec
	f.Machine(cluster, worker.Name, worker.Spec.Schedule, true)
	night := fromPage[v1alpha1.ScheduledMachine](t, "README.md", "gpu-nights.yaml")
	f.Machine(cluster, night.Name, night.Spec.Schedule, false)

	f.Gate("cni").Spec.ClusterSelector.MatchLabels = f.Cluster("ci").Labels
	autoscaled := f.Deployment("ci", "runners", 9)
	autoscaled.Annotations = map[string]string{clusterv1.AutoscalerMinSizeAnnotation: "6", clusterv1.AutoscalerMaxSizeAnnotation: "12"}
	runners := f.Schedule(autoscaled, "runners", fleetfixture.Weekdays("07:00", "20:00"), 0)
	runners.Spec.Inside, runners.Spec.Outside.Replicas = &v1alpha1.PoolSize{Min: new(int32(6)), Max: new(int32(12))}, new(int32(2))
	f.Start(f.Schedule(f.Deployment("ci", "staging", 3), "staging", fleetfixture.Weekdays("09:00", "17:00"), 3), 13*time.Hour).Spec.Reason = overrideReason
	f.Machine("ci", "arm-builder", fleetfixture.Weekdays("09:00", "17:00"), true)
	return f
}

// fleetReport returns the report about workingFleet with one more ScheduledMachine, whose host does not start.
func fleetReport(t *testing.T, overrideReason string) *overview.Report {
	f := workingFleet(t, overrideReason)
	failed := f.Machine("ci", "gpu-builder", fleetfixture.Weekdays("09:00", "17:00"), true)
	failed.Status.Outcome = outcome.Measure(nil, outcome.Observation{WantedNodes: 1, MissingSince: f.Now.Add(-time.Hour)}, f.Now)
	failed.Status.Conditions = f.Ready(metav1.ConditionFalse, v1alpha1.NodeMissingReason,
		"AWSMachine gpu-builder reports InstanceReady: InsufficientInstanceCapacity. "+outcome.Overdue(failed.Status.Outcome).Message)
	return reportOf(t, f)
}

func reportOf(t *testing.T, f *fleetfixture.Fleet) *overview.Report {
	report, err := overview.Read(t.Context(), f.Client(), overview.Options{Now: f.Now})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return report
}

func TestFleetPageDrawsTheTotalOverTime(t *testing.T) {
	g, tab := NewWithT(t), open(t, reportOf(t, workingFleet(t, "")))
	g.Expect(chromedp.Do(tab, chromedp.EmulateViewport(1240, 500))).To(Succeed())
	for _, scheme := range []string{"light", "dark"} {
		drawn := screenshot(t, tab, scheme, "fleet")
		on := at(drawn, ask[[][]float64](t, tab, centres("document.querySelectorAll('.key.min')"))[0])
		box := ask[map[string]float64](t, tab, "document.querySelector('#total svg').getBoundingClientRect().toJSON()")
		const peak = 27
		// The keys are hours from now: Tuesday noon, the override at 21:00, the night, and Sunday noon.
		for hours, nodes := range map[float64]float64{2: 21, 11: 6, 17: 3, 122: 2} {
			x := box["x"] + box["width"]*hours/168
			g.Expect(at(drawn, []float64{x, box["bottom"] - box["height"]*(nodes-0.6)/peak})).To(Equal(on), "after %v hours", hours)
			g.Expect(at(drawn, []float64{x, box["bottom"] - box["height"]*(nodes+0.6)/peak})).NotTo(Equal(on), "after %v hours", hours)
		}
	}
	g.Expect(ask[[]string](t, tab, "[...document.querySelectorAll('.item [role=img] title')].map(e => e.textContent)")).To(
		And(HaveLen(6), ContainElement(HavePrefix("Nodes: 6-12 from Tue 10:00 CEST, 2 from Tue 20:00 CEST, "))))
}

func TestFleetPageShowsUserTextAsTextOnAPhone(t *testing.T) {
	const reason = `</div><img src="missing.png"><b>"release" & more</b>`
	g, tab := NewWithT(t), open(t, fleetReport(t, reason))
	g.Expect(chromedp.Do(tab, chromedp.EmulateViewport(360, 740))).To(Succeed())
	g.Expect(ask[string](t, tab, "document.querySelector('.override').textContent")).To(ContainSubstring(reason))
	g.Expect(ask[int](t, tab, "document.querySelectorAll('img, b').length + performance.getEntriesByType('resource').length")).To(BeZero())
	g.Expect(ask[int](t, tab, "document.documentElement.scrollWidth")).To(BeNumerically("<=", 360))
}

func TestPagesNeedNoSidewaysScrolling(t *testing.T) {
	fleet := fleetReport(t, "release night")
	fleet.Items[1].Finding = health.Progressing.Because(v1alpha1.PoolScalingUpReason, "AWSMachine runners-x7k2p reports InstanceReady: VcpuLimitExceeded")
	fleet.Items[2].Finding = health.Problem.Because(v1alpha1.ScheduleNotFoundReason, "There is no SharedSchedule office-hours")
	fleet.Totals.UnscheduledPools = 1
	fleet.Totals.UnscheduledMachines = 2
	fleet.UnscheduledPools = []overview.UnscheduledPool{{Namespace: "default", Cluster: "ci", Kind: "MachineDeployment", Name: "system", Machines: 2}}
	for name, page := range map[string]interface{ HTML(io.Writer) error }{"fleet": fleet, "preview": shown(t)} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			tab := open(t, page)
			for _, width := range []int64{390, 1440} {
				g.Expect(chromedp.Do(tab, chromedp.EmulateViewport(width, 800))).To(Succeed())
				screenshot(t, tab, "light", "")
				const cutOff = `[...document.querySelectorAll('html, .scroll, th, td, .bar span')]
					.filter(e => e.scrollWidth > e.clientWidth + 1 || e.getBoundingClientRect().right > innerWidth).map(e => e.outerHTML)`
				g.Expect(ask[[]string](t, tab, cutOff)).To(BeEmpty(), "at %d pixels", width)
				const hidden = `[...document.querySelectorAll('td:not(:empty)')].filter(e => !e.checkVisibility()).length`
				g.Expect(ask[int](t, tab, hidden)).To(BeZero(), "at %d pixels", width)
			}
		})
	}
}

// largeFleetReport returns a report about 242 pools with names of up to 63 characters. Twelve warnings precede two problems.
// Their messages differ, because equal messages share a line.
func largeFleetReport(t *testing.T) *overview.Report {
	f := &fleetfixture.Fleet{Now: time.Date(2026, 10, 13, 10, 0, 0, 0, time.UTC)}
	for i := range 121 {
		cluster := f.Cluster(fmt.Sprintf("development-%03d", i)).Name
		for _, name := range []string{cluster + "-md-0", fmt.Sprintf("%s%03d", strings.Repeat("longer", 10), i)} {
			f.Schedule(f.Deployment(cluster, name, 3), name, fleetfixture.Weekdays("08:00", "18:00"), 3)
		}
	}
	report := reportOf(t, f)
	const message = "The pool has %d replicas, but its scheduled size is 3. The additional Machines run until the next transition: remove them if they are no longer needed"
	for i := range 14 {
		level := health.Warning
		if i >= 12 {
			level = health.Problem
		}
		report.Items[i].Finding = level.Because(v1alpha1.PoolAboveSizeReason, fmt.Sprintf(message, 4+i))
	}
	return report
}

func TestFleetPageOfALargeFleetShowsTheTotalsTheProblemsAndTheWholeWeek(t *testing.T) {
	g := NewWithT(t)
	tab := open(t, largeFleetReport(t))
	box := func(selector string) map[string]float64 {
		return ask[map[string]float64](t, tab, "document.querySelector('"+selector+"').getBoundingClientRect().toJSON()")
	}
	const height = 768
	for _, width := range []int64{1920, 1366} {
		g.Expect(chromedp.Do(tab, chromedp.EmulateViewport(width, height))).To(Succeed())
		week := box(".item .chart")
		g.Expect(week["right"]).To(BeNumerically("<=", box(".scroll")["right"]))
		g.Expect(week["width"]).To(BeNumerically(">", width/4))
		g.Expect(week["bottom"]).To(BeNumerically("<", height), "the table begins on the first screen")
		g.Expect(box("#total")["bottom"]).To(BeNumerically("<=", box("li")["top"]))
		g.Expect(ask[int](t, tab, "[...document.querySelectorAll('html, th, td')].filter(e => e.scrollWidth > e.clientWidth).length")).To(BeZero())
	}

	const badges = "[...document.querySelectorAll('.badge')].filter(e => e.checkVisibility()).map(e => e.textContent)"
	g.Expect(ask[[]string](t, tab, badges)).To(HaveExactElements("Problem", "Problem", "Warning", "Warning", "Warning"))
	for _, scheme := range []string{"light", "dark"} {
		screenshot(t, tab, scheme, "")
		colors := ask[[]string](t, tab, "['td.Problem', 'td.Warning'].map(s => getComputedStyle(document.querySelector(s)).color)")
		g.Expect(colors[0]).NotTo(Equal(colors[1]), scheme)
	}
	ask[bool](t, tab, "document.querySelector('details').open = true")
	g.Expect(ask[[]string](t, tab, badges)).To(HaveLen(14))
}
