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

package standby

import (
	"errors"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
)

func TestReplacesGuardOnlyIfNoNodeAcceptsItAndNoneOfItsPodsFails(t *testing.T) {
	failing := gatetest.UnreadySince(gatetest.Ago(time.Minute))
	for name, row := range map[string]struct {
		prepare func(*fixture)
		want    bool
	}{
		"there is no Node":              {func(*fixture) {}, true},
		"the Node has a declared taint": {func(f *fixture) { f.register("a", withTaint("batch")) }, true},
		"the Node is cordoned":          {func(f *fixture) { f.register("a", withTaint(corev1.TaintNodeUnschedulable)) }, true},
		"the guard selects other Nodes": {func(f *fixture) {
			f.register("a")
			f.applied.Guard.Spec.Template.Spec.NodeSelector = map[string]string{"pool": "b"}
		}, true},
		"the host of a guard is off": {func(f *fixture) {
			f.register("a", withTaint(corev1.TaintNodeUnreachable))
			f.addPod(agent.GuardName, "a", failing)
		}, true},
		"a guard is Pending": {func(f *fixture) { f.addPod(agent.GuardName, "") }, true},

		"the Node has no taint":   {func(f *fixture) { f.register("a") }, false},
		"the Node is gated":       {func(f *fixture) { f.register("a", withTaint(gate.TaintKey)) }, false},
		"the Node is starting":    {func(f *fixture) { f.register("a", withTaint(corev1.TaintNodeNotReady)) }, false},
		"the Pods are unreadable": {func(f *fixture) { f.standby.pods.Err = errors.New("forbidden") }, false},
		"the guard is missing":    {func(f *fixture) { f.applied.Guard = nil }, false},
		"a guard fails on a tainted Node": {func(f *fixture) {
			f.register("a", withTaint("batch"))
			f.addPod(agent.GuardName, "a", failing)
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			row.prepare(f)
			f.deliver()
			replaces, isKnown := f.standby.ReplacesGuard()
			f.Expect(isKnown).To(BeTrue())
			f.Expect(replaces).To(Equal(row.want))
		})
	}
}

func TestReviewReportsEachChangeOfWhoGuardsOnce(t *testing.T) {
	f := newFixture(t)
	f.addRunningNode("a")
	f.gatedAfter(time.Minute)
	f.Expect(f.changes).To(Equal(1))

	f.editNode("a", withTaint("batch"))
	f.gatedAfter(time.Minute)
	f.Expect(f.changes).To(Equal(2))
}

func guardWith(arguments string) *appsv1.Deployment {
	guard := &appsv1.Deployment{}
	guard.Spec.Template.Spec.Containers = []corev1.Container{{Command: []string{"/aether-guard"}, Args: strings.Fields(arguments)}}
	return guard
}

func TestMaxClosedOfReadsTheArgumentsAsTheGuardDoes(t *testing.T) {
	g := NewWithT(t)
	for arguments, want := range map[string]string{
		"":                                 "100%",
		"--log-level=debug":                "100%",
		"--max-closed=20%":                 "20%",
		"-max-closed 3 --log-level=debug":  "3",
		"--max-closed=1 --max-closed=2":    "2",
		"--max-closed=$(FROM_ENVIRONMENT)": "0",
	} {
		g.Expect(maxClosedOf(guardWith(arguments))).To(Equal(intstr.Parse(want)), arguments)
	}
	g.Expect(maxClosedOf(nil)).To(Equal(intstr.FromInt32(0)))
}

func FuzzMaxClosedOf(f *testing.F) {
	f.Add("--max-closed=20% -max-closed 3")
	f.Fuzz(func(t *testing.T, arguments string) {
		limit := maxClosedOf(guardWith(arguments))
		NewWithT(t).Expect(intstr.GetScaledValueFromIntOrPercent(&limit, 100, true)).To(BeNumerically(">=", 0))
	})
}
