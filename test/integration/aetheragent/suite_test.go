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

// Package aetheragent_test checks on a real API server that the agent removes the startup taint at the right time, and
// that its credentials allow no other changes. The agent runs in the test process, with temporary directories and
// a Pod-bound token.
package aetheragent_test

import (
	"testing"

	. "github.com/onsi/ginkgo/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

var (
	cluster *controlplane.ControlPlane
	admin   client.WithWatch
)

func TestAgent(t *testing.T) { expectations.Run(t, "Aether agent", expectations.MainPath) }

var _ = BeforeSuite(func(ctx SpecContext) {
	cluster, admin = expectations.StartServer(controlplane.Options{Name: "agent", Audit: true})
	expectations.InstallAether(ctx, admin)
	waitForPolicy(ctx)
})
