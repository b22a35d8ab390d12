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
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

func TestCommandsNameTheRemedyForAHibernatingPoolThatWasScaledToZero(t *testing.T) {
	const remedy = "`kubectl scale machinedeployment empty -n default --replicas=1`"
	g := NewWithT(t)
	f := &fleetfixture.Fleet{Now: time.Now()}
	f.Cluster("dev")
	for name, replicas := range map[string]int32{"empty": 0, "running": 2} {
		f.Schedule(f.Deployment("dev", name, replicas), name, environment.AlwaysOpen(), replicas).Spec.Inside = nil
	}
	plugintest.LogInToFleet(t, f)

	g.Expect(plugin.Execute(t, "status", "md/running")).NotTo(ContainSubstring("kubectl scale"))
	g.Expect(plugin.Execute(t, "status")).To(ContainSubstring(remedy))
	g.Expect(plugin.Execute(t, "book", "dev", "--for", "1h")).To(ContainSubstring(remedy))
	g.Expect(plugin.Execute(t, "start", "sp/empty", "--for", "1h")).To(ContainSubstring(remedy))

	_, _, err := plugin.ExecuteLine(t, "start sp/empty --for 1h --wait --timeout 1s")
	g.Expect(err).To(MatchError(And(ContainSubstring("starts no Node"), ContainSubstring(remedy))))
}
