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

package aetherinstallation

import (
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
)

func TestFewNodesMissingAllowsOneNodeOrTenPercent(t *testing.T) {
	for _, row := range []struct {
		name                        string
		desired, updated, available int32
		single                      bool
	}{
		{"one of two Nodes is down", 2, 1, 1, true},
		{"the only Node is down", 1, 0, 0, false},
		{"no agent starts", 3, 3, 0, false},
		{"the rollout is stuck with the old agents", 8, 0, 8, false},
		{"10% are outdated", 100, 90, 95, true},
		{"11% are outdated", 100, 89, 95, false},
		{"2 of 19 are outdated", 19, 17, 17, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			ds := &appsv1.DaemonSet{Status: appsv1.DaemonSetStatus{
				DesiredNumberScheduled: row.desired, UpdatedNumberScheduled: row.updated, NumberAvailable: row.available,
			}}
			NewWithT(t).Expect(fewNodesMissing(ds)).To(Equal(row.single))
		})
	}
	ds := &appsv1.DaemonSet{Status: appsv1.DaemonSetStatus{DesiredNumberScheduled: 2, UpdatedNumberScheduled: 1, NumberAvailable: 1}}
	ds.Generation = 2
	NewWithT(t).Expect(fewNodesMissing(ds)).To(BeFalse(), "the DaemonSet controller has not observed this generation yet")
}

func TestDeploymentProblemDoesNotCountOldPods(t *testing.T) {
	g := NewWithT(t)
	d := &appsv1.Deployment{Status: appsv1.DeploymentStatus{Replicas: 2, UpdatedReplicas: 1, AvailableReplicas: 1}}
	g.Expect(deploymentProblem(d)).NotTo(BeEmpty())
	d.Status.Replicas = 1
	g.Expect(deploymentProblem(d)).To(BeEmpty())
}
