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

package server

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	testclock "k8s.io/utils/clock/testing"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// otherPodNetns is the network namespace of a Pod that the agent has not attached.
const otherPodNetns = "cni-0d8a4a3c-6f0e-4c3b-9a53-0f3a1f6f2b11"

func TestSweepRunsAtStartupAndPeriodically(t *testing.T) {
	g, dir := NewWithT(t), workdir.ForSockets(t)
	a := startServer(t, dir)
	early, late, unseen := attachment(t, "early"), attachment(t, "late"), attachment(t, "unseen")
	for _, pod := range []socket.Attachment{early, late, unseen} {
		g.Expect(os.WriteFile(filepath.Join(filepath.Dir(pod.Netns), otherPodNetns), nil, 0o600)).To(Succeed())
		g.Expect(a.call(socket.Add, pod)).To(Succeed())
	}
	g.Expect(a.stop()).To(Succeed())
	g.Expect(os.Remove(early.Netns)).To(Succeed())
	// The agent cannot see this Pod's netns directory, as if it were not mounted. The record must stay.
	g.Expect(os.RemoveAll(filepath.Dir(unseen.Netns))).To(Succeed())

	clock := testclock.NewFakeClock(time.Now())
	a = startServer(t, dir, func(s *Server) { s.clock = clock })
	onRecord := func() []socket.Attachment { return a.store.all() }
	g.Eventually(onRecord, timeouts.Unit).Should(ConsistOf(HaveField("ContainerID", "late"), HaveField("ContainerID", "unseen")))
	g.Expect(os.Remove(late.Netns)).To(Succeed())
	g.Eventually(clock.HasWaiters, timeouts.Unit).Should(BeTrue())
	clock.Step(sweepInterval)
	g.Eventually(onRecord, timeouts.Unit).Should(ConsistOf(HaveField("ContainerID", "unseen")))
}

func TestSweepDetachesOnlyIfOtherSandboxesAreVisible(t *testing.T) {
	for _, row := range []struct {
		name     string
		visible  []string
		wantKept int
	}{
		{"empty directory", nil, 2},
		{"only a namespace that belongs to no Pod", []string{"vpn"}, 2},
		{"the namespace of an attached Pod", []string{"a"}, 1},
		{"the namespace of an unattached Pod", []string{otherPodNetns}, 0},
	} {
		t.Run(row.name, func(t *testing.T) {
			g, netns := NewWithT(t), t.TempDir()
			s := &Server{Network: Verify{}, store: &store{dir: t.TempDir()}}
			for _, id := range []string{"a", "b"} {
				g.Expect(s.store.put(socket.Attachment{ContainerID: id, Netns: filepath.Join(netns, id)})).To(Succeed())
			}
			for _, name := range row.visible {
				g.Expect(os.WriteFile(filepath.Join(netns, name), nil, 0o600)).To(Succeed())
			}
			s.detachDeletedSandboxes(t.Context())
			g.Expect(s.store.all()).To(HaveLen(row.wantKept))
		})
	}
}
