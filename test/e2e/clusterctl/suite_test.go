//go:build e2e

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

// Package clusterctl_test uses clusterctl to install, upgrade, move and delete this provider, with its real
// images, in management clusters with real nodes.
package clusterctl_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"golang.org/x/sync/errgroup"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/stops"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/backend/kubelet"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/management"
)

// The suite installs releasedVersion, and upgrades it to nextVersion, which it builds from this tree.
const (
	releasedVersion = released.Latest
	nextVersion     = "v0.2.0"
)

var (
	ctx  context.Context
	work *workdir.Dir
	// source is the management cluster that the specs start in. They later move the objects to target.
	source, target *management.Cluster
	// workload is the API server of the workload cluster.
	workload       *controlplane.ControlPlane
	workloadClient client.WithWatch
	// machines runs the nodes of the workload cluster.
	machines *kubelet.Backend
	// untilSuiteEnds stops the components that outlive the spec that starts them.
	untilSuiteEnds stops.Stack
	// configuration is the path of clusterctl's configuration file, which names the local repository.
	configuration string
)

func TestClusterctl(t *testing.T) { expectations.Run(t, "clusterctl with real nodes") }

var _ = BeforeSuite(func(setup SpecContext) {
	var begun func() bool
	ctx, begun = expectations.SuiteContext(setup)
	defer begun()
	SetDefaultConsistentlyDuration(2 * time.Second)

	var err error
	work, err = workdir.New("clusterctl")
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(work.Close()).To(Succeed()) })
	sources := work.Path("released")
	Expect(released.Unpack(ctx, released.Latest, sources)).To(Succeed())
	network, err := nodes.NewNetwork(ctx, GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(network.Close()).To(Succeed()) })
	earlier, err := released.Images(ctx, GinkgoWriter, sources)
	Expect(err).NotTo(HaveOccurred())
	registry, err := management.ServeImages(ctx, network.Address(), GinkgoWriter, nextVersion, earlier[release.ImageName].Built)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(registry.Close()).To(Succeed()) })
	configuration = publish(sources, releasedVersion)
	addObsoletePolicy()

	var starting errgroup.Group
	start := func(name string, cluster **management.Cluster) {
		starting.Go(func() (err error) {
			*cluster, err = management.Start(ctx, management.Options{
				Name: name, Network: network, Registry: registry, Out: GinkgoWriter,
				OnUnexpectedExit: func(err error) { GinkgoWriter.Printf("node %s exited unexpectedly: %v\n", name, err) },
			})
			return err
		})
	}
	start("source", &source)
	start("target", &target)
	starting.Go(func() (err error) {
		workload, err = controlplane.Start(ctx, controlplane.Options{
			Name: "workload", Address: network.Address(), ControllerManager: true, Scheduler: true, Audit: true, Out: GinkgoWriter,
		})
		return err
	})
	starting.Go(func() error { return prepareMachines(network, earlier[agent.Name], earlier[agent.GuardName]) })
	err = starting.Wait()
	DeferCleanup(func() {
		if workload != nil {
			Expect(workload.Stop()).To(Succeed())
		}
		for _, cluster := range []*management.Cluster{source, target} {
			if cluster != nil {
				Expect(cluster.Stop()).To(Succeed())
			}
		}
	})
	Expect(err).NotTo(HaveOccurred())
	workloadClient, err = client.NewWithWatch(workload.Config(), client.Options{Scheme: environment.NewScheme()})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(untilSuiteEnds.Stop()).To(Succeed()) })
	machines.AddCluster(client.ObjectKey{Namespace: environment.Namespace, Name: cluster}, workload.NodeCredentials)
})

// prepareMachines sets up the nodes of the workload cluster, with the Aether images of this tree and of the latest release.
func prepareMachines(network *nodes.Network, earlier ...released.Image) error {
	built, err := images.Build(ctx, agent.Name, agent.GuardName)
	if err != nil {
		return err
	}
	machines = &kubelet.Backend{Network: network, SandboxImage: images.Pause}
	machines.Images, err = images.Write(work.Path("images"), built)
	for _, image := range earlier {
		machines.Images = append(machines.Images, image.File)
	}
	return err
}

// After a failed spec, print the objects and logs of both management clusters.
var _ = ReportAfterEach(func(report SpecReport) {
	for _, on := range []*management.Cluster{source, target} {
		if !report.Failed() || on == nil {
			continue
		}
		for _, query := range []string{
			"get clusters,machinedeployments,machines,hostmachines,scheduledmachines,aetherinstallations --all-namespaces --output=wide",
			"get deployments,pods,events --all-namespaces --output=wide", // This is a separate query, because kubectl prints nothing if one kind is unknown.
			"logs --all-containers --tail=40 --prefix --namespace=" + config.Namespace + " --selector=" + clusterv1.ProviderNameLabel + "=" + config.ProviderName,
			"logs --tail=40 --namespace=capi-system --selector=" + clusterv1.ProviderNameLabel + "=cluster-api",
		} {
			_, _ = try(on, "kubectl", strings.Fields(query)...)
		}
	}
})

// publish builds a version from the sources in root, and adds it to the local repository. It returns the path of
// clusterctl's configuration file.
func publish(root, version string) string {
	GinkgoHelper()
	config, err := release.WriteRepository(ctx, work.Path("repository"), release.Options{
		Root: root, Version: version, Registry: manifests.Registry, Tag: version,
	})
	Expect(err).NotTo(HaveOccurred())
	return config
}

// obsoletePolicy returns an object that only the released version has. It is an admission policy, because clusterctl
// does not know that this kind is cluster-scoped.
func obsoletePolicy() *admissionregistrationv1.ValidatingAdmissionPolicy {
	return &admissionregistrationv1.ValidatingAdmissionPolicy{
		TypeMeta:   metav1.TypeMeta{APIVersion: admissionregistrationv1.SchemeGroupVersion.String(), Kind: "ValidatingAdmissionPolicy"},
		ObjectMeta: metav1.ObjectMeta{Name: "caap5spot-system-obsolete"},
		Spec: admissionregistrationv1.ValidatingAdmissionPolicySpec{
			MatchConstraints: &admissionregistrationv1.MatchResources{ResourceRules: []admissionregistrationv1.NamedRuleWithOperations{{
				RuleWithOperations: admissionregistrationv1.RuleWithOperations{
					Operations: []admissionregistrationv1.OperationType{admissionregistrationv1.Create},
					Rule:       admissionregistrationv1.Rule{APIGroups: []string{"5spot.finos.org"}, APIVersions: []string{"*"}, Resources: []string{"*"}},
				},
			}}},
			Validations: []admissionregistrationv1.Validation{{Expression: "true"}},
		},
	}
}

// addObsoletePolicy appends obsoletePolicy to the components manifest of the released version.
func addObsoletePolicy() {
	GinkgoHelper()
	data, err := yaml.Marshal(obsoletePolicy())
	Expect(err).NotTo(HaveOccurred())
	file, err := os.OpenFile(work.Path("repository", "addon-5spot", releasedVersion, release.ComponentsFile), os.O_APPEND|os.O_WRONLY, 0)
	Expect(err).NotTo(HaveOccurred())
	_, err = file.WriteString("---\n" + string(data))
	Expect(errors.Join(err, file.Close())).To(Succeed())
}

// clusterctl runs clusterctl against a management cluster, and returns its standard output.
func clusterctl(on *management.Cluster, args ...string) string {
	GinkgoHelper()
	return run(on, "clusterctl", append(args, "--config", configuration)...)
}

// run is like try, but fails the spec if the program fails.
func run(on *management.Cluster, program string, args ...string) string {
	GinkgoHelper()
	out, err := try(on, program, args...)
	Expect(err).NotTo(HaveOccurred())
	return out
}

// try runs a program with the kubeconfig of a management cluster, and returns its standard output.
func try(on *management.Cluster, program string, args ...string) (string, error) {
	GinkgoHelper()
	began := time.Now()
	bin, err := binaries.Ensure(ctx, GinkgoWriter, binaries.Clusterctl, binaries.Kubectl)
	Expect(err).NotTo(HaveOccurred())
	path := filepath.Dir(bin.Path(binaries.Clusterctl)) + string(os.PathListSeparator) + os.Getenv("PATH")
	cmd := exec.CommandContext(ctx, "env", append([]string{"PATH=" + path, program}, args...)...)
	cmd.Env = append(os.Environ(), "KUBECONFIG="+kubeconfig(on), "XDG_CONFIG_HOME="+work.Path("config"), "CLUSTER_TOPOLOGY=true")
	if on == source { // The other management cluster runs with the default feature gates.
		cmd.Env = append(cmd.Env, "CAAP5SPOT_FEATURE_GATES=ScheduledPools=true")
	}
	var stdout, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	err = cmd.Run()
	line := fmt.Sprintf("%s %s", program, strings.Join(args, " "))
	GinkgoWriter.Printf("$ %s\n%s%s(%s)\n", line, &stderr, &stdout, time.Since(began).Round(100*time.Millisecond))
	if err != nil {
		err = fmt.Errorf("%s: %w: %s", line, err, &stderr)
	}
	return stdout.String(), err
}

func kubeconfig(of *management.Cluster) string {
	GinkgoHelper()
	path, err := of.WriteKubeconfig("admin.kubeconfig", of.Config())
	Expect(err).NotTo(HaveOccurred())
	return path
}
