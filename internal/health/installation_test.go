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

package health

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestJudgeObjectNamesTheCauseWhileNoAgentIsReady(t *testing.T) {
	began := metav1.Now()
	const cause = "the image is missing"
	for name, row := range map[string]struct {
		readyAgents int32
		age         time.Duration
		fault       string
		want        Finding
	}{
		"a normal start":             {0, time.Minute, "", Progressing.Because("Starting", cause)},
		"a late start":               {0, noAgentLimit, "", Warning.Because("Starting", withdrawHint+cause)},
		"an overdue start":           {0, time.Hour, "", Problem.Because("Starting", withdrawHint+cause)},
		"one late Node":              {1, noAgentLimit, "", Progressing.Because("Starting", cause)},
		"bypassed Pods":              {0, time.Minute, "PodsBypassed", Warning.Because("Starting", withdrawHint+cause)},
		"bypassed Pods and an agent": {1, time.Minute, "PodsBypassed", Warning.Because("PodsBypassed", "")},
		"a pause":                    {0, noAgentLimit, "Paused", Warning.Because("Paused", "")},
	} {
		i := &v1alpha1.AetherInstallation{}
		i.Status.Agents = v1alpha1.AgentCount{Desired: new(int32(2)), Ready: &row.readyAgents}
		i.Status.Conditions = []metav1.Condition{
			{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionFalse, Reason: "Starting", Message: cause, LastTransitionTime: began},
			{Type: row.fault, Status: metav1.ConditionTrue, Reason: row.fault},
		}
		NewWithT(t).Expect(JudgeObject(i, began.Add(row.age))).To(Equal(row.want), name)
	}
}

func TestJudgeObjectAddsTheCauseOfUnreadyAgentsToBypassedPods(t *testing.T) {
	began := metav1.Now()
	const advice, cause = "Recreate them", "the image is missing"
	for name, row := range map[string]struct {
		unready     string
		readyAgents int32
		age         time.Duration
		want        Finding
	}{
		"some agents fail":        {v1alpha1.AgentsReadyCondition, 2, 3 * time.Minute, Warning.Because("PodsBypassed", advice+". The agents are not Ready: "+cause)},
		"some agents are overdue": {v1alpha1.AgentsReadyCondition, 2, time.Hour, Problem.Because("Starting", cause)},
		"only the guard fails":    {v1alpha1.GuardReadyCondition, 5, 3 * time.Minute, Warning.Because("PodsBypassed", advice)},
	} {
		i := &v1alpha1.AetherInstallation{}
		i.Status.Agents = v1alpha1.AgentCount{Desired: new(int32(5)), Ready: &row.readyAgents}
		i.Status.Conditions = []metav1.Condition{
			{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionFalse, Reason: "Starting", Message: cause, LastTransitionTime: began},
			{Type: row.unready, Status: metav1.ConditionFalse, Reason: "Starting", Message: cause},
			{Type: "PodsBypassed", Status: metav1.ConditionTrue, Reason: "PodsBypassed", Message: advice},
		}
		NewWithT(t).Expect(JudgeObject(i, began.Add(row.age))).To(Equal(row.want), name)
	}
}

func TestJudgeObjectWarnsAboutALateUninstall(t *testing.T) {
	now := time.Now()
	const cause = "new Pods cannot start on a"
	for name, row := range map[string]struct {
		status           metav1.ConditionStatus
		deleted, unready time.Duration
		fault            string
		want             Finding
	}{
		"a normal cleanup":               {metav1.ConditionFalse, time.Minute, time.Minute, "", Progressing.Because("Removing", cause)},
		"a late cleanup":                 {metav1.ConditionFalse, noAgentLimit, noAgentLimit, "", Warning.Because("Removing", cause)},
		"an overdue cleanup":             {metav1.ConditionFalse, time.Hour, time.Hour, "", Problem.Because("Removing", cause)},
		"a cleanup after a slow update":  {metav1.ConditionFalse, time.Minute, 5 * time.Minute, "", Progressing.Because("Removing", cause)},
		"a cleanup after an outage":      {metav1.ConditionFalse, time.Hour, time.Minute, "", Progressing.Because("Removing", cause)},
		"bypassed Pods":                  {metav1.ConditionFalse, noAgentLimit, noAgentLimit, "PodsBypassed", Warning.Because("Removing", cause)},
		"a pause":                        {metav1.ConditionFalse, noAgentLimit, noAgentLimit, "Paused", Warning.Because("Paused", "")},
		"clean Nodes and a slow removal": {metav1.ConditionUnknown, noAgentLimit, noAgentLimit, "", Progressing.Because("Removing", cause)},
	} {
		i := &v1alpha1.AetherInstallation{}
		i.DeletionTimestamp = new(metav1.NewTime(now.Add(-row.deleted)))
		i.Status.Conditions = []metav1.Condition{
			{Type: v1alpha1.ReadyCondition, Status: row.status, Reason: "Removing", Message: cause, LastTransitionTime: metav1.NewTime(now.Add(-row.unready))},
			{Type: row.fault, Status: metav1.ConditionTrue, Reason: row.fault},
		}
		NewWithT(t).Expect(JudgeObject(i, now)).To(Equal(row.want), name)
	}
}
