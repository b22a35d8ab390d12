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
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
)

func TestGateKeepsARebootedNodeGatedWhileOnlyAMuteWatchShowsAReadyPod(t *testing.T) {
	for name, fail := range map[string]func(*scenario, []string){
		"the Pod is not Ready": func(s *scenario, nodes []string) { s.setPods(nodes, "False") },
		"the Pod was deleted":  func(s *scenario, _ []string) { clear(s.livePods) },
	} {
		t.Run(name, func(t *testing.T) {
			s := newScenario(t)
			nodes := s.start(s.join(1))
			s.podWatchIsMute = true
			s.change(nodes, s.reboot)
			fail(s, nodes)
			s.Expect(s.gatedAfter(time.Minute)).To(ConsistOf(nodes))
			s.start(nodes)
			s.Expect(s.gatedAfter(0)).To(BeEmpty())
		})
	}
}

func TestGateKeepsANodeGatedWhileOnlyAMuteWatchShowsItsCSIDriver(t *testing.T) {
	s := newScenario(t)
	s.manager.conn.csiNodes = syncedInformer(nil)
	s.edit(func(spec *v1alpha1.NodeGateSpec) { spec.DaemonSets[0].CSIDriver = "disks" })
	nodes := s.join(1)
	registered := storagev1.CSINode{ObjectMeta: metav1.ObjectMeta{Name: nodes[0]}, Spec: storagev1.CSINodeSpec{Drivers: []storagev1.CSINodeDriver{{Name: "disks"}}}}
	s.must(s.manager.conn.csiNodes.Store.Add(&registered))
	s.start(nodes)
	s.Expect(s.gatedAfter(time.Minute)).To(ConsistOf(nodes))
	s.liveCSINodes = []storagev1.CSINode{registered}
	s.Expect(s.gatedAfter(time.Second)).To(BeEmpty())
}

func TestGateDoesNotConcludeFromAFailingWatchThatItDoesNotApply(t *testing.T) {
	s := newScenario(t, gatetest.SelectingPool("gpu"))
	s.daemonSets.Err = errors.New("the watch is failing")
	nodes := s.join(1, withTaint(scenarioKey), func(n *corev1.Node) { n.Labels["pool"] = "cpu" })
	s.Expect(s.gatedAfter(time.Minute)).To(ConsistOf(nodes))
	s.daemonSets.Err = nil
	s.Expect(s.gatedAfter(time.Second)).To(BeEmpty())
}

func TestGateDoesNotConcludeFromAMuteWatchThatItDoesNotApply(t *testing.T) {
	for name, change := range map[string]func(*appsv1.DaemonSet){
		"the DaemonSet was edited":    func(ds *appsv1.DaemonSet) { ds.Generation++ },
		"the DaemonSet was recreated": func(ds *appsv1.DaemonSet) { ds.UID = "new" },
	} {
		t.Run(name, func(t *testing.T) {
			s := newScenario(t, gatetest.SelectingPool("gpu"))
			change(&s.liveDaemonSets[0])
			nodes := s.join(1, withTaint(scenarioKey), func(n *corev1.Node) { n.Labels["pool"] = "cpu" })
			s.Expect(s.gatedAfter(time.Minute)).To(ConsistOf(nodes))
			s.liveDaemonSets[0] = *s.agent
			s.Expect(s.gatedAfter(time.Second)).To(BeEmpty())
		})
	}
}

func TestGateReleasesANodeAtItsDeadlineIfTheReleaseCannotBeConfirmed(t *testing.T) {
	for name, prevent := range map[string]func(*scenario, []string){
		"the Pod cannot be read": func(s *scenario, _ []string) { s.podsAreDenied = true },
		"a failing watch shows a deleted Pod": func(s *scenario, _ []string) {
			s.pods[s.agent.UID].Err = errors.New("the watch is failing")
			clear(s.livePods)
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScenario(t)
			s.edit(func(spec *v1alpha1.NodeGateSpec) { spec.Timeout = &metav1.Duration{Duration: 5 * time.Minute} })
			nodes := s.join(1)
			s.Advance(4 * time.Minute)
			s.setPods(nodes, "True")
			prevent(s, nodes)
			s.Expect(s.gatedAfter(59 * time.Second)).To(ConsistOf(nodes))
			s.events.Events = make(chan string, 10)
			s.Expect(s.gatedAfter(time.Second)).To(BeEmpty())
			s.Expect(s.events.Events).To(Receive(And(HavePrefix("Warning"), ContainSubstring("the deadline of 5m0s has passed"))))
		})
	}
}

func TestGateRestartsTheDeadlineOfAnUnconfirmedReleaseAtAReboot(t *testing.T) {
	s := newScenario(t)
	s.podsAreDenied = true
	nodes := s.start(s.join(1))
	s.Advance(9 * time.Minute)
	s.change(nodes, s.reboot)
	s.Expect(s.gatedAfter(9 * time.Minute)).To(ConsistOf(nodes))
	s.Expect(s.gatedAfter(time.Minute)).To(BeEmpty())
}

func TestGateKeepsALongGatedNodeGatedIfItsPodIsKnownToHaveFailedAgain(t *testing.T) {
	s := newScenario(t)
	s.start(s.join(1))
	broken := s.join(1)
	s.Advance(time.Hour)
	s.setPods(broken, "True")
	s.podWatchIsMute = true
	s.setPods(broken, "False")
	s.Expect(s.gatedAfter(time.Second)).To(ConsistOf(broken))
}

func TestGateDoesNotYieldToADaemonSetThatOnlyAMuteWatchShows(t *testing.T) {
	for name, change := range map[string]func(*scenario){
		"it was edited":  func(s *scenario) { s.liveDaemonSets[1].Generation++ },
		"it was deleted": func(s *scenario) { s.liveDaemonSets = s.liveDaemonSets[:1] },
	} {
		t.Run(name, func(t *testing.T) {
			s := newScenario(t, func(p *corev1.PodSpec) { p.Tolerations[0].Key = string(scenarioKey) })
			aether := gatetest.NewDaemonSet()
			aether.Namespace = gate.AetherDaemonSet.Namespace
			s.CreateDaemonSet(aether)
			change(s)
			nodes := s.join(1, withTaint(scenarioKey))
			s.Expect(s.gatedAfter(time.Minute)).To(ConsistOf(nodes))
			s.liveDaemonSets = []appsv1.DaemonSet{*s.agent, *aether}
			s.Expect(s.gatedAfter(time.Second)).To(BeEmpty())
		})
	}
}
