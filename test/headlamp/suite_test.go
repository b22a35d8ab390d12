//go:build headlamp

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

// Package headlamp_test uses the plugin's archive in a real Headlamp and Chromium, as a user who has only the
// documented Role. Run it with `make test-headlamp`.
package headlamp_test

import (
	"cmp"
	"context"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/kubeconfig"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
)

const userName = "developer"

var (
	ctx context.Context
	env *environment.Environment
	// artifacts is the directory for screenshots and Headlamp's log.
	artifacts string
	// pageURL is the address of the plugin's page.
	pageURL string
)

func TestHeadlamp(t *testing.T) { expectations.Run(t, "Headlamp") }

var _ = BeforeSuite(func() {
	Expect(os.Getenv("HEADLAMP_SERVER")).To(BeARegularFile(), "Set HEADLAMP_SERVER to the headlamp-server binary")
	Expect(filepath.Join(os.Getenv("HEADLAMP_FRONTEND"), "index.html")).To(BeARegularFile(), "Set HEADLAMP_FRONTEND to the directory with Headlamp's index.html")
	artifacts = cmp.Or(os.Getenv("ARTIFACTS"), GinkgoT().TempDir())
	Expect(os.MkdirAll(artifacts, 0o755)).To(Succeed())

	ctx, env = expectations.Start(environment.Options{ControllerManager: true})
	addSleepingClusters()
	addFailingCluster()
	expectations.StartManager(env, environment.ManagerOptions{})
	grantDocumentedRole()
	startHeadlamp(logIn())
	startBrowser()
})

func grantDocumentedRole() {
	role := documented(&rbacv1.Role{}, "examples/roles/booking.yaml", "booking.yaml")
	create(role, &rbacv1.RoleBinding{
		ObjectMeta: role.ObjectMeta,
		RoleRef:    rbacv1.RoleRef{Kind: "Role", Name: role.Name},
		Subjects:   []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: userName}},
	})
}

// grantDefinitions lets the user read CRDs, which Headlamp needs to show a custom resource.
func grantDefinitions() {
	role := &rbacv1.ClusterRole{
		ObjectMeta: metav1.ObjectMeta{Name: "read-definitions"},
		Rules: []rbacv1.PolicyRule{{
			APIGroups: []string{"apiextensions.k8s.io"},
			Resources: []string{"customresourcedefinitions"},
			Verbs:     []string{"get"},
		}},
	}
	create(role, &rbacv1.ClusterRoleBinding{
		ObjectMeta: role.ObjectMeta,
		RoleRef:    rbacv1.RoleRef{Kind: "ClusterRole", Name: role.Name},
		Subjects:   []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: userName}},
	})
}

// logIn returns the user's kubeconfig.
func logIn() []byte {
	cfg, err := env.Management.ConfigFor(userName)
	Expect(err).NotTo(HaveOccurred())
	data, err := kubeconfig.FromConfig("management", cfg)
	Expect(err).NotTo(HaveOccurred())
	return data
}

// startHeadlamp runs Headlamp on loopback. Its empty home directory hides the caller's clusters and plugins.
func startHeadlamp(credentials []byte) {
	home := GinkgoT().TempDir()
	plugins := GinkgoT().TempDir()
	kubeconfigPath := filepath.Join(home, "kubeconfig")
	Expect(os.WriteFile(kubeconfigPath, credentials, 0o600)).To(Succeed())
	out, err := exec.CommandContext(ctx, "tar", "-xzf", "../../bin/headlamp-5spot.tar.gz", "-C", plugins).CombinedOutput()
	Expect(err).NotTo(HaveOccurred(), string(out))

	port, err := ports.Reserve()
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() error { return ports.Release(port) })
	server, err := process.Start(ctx, process.Spec{
		Name: "headlamp", Path: os.Getenv("HEADLAMP_SERVER"), Dir: home, LogDir: artifacts,
		Env: []string{"HOME=" + home, "XDG_CONFIG_HOME=" + home},
		Args: []string{
			"-listen-addr=127.0.0.1", "-port=" + strconv.Itoa(port.Number()), "-kubeconfig=" + kubeconfigPath,
			"-html-static-dir=" + os.Getenv("HEADLAMP_FRONTEND"), "-plugins-dir=" + plugins, "-watch-plugins-changes=false",
		},
	})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(server.Stop)
	pageURL = "http://" + port.Address() + "/c/management/5spot"
	Eventually(http.Head).WithArguments(pageURL).Should(HaveHTTPStatus(http.StatusOK), server.LogTail)
}
