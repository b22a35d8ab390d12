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

package shutdown

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

func TestLossOfPointsToTheRemediesAndNamesTheRemainingPods(t *testing.T) {
	failed := LossOf(Timeouts{}, &clusterv1.Machine{}, Remains{Pods: true, Report: "Pod jobs/build: cannot evict pod", WaitsEndedAt: noon}, nil).Failure
	g := NewWithT(t)
	g.Expect(failed.Message).To(MatchRegexp(`docs/troubleshooting\.md#a-drain-timed-out.*Pod jobs/build`))
	g.Expect(failed.Message).NotTo(ContainSubstring("nodeDrainTimeout"), "a longer timeout does not help if evicted Pods return")
}

func TestLossOfListsAllPodsOfAFullNodeInTheEventAndCountsThoseThatTheStatusOmits(t *testing.T) {
	g := NewWithT(t)
	var running []string
	for i := range 110 {
		running = append(running, fmt.Sprintf("jobs/%095d", i))
	}
	m := &clusterv1.Machine{}
	loss := LossOf(Timeouts{Volumes: time.Minute}, m, Remains{Pods: true, Volumes: true, Report: "Still attached: data", WaitsEndedAt: noon}, running)

	recorder := record.NewFakeRecorder(2)
	loss.Emit(recorder, m)
	g.Expect(recorder.Events).To(Receive(HaveSuffix("Still running (110): %s. Last report: Still attached: data", strings.Join(running, ", "))))

	verdict := status.VerdictOf(health.OfFailedWindow(*loss.Failure))
	g.Expect(verdict.Message).To(ContainSubstring("Still running (110): %s and 105 more.", strings.Join(running[:5], ", ")))
}
