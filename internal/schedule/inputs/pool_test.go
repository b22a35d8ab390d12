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

package inputs

import (
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestPoolPlanKeepsTheSizeIfTheSpecIsInvalid(t *testing.T) {
	const valid = `{clusterName: fleet, machineDeployment: office, schedule: {daysOfWeek: [mon], hoursOfDay: ["9"]}, outside: {replicas: 0}}`
	for change, path := range map[string]string{
		"machinePool: office": "spec.machineDeployment",
		"{clusterName: '', machineDeployment: '', selector: {}}": "spec.clusterName",
		"{machineDeployment: '', machinePool: mp/gpu}":           "spec.machinePool",
		"machineDeployment: md/gpu":                              "spec.machineDeployment",
		"inside: {min: 1}":                                       "spec.inside",
		"outside: {min: 1, max: 2}":                              "spec.outside",
		"inside: {replicas: -1}":                                 "spec.inside.replicas",
		"inside: {min: -1, max: 2}":                              "spec.inside.min",
		"inside: {min: 3, max: 2}":                               "spec.inside.max",
		"gracefulShutdownTimeout: 1d":                            "spec.gracefulShutdownTimeout",
		"nodeDrainTimeout: 25h":                                  "spec.nodeDrainTimeout",
		"startEarly: soon":                                       "spec.startEarly",
	} {
		g, sp := NewWithT(t), &v1alpha1.ScheduledPool{}
		g.Expect(errors.Join(yaml.Unmarshal([]byte(valid), &sp.Spec), yaml.Unmarshal([]byte(change), &sp.Spec))).To(Succeed())
		plan, errs := PoolObjects{ScheduledPool: sp}.Plan()
		g.Expect(errs).To(ConsistOf(HaveField("Field", path)), change)
		g.Expect(plan.At(time.Unix(0, 0)).Wants).To(Equal(schedule.Keep), change)
	}
}

func TestPoolWithoutASizeGetsTheAdviceOfTheAPIServer(t *testing.T) {
	g := NewWithT(t)
	sp := &v1alpha1.ScheduledPool{Spec: v1alpha1.ScheduledPoolSpec{ClusterName: "fleet", MachineDeployment: "gpu", Schedule: v1alpha1.Schedule{OnDemand: true}}}
	_, errs := PoolObjects{ScheduledPool: sp}.Plan()
	g.Expect(errs.ToAggregate()).To(MatchError("spec.outside: Required value: set outside, inside, or both"))
}
