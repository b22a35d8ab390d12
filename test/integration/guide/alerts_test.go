//go:build extended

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

package guide_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/prometheus"
)

// chatMessage is a message that Alertmanager has delivered. Its color is "danger" while an alert fires, and then "good".
type chatMessage struct{ Title, Text, Color string }

// startChat returns the URL of a stand-in for Slack, and the messages that it receives.
func startChat() (string, <-chan chatMessage) {
	messages := make(chan chatMessage, 100)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer GinkgoRecover()
		var body struct{ Attachments []chatMessage }
		Expect(json.NewDecoder(r.Body).Decode(&body)).To(Succeed())
		GinkgoWriter.Printf("Delivered: %+v\n", body.Attachments)
		messages <- body.Attachments[0]
		fmt.Fprint(w, "ok")
	}))
	DeferCleanup(server.Close)
	return server.URL, messages
}

// startAlertmanager starts Alertmanager with the documented configuration and short delays. It also reports resolved alerts.
func startAlertmanager(address string) <-chan chatMessage {
	GinkgoHelper()
	documented, err := prometheus.DocumentedRouting()
	Expect(err).NotTo(HaveOccurred())
	url, messages := startChat()
	configuration := strings.NewReplacer(
		"route:\n", "route:\n  group_wait: 1s\n  group_interval: 1s\n",
		"api_url_file:", "send_resolved: true\n    api_url_file:",
		"/etc/alertmanager/secrets/slack/url", writeTemporaryFile([]byte(url)),
	).Replace(string(documented))
	server, err := prometheus.StartAlertmanager(ctx, GinkgoWriter, GinkgoT().TempDir(), address, []byte(configuration))
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(server.Stop)
	Eventually(server.LogTail).Should(ContainSubstring("Listening"))
	return messages
}

func writeTemporaryFile(content []byte) string {
	GinkgoHelper()
	path := filepath.Join(GinkgoT().TempDir(), "file")
	Expect(os.WriteFile(path, content, 0o600)).To(Succeed())
	return path
}

// startMonitoredManager starts the manager, Alertmanager, and Prometheus with a file of templates/alerts.
func startMonitoredManager(ruleFile string) (*prometheus.Server, <-chan chatMessage) {
	GinkgoHelper()
	reserved, err := ports.ReserveN(2)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(ports.Release(reserved...)).To(Succeed()) })
	manager, alertmanager := reserved[0].Address(), reserved[1].Address()
	// The manager is a separate process, because a process can register its metrics only once.
	process, err := env.StartManagerProcess(ctx, nil, "--insecure-diagnostics", "--diagnostics-address="+manager)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(process.Stop)
	messages := startAlertmanager(alertmanager)

	server, err := prometheus.Start(ctx, GinkgoWriter, fmt.Appendf(nil, `
global: {scrape_interval: 1s, evaluation_interval: 1s}
rule_files: [%q]
scrape_configs: [{job_name: manager, static_configs: [{targets: [%q]}]}]
alerting: {alertmanagers: [{static_configs: [{targets: [%q]}]}]}
`, filepath.Join(root, "templates", "alerts", ruleFile), manager, alertmanager))
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(server.Stop)
	return server, messages
}

// waitForProblem waits until the rules have seen a problem for three evaluations. A missing Node has no reason.
func waitForProblem(server *prometheus.Server, name, reason string) {
	GinkgoHelper()
	Eventually(func(g Gomega) {
		problem := fmt.Sprintf(`caap5spot:object_problem:max{name=%q, reason=%q}`, name, reason)
		found, _, err := server.Query(ctx, problem+" and "+problem+" offset 3s", time.Now())
		g.Expect(found, err).To(HaveLen(1))
	}).Should(Succeed())
}

var _ = It("Alertmanager delivers one message that names both failed hosts after their window has closed", expectations.Periodic, func() {
	server, messages := startMonitoredManager("5spot.yaml")
	for _, name := range []string{"broken-1", "broken-2"} {
		sm := environment.ScheduledMachine("workload-1", name)
		sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"simulated":{"joinAfter":"100h"}}`)
		sm.Spec.GracefulShutdownTimeout = "0s"
		expectations.Create(ctx, env.Client, sm)
		DeferCleanup(func() { admin.Runs("kubectl delete scheduledmachine " + name) })
		expectations.MakeOverdue(ctx, env.Client, sm, v1alpha1.NodeMissingReason)
		expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.NeverOpen() })
		expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseInactive)
		waitForProblem(server, name, v1alpha1.LastWindowFailedReason)
	}

	var message chatMessage
	Eventually(messages).Should(Receive(&message, HaveField("Text", And(
		ContainSubstring("default/broken-1 is missing a Ready, schedulable Node.\n"),
		ContainSubstring("default/broken-2 is missing a Ready, schedulable Node.\n"),
	))))
	Expect(message.Title).To(HavePrefix("FiveSpotNodeMissing"))
	Expect(message.Text).To(HaveSuffix("troubleshooting.md#a-node-is-missing"))

	By("running the only command of the message")
	parts := strings.Split(message.Text, "`")
	Expect(parts).To(HaveLen(3))
	Expect(admin.Runs(parts[1])).To(And(MatchRegexp("broken-1 .*LastWindowFailed"), MatchRegexp("broken-2 .*LastWindowFailed")))
})
