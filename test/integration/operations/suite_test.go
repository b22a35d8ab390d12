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

// Package operations_test runs the commands of the documented procedures against running Machines.
package operations_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

const clusterName, templates = "shop", "workers"

var (
	ctx      context.Context
	env      *environment.Environment
	workload *environment.Workload
	// run runs a shell script in dir.
	run func(script string)
	dir string
	// managerBinaries holds the path of the manager of each version.
	managerBinaries = map[string]string{}
)

func TestOperations(t *testing.T) { expectations.Run(t, "Documented procedures") }

var _ = BeforeSuite(func(ctx SpecContext) {
	bin := must(binaries.Ensure(ctx, GinkgoWriter, binaries.Manager, binaries.Kubectl, binaries.Clusterctl, binaries.Plugin))
	GinkgoT().Setenv("PATH", filepath.Dir(bin.Path(binaries.Plugin))+":"+os.Getenv("PATH"))
	managerBinaries[later] = bin.Path(binaries.Manager)
	managerBinaries[earlier] = must(released.Manager(ctx, GinkgoWriter, released.Latest))
})

// start gives a spec its own management cluster, because the commands act on all namespaces.
func start(options environment.Options) {
	GinkgoHelper()
	ctx, env = expectations.Start(options)
	var err error
	workload, err = env.AddWorkload(ctx, clusterName, controlplane.Options{ExtraArgs: []string{"--disable-admission-plugins=PodSecurity,ServiceAccount"}})
	Expect(err).NotTo(HaveOccurred())
	Expect(env.AddMachineTemplates(ctx, templates, infrav1.HostMachineSpec{})).To(Succeed())
	DeferCleanup(stopManager)
	dir = GinkgoT().TempDir()
	run = expectations.Shell(ctx, env.Management, dir)
}

// scripts returns the console blocks of a section of the documentation.
func scripts(page, heading string) []string {
	GinkgoHelper()
	found, err := doctest.Scripts("docs/"+page, heading)
	Expect(err).NotTo(HaveOccurred())
	return found
}

func condition[T expectations.Conditioned](o T, conditionType string) func(Gomega) string {
	return expectations.Condition(ctx, env.Client, o, conditionType)
}
