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

package override

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

func TestStopWarnsOnlyAboutSchedulesThatItDoesNotStop(t *testing.T) {
	g := NewWithT(t)
	plugintest.LogInToPool(t)
	stop := func(names string) (string, error) {
		return plugin.Execute(t, strings.Fields("stop --for 1h --dry-run -n "+environment.Namespace+" "+names)...)
	}
	g.Expect(stop("sp/a")).To(MatchRegexp(`keeps 2 Machines because of sp/b.*\n.*until this is fixed`))
	g.Expect(stop("sp/b sp/a")).To(And(MatchRegexp(`^b: .*\n.*changes from 3 to 0.*\na: `), Not(ContainSubstring("To stop that too"))))
}

func TestStopPrintsTheRemovalAndWarnsOnlyAboutAProblemThatBlocksScaling(t *testing.T) {
	for reason, wantWarnings := range map[string]OmegaMatcher{
		v1alpha1.TaintOwnershipConflictReason: BeEmpty(),
		v1alpha1.NodeMissingReason:            BeEmpty(),
		v1alpha1.HostNotDeletedReason:         BeEmpty(),
		v1alpha1.PoolScaleFailedReason:        ContainSubstring("may have no effect until this is fixed: the cause"),
	} {
		t.Run(reason, func(t *testing.T) {
			g := NewWithT(t)
			f := &fleetfixture.Fleet{Now: time.Now()}
			sp := f.Schedule(f.Deployment(f.Cluster("dev").Name, "workers", 1), "workers", environment.AlwaysOpen(), 1)
			sp.Status.Conditions = f.Ready(metav1.ConditionFalse, reason, "the cause")
			plugintest.LogInToFleet(t, f)
			for _, flags := range []string{"--dry-run", ""} {
				out, warnings, err := plugin.ExecuteLine(t, "stop sp/workers --for 1h "+flags)
				g.Expect(out, err).To(ContainSubstring("MachineDeployment workers of Cluster dev changes from 1 to 0"))
				g.Expect(warnings).To(wantWarnings)
			}
		})
	}
}

func TestResumeNamesWhatKeepsAPoolUpAndSuggestsNoStop(t *testing.T) {
	g := NewWithT(t)
	f := &fleetfixture.Fleet{Now: time.Now()}
	md := f.Deployment(f.Cluster("dev").Name, "workers", 2)
	f.Start(f.Schedule(md, "workers", v1alpha1.Schedule{OnDemand: true}, 2), time.Hour)
	f.Book("dev", "evening", -time.Hour, 4*time.Hour).Spec.By = "ben"
	plugintest.LogInToFleet(t, f)
	const booked = `keeps 2 Machines because of Booking evening by ben until \w{3} [\d: -]+ UTC`
	g.Expect(plugin.Execute(t, "resume", "sp/workers", "--dry-run")).To(MatchRegexp(booked + `\n$`))
	g.Expect(plugin.Execute(t, "stop", "sp/workers", "--dry-run")).To(MatchRegexp(booked + `\. To stop that too`))

	f.Schedule(md, "other-team", environment.AlwaysOpen(), 2)
	plugintest.LogInToFleet(t, f)
	g.Expect(plugin.Execute(t, "resume", "sp/workers", "--dry-run")).To(MatchRegexp(booked + ` and sp/other-team\n$`))
}

func TestStopNamesABookingThatStartsThePoolBeforeItsSchedule(t *testing.T) {
	g := NewWithT(t)
	f := &fleetfixture.Fleet{Now: time.Now()}
	f.Schedule(f.Deployment(f.Cluster("dev").Name, "workers", 2), "workers", v1alpha1.Schedule{OnDemand: true}, 2)
	f.Book("dev", "evening", -time.Hour, 4*time.Hour).Spec.By = "ben"
	plugintest.LogInToFleet(t, f)

	const restart = "but Booking evening by ben starts the Machines of Cluster dev"
	g.Expect(plugin.Execute(t, "stop", "sp/workers", "--for", "1h", "--dry-run")).To(ContainSubstring(restart))
	g.Expect(plugin.Execute(t, "stop", "sp/workers", "--for", "5h", "--dry-run")).NotTo(ContainSubstring(restart))
}
