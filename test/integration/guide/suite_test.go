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

// Package guide_test follows the guide from Git to production, the recipes for pools and the guide to lending hosts, in clusters like those of the demo.
package guide_test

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
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations/terminal"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var (
	ctx      context.Context
	env      *environment.Environment
	workload *environment.Workload
	// root is the repository, and directory stands for the reader's checkout of it.
	root, directory string
	admin           terminal.User
)

func TestGuide(t *testing.T) { expectations.Run(t, "Guide") }

var _ = BeforeSuite(func() {
	// The management cluster is not shared, because the step for alerts needs more CRDs.
	ctx, env = expectations.Start(environment.Options{ControllerManager: true})
	var err error
	workload, err = env.AddWorkload(ctx, "workload-1", controlplane.Options{
		Scheduler: true, ExtraArgs: []string{"--disable-admission-plugins=TaintNodesByCondition,ServiceAccount"},
	})
	Expect(err).NotTo(HaveOccurred())
	Expect(env.AddMachineTemplates(ctx, "demo", infrav1.HostMachineSpec{})).To(Succeed())

	root, err = binaries.Repository()
	Expect(err).NotTo(HaveOccurred())
	directory = terminal.NewDirectory(ctx)
	for _, name := range []string{"examples", "templates", "test/cmd/demo"} {
		Expect(os.CopyFS(filepath.Join(directory, name), os.DirFS(filepath.Join(root, name)))).To(Succeed())
	}
	admin = terminal.LogIn(ctx, env.Management, directory, "administrator", "system:masters")
})

func saveManifests(path string) {
	GinkgoHelper()
	page, err := doctest.Read(path)
	Expect(err).NotTo(HaveOccurred())
	Expect(page.Save(directory)).To(Succeed())
}
