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

package fleet_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/util/jsonpath"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/diagnosis"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetmodel"
)

// headlampCases is a generated file of objects and their expected verdicts. A test of the Headlamp plugin reads it.
const headlampCases = "../../exp/headlamp/src/status/verdicts.generated.json"

var crds = config.CRDs()

func (o *office) unstructured(object status.Object) map[string]any {
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(object)
	o.g.Expect(err).NotTo(HaveOccurred())
	return content
}

// column returns what `kubectl get` prints for the object in the named column.
func (o *office) column(object status.Object, name string) string {
	var out strings.Builder
	for _, crd := range crds {
		if crd.Spec.Names.Kind != diagnosis.SubjectOf(object, "").Kind {
			continue
		}
		for _, c := range crd.Spec.Versions[0].AdditionalPrinterColumns {
			if c.Name == name {
				path := jsonpath.New(name)
				o.g.Expect(path.Parse("{" + c.JSONPath + "}")).To(Succeed())
				o.g.Expect(path.Execute(&out, o.unstructured(object))).To(Succeed())
			}
		}
	}
	return out.String()
}

// expectVerdict checks that `kubectl get`, `kubectl 5spot status`, the metrics and the alerts show the same verdict.
// The fleet must have only one pool or ScheduledMachine.
func (o *office) expectVerdict(object status.Object, want health.Health, reason string) {
	o.g.Expect(o.column(object, "Severity")).To(Equal(want.String()), "the column for "+reason)
	o.g.Expect(o.column(object, "Verdict")).To(Equal(reason))
	o.g.Expect(o.status().Items).To(ConsistOf(And(HaveField("Health", want), HaveField("Reason", reason))), "status for "+reason)
	o.StartManager()
	// If a list of exceptions runs out, the series is on its SharedSchedule and not on the objects that use it. A
	// ScheduleAtRisk condition names no SharedSchedule, so its series stays on the pool.
	runsOut := reason == v1alpha1.ExceptionsExpiredReason || reason == v1alpha1.ExceptionsRunningOutReason
	blamesList := runsOut && !conditions.Has(object, pool.ScheduleAtRiskCondition)
	isPause := health.Of(reason, "").IsPause() // A pause has its series on the paused object, and no object is paused here.
	problems := o.currentProblems()
	o.g.Expect(len(problems) > 0).To(Equal(want >= health.Warning && !blamesList && !isPause), "the metrics for "+reason)
	for _, problem := range problems {
		alert, _, _ := strings.Cut(problem, " ")
		o.g.Expect(alert == "NeedsAttention").To(Equal(want == health.Warning), "%s raises %s", reason, alert)
		o.g.Expect(os.ReadFile("../../templates/alerts/5spot.yaml")).To(ContainSubstring("- alert: FiveSpot%s\n", alert))
	}
}

// headlampCase returns one line of the headlampCases file. It omits the fields that do not affect a verdict.
func (o *office) headlampCase(want health.Health, reason string, objects ...status.Object) string {
	var encoded []map[string]any
	for _, object := range objects {
		object = object.DeepCopyObject().(status.Object)
		for i := range object.GetConditions() {
			object.GetConditions()[i].LastTransitionTime.Time = o.Clock.Now()
		}
		content := o.unstructured(object)
		spec := map[string]any{}
		for _, field := range []string{"clusterName", "replicas", "outside"} {
			if value, found := content["spec"].(map[string]any)[field]; found {
				spec[field] = value
			}
		}
		encoded = append(encoded, map[string]any{
			"kind":     diagnosis.SubjectOf(object, "").Kind,
			"metadata": map[string]any{"namespace": object.GetNamespace(), "name": object.GetName(), "generation": object.GetGeneration()},
			"spec":     spec,
			"status":   content["status"],
		})
	}
	line, err := json.Marshal(map[string]any{"name": fmt.Sprint(encoded[0]["kind"], " ", reason), "severity": want, "reason": reason, "objects": encoded})
	o.g.Expect(err).NotTo(HaveOccurred())
	return string(line)
}

func TestColumnStatusMetricsAndHeadlampShowTheRankOfEveryReason(t *testing.T) {
	machines := newOffice(t)
	machines.Delete(machines.workers.Schedule)
	machines.Delete(machines.workers.Deployment)
	pools := newOffice(t)
	pools.Delete(pools.desk.Object)
	now := machines.Clock.Now()
	var cases []string
	for _, row := range health.Reasons {
		for i, reason := range row.Names {
			sm := machines.desk.Object
			ready := metav1.Condition{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionFalse, Reason: reason, Message: "Details", LastTransitionTime: metav1.NewTime(now)}
			if row.Health == health.OK {
				ready.Status = metav1.ConditionTrue
			}
			sm.Status = v1alpha1.ScheduledMachineStatus{ObservedGeneration: sm.Generation, Conditions: []metav1.Condition{ready}}
			status.Publish(sm, now)
			machines.expectVerdict(sm, row.Health, reason)
			cases = append(cases, machines.headlampCase(row.Health, reason, sm))

			if row.Health == health.OK { // An OK pool takes its reason from Ready, not from ScheduleAtRisk.
				continue
			}
			pools.setRisk(reason)
			pools.g.Expect(pools.Reconcile()).To(Succeed())
			pools.expectVerdict(pools.workers.Schedule, row.Health, reason)
			if i == 0 {
				cases = append(cases, pools.headlampCase(row.Health, reason, pools.workers.Schedule, pools.workers.Deployment))
			}
		}
	}

	slices.Sort(cases)
	content := fmt.Appendf(nil, "{\"now\": %q, \"cases\": [\n%s\n]}\n", now.Format(time.RFC3339), strings.Join(cases, ",\n"))
	if os.Getenv("UPDATE_VERDICTS") != "" {
		pools.g.Expect(os.WriteFile(headlampCases, content, 0o644)).To(Succeed())
	}
	stored, err := os.ReadFile(headlampCases)
	pools.g.Expect(err).NotTo(HaveOccurred())
	pools.g.Expect(bytes.Equal(stored, content)).To(BeTrue(), "%s is out of date: run `make generate`", headlampCases)
}

func TestEachClusterOfAGateHasItsOwnVerdictEvenIfTheListOfProblemsIsFull(t *testing.T) {
	for _, published := range []bool{true, false} {
		o := newOffice(t)
		o.AddCluster("healthy")
		o.AddCluster("full")
		gate := o.addGate(false, v1alpha1.GateTimedOutReason)
		gate.Status.Problems = slices.Repeat(gate.Status.Problems, 20)
		gate.Status.ClusterStatuses = []v1alpha1.NodeGateClusterStatus{
			{Name: "dev", Reason: v1alpha1.GateTimedOutReason}, {Name: "full", Reason: v1alpha1.GateLimitReachedReason}, {Name: "healthy"},
		}
		if published {
			status.Publish(gate, o.Clock.Now())
		}
		states := map[string]string{}
		for _, item := range o.status().Items {
			if item.Kind == "NodeGate" {
				states[item.Cluster] = item.State()
			}
		}
		o.g.Expect(states).To(Equal(map[string]string{"dev": "Problem: TimedOut", "full": "Problem: MaxGatedReached", "healthy": "OK"}))
		o.g.Expect(o.currentProblems()).To(ConsistOf("NodeGateNotReady NodeGate dev/dev", "NodeGateNotReady NodeGate full/dev"))
	}
}

func TestPoolWithOnlyTheTaintVariableHasARowAndASeriesWhileItsTaintsFail(t *testing.T) {
	for reason, alert := range map[string]string{v1alpha1.InvalidTaintsReason: "Stalled", v1alpha1.TaintOwnershipConflictReason: "NotReady"} {
		o := newOffice(t)
		o.Delete(o.desk.Object)
		o.Delete(o.workers.Schedule)
		md := o.workers.Deployment
		md.Annotations = nil
		o.g.Expect(o.rows()).To(BeEmpty())
		conditions.Set(md, pool.VerdictCondition(health.Of(reason, "the key is reserved")))
		o.g.Expect(o.rows()).To(ConsistOf("md/workers Problem: " + reason + " 0/0"))
		o.g.Expect(o.currentProblems()).To(ConsistOf(alert + " MachineDeployment dev/workers"))
	}
}

func TestPoolWithAnIgnoredScheduleVariableHasARowAndASeries(t *testing.T) {
	o := newOffice(t)
	o.Delete(o.desk.Object)
	o.Delete(o.workers.Schedule)
	md := o.workers.Deployment
	md.Annotations = nil
	conditions.Set(md, pool.VerdictCondition(health.Warning.Because(v1alpha1.DisabledReason, "the feature gate is off")))
	o.g.Expect(o.rows()).To(ConsistOf("md/workers Warning: Disabled 0/0"))
	o.g.Expect(o.currentProblems()).To(ConsistOf("NeedsAttention MachineDeployment dev/workers"))
}

func TestHolidayListThatRunsOutHasOneSeriesAndOneLineForAllItsUsers(t *testing.T) {
	o := newOffice(t)
	o.Delete(o.desk.Object)
	o.selectSecondCluster()
	holidays := &v1alpha1.SharedSchedule{Spec: v1alpha1.Schedule{OnDemand: true, CoversUntil: "2026-11-24"}}
	holidays.Status = v1alpha1.SharedScheduleStatus{ObservedGeneration: 1, Users: new(int32(1))}
	o.addReconciled(holidays, true, v1alpha1.OutOfWindowReason)
	fleetmodel.SetCondition(holidays, v1alpha1.ExceptionsCurrentCondition, false, v1alpha1.ExceptionsRunningOutReason)
	o.workers.Schedule.Spec.Schedule.ExceptionsFrom = []v1alpha1.ScheduleReference{{Name: holidays.Name}}
	o.g.Expect(o.Reconcile()).To(Succeed())
	o.g.Expect(o.status().Healthy).To(BeTrue())
	o.g.Expect(o.status().Attention()).To(ContainElement(MatchRegexp("^SharedSchedule team/dev: The exceptions run out on 2026-11-24.* objects: 2$")))
	o.g.Expect(o.currentProblems()).To(ConsistOf("HolidaysRunningOut SharedSchedule /dev"))
}

func TestColumnsShowAnExpiredHolidayListInUseAsAProblem(t *testing.T) {
	o := newOffice(t)
	holidays := &v1alpha1.SharedSchedule{ObjectMeta: fleetmodel.Named("holidays"), Status: v1alpha1.SharedScheduleStatus{Users: new(int32(1))}}
	fleetmodel.SetCondition(holidays, v1alpha1.ReadyCondition, true, v1alpha1.OutOfWindowReason)
	fleetmodel.SetCondition(holidays, v1alpha1.ExceptionsCurrentCondition, false, v1alpha1.ExceptionsExpiredReason)
	status.Publish(holidays, o.Clock.Now())
	o.g.Expect(o.column(holidays, "Severity")).To(Equal("Problem"))
	o.g.Expect(o.column(holidays, "Verdict")).To(Equal(v1alpha1.ExceptionsExpiredReason))
}
