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
	"time"

	"github.com/chromedp/chromedp"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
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
	own := row("dev-1")

	AfterEach(func() {
		if CurrentSpecReport().Failed() {
			screenshot("failure")
		}
	})

	It("reports that the user may not list all namespaces", func() {
		Expect(chromedp.Do(tab, chromedp.Navigate(pageURL))).To(Succeed())
		Eventually(body.text).Should(ContainSubstring("You may not list them in all namespaces"))
		screenshot("forbidden")
	})

	It("wakes a sleeping Cluster with two clicks, and shows its Nodes become Ready", func() {
		open("light")
		Eventually(own.text).Should(ContainSubstring("Asleep OK 0 of 0"))
		own.button("Wake").click()
		Eventually(dialog.text).Should(ContainSubstring("Europe/Berlin"))
		screenshot("wake")
		dialog.button("Wake").click()
		Eventually(own.text).Should(ContainSubstring("Starting Progressing 0 of 2"))
		screenshot("starting")
		Eventually(own.text).Should(MatchRegexp("Awake OK 2 of 2 .* developer, until .* NodesReady"))
		Expect(ownBookings()).To(ConsistOf(HaveField("ClusterName", "dev-1")))
		Expect(body.text()).NotTo(ContainSubstring("Cannot"), "the Role allows all lists and watches")
	})

	It("does not let the user wake another Cluster, or cancel another user's Booking", func() {
		Eventually(row("dev-2").button("Wake").denial).Should(ContainSubstring("You may not book dev-2"))
		Eventually(row(longName).button("Cancel").denial).Should(ContainSubstring("belongs to system:serviceaccount:ci:runner"))
		Expect(row("dev-2").text()).To(ContainSubstring("Asleep"))
	})

	It("shows the failing Cluster first, and its details, in both themes", func() {
		for _, scheme := range []string{"dark", "light"} {
			open(scheme)
			Eventually(element("//tbody/tr").text).Should(MatchRegexp("^staging .* TaintOwnershipConflict .* 0 of 1 1 gated"))
			Eventually(row(longName).text).Should(MatchRegexp("Awake OK .* Load test of <release-candidate> NodesReady"))
			Eventually((own.button("Extend") + "[not(@disabled)]").text).ShouldNot(BeEmpty())
			screenshot("headlamp-" + scheme)
			Expect(evaluate[int]("[...document.querySelectorAll('table, td')].filter(e => e.scrollWidth > e.clientWidth).length")).To(BeZero())
			body.button(failingName).click()
			Eventually(dialog.text).Should(MatchRegexp("workload=batch:NoSchedule .* of 1 Nodes .* example.com/cni-not-ready 1 "))
			screenshot("details-" + scheme)
			(dialog + "//button[@aria-label='Close']").click()
		}
	})

	It("shows why the API server rejects a Booking", func() {
		own.button("Book").click()
		element("(//input[@type='datetime-local'])[2]").fill(time.Now().AddDate(0, 2, 0).Format("2006-01-02T15:04"))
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
		Eventually(own.text).Should(ContainSubstring("Asleep OK 0 of 0"))
	})

	It("knows the state of 500 Clusters under one ScheduledPool", func() {
		useLargeFleet(500)
		grantDocumentedRole()
		open("light")
		element("//input[@id='table-search-field']").fill("team-499")
		const setupTimeout = 10 * time.Minute
		Eventually(row("team-499").text, setupTimeout, time.Second).Should(ContainSubstring("Asleep OK 0 of 0"))
		Eventually(body.text, setupTimeout, time.Second).Should(ContainSubstring("need attention: 0 of 500"))
		screenshot("search")
	})
})
