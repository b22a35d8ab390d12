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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

// sleepingCluster returns the Cluster dev, whose ScheduledPool workers and ScheduledMachine desk run only on demand.
func sleepingCluster() (*fleetfixture.Fleet, *v1alpha1.ScheduledMachine) {
	f := &fleetfixture.Fleet{Now: time.Now().Truncate(time.Minute)}
	onDemand := v1alpha1.Schedule{OnDemand: true}
	f.Cluster("dev")
	f.Schedule(f.Deployment("dev", "workers", 0), "workers", onDemand, 2)
	return f, f.Machine("dev", "desk", onDemand, false)
}

func TestCommandsReportAnUnknownOutcomeIfAWriteIsNotConfirmed(t *testing.T) {
	faults := map[string]func(http.ResponseWriter, *http.Request){
		"no answer":         func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() },
		"closed connection": func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) },
		"timeout of etcd": func(w http.ResponseWriter, _ *http.Request) {
			respond(w, apierrors.NewInternalError(errors.New("etcdserver: request timed out")))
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
				f, desk := sleepingCluster()
				f.Book("dev", "late", 0, time.Hour)
				f.Start(desk, time.Hour)
				logInToFleet(t, f).beforeWrite = func(w http.ResponseWriter, r *http.Request) bool {
					fault(w, r)
					return false
				}
				out, _, err := executeLine(t, line+" --request-timeout=1s")
				g.Expect(err).To(MatchError(ContainSubstring("the outcome is unknown: check with `kubectl get " + check + " -n default`")))
				g.Expect(out).To(BeEmpty())
			})
		}
	}
}

func TestBookReportsNoUnknownOutcomeIfNothingWasStored(t *testing.T) {
	for flags, answer := range map[string]*apierrors.StatusError{
		"":                  apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("exceeded quota")),
		" --dry-run=server": apierrors.NewServiceUnavailable("overloaded"),
	} {
		f, _ := sleepingCluster()
		logInToFleet(t, f).beforeWrite = func(w http.ResponseWriter, _ *http.Request) bool {
			respond(w, answer)
			return false
		}
		_, _, err := executeLine(t, "book dev --for 2h"+flags)
		NewWithT(t).Expect(err).To(MatchError(And(ContainSubstring(answer.Error()), Not(ContainSubstring("unknown")))))
	}
}

func TestOverrideCommandsDecideAgainIfAnotherUserWritesFirst(t *testing.T) {
	for _, hasOverride := range []bool{false, true} {
		g := NewWithT(t)
		f, desk := sleepingCluster()
		desk.Spec.Schedule = fleetfixture.Weekdays("09:00", "18:00")
		if hasOverride {
			f.Start(desk, -time.Hour)
		}
		inThreeWeeks := f.Now.Add(21 * 24 * time.Hour)

		server := logInToFleet(t, f)
		stop := environment.Override(desk, v1alpha1.OverrideStopped, inThreeWeeks)
		server.putBeforeNextWrite(stop)
		g.Expect(execute(t, "stop", "desk")).To(HavePrefix("desk: unchanged, already off"))
		g.Expect(server.find("scheduleoverrides", "", "")).To(ConsistOf(stop))

		logInToFleet(t, f).putBeforeNextWrite(environment.Override(desk, v1alpha1.OverrideStarted, inThreeWeeks))
		g.Expect(execute(t, "start", "desk", "--for", "1h")).To(ContainSubstring("this replaces a longer override"))

		logInToFleet(t, f).putBeforeNextWrite(environment.Override(desk, v1alpha1.OverrideReclaimed, time.Time{}))
		_, err := execute(t, "start", "desk", "--for", "1h")
		g.Expect(err).To(MatchError(ContainSubstring("the host was reclaimed")))
	}
}

func TestStartTakesOverTheOverrideOfADeletedScheduledMachine(t *testing.T) {
	f, desk := sleepingCluster()
	desk.UID = "new"
	f.Start(desk, time.Hour).OwnerReferences = []metav1.OwnerReference{
		{APIVersion: v1alpha1.GroupVersion.String(), Kind: "ScheduledMachine", Name: desk.Name, UID: "deleted"},
	}
	logInToFleet(t, f)
	out, _, err := executeLine(t, "start desk --for 2h -o jsonpath={..ownerReferences[*].uid}")
	NewWithT(t).Expect(out, err).To(Equal("new"))
}
