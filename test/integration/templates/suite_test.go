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

// Package templates_test generates Clusters from this repository's templates with clusterctl. A real API server
// with each provider's CRDs and webhooks must accept them. Cluster API's end-to-end framework also runs the host
// provider's template.
package templates_test

import (
	"context"
	"testing"

	. "github.com/onsi/ginkgo/v2"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var (
	env *environment.Environment
	// ctx ends with the suite.
	ctx context.Context
)

func TestTemplates(t *testing.T) { expectations.Run(t, "Templates") }

var _ = BeforeSuite(func() {
	// These are the feature gates of a user who sets only CLUSTER_TOPOLOGY=true for clusterctl.
	ctx, env = expectations.Start(environment.Options{CoreFeatureGates: map[string]bool{"ClusterTopology": true}})
	expectations.StartManager(env, environment.ManagerOptions{})
	installProviders()
})
