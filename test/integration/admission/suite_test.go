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

// Package admission tests each validation rule and its error message on a real API server.
package admission

import (
	"context"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/issuer"
)

var (
	// cluster has the components installed. It starts with CRDs that have no validation rules.
	cluster *controlplane.ControlPlane
	admin   client.Client
)

func TestAdmission(t *testing.T) { expectations.Run(t, "Admission", expectations.MainPath) }

var _ = BeforeSuite(func(ctx context.Context) {
	// The controller manager aggregates the manager's ClusterRole.
	cluster, admin = expectations.StartServer(controlplane.Options{Name: "admission", ControllerManager: true})
	ours := config.CRDs()
	for i := range ours {
		ours[i] = environment.WithoutRules(ours[i])
	}
	Expect(crds.Install(ctx, cluster.Config(), ours...)).To(Succeed())
	broken, unknown = storeBroken(ctx), storeUnknown(ctx)

	// This stands in for cert-manager, which Cluster API always requires.
	stop, err := issuer.Start(context.Background(), cluster)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(stop)
	components = expectations.Kustomize("config/default")
	for _, object := range components {
		apply(ctx, object)
	}
	// Wait until the CRDs and each policy reject an invalid object.
	for _, table := range tables {
		Eventually(try).WithContext(ctx).WithArguments(admin, changed(table.valid, "null")).Should(MatchError(ContainSubstring("spec: Required value")))
	}
	Eventually(try).WithContext(ctx).WithArguments(admin, with("{schedule: {timezone: Invalid/Timezone}}")).Should(MatchError(ContainSubstring("unknown time zone")))
	Eventually(try).WithContext(ctx).WithArguments(admin, changed(validSharedSchedule, "{timezone: Invalid/Timezone}")).Should(MatchError(ContainSubstring("unknown time zone")))
	Eventually(try).WithContext(ctx).WithArguments(user(ctx, "early"), with("{}")).Should(refusedBecause("user early may not create"))
})
