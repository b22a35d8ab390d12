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

package report

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// verdict returns the verdict on the pool as "Severity/Reason". The ScheduledPool must have the same one.
func (f *fixture) verdict() string {
	status.Publish(f.sp, time.Now())
	entry := f.sp.Status.PoolStatuses[0].Verdict
	f.g.Expect(f.sp.Status.Verdict).To(And(HaveField("Severity", entry.Severity), HaveField("Reason", entry.Reason)))
	return fmt.Sprint(entry.Severity, "/", entry.Reason)
}

func (f *fixture) sleep() {
	f.now = evening
	f.apply("0", 0)
	f.setReadyMachines(0)
}

func (f *fixture) useHolidaysUntil(lastDay string) {
	f.sp.Spec.Schedule.ExceptionsFrom = []v1alpha1.ScheduleReference{{Name: "holidays"}}
	f.others = append(f.others, &v1alpha1.SharedSchedule{
		ObjectMeta: named("holidays"), Spec: v1alpha1.Schedule{OnDemand: true, CoversUntil: lastDay},
	})
}

// setVariable puts the pool into the topology of its Cluster, and sets a ClusterClass variable.
func (f *fixture) setVariable(name, value string) {
	f.md.Labels = map[string]string{clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "workers"}
	variable := clusterv1.ClusterVariable{Name: name}
	variable.Value.Raw = []byte(value)
	topology := &f.cluster.Spec.Topology
	topology.ClassRef.Name = "class"
	topology.Variables = append(topology.Variables, variable)
	topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{{Name: "workers"}}
}

func (f *fixture) failTaintVariable(reason string) {
	f.setVariable(variables.NodeTaints, `[{"key": "node-role.kubernetes.io/infra", "effect": "NoSchedule"}]`)
	setCondition(f.machines[1], v1alpha1.NodeTaintedCondition, metav1.ConditionFalse, reason, "the key is reserved")
}

func (f *fixture) keepEarlyPods() {
	setCondition(f.machines[1], v1alpha1.NodeHeldCondition, metav1.ConditionFalse, v1alpha1.EarlyPodsRemainReason, "shop/db-0 stays")
}

func TestVerdictCoversTheFaultsThatReadyOmits(t *testing.T) {
	risk := func(reason string) func(*fixture) {
		return func(f *fixture) {
			f.sleep()
			setCondition(f.md, pool.ScheduleAtRiskCondition, metav1.ConditionTrue, reason, "the start will fail")
		}
	}
	for _, test := range []struct {
		name           string
		change         func(*fixture)
		ready, verdict string
	}{
		{"a healthy pool", func(*fixture) {}, "True/AtDesiredSize", "OK/AtDesiredSize"},
		{"a holiday list that will run out", func(f *fixture) { f.useHolidaysUntil("2027-01-12") }, "True/AtDesiredSize", "Warning/ExceptionsRunningOut"},
		{"a holiday list that has run out", func(f *fixture) { f.useHolidaysUntil("2026-12-20") }, "True/AtDesiredSize", "Problem/ExceptionsExpired"},
		{"a startup key in the variable", func(f *fixture) {
			f.setVariable(variables.NodeTaints, `[{"key": "node.cilium.io/agent-not-ready", "effect": "NoSchedule"}]`)
		}, "True/AtDesiredSize", "Warning/StartupKeyDeclared"},
		{"early Pods under a ScheduledPool's taint", func(f *fixture) {
			f.sp.Spec.NodeTaints = []v1alpha1.NodeTaint{{Key: "team", Effect: "NoSchedule"}}
			f.keepEarlyPods()
		}, "Unknown/TaintsNotObserved", "Warning/EarlyPodsRemain"},
		{"early Pods under the variable's taint", func(f *fixture) {
			f.setVariable(variables.NodeTaints, `[{"key": "team", "effect": "NoSchedule"}]`)
			f.keepEarlyPods()
		}, "True/AtDesiredSize", "Warning/EarlyPodsRemain"},
		{"a pause that delays nothing", func(f *fixture) { f.cluster.Spec.Paused = new(true) }, "True/AtDesiredSize", "Warning/SchedulePaused"},
		{"a pause that keeps the pool running", func(f *fixture) {
			f.cluster.Spec.Paused = new(true)
			f.now = evening
		}, "False/SchedulePaused", "Problem/SchedulePaused"},
		{"a pool that was scaled up at night", func(f *fixture) {
			f.now = evening
			f.apply("0", 2)
		}, "True/AboveScheduledSize", "Problem/AboveScheduledSize"},
		{"a missing template", risk(pool.PoolTemplateMissingReason), "True/AtDesiredSize", "Problem/PoolTemplateMissing"},
		{"a version that is too old", risk(pool.PoolVersionSkewReason), "True/AtDesiredSize", "Problem/PoolVersionSkew"},
		{"no capacity data", risk(pool.ScaleFromZeroReason), "True/AtDesiredSize", "Problem/ScaleFromZero"},
		{"capacity data that cannot be read", risk(pool.CapacityUnknownReason), "True/AtDesiredSize", "Warning/CapacityUnknown"},
		{"a cordoned Node", func(f *fixture) {
			f.update()
			f.unschedulable = "cordoned"
		}, "False/ScalingUp", "Problem/NodeMissing"},
		{"an invalid nodeTaints variable", func(f *fixture) { f.failTaintVariable(v1alpha1.InvalidTaintsReason) }, "True/AtDesiredSize", "Problem/InvalidTaints"},
	} {
		t.Run(test.name, func(t *testing.T) {
			f := newFixture(t)
			test.change(f)
			f.g.Expect(f.update()).To(HavePrefix(test.ready))
			f.g.Expect(f.verdict()).To(Equal(test.verdict))
		})
	}
}

func TestVerdictTimesAPendingPoolWhileAnotherPoolSetsTheReasonOfReady(t *testing.T) {
	f := newFixture(t)
	f.keptObserver = f.newObserver()
	f.now = evening
	f.sp.Spec.MachineDeployment = ""
	f.sp.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"env": "dev"}}
	f.sp.Spec.ClusterName = ""
	f.md.Labels = f.sp.Spec.Selector.MatchLabels
	f.setReadyMachines(0)
	failing := f.md.DeepCopy()
	failing.Name = "failing"
	setCondition(failing, pool.ReplicasScheduledCondition, metav1.ConditionFalse, sizing.ScaleFailedReason, "a webhook rejects the size")
	f.others = append(f.others, failing)
	verdictOfOffice := func() string {
		f.g.Expect(f.update()).To(HavePrefix("False/ScaleFailed"))
		status.Publish(f.sp, time.Now())
		found := VerdictsOf(f.sp)["MachineDeployment office"]
		return found.Health.String() + "/" + found.Reason
	}

	f.g.Expect(verdictOfOffice()).To(Equal("Progressing/ScalingPending"))
	f.now = evening.Add(19 * time.Minute)
	f.g.Expect(verdictOfOffice()).To(Equal("Progressing/ScalingPending"))
	f.g.Expect(f.keptObserver.waits.deadlines()).To(ConsistOf(evening.Add(20 * time.Minute)))
	f.now = evening.Add(20 * time.Minute)
	f.g.Expect(verdictOfOffice()).To(Equal("Unknown/ScalingPending"))
}

func TestPausedScheduledPoolUpdatesOnlyItsVerdictsAndSizes(t *testing.T) {
	f := newFixture(t)
	f.update()
	pause.Set(f.sp, pause.Record{By: "anna", Reason: "audit"})
	setCondition(f.sp, v1alpha1.PausedCondition, metav1.ConditionTrue, clusterv1.PausedReason, "")
	frozen := f.sp.DeepCopy().Status.Conditions
	updateAt := func(now time.Time) (next time.Time) {
		seen, err := f.newObserver().Observe(t.Context(), f.client(), f.sp, now)
		f.g.Expect(err).NotTo(HaveOccurred())
		return ComputePausedStatus(seen, now)
	}
	f.g.Expect(updateAt(morning)).To(BeTemporally("==", evening))
	f.g.Expect(f.verdict()).To(Equal("Warning/SchedulePaused"))
	f.g.Expect(f.sp.Status.PoolStatuses[0].PoolSizes).To(Equal(v1alpha1.PoolSizes{Size: "2"}))
	updateAt(evening)
	f.g.Expect(f.verdict()).To(Equal("Problem/SchedulePaused"))
	f.g.Expect(f.sp.Status.PoolStatuses[0].Verdict.Message).To(MatchRegexp(`^Paused by anna .*\(audit\). A stop is due`))
	updateAt(morning.AddDate(0, 0, 1))
	f.g.Expect(f.verdict()).To(Equal("Warning/SchedulePaused"))
	f.g.Expect(f.sp.Status.Conditions).To(Equal(frozen))
}

func TestPausedScheduledPoolForgetsAnExcessThatHasEnded(t *testing.T) {
	f := newFixture(t)
	f.now = evening
	f.apply("0", 2)
	f.g.Expect(f.update()).To(HavePrefix("True/AboveScheduledSize"))
	f.sp.Annotations = map[string]string{clusterv1.PausedAnnotation: ""}
	setCondition(f.sp, v1alpha1.PausedCondition, metav1.ConditionTrue, clusterv1.PausedReason, "")
	f.sleep()
	seen, err := f.newObserver().Observe(t.Context(), f.client(), f.sp, evening)
	f.g.Expect(err).NotTo(HaveOccurred())
	ComputePausedStatus(seen, evening)
	f.g.Expect(f.verdict()).To(Equal("Warning/SchedulePaused"))
}

func TestStatusHasTheCurrentTheNextAndTheBookedSize(t *testing.T) {
	for _, test := range []struct {
		name   string
		change func(*fixture)
		want   string
	}{
		{"an open window", func(*fixture) {}, "2, 0 at Mon 18:00, booked 2"},
		{"a sleeping pool", (*fixture).sleep, "0, 2 at Tue 08:00, booked 2"},
		{"autoscaler bounds", func(f *fixture) {
			f.sleep()
			f.sp.Spec.Inside = &v1alpha1.PoolSize{Min: new(int32(1)), Max: new(int32(9))}
		}, "0, 1-9 at Tue 08:00, booked 1-9"},
		{"a hibernated pool", func(f *fixture) {
			f.sleep()
			f.sp.Spec.Inside = nil
			f.md.Annotations[sizing.SavedReplicasAnnotation] = "5"
		}, "0, 5 at Tue 08:00, booked 5"},
		{"a transition that changes nothing", func(f *fixture) {
			late := f.sp.DeepCopy()
			late.Name = "late"
			late.Spec.Schedule.HoursOfDay = []string{"12-19"}
			f.others = append(f.others, late)
		}, "2, 0 at Mon 20:00, booked 2"},
	} {
		t.Run(test.name, func(t *testing.T) {
			f := newFixture(t)
			test.change(f)
			f.update()
			s := f.sp.Status.PoolStatuses[0]
			f.g.Expect(fmt.Sprintf("%s, %s at %s, booked %s", s.Size, s.NextSize, s.NextSizeTime.Format("Mon 15:04"), s.BookedSize)).To(Equal(test.want))
		})
	}
}

func TestStatusNamesTheOverrideUntilItExpires(t *testing.T) {
	f := newFixture(t)
	until := metav1.NewTime(morning.Add(6 * time.Hour))
	f.others = append(f.others, &v1alpha1.ScheduleOverride{
		ObjectMeta: named(inputs.OverrideKey(f.sp).Name),
		Spec:       v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStopped, Until: until, By: "anna", Reason: "Change freeze"},
	})
	f.update()
	f.g.Expect(f.sp.Status.Override).To(BeComparableTo(&v1alpha1.ActiveOverride{State: v1alpha1.OverrideStopped, Until: until, By: "anna", Reason: "Change freeze"}))
	f.now = until.Time
	f.update()
	f.g.Expect(f.sp.Status.Override).To(BeNil())
}

func TestReadVariablesJudgesAPoolWithoutAScheduledPool(t *testing.T) {
	schedule := func(f *fixture) {
		f.setVariable(variables.Schedule, `{"daysOfWeek": ["mon-sun"], "hoursOfDay": ["8-17"], "replicas": {"inside": 2, "outside": 0}}`)
	}
	for _, test := range []struct {
		name   string
		change func(*fixture)
		want   string
	}{
		{"a healthy schedule", schedule, "OK/AtDesiredSize"},
		{"a cordoned Node", func(f *fixture) {
			schedule(f)
			f.unschedulable = "cordoned"
		}, "Problem/NodeMissing"},
		{"working taints", func(f *fixture) { f.setVariable(variables.NodeTaints, `[{"key": "a", "effect": "NoSchedule"}]`) }, "OK/"},
		{"invalid taints", func(f *fixture) { f.failTaintVariable(v1alpha1.InvalidTaintsReason) }, "Problem/InvalidTaints"},
		{"a taint conflict", func(f *fixture) { f.failTaintVariable(v1alpha1.TaintOwnershipConflictReason) }, "Problem/TaintOwnershipConflict"},
		{"a Node that is starting", func(f *fixture) { f.failTaintVariable(v1alpha1.NodeNotReadyReason) }, "OK/"},
		{"a ScheduledPool that reports instead", func(f *fixture) {
			f.failTaintVariable(v1alpha1.InvalidTaintsReason)
			f.sp.Spec.MachineDeployment = f.md.Name
		}, "OK/"},
	} {
		t.Run(test.name, func(t *testing.T) {
			f := newFixture(t)
			f.sp.Spec.MachineDeployment = "other"
			test.change(f)
			reader := Reader{
				Evaluator: &schedules.Evaluator{Reader: f.client(), Now: f.now}, VariableEnabled: true,
				WhyUnschedulable: f.whyUnschedulable, ReadNode: f.readNode, KnownOutage: f.knownOutage,
			}
			found, err := reader.ReadVariables(t.Context(), pool.Of(f.md), f.cluster, History{Last: v1alpha1.PoolStatus{Outcome: &v1alpha1.Outcome{WantedNodes: 2}}})
			f.g.Expect(err).NotTo(HaveOccurred())
			f.g.Expect(found.Health.String() + "/" + found.Reason).To(Equal(test.want))
		})
	}
}

func TestVerdictWarnsAboutAScheduleVariableWhoseFeatureGateIsOff(t *testing.T) {
	const hours = `"daysOfWeek": ["mon-sun"], "hoursOfDay": ["8-17"], "replicas": {"inside": 2, "outside": 0}`
	for variable, want := range map[string]string{
		`{` + hours + `}`:                   "^Warning/Disabled: .*the schedule variable, because the feature gate ScheduledPools is off",
		`{"enabled": false, ` + hours + `}`: "^OK/",
	} {
		f := newFixture(t)
		f.setVariable(variables.Schedule, variable)
		f.update()
		verdict := f.sp.Status.PoolStatuses[0].Verdict
		f.g.Expect(string(verdict.Severity)+"/"+verdict.Reason+": "+verdict.Message).To(MatchRegexp(want), "with a ScheduledPool")

		f.sp.Spec.MachineDeployment = "other"
		reader := Reader{Evaluator: &schedules.Evaluator{Reader: f.client(), Now: f.now}}
		found, err := reader.ReadVariables(t.Context(), pool.Of(f.md), f.cluster, History{})
		f.g.Expect(found.Health.String()+"/"+found.Reason+": "+found.Message, err).To(MatchRegexp(want), "without a ScheduledPool")
	}
}
