//go:build periodic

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

// Package noadmission_test checks that the controller rejects invalid specs itself if the CRD validation rules and
// the admission policy are missing. The manager runs with its shipped RBAC permissions.
package noadmission_test

import (
	"context"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// cluster names a Cluster that points to the management cluster itself, which saves a second API server.
const cluster = "noadmission"

var (
	env *environment.Environment
	ctx context.Context
)

func TestNoAdmission(t *testing.T) { expectations.Run(t, "Controller validation without admission") }

var _ = BeforeSuite(func() {
	ctx, env = expectations.Start(environment.Options{WithoutRules: true, CoreUnlimited: true})
	_, err := env.Register(ctx, cluster, env.Management.Config())
	Expect(err).NotTo(HaveOccurred())
	expectations.StartManager(env, environment.ManagerOptions{})
})
