//go:build headlamp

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

package headlamp_test

import (
	"fmt"
	"time"

	"github.com/chromedp/chromedp"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
)

// ownBookings returns the specs of the user's Bookings.
func ownBookings() (own []v1alpha1.BookingSpec) {
	all := &v1alpha1.BookingList{}
	Expect(env.Client.List(ctx, all)).To(Succeed())
	for _, b := range all.Items {
		if b.Spec.By == userName {
			own = append(own, b.Spec)
		}
	}
	return own
}

var _ = Describe("The Headlamp plugin", Ordered, ContinueOnFailure, func() {
	const wake = "Wake or book"
	own := row("dev-1")
	closeDetails := dialog + "//button[@aria-label='Close']"

	BeforeEach(func() { resize(desktop) })

	AfterEach(func() {
		if CurrentSpecReport().Failed() {
			screenshot(fmt.Sprint("failure-", CurrentSpecReport().LineNumber()))
		}
	})

	It("leads a first visit without a namespace to the user's Clusters, and remembers the namespace", func() {
		resize(phone)
		Expect(chromedp.Do(tab, chromedp.Navigate(pageURL))).To(Succeed())
		field("Your namespace").fill(environment.Namespace)
		screenshot("first-visit-390")
		Expect(body.text()).NotTo(ContainSubstring("Cannot"))
		body.button("Show Clusters").click()
		Eventually(own.text).Should(ContainSubstring("Asleep"))

		Expect(chromedp.Do(tab, chromedp.Navigate(pageURL))).To(Succeed())
		Eventually(own.text).Should(ContainSubstring("Asleep"))
	})

	It("wakes a sleeping Cluster with two clicks on a phone, and shows its Nodes become Ready", func() {
		resize(phone)
		open("light")
		Eventually(own.text).Should(MatchRegexp("Asleep OK 2 Nodes on .* Off for a holiday"))
		Eventually(own.button(wake).isInReach).Should(BeTrue())
		own.button(wake).click()
		Eventually(dialog.text).Should(MatchRegexp("Adds 2 Machines to MachineDeployment dev-1-workers.* Until .*Europe/Berlin"))
		screenshot("wake-390")
		Eventually(dialog.button("Wake now").isInReach).Should(BeTrue())
		dialog.button("Wake now").click()
		Eventually(own.text).Should(ContainSubstring("Starting, 0 of 2 Nodes Progressing"))
		screenshot("starting-390")
		Eventually(own.text).Should(MatchRegexp("Awake, 2 of 2 Nodes OK 0 Nodes .* developer, until .* are usable"))
		Expect(ownBookings()).To(ConsistOf(HaveField("ClusterName", "dev-1")))
		Expect(body.text()).NotTo(ContainSubstring("Cannot"), "the Role allows all lists and watches")
		Expect(body.text()).NotTo(ContainSubstring("no current verdict"), "the checksums of the verdicts match")
	})

	It("does not let the user wake another Cluster, or cancel another user's Booking", func() {
		Eventually(row("dev-2").button(wake).denial).Should(ContainSubstring("You may not book dev-2"))
		Eventually(row(longName).button("Cancel").denial).Should(ContainSubstring("belongs to system:serviceaccount:ci:runner"))
		Expect(row("dev-2").text()).To(ContainSubstring("Asleep"))
	})

	DescribeTable("shows the failing Cluster first, its details, and each button", func(width int64, scheme string) {
		resize(width)
		open(scheme)
		Eventually(element("//tbody/tr").text).Should(MatchRegexp("^staging .* 0 of 1 Nodes, 1 gated Problem"))
		Eventually(row(longName).text).Should(MatchRegexp("Awake, 2 of 2 Nodes OK .* Load test of <release-candidate>"))
		Eventually((own.button("Extend") + "[not(@disabled)]").text).ShouldNot(BeEmpty())
		screenshot(fmt.Sprintf("headlamp-%s-%d", scheme, width))
		Expect(evaluate[int]("[...document.querySelectorAll('table, td')].filter(e => e.scrollWidth > e.clientWidth).length")).To(BeZero())
		Eventually(own.button(wake).isInReach).Should(BeTrue())
		body.button(failingName).click()
		Eventually(dialog.text).Should(MatchRegexp("Hours .* ScheduledPool batch .* workload=batch:NoSchedule .* On . of 1 Nodes .* example.com/cni-not-ready Gated Nodes 1 "))
		screenshot(fmt.Sprintf("details-%s-%d", scheme, width))
		closeDetails.click()
	},
		Entry("on a phone", int64(phone), "light"),
		Entry("on a tablet", int64(tablet), "light"),
		Entry("in the dark theme", int64(desktop), "dark"),
		Entry("in the light theme", int64(desktop), "light"),
	)

	It("shows why the API server rejects a Booking", func() {
		own.button(wake).click()
		choose("Start", "later")
		choose("Keep awake for", "0")
		field("Until").fill(time.Now().AddDate(0, 2, 0).Format("2006-01-02T15:04"))
		dialog.button("Book").click()
		Eventually(dialog.text).Should(ContainSubstring("The request failed: spec.until: must be at most 31 days"))
		screenshot("rejected")
		dialog.button("Back").click()
	})

	It("extends and cancels the user's Booking", func() {
		until := ownBookings()[0].Until.Add(time.Hour)
		own.button("Extend").click()
		dialog.button("Extend").click()
		Eventually(ownBookings).Should(ConsistOf(HaveField("Until.Time", BeTemporally("==", until))))
		Eventually(body.text).ShouldNot(ContainSubstring("Extend by"))

		own.button("Cancel").click()
		dialog.button("Cancel Booking").click()
		Eventually(ownBookings).Should(BeEmpty())
		Eventually(own.text).Should(ContainSubstring("Asleep OK"))
	})

	It("shows a stop before the user books", func() {
		create(changeFreeze(nightlySchedule().Name))
		Eventually(own.text).Should(MatchRegexp("Stopped by anna until .*: Change freeze"))
		screenshot("stopped")
		own.button(wake).click()
		Eventually(dialog.text).Should(ContainSubstring("The Booking cannot start MachineDeployment dev-1-workers. Stopped by anna"))
		screenshot("stopped-dialog")
		dialog.button("Back").click()
	})

	It("links to Headlamp's page of a ScheduledPool if the user may read CRDs", func() {
		grantDefinitions()
		open("light")
		body.button("dev-1").click()
		(dialog + "//a[starts-with(., 'ScheduledPool')]").click()
		Eventually(body.text).Should(MatchRegexp("ScheduledPool: nightly .* Pools 3 In Schedule false"))
		screenshot("linked")
	})

	It("shows five failed hosts and a pause among 30 hosts without scrolling", func() {
		lendHostsForANight("office")
		open("light")
		Eventually(row("office").text).Should(MatchRegexp(
			`Asleep, 1 paused Problem 6 need attention: 1 SchedulePaused, 5 LastWindowFailed .*anna .*\(render job must finish\).* 30 Nodes `))
		screenshot("morning")
		body.button("office").click()
		Eventually((dialog + "//tbody").text).Should(MatchRegexp(`^pc-20 Paused .* A stop is due.* pc-06 .*no route to host.* pc-30 .* pc-01 Asleep OK`))
		screenshot("morning-details")
		Expect(evaluate[bool](row("pc-30").script() + ".getBoundingClientRect().bottom < innerHeight")).To(BeTrue())

		resize(phone)
		dialog.button("pc-20").click()
		Eventually(dialog.text).Should(ContainSubstring("Taints lent=true:NoSchedule Applied Not confirmed on Node pc-20"))
		screenshot("morning-details-390")
	})

	It("knows the state of 500 Clusters under one ScheduledPool", func() {
		useLargeFleet(500)
		grantDocumentedRole()
		open("light")
		element("//input[@id='table-search-field']").fill("team-499")
		const setupTimeout = 10 * time.Minute
		Eventually(row("team-499").text, setupTimeout, time.Second).Should(ContainSubstring("Asleep OK"))
		Eventually(body.text, setupTimeout, time.Second).Should(ContainSubstring("need attention: 0 of 500"))
		screenshot("search")
	})
})
