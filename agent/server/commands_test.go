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
	"context"
	"errors"
	"sync/atomic"
	"testing"

	"github.com/containernetworking/cni/pkg/types"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
)

func haveCode(code uint) OmegaMatcher {
	return WithTransform(func(err error) uint {
		var failure *types.Error
		if !errors.As(err, &failure) {
			return 0
		}
		return failure.Code
	}, Equal(code))
}

func TestServerTracksAttachments(t *testing.T) {
	t.Run("CHECK after a good ADD succeeds, also after a restart", func(t *testing.T) {
		g, dir := NewWithT(t), workdir.ForSockets(t)
		a := startServer(t, dir)
		pod := attachment(t, "a")
		g.Expect(a.call(socket.Check, pod)).To(haveCode(types.ErrUnknownContainer))
		g.Expect(a.call(socket.Add, pod)).To(Succeed())
		g.Expect(a.call(socket.Check, pod)).To(Succeed())
		g.Expect(a.stop()).To(Succeed())
		a = startServer(t, dir)
		g.Expect(a.call(socket.Check, pod)).To(Succeed())
		pod.Netns = "/run/netns/other"
		g.Expect(a.call(socket.Check, pod)).To(haveCode(types.ErrInvalidNetNS))
	})
	t.Run("DEL succeeds if repeated or if the attachment is unknown", func(t *testing.T) {
		g := NewWithT(t)
		seen := &observed{}
		a := startServer(t, workdir.ForSockets(t), func(s *Server) { s.Observe = seen.observe })
		pod := attachment(t, "a")
		g.Expect(a.call(socket.Add, pod)).To(Succeed())
		withoutSandbox := pod
		withoutSandbox.Netns = ""
		g.Expect(a.call(socket.Del, withoutSandbox)).To(Succeed())
		g.Expect(a.call(socket.Del, pod)).To(Succeed())
		g.Expect(a.call(socket.Del, attachment(t, "never"))).To(Succeed())
		g.Expect(a.call(socket.Check, pod)).To(haveCode(types.ErrUnknownContainer))
		g.Expect(seen.all()).To(Equal([]string{"ADD", "DEL", "DEL", "DEL", "CHECK UnknownContainer"}))
	})
	t.Run("GC removes attachments without a Pod, only in its own network", func(t *testing.T) {
		g := NewWithT(t)
		a := startServer(t, workdir.ForSockets(t))
		listed, stale, other := attachment(t, "listed"), attachment(t, "stale"), attachment(t, "other")
		other.Network = "storage"
		second := listed
		second.IfName = "eth1"
		for _, pod := range []socket.Attachment{listed, stale, other, second} {
			g.Expect(a.call(socket.Add, pod)).To(Succeed())
		}
		g.Expect(socket.Call(t.Context(), a.Socket, socket.Request{
			Command: socket.GC, Attachment: socket.Attachment{Network: "pods"},
			Valid: []types.GCAttachment{{ContainerID: "listed", IfName: "eth0"}, {ContainerID: "elsewhere", IfName: "eth0"}},
		})).To(Succeed())
		g.Expect(a.store.all()).To(ConsistOf(HaveField("ContainerID", "listed"), HaveField("ContainerID", "other")))
	})
}

// failingNetwork fails every attach, and records each detach.
type failingNetwork struct {
	Verify
	detached []string
}

func (*failingNetwork) Attach(context.Context, socket.Attachment) error { return errors.New("no room") }

func (c *failingNetwork) Detach(_ context.Context, a socket.Attachment) error {
	c.detached = append(c.detached, a.ContainerID)
	return nil
}

func TestFailedAddIsNotRecordedButDelStillDetaches(t *testing.T) {
	g := NewWithT(t)
	network := &failingNetwork{}
	a := startServer(t, workdir.ForSockets(t), func(s *Server) { s.Network = network })
	pod := attachment(t, "a")
	g.Expect(a.call(socket.Add, pod)).To(And(haveCode(types.ErrInternal), MatchError("no room")))
	g.Expect(a.call(socket.Check, pod)).To(haveCode(types.ErrUnknownContainer))
	g.Expect(a.call(socket.Del, pod)).To(Succeed())
	g.Expect(network.detached).To(Equal([]string{"a"}))
}

type countingNetwork struct {
	Verify
	attached atomic.Int32
}

func (c *countingNetwork) Attach(context.Context, socket.Attachment) error {
	c.attached.Add(1)
	return nil
}

func TestServerAttachesOnceIfTheRuntimeHasLoadedTwoEntries(t *testing.T) {
	g := NewWithT(t)
	network := &countingNetwork{}
	a := startServer(t, workdir.ForSockets(t), func(s *Server) { s.Network = network })
	pod := attachment(t, "a")
	g.Expect(a.call(socket.Add, pod)).To(Succeed())
	g.Expect(a.call(socket.Add, pod)).To(Succeed())
	g.Expect(network.attached.Load()).To(BeEquivalentTo(1))

	g.Expect(a.call(socket.Add, attachment(t, "a"))).To(Succeed())
	g.Expect(network.attached.Load()).To(BeEquivalentTo(2), "the network namespace is new")
}
