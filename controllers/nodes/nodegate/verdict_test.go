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

package nodegate

import (
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

func TestJudgePassesANodeOnlyWithEvidenceOrAnExemption(t *testing.T) {
	exempt := func(n *corev1.Node) { n.Annotations = map[string]string{v1alpha1.SkipGatesAnnotation: "cni"} }
	for name, row := range map[string]struct {
		want  gate.Standing
		steps func(*scenario)
	}{
		"not seen yet":             {gate.Pending, func(*scenario) {}},
		"open for its CNI":         {gate.Pending, func(s *scenario) { s.join(1, openFor("Pod kube-system/operator")) }},
		"tainted":                  {gate.Gated, func(s *scenario) { s.join(1) }},
		"ready":                    {gate.Passed, func(s *scenario) { s.start(s.join(1)) }},
		"exempt":                   {gate.Passed, func(s *scenario) { s.join(1, exempt) }},
		"exempt but still tainted": {gate.Lingering, func(s *scenario) { s.change(s.join(1), exempt) }},
		"waiting for labels":       {gate.Pending, func(s *scenario) { s.join(1, exempt, withTaint("node.cluster.x-k8s.io/uninitialized")) }},
		"released at the deadline": {gate.Pending, func(s *scenario) {
			s.join(1)
			s.Advance(time.Hour)
		}},
		"older than a requirement": {gate.Passed, func(s *scenario) {
			s.start(s.join(1))
			s.require("added")
			s.Advance(time.Hour)
		}},
		"tainted by a paused gate": {gate.Lingering, func(s *scenario) {
			s.join(1)
			s.gate.Annotations[clusterv1.PausedAnnotation] = ""
			s.ApplyGate(s.gate)
		}},
		"tainted before a watch failed": {gate.Pending, func(s *scenario) {
			s.join(1)
			s.nodeWatch.Err = errors.New("forbidden")
		}},
		"not synced after a restart": {gate.Connecting, func(s *scenario) {
			s.start(s.join(1))
			s.RestartManager(func() { s.daemonSets.Synced = false })
		}},
	} {
		s := newScenario(t)
		row.steps(s)
		s.Expect(s.manager.judge(s.gates[0], "node-0").Standing).To(Equal(row.want), name)
	}
}
