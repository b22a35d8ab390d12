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

package explain

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	poolreport "github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

func TestExplainNamesEachObjectAndTheCauseOnce(t *testing.T) {
	g := NewWithT(t)
	plugintest.LogInToFleet(t, &plugintest.NewFailedStart().Fleet)
	for _, name := range []string{"sp/nightly", "md/short-md"} {
		out, err := plugin.Execute(t, "explain", name)
		g.Expect(err).NotTo(HaveOccurred())
		for _, fact := range []string{"nightly", "short-md", plugintest.NoCapacity, "missing since", "The deadline passed"} {
			g.Expect(strings.Count(out, fact)).To(Equal(1), "%s in:\n%s", fact, out)
		}
	}
	g.Expect(plugin.Execute(t, "explain", "sp/nightly")).To(MatchRegexp(`(?s)\nProblem: NodeMissing\. MachineDeployment short-md .*good-md`))
}

func TestExplainOfAClusterOmitsTheOtherClustersOfItsSchedule(t *testing.T) {
	plugintest.LogInToFleet(t, &plugintest.NewFailedStart().Fleet)
	NewWithT(t).Expect(plugin.Execute(t, "explain", "good")).To(And(HavePrefix("OK. "), ContainSubstring("good-md"), Not(ContainSubstring("short")), Not(ContainSubstring("missing"))))
}

func TestExplainBeginsWithWhatOutranksTheStatusOfTheObject(t *testing.T) {
	const refused = "Cluster short is unreachable for the manager: connection refused"
	for want, change := range map[string]func(*plugintest.FailedStart){
		`^Unknown: StatusOutOfDate\. .*\n  The status should have changed at .* JST\. Check that the manager is running`: func(f *plugintest.FailedStart) {
			f.Nightly.Status.NextChange.Time = f.Now.Add(-time.Hour)
		},
		`^Unknown: ClusterUnreachable\. .*\n  ` + refused + `\.\n  .* Check its API server`: func(f *plugintest.FailedStart) {
			f.Short.Status.Initialization.ControlPlaneInitialized = new(true)
			conditions.Set(f.Short, metav1.Condition{Type: clusterv1.ClusterRemoteConnectionProbeCondition, Status: metav1.ConditionFalse})
			f.Nightly.Status.PoolStatuses[0].Verdict = status.VerdictOf(health.Of(v1alpha1.ClusterUnreachableReason, refused))
		},
	} {
		f := plugintest.NewFailedStart()
		change(f)
		plugintest.LogInToFleet(t, &f.Fleet)
		NewWithT(t).Expect(plugin.Execute(t, "explain", "md/short-md")).To(MatchRegexp(want))
	}
}

func TestExplainOfAPoolThatTheStatusOmitsReadsTheErrorFromItsMachine(t *testing.T) {
	f := plugintest.NewFailedStart()
	st := &f.Nightly.Status
	st.OmittedPools = 1
	st.OmittedPoolGroups = []v1alpha1.PoolGroup{{
		Kind: "MachineDeployment", Names: []string{"short-md"}, WantedNodes: 2, Ready: metav1.ConditionFalse, Reason: v1alpha1.NodeMissingReason,
		Verdict: status.VerdictOf(health.Of(v1alpha1.NodeMissingReason, poolreport.GroupMessage)),
	}}
	st.PoolStatuses = st.PoolStatuses[1:]
	machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "a", CreationTimestamp: metav1.Now()}}
	machine.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: "short-md", clusterv1.ClusterNameLabel: "short"}
	machine.Status.Deprecated = &clusterv1.MachineDeprecatedStatus{V1Beta1: &clusterv1.MachineV1Beta1DeprecatedStatus{FailureMessage: new("no such image")}}
	f.Objects = append(f.Objects, machine)
	plugintest.LogInToFleet(t, &f.Fleet)
	NewWithT(t).Expect(plugin.Execute(t, "explain", "md/short-md")).To(And(
		MatchRegexp(`(?s)^Problem: NodeMissing\. .*no such image`), Not(ContainSubstring(poolreport.GroupMessage))))
}
