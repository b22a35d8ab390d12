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
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	"github.com/spf13/cobra"
	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/commands/book"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/commands/override"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/commands/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

func TestCommandsThatNeedTheManagerSucceedWithAWarningIfItIsKnownToBeDown(t *testing.T) {
	for name, row := range map[string]struct {
		age        time.Duration
		unreadable string
		warnings   int
	}{
		"a running manager":   {},
		"an expired Lease":    {age: time.Hour, warnings: 1},
		"an unreadable Lease": {age: time.Hour, unreadable: "leases"},
	} {
		t.Run(name, func(t *testing.T) {
			f, _ := plugintest.SleepingCluster()
			f.Objects = append(f.Objects, &coordinationv1.Lease{
				ObjectMeta: metav1.ObjectMeta{Namespace: "caap5spot-system", Name: "controller-leader-election-caap5spot"},
				Spec:       coordinationv1.LeaseSpec{RenewTime: new(metav1.NewMicroTime(time.Now().Add(-row.age)))},
			})
			plugintest.LogInToFleet(t, f).Unreadable = row.unreadable
			for _, line := range []string{"resume desk", "book --all --for 1h", "start sm,sp --all --for 1h", "stop desk --for 1h", "pause --all", "unpause --all"} {
				_, warnings, err := plugin.ExecuteLine(t, line)
				NewWithT(t).Expect(strings.Count(warnings, "Warning: A manager is not running"), err).To(Equal(row.warnings), line)
				NewWithT(t).Expect(warnings).NotTo(ContainSubstring("forbidden"), line)
			}
		})
	}
}

func TestCommandsWithoutScheduleOverrideCRD(t *testing.T) {
	plugintest.LogIn(t, plugintest.ServeBatchWorker(t))
	for _, command := range []string{"start batch-worker --for 2h", "resume batch-worker"} {
		_, err := plugin.Execute(t, strings.Fields(command)...)
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring("the installed provider version does not support overrides: upgrade it")))
	}
	out, err := plugin.Execute(t, "preview", "batch-worker")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(out).NotTo(ContainSubstring("ScheduleOverrides could not be read"))
}

func TestCommandsReportAnUnknownOutcomeIfAWriteIsNotConfirmed(t *testing.T) {
	faults := map[string]func(http.ResponseWriter, *http.Request){
		"no answer":         func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() },
		"closed connection": func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) },
		"timeout of etcd": func(w http.ResponseWriter, _ *http.Request) {
			plugintest.Respond(w, apierrors.NewInternalError(errors.New("etcdserver: request timed out")))
		},
	}
	for line, check := range map[string]string{
		"book dev --for 2h":             "bookings",
		"book dev --for 2h --name new":  "bookings new",
		"book dev --for 2h --name late": "bookings late",
		"start sp/workers --for 2h":     "scheduleoverrides workers.scheduledpool",
		"start sm/desk --for 2h":        "scheduleoverrides desk.scheduledmachine",
		"stop sp/workers --for 2h":      "scheduleoverrides workers.scheduledpool",
		"stop sm/desk":                  "scheduleoverrides desk.scheduledmachine",
		"resume sm/desk":                "scheduleoverrides desk.scheduledmachine",
	} {
		for name, fault := range faults {
			t.Run(line+": "+name, func(t *testing.T) {
				g := NewWithT(t)
				f, desk := plugintest.SleepingCluster()
				f.Book("dev", "late", 0, time.Hour)
				f.Start(desk, time.Hour)
				plugintest.LogInToFleet(t, f).BeforeWrite = func(w http.ResponseWriter, r *http.Request) bool {
					fault(w, r)
					return false
				}
				out, _, err := plugin.ExecuteLine(t, line+" --request-timeout=1s")
				g.Expect(err).To(MatchError(ContainSubstring("the outcome is unknown: check with `kubectl get " + check + " -n default`")))
				g.Expect(out).To(BeEmpty())
			})
		}
	}
}

func TestCommandsReportASlowWriteOnStandardError(t *testing.T) {
	for line, newSubcommand := range map[string]func(cli.Factory) *cobra.Command{
		"book dev --for 2h":   book.NewCommand,
		"book --all --for 2h": book.NewCommand,
		"pause sm/desk":       pause.NewPauseCommand,
		"stop desk --for 2h":  override.NewStopCommand,
	} {
		t.Run(line, func(t *testing.T) {
			g := NewWithT(t)
			f, _ := plugintest.SleepingCluster()
			now := clocktesting.NewFakeClock(f.Now)
			out, progress := &strings.Builder{}, gbytes.NewBuffer()
			plugintest.LogInToFleet(t, f).BeforeWrite = func(http.ResponseWriter, *http.Request) bool {
				now.Step(time.Second)
				return g.Eventually(progress.Contents, timeouts.Unit).Should(ContainSubstring("Waiting for the management cluster"))
			}

			cmd := cli.NewRoot(func(factory cli.Factory) *cobra.Command {
				factory.Clock = now
				return newSubcommand(factory)
			})
			cmd.SetOut(out)
			cmd.SetErr(progress)
			cmd.SetArgs(plugintest.Arguments(line))
			g.Expect(cmd.ExecuteContext(t.Context())).To(Succeed())
			g.Expect(string(progress.Contents())).To(ContainSubstring("Waiting for the management cluster"))
			g.Expect(out.String()).NotTo(Or(BeEmpty(), ContainSubstring("Waiting")))
		})
	}
}
