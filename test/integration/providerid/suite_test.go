//go:build extended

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

// Package providerid_test starts and closes hosts whose Nodes lack a provider ID, as without a cloud controller manager.
package providerid_test

import (
	"context"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

var (
	ctx context.Context
	env *environment.Environment
	// broken never gives its Nodes a provider ID, and has an outage. slow gives them one late.
	broken, slow *environment.Workload
)

func TestProviderID(t *testing.T) { expectations.Run(t, "Nodes without a provider ID") }

var _ = BeforeSuite(func() {
	ctx, env = expectations.Start(environment.Options{Shared: true, ControllerManager: true})

	var err error
	broken, err = env.AddWorkload(ctx, "broken", controlplane.Options{Audit: true, ExtraArgs: []string{"--disable-admission-plugins=ServiceAccount"}})
	Expect(err).NotTo(HaveOccurred())
	slow, err = env.AddWorkload(ctx, "slow", controlplane.Options{})
	Expect(err).NotTo(HaveOccurred())

	expectations.StartManager(env, environment.ManagerOptions{})
})
