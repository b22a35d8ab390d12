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

// Package goinstall_test checks that `go install` works for a tagged release. It uses a local Git repository and no
// network access.
package goinstall_test

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/compiler"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
)

const (
	module  = "github.com/5spot/cluster-api-addon-provider-5spot"
	release = "v0.1.7"
)

func TestInstall(t *testing.T) { expectations.Run(t, "go install") }

var _ = Describe("go install", func() {
	It("builds binaries that report their version and install the same version of Aether", func(ctx context.Context) {
		folder := installed(ctx, module, module+"/cmd/kubectl-5spot")
		manager := filepath.Join(folder, "cluster-api-addon-provider-5spot")
		Expect(run(ctx, nil, manager, "--version")).To(Equal("cluster-api-addon-provider-5spot version " + release + "\n"))
		Expect(run(ctx, nil, filepath.Join(folder, "kubectl-5spot"), "--version")).To(Equal("kubectl 5spot version " + release + "\n"))

		ctx, env := expectations.Start(environment.Options{CoreUnlimited: true})
		workload, err := env.AddWorkload(ctx, "one", controlplane.Options{})
		Expect(err).NotTo(HaveOccurred())
		_, err = env.StartManagerBinary(ctx, manager, nil)
		Expect(err).NotTo(HaveOccurred())
		expectations.Create(ctx, env.Client, &v1alpha1.AetherAddon{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "aether"}})
		agents, guard := &appsv1.DaemonSet{}, &appsv1.Deployment{}
		Eventually(func(g Gomega) {
			g.Expect(workload.Client.Get(ctx, client.ObjectKey{Namespace: agent.Namespace, Name: agent.Name}, agents)).To(Succeed())
			g.Expect(workload.Client.Get(ctx, client.ObjectKey{Namespace: agent.Namespace, Name: agent.GuardName}, guard)).To(Succeed())
		}).Should(Succeed())
		Expect(agents.Spec.Template.Spec.Containers[0].Image).To(Equal(manifests.Registry + "/aether-agent:" + release))
		Expect(guard.Spec.Template.Spec.Containers[0].Image).To(Equal(manifests.Registry + "/aether-guard:" + release))
		Expect(expectations.Writes(env.Management, func(e controlplane.AuditEvent) bool {
			return strings.HasPrefix(e.UserAgent, "cluster-api-addon-provider-5spot/"+release+" ")
		}, "aetherinstallations", client.ObjectKey{Namespace: environment.Namespace})).NotTo(BeEmpty())
	})
})

// installed runs go install on a tagged copy of the working tree, and returns the directory of the binaries.
func installed(ctx context.Context, programs ...string) string {
	GinkgoHelper()
	root, err := binaries.Repository()
	Expect(err).NotTo(HaveOccurred())
	work, err := workdir.New("install")
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(work.Close)

	repository := work.Path("repository")
	git := []string{"GIT_CONFIG_GLOBAL=" + os.DevNull, "GIT_DIR=" + repository, "GIT_WORK_TREE=" + root}
	run(ctx, nil, "git", "init", "--quiet", "--bare", repository)
	run(ctx, git, "git", "add", "--all")
	run(ctx, git, "git", "-c", "user.name=a", "-c", "user.email=a@example.com", "commit", "--quiet", "--message=Release")
	run(ctx, git, "git", "tag", release)

	args := []string{"install", "-ldflags=-s -w"}
	for _, program := range programs {
		args = append(args, program+"@"+release)
	}
	run(ctx, []string{
		// Fetch this module from the local repository, and allow Git no other protocol.
		"GIT_CONFIG_COUNT=1", "GIT_CONFIG_KEY_0=url.file://" + repository + ".insteadOf", "GIT_CONFIG_VALUE_0=https://" + module,
		"GIT_ALLOW_PROTOCOL=file", "GONOPROXY=" + module,
		// Fetch all other modules from the local module cache. The same compiler flags reuse the build cache.
		"GOPROXY=file://" + modules(ctx) + "/cache/download", "GOSUMDB=off", "GOTOOLCHAIN=local", "GOWORK=off",
		"GOMODCACHE=" + work.Path("modules"), "GOFLAGS=-modcacherw " + strings.Join(compiler.Flags(), " "), "GOBIN=" + work.Path("bin"), "CGO_ENABLED=0",
	}, "go", args...)
	return work.Path("bin")
}

// modules returns the directory of Go's module cache.
func modules(ctx context.Context) string {
	GinkgoHelper()
	return strings.TrimSpace(run(ctx, nil, "go", "env", "GOMODCACHE"))
}

// run runs a program outside of any checkout, and returns its output.
func run(ctx context.Context, env []string, program string, args ...string) string {
	GinkgoHelper()
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Dir, cmd.Env = os.TempDir(), append(os.Environ(), env...)
	var problems bytes.Buffer
	cmd.Stderr = &problems
	out, err := cmd.Output()
	Expect(err).NotTo(HaveOccurred(), "%s %s\n%s", program, args, &problems)
	return string(out)
}
