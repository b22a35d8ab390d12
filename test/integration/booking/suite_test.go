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

// Package booking_test follows the documentation for development clusters and Bookings on real servers, as an
// administrator and as users who have only the documented Role.
package booking_test

import (
	"context"
	"maps"
	"os"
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
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations/terminal"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var (
	ctx context.Context
	env *environment.Environment
	// now is the manager's clock. The plugin uses the real one.
	now = &environment.Clock{}
	// directory holds kubectl, the plugin and the documented manifests.
	directory string

	admin, anna, ben terminal.User
	clusters         = map[string]*clusterv1.Cluster{}
	workers          = map[string]*clusterv1.MachineDeployment{}
	nightly          = &v1alpha1.ScheduledPool{}
)

func TestBookings(t *testing.T) { expectations.Run(t, "Bookings") }

var _ = BeforeSuite(func() {
	ctx, env = expectations.Start(environment.Options{Shared: true, ControllerManager: true})
	directory = terminal.NewDirectory(ctx)
	addClusters()
	expectations.StartManager(env, environment.ManagerOptions{Clock: now})

	admin = terminal.LogIn(ctx, env.Management, directory, "administrator", "system:masters")
	anna = terminal.LogIn(ctx, env.Management, directory, "anna", "team-1")
	ben = terminal.LogIn(ctx, env.Management, directory, "ben", "team-1")
	role := documentedManifest("examples/roles/booking.yaml", "booking.yaml")
	Expect(os.WriteFile(filepath.Join(directory, "role.yaml"), role, 0o600)).To(Succeed())
	admin.Runs("kubectl apply -f role.yaml")
	Eventually(anna.Tries).WithArguments("kubectl auth can-i create bookings").Should(Equal("yes\n"))

	const fleetGuide = "docs/how-to/fleet.md"
	hours := &v1alpha1.SharedSchedule{}
	Expect(yaml.UnmarshalStrict(documentedManifest(fleetGuide, "office-hours.yaml"), hours)).To(Succeed())
	Expect(yaml.UnmarshalStrict(documentedManifest(fleetGuide, "nightly.yaml"), nightly)).To(Succeed())
	nightly.Namespace = environment.Namespace
	nightly.Spec.Schedule = hours.Spec // The manager watches only this suite's namespace.
	nightly.Spec.StartEarly = "10m"    // With startEarly: auto, the first Booking would shorten the lead time of later ones.
	// Holidays keep the pools off, at whatever time the suite runs.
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

// documentedManifest returns a manifest of a page, with dev-1 in place of the demo's Cluster.
func documentedManifest(path, name string) []byte {
	GinkgoHelper()
	page, err := doctest.Read(path)
	Expect(err).NotTo(HaveOccurred())
	Expect(page.Manifests).To(HaveKey(name))
	return []byte(strings.ReplaceAll(page.Manifests[name], "workload-1", "dev-1"))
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
