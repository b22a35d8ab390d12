//go:build integration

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

package aetheragent_test

import (
	"context"
	"errors"
	"sync/atomic"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/server"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// waitingMesh is a custom mesh that needs an identity.
type waitingMesh struct {
	server.Verify
	hasIdentity atomic.Bool
}

func (m *waitingMesh) NodeReady(context.Context) error {
	if !m.hasIdentity.Load() {
		return errors.New("no identity")
	}
	return nil
}

var _ = It("The agent keeps the taint while its mesh is not ready, and stays alive and serves CNI calls meanwhile", func(ctx SpecContext) {
	node := expectations.Node(ctx, admin, startupTaint)
	h, mesh := newHost(ctx, node), &waitingMesh{}
	h.Network = mesh
	h.start()

	// The Pod is Ready throughout, so only the agent's own check keeps the taint.
	expectWaiting := func() {
		GinkgoHelper()
		Eventually(h.logged).WithArguments(`"until"="the mesh is ready"`).ShouldNot(BeEmpty())
		Eventually(h.ready).Should(MatchError(ContainSubstring("the mesh is not ready: no identity")))
		Expect(h.probe("/healthz")).To(Succeed())
		deletion := socket.Request{Command: socket.Del, Attachment: socket.Attachment{ContainerID: "a", IfName: "eth0"}}
		Expect(socket.Call(ctx, h.Socket, deletion)).To(Succeed())
		Expect(gated(ctx, node)(Default)).To(BeTrue())
	}
	expectRecovery := func() {
		GinkgoHelper()
		mesh.hasIdentity.Store(true)
		Eventually(h.ready).Should(Succeed())
		Eventually(gated(ctx, node)).Should(BeFalse())
	}
	expectWaiting()
	expectRecovery()

	By("failing later, so that the guard would taint the Node")
	mesh.hasIdentity.Store(false)
	Eventually(h.ready).ShouldNot(Succeed())
	expectations.SetTaints(ctx, admin, node, startupTaint)
	expectWaiting()
	expectRecovery()
})
