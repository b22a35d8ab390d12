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
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"time"

	"github.com/chromedp/chromedp"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/chromium"
)

// pictures draws the dashboards into a folder, with the page that `make pictures` builds of
// hack/pictures. Each panel has to have data, and to show all of it.
func pictures(folder string) {
	live()

	page := httptest.NewServer(http.FileServer(http.Dir(filepath.Join(filepath.Dir(template()), "bin", "_pictures", "page"))))
	DeferCleanup(page.Close)
	tab, stop, err := chromium.Start(ctx, GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(stop)
	for _, name := range []string{"fleet", "node-gate"} {
		data, err := os.ReadFile(template("dashboards", name+".json"))
		Expect(err).NotTo(HaveOccurred())
		Expect(chromedp.Do(tab, chromedp.EmulateViewport(1200, 4000, chromedp.EmulateScale(1.5)), chromedp.Navigate(page.URL))).To(Succeed())
		now := time.Now()
		incomplete, err := chromedp.Run(tab, chromedp.Evaluate[[]string](fmt.Sprintf(
			"draw(%s, %q, {from: %d, to: %d, step: 1}, 'templates/dashboards/%s.json in a test, drawn with Grafana\u2019s components')",
			variables.Replace(string(data)), server.URL, now.Add(-270*time.Second).Unix(), now.Unix(), name), chromedp.EvalAwaitPromise))
		Expect(err).NotTo(HaveOccurred())
		// The viewport starts tall, because tables are only painted inside it. Now fit it to the content.
		height, err := chromedp.Run(tab, chromedp.Evaluate[int64]("document.querySelector('main').offsetHeight"))
		Expect(err).NotTo(HaveOccurred())
		Expect(chromedp.Do(tab, chromedp.EmulateViewport(1200, height, chromedp.EmulateScale(1.5)))).To(Succeed())
		picture, err := chromedp.Run(tab, chromedp.FullScreenshot(100))
		Expect(err).NotTo(HaveOccurred())
		Expect(os.WriteFile(filepath.Join(folder, "dashboard-"+name+".png"), picture, 0o644)).To(Succeed())
		Expect(incomplete).To(BeEmpty(), "panels of %s", name)
	}
}

// live gives the dashboards something to show: minute by minute a Machine for the night goes, or
// one for the day comes. Aether closes their Nodes, which have no agent.
func live() {
	machines := []struct {
		name     string
		from, to time.Duration
		phase    v1alpha1.Phase
	}{
		{"night-1", -9 * time.Hour, 0, v1alpha1.PhaseInactive},
		{"night-2", -8 * time.Hour, 0, v1alpha1.PhaseInactive},
		{"day-1", 0, 9 * time.Hour, v1alpha1.PhaseActive},
		{"day-2", 0, 8 * time.Hour, v1alpha1.PhaseActive},
	}
	turn := time.Now().Add(lead).Truncate(time.Minute)
	for _, m := range machines {
		turn = turn.Add(time.Minute)
		Expect(env.Client.Create(ctx, environment.ScheduledMachine("one", m.name, environment.Taints("workload=batch:NoSchedule"),
			func(sm *v1alpha1.ScheduledMachine) {
				sm.Spec.Schedule = environment.Window(turn.Add(m.from), turn.Add(m.to))
			}))).To(Succeed())
	}
	for i, m := range machines {
		exerciseCNIPlugin()
		setAvailable(int32(i % 2))
		Eventually(func(g Gomega) v1alpha1.Phase {
			sm := &v1alpha1.ScheduledMachine{}
			g.Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: environment.Namespace, Name: m.name}, sm)).To(Succeed())
			return sm.Status.Phase
		}).Should(Equal(m.phase))
	}
	Eventually(taintsOf).WithArguments("day-2").Should(ContainElement(HavePrefix(gate.TaintKey)))
}
