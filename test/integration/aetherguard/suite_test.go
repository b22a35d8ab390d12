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

// Package aetherguard_test tests on a real API server when Aether's guard adds the startup taint and when it leaves a
// Node unchanged. The guard runs in the test process with its shipped RBAC permissions. A fake clock lets specs
// test grace periods exactly and without waiting.
package aetherguard_test

import (
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

const (
	// k is the startup taint as the guard adds it.
	k = "aether.io/agent-not-ready=true:NoSchedule"
	// grace is the documented time that a Node may be without an agent.
	grace = 30 * time.Second
	// firstRetry is the delay before a failed write is retried.
	firstRetry = 50 * time.Millisecond
	// gated is the metric that counts gated Nodes, including those that the guard did not taint itself.
	gated = "aether_guard_gated_nodes"
	// home is the Node that the guards run on.
	home = "home"
)

var (
	cluster *controlplane.ControlPlane
	admin   client.Client
)

func TestGuard(t *testing.T) { expectations.Run(t, "Aether guard", expectations.MainPath) }

var _ = BeforeSuite(func(ctx SpecContext) {
	cluster, admin = expectations.StartServer(controlplane.Options{Name: "guard", Audit: true})
	expectations.InstallAether(ctx, admin)
	// A guard needs at least one Node to complete its first reconcile. The agent DaemonSet does not target this Node.
	expectations.Create(ctx, admin, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: home}})
})
