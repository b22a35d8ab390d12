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

// Package gitops_test syncs ScheduledMachines and AetherAddons to a real management cluster with the libraries of
// Flux and Argo CD.
package gitops_test

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

const cluster = "gitops"

var (
	env        *environment.Environment
	ctx        context.Context
	kubeconfig string
)

func TestGitOps(t *testing.T) { expectations.Run(t, "GitOps") }

var _ = BeforeSuite(func() {
	// Argo CD relies on the garbage collector to delete an object's dependents.
	ctx, env = expectations.Start(environment.Options{Shared: true, ControllerManager: true})
	workload, err := env.AddWorkload(ctx, cluster, controlplane.Options{})
	Expect(err).NotTo(HaveOccurred())
	stop, err := environment.SimulateRollouts(ctx, workload.Client, 1)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(stop)
	Expect(env.AddMachineTemplates(ctx, cluster, infrav1.HostMachineSpec{})).To(Succeed())
	expectations.StartManager(env, environment.ManagerOptions{PoolSettlingTime: environment.ShortSettlingTime})
	kubeconfig, err = env.Management.WriteKubeconfig("gitops.kubeconfig", env.Management.Config())
	Expect(err).NotTo(HaveOccurred())
	// Until Cluster API has connected, an AetherAddon skips the Cluster and is Ready without an installation.
	Eventually(expectations.Condition(ctx, env.Client, workload.Cluster, clusterv1.ClusterRemoteConnectionProbeCondition)).Should(HavePrefix("True/"))
})

// commit is the content of the Git repository at one time.
type commit []client.Object

// file returns the path of a file with the commit's manifests.
func (c commit) file() string {
	GinkgoHelper()
	var manifests bytes.Buffer
	for _, o := range c {
		kind, err := env.Client.GroupVersionKindFor(o)
		Expect(err).NotTo(HaveOccurred())
		o = o.DeepCopyObject().(client.Object)
		o.GetObjectKind().SetGroupVersionKind(kind)
		data, err := yaml.Marshal(o)
		Expect(err).NotTo(HaveOccurred())
		manifests.WriteString("---\n" + string(data))
	}
	path := filepath.Join(GinkgoT().TempDir(), "manifests.yaml")
	Expect(os.WriteFile(path, manifests.Bytes(), 0o600)).To(Succeed())
	return path
}

// A tool syncs the cluster from one commit to the next, and returns its output.
type tool func(before, after commit) (string, error)

func flux(flags ...string) tool {
	return func(before, after commit) (string, error) {
		return run(binaries.Flux, append(flags, "-before", before.file(), after.file())...)
	}
}

// argoCD syncs with the health check of the example.
func argoCD(_, after commit) (string, error) {
	page, err := doctest.Read("examples/gitops/argocd-cm.yaml")
	Expect(err).NotTo(HaveOccurred())
	folder := GinkgoT().TempDir()
	Expect(page.Save(folder)).To(Succeed())
	return run(binaries.ArgoCD, "-settings", filepath.Join(folder, "argocd-cm.yaml"), after.file())
}

func run(name binaries.Name, args ...string) (string, error) {
	GinkgoHelper()
	program, err := binaries.EnsureGitOps(ctx, GinkgoWriter, name)
	Expect(err).NotTo(HaveOccurred())
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Env = append(os.Environ(), "KUBECONFIG="+kubeconfig)
	out, err := cmd.CombinedOutput()
	GinkgoWriter.Printf("%s %s\n%s", program, strings.Join(args, " "), out)
	return string(out), err
}

// machine returns the UID of a ScheduledMachine's Machine.
func machine(sm *v1alpha1.ScheduledMachine) types.UID {
	GinkgoHelper()
	m := &clusterv1.Machine{}
	Expect(env.Client.Get(ctx, client.ObjectKeyFromObject(sm), m)).To(Succeed())
	return m.UID
}

var _ = Describe("A ScheduledMachine in Git", func() {
	DescribeTable("keeps its Machine after an edit, and is deleted cleanly when it is removed or renamed", func(name string, sync tool) {
		declared := func(suffix string, changes ...func(*v1alpha1.ScheduledMachine)) *v1alpha1.ScheduledMachine {
			return environment.ScheduledMachine(cluster, name+"-"+suffix, changes...)
		}
		changed, renamed, removed := declared("changed"), declared("old-name"), declared("removed")
		first := commit{changed, renamed, removed}
		Expect(sync(nil, first)).Error().NotTo(HaveOccurred())
		for _, sm := range []*v1alpha1.ScheduledMachine{changed, renamed, removed} {
			Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		}
		uid := machine(changed)
		override := expectations.Create(ctx, env.Client, environment.Override(changed, v1alpha1.OverrideStarted, time.Now().Add(time.Hour)))
		Eventually(expectations.Condition(ctx, env.Client, changed, v1alpha1.ScheduleActiveCondition)).Should(Equal("True/OverriddenOn"))

		successor := declared("new-name")
		second := commit{declared("changed", environment.Taints("team=a:NoSchedule")), successor}
		Expect(sync(first, second)).Error().NotTo(HaveOccurred())
		for _, sm := range []*v1alpha1.ScheduledMachine{renamed, removed} {
			Eventually(expectations.Gone(ctx, env.Client, sm)).Should(BeTrue(), sm.Name)
			Expect(expectations.ChildKinds(ctx, env.Client, sm)(Default)).To(BeEmpty(), sm.Name)
			Expect(expectations.Writes(env.Management, collector, "hostmachines", client.ObjectKeyFromObject(sm))).NotTo(
				ContainElement(HaveField("Verb", "delete")), "the garbage collector must not delete the host before the drain")
		}
		Eventually(expectations.Condition(ctx, env.Client, successor, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Eventually(expectations.Get(ctx, env.Client, changed)).Should(HaveField("Status.AppliedNodeTaints", HaveLen(1)))
		Expect(machine(changed)).To(Equal(uid))
		Expect(expectations.Condition(ctx, env.Client, changed, v1alpha1.ScheduleActiveCondition)(Default)).To(Equal("True/OverriddenOn"), "the sync must not undo the override")
		Expect(expectations.Get(ctx, env.Client, override.DeepCopy())(Default)).To(HaveField("UID", override.UID))

		Expect(sync(second, nil)).Error().NotTo(HaveOccurred())
		for _, sm := range []*v1alpha1.ScheduledMachine{changed, successor} {
			Eventually(expectations.Gone(ctx, env.Client, sm)).Should(BeTrue(), sm.Name)
		}
	},
		Entry("with Flux", expectations.Periodic, "flux", flux()),
		Entry("with Argo CD", expectations.Periodic, "argo-cd", tool(argoCD)),
	)

	It("is not recreated by Flux with force if an admission policy rejects an edit", expectations.Periodic, func() {
		sm := environment.ScheduledMachine(cluster, "mistaken")
		right := commit{sm}
		Expect(flux("-force")(nil, right)).Error().NotTo(HaveOccurred())
		Expect(env.Client.Get(ctx, client.ObjectKeyFromObject(sm), sm)).To(Succeed())
		wrong := environment.ScheduledMachine(cluster, "mistaken", func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.MachineTemplate = &v1alpha1.MachineTemplate{Labels: map[string]string{"team name": "a"}}
		})
		out, err := flux("-force")(right, commit{wrong})
		Expect(err).To(HaveOccurred())
		Expect(out).To(ContainSubstring("'team name' is not a label key"))
		Expect(expectations.Get(ctx, env.Client, sm.DeepCopy())(Default)).To(And(HaveField("UID", sm.UID), HaveField("DeletionTimestamp", BeNil())))
		expectations.Delete(ctx, env.Client, sm)
	})
})

var _ = Describe("An AetherAddon in Git", func() {
	DescribeTable("keeps Aether installed when it is renamed, and is deleted when it is removed", func(sync tool, annotations map[string]string) {
		declared := func(name string, policy v1alpha1.DeletionPolicy) *v1alpha1.AetherAddon {
			return &v1alpha1.AetherAddon{
				ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: name, Annotations: annotations},
				Spec:       v1alpha1.AetherAddonSpec{AetherSpec: v1alpha1.AetherSpec{DeletionPolicy: policy}},
			}
		}
		// Argo CD prunes removed objects in the reverse order of their sync waves.
		earlier := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "earlier"}}
		renamed, successor := declared("old-name", v1alpha1.DeletionPolicyDelete), declared("new-name", v1alpha1.DeletionPolicyOrphan)
		first, second := commit{earlier, renamed}, commit{successor}
		Expect(sync(nil, first)).Error().NotTo(HaveOccurred())
		Expect(expectations.Condition(ctx, env.Client, renamed, v1alpha1.ReadyCondition)(Default)).To(Equal("True/RolledOut"))
		aether := &v1alpha1.AetherInstallation{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: cluster}}
		Expect(env.Client.Get(ctx, client.ObjectKeyFromObject(aether), aether)).To(Succeed())

		Expect(sync(first, second)).Error().NotTo(HaveOccurred())
		Eventually(expectations.Gone(ctx, env.Client, renamed)).Should(BeTrue())
		Expect(expectations.Get(ctx, env.Client, aether.DeepCopy())(Default)).To(And(
			HaveField("UID", aether.UID), HaveField("DeletionTimestamp", BeNil()), HaveField("Spec.AddonName", successor.Name)))

		Expect(sync(second, nil)).Error().NotTo(HaveOccurred())
		Eventually(expectations.Gone(ctx, env.Client, successor)).Should(BeTrue())
		Expect(expectations.Gone(ctx, env.Client, aether)(Default)).To(BeTrue())
	},
		Entry("with Flux", expectations.Periodic, flux(), nil),
		Entry("with Argo CD", expectations.Periodic, tool(argoCD), nil),
		// Without PruneLast, the old AetherAddon would uninstall Aether before the wave that creates the new one.
		Entry("with Argo CD in a later sync wave, which prunes last", expectations.Periodic, tool(argoCD), map[string]string{
			"argocd.argoproj.io/sync-wave": "1", "argocd.argoproj.io/sync-options": "PruneLast=true",
		}),
	)
})

// collector selects the requests of the garbage collector.
func collector(e controlplane.AuditEvent) bool {
	return strings.Contains(e.User, "garbage-collector") || strings.Contains(e.User, "kube-controller-manager")
}
