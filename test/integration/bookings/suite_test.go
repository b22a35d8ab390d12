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

// Package bookings_test follows the documentation for development clusters and Bookings on real servers, as an
// administrator and as users who have only the documented Role.
package bookings_test

import (
	"context"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/controlplane"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/infrastructure/api/infrastructure/v1beta2"
)

var (
	ctx context.Context
	env *environment.Environment
	// now is the manager's clock. The plugin uses the real one.
	now = &environment.Clock{}
	// directory holds kubectl, the plugin and the documented manifests.
	directory string

	admin, anna, ben user
	clusters         = map[string]*clusterv1.Cluster{}
	workers          = map[string]*clusterv1.MachineDeployment{}
	nightly          = &v1alpha1.ScheduledPool{}
)

func TestBookings(t *testing.T) { expectations.Run(t, "Bookings") }

var _ = BeforeSuite(func() {
	ctx, env = expectations.Start(environment.Options{Shared: true, ControllerManager: true})
	directory = GinkgoT().TempDir()
	bin, err := binaries.Ensure(ctx, GinkgoWriter, binaries.Kubectl, binaries.Plugin)
	Expect(err).NotTo(HaveOccurred())
	for _, program := range []binaries.Name{binaries.Kubectl, binaries.Plugin} {
		Expect(os.Symlink(bin.Path(program), filepath.Join(directory, string(program)))).To(Succeed())
	}
	addClusters()
	expectations.StartManager(env, environment.ManagerOptions{Clock: now})

	page, err := doctest.Read("docs/how-to/development-clusters.md")
	Expect(err).NotTo(HaveOccurred())
	Expect(page.Save(directory)).To(Succeed())
	admin = logIn("administrator", "system:masters")
	anna = logIn("anna", "team-1")
	ben = logIn("ben", "team-1")
	admin.follows("docs/how-to/development-clusters.md", "Let teams wake their own cluster")
	Eventually(anna.tries).WithArguments("kubectl auth can-i create bookings").Should(Equal("yes\n"))

	// Holidays keep the pools off, at whatever time the suite runs.
	Expect(yaml.UnmarshalStrict([]byte(page.Manifests["nightly.yaml"]), nightly)).To(Succeed())
	nightly.Namespace = environment.Namespace
	nightly.Spec.Schedule.Exceptions = []v1alpha1.Exception{{
		From:   time.Now().AddDate(0, 0, -2).Format(time.DateOnly),
		To:     time.Now().AddDate(0, 0, 20).Format(time.DateOnly),
		Active: new(false),
	}}
	Expect(env.Client.Create(ctx, nightly)).To(Succeed())
})

// addClusters creates four Clusters with a pool each. They share one API server.
func addClusters() {
	GinkgoHelper()
	server, err := env.AddWorkload(ctx, "production", controlplane.Options{ExtraArgs: []string{"--disable-admission-plugins=TaintNodesByCondition"}})
	Expect(err).NotTo(HaveOccurred())
	for _, name := range []string{"dev-1", "dev-2", "dev-3"} {
		clusters[name], err = env.Register(ctx, name, server.Config())
		Expect(err).NotTo(HaveOccurred())
	}
	for name, replicas := range map[string]int32{"dev-1": 2, "dev-2": 1, "dev-3": 1, "production": 1} {
		Expect(env.AddMachineTemplates(ctx, name, infrav1.HostMachineSpec{})).To(Succeed())
		workers[name] = environment.MachineDeployment(name, name+"-workers", name, replicas)
		Expect(env.Client.Create(ctx, workers[name])).To(Succeed())
	}
}

// user is the path of a kubeconfig.
type user string

func logIn(name, group string) user {
	GinkgoHelper()
	cfg, err := env.Management.ConfigFor(name, group)
	Expect(err).NotTo(HaveOccurred())
	kubeconfig, err := env.Management.WriteKubeconfig("bookings-"+name, cfg)
	Expect(err).NotTo(HaveOccurred())
	user(kubeconfig).runs("kubectl config set-context --current --namespace=" + environment.Namespace)
	return user(kubeconfig)
}

// tries runs a shell script, and returns all its output.
func (u user) tries(script string) (string, error) {
	cmd := exec.CommandContext(ctx, "timeout", "3m", "bash", "-euo", "pipefail", "-c", script)
	cmd.Dir = directory
	cmd.Env = append(os.Environ(), "PATH="+directory+":"+os.Getenv("PATH"), "KUBECONFIG="+string(u), "KUBECACHEDIR="+directory)
	out, err := cmd.CombinedOutput()
	GinkgoWriter.Printf("$ %s\n%s\n", script, out)
	return string(out), err
}

func (u user) runs(script string) string {
	GinkgoHelper()
	out, err := u.tries(script)
	Expect(err).NotTo(HaveOccurred(), out)
	return out
}

func (u user) failsToRun(script string) string {
	GinkgoHelper()
	out, err := u.tries(script)
	Expect(err).To(HaveOccurred(), out)
	return out
}

// follows runs the commands under a heading, and expects their documented output.
func (u user) follows(page, heading string) {
	GinkgoHelper()
	section, err := doctest.ReadSection(page, heading)
	Expect(err).NotTo(HaveOccurred())
	Expect(section.Commands).NotTo(BeEmpty())
	for _, command := range section.Commands {
		Expect(u.runs(command.Line)).To(MatchRegexp(command.Pattern()))
	}
}

func booking(name string) *v1alpha1.Booking {
	GinkgoHelper()
	return expectations.Get(ctx, env.Client, &v1alpha1.Booking{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: name}})(Default)
}

// readiness returns a function that reads the Ready condition of a Booking as Status/Reason.
func readiness(name string) func(Gomega) string {
	return expectations.Condition(ctx, env.Client, booking(name), v1alpha1.ReadyCondition)
}

// sizes returns the replicas of dev-1, dev-2, dev-3 and production.
func sizes(g Gomega) string {
	var all []string
	for _, cluster := range slices.Sorted(maps.Keys(workers)) {
		all = append(all, expectations.PoolSize(ctx, env.Client, workers[cluster])(g))
	}
	return strings.Join(all, " ")
}
