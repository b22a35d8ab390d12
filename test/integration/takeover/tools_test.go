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

package takeover_test

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

const (
	// Each pool has labels with its name, the name of its ScheduledPool, and the revision of its source.
	nameLabel, scheduleLabel, revisionLabel = "name", "schedule", "revision"

	day = 24 * time.Hour
)

// source is what a user has declared about a pool.
type source struct {
	name, schedule string
	apply          func(*source)
	// A pool with bounds declares the bounds from size to maxSize instead of its replicas. maxSize defaults to size+1.
	size, maxSize       int
	bounds, machinePool bool
	revision            int
}

func (s *source) labels() map[string]string {
	return map[string]string{nameLabel: s.name, scheduleLabel: s.schedule, revisionLabel: fmt.Sprint(s.revision)}
}

func (s *source) upperBound() int { return cmp.Or(s.maxSize, s.size+1) }

func (s *source) replicasAndAnnotations() (*int32, map[string]string) {
	if s.bounds {
		return nil, expectations.AutoscalerBounds(s.size, s.upperBound())
	}
	return new(int32(s.size)), nil
}

// withoutDrain returns Machine annotations that skip the drain, which would take 20 seconds.
func withoutDrain() map[string]string {
	return map[string]string{clusterv1.ExcludeNodeDrainingAnnotation: ""}
}

func (s *source) manifest() *unstructured.Unstructured {
	GinkgoHelper()
	md := environment.MachineDeployment(cluster, s.name, cluster, 0)
	md.Labels = s.labels()
	md.Spec.Replicas, md.Annotations = s.replicasAndAnnotations()
	md.Spec.Selector.MatchLabels = map[string]string{clusterv1.ClusterNameLabel: cluster, clusterv1.MachineDeploymentNameLabel: s.name}
	md.Spec.Template.ObjectMeta = clusterv1.ObjectMeta{Labels: md.Spec.Selector.MatchLabels, Annotations: withoutDrain()}
	var typed client.Object = md
	if s.machinePool { // The MachinePool has no provider, so specs check only its size.
		md.Spec.Template.Spec.Bootstrap = clusterv1.Bootstrap{DataSecretName: &s.name}
		md.Spec.Template.Spec.InfrastructureRef.Kind = "HostMachinePool"
		typed = &clusterv1.MachinePool{ObjectMeta: md.ObjectMeta, Spec: clusterv1.MachinePoolSpec{
			ClusterName: cluster, Replicas: md.Spec.Replicas, Template: clusterv1.MachineTemplateSpec{Spec: md.Spec.Template.Spec},
		}}
	}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(typed)
	Expect(err).NotTo(HaveOccurred())
	manifest := &unstructured.Unstructured{Object: content}
	manifest.SetGroupVersionKind(clusterv1.GroupVersion.WithKind(pool.Of(typed).Kind()))
	return manifest
}

func (s *source) file() string { return writeManifest(s.manifest()) }

// writeManifest writes an object into a new directory, and returns the path of the file.
func writeManifest(o client.Object) string {
	GinkgoHelper()
	data, err := yaml.Marshal(o)
	Expect(err).NotTo(HaveOccurred())
	path := filepath.Join(GinkgoT().TempDir(), "pool.yaml")
	Expect(os.WriteFile(path, data, 0o600)).To(Succeed())
	return path
}

func inTopology(s *source) {
	GinkgoHelper()
	entry := clusterv1.MachineDeploymentTopology{Class: environment.WorkerClass, Name: s.name}
	entry.Metadata.Labels = s.labels()
	entry.Replicas, entry.Metadata.Annotations = s.replicasAndAnnotations()
	entry.Metadata.Annotations = labels.Merge(entry.Metadata.Annotations, withoutDrain())
	expectations.EditTopology(ctx, env.Client, workload.Cluster, func(t *clusterv1.Topology) {
		t.Workers.MachineDeployments = append(withoutEntry(t, s.name), entry)
	})
}

func withoutEntry(t *clusterv1.Topology, name string) []clusterv1.MachineDeploymentTopology {
	return slices.DeleteFunc(t.Workers.MachineDeployments, func(md clusterv1.MachineDeploymentTopology) bool { return md.Name == name })
}

// gitOpsTools caches the path of each built program, because even a build without changes takes seconds.
var gitOpsTools = map[binaries.Name]string{}

func gitOpsTool(name binaries.Name) string {
	GinkgoHelper()
	if gitOpsTools[name] == "" {
		program, err := binaries.EnsureGitOps(ctx, GinkgoWriter, name)
		Expect(err).NotTo(HaveOccurred())
		gitOpsTools[name] = program
	}
	return gitOpsTools[name]
}

func withFlux(s *source) { run(gitOpsTool(binaries.Flux), s.file()) }

func kubectl(args ...string) string {
	GinkgoHelper()
	bin, err := binaries.Ensure(ctx, GinkgoWriter, binaries.Kubectl)
	Expect(err).NotTo(HaveOccurred())
	return run(bin.Path(binaries.Kubectl), args...)
}

func onClientSide(s *source) { kubectl("apply", "-f", s.file()) }

// withoutForce applies the pool server-side without force, as Helm 4 does. The apply fails if it changes a field that
// another field manager owns.
func withoutForce(s *source) {
	GinkgoHelper()
	Expect(env.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(s.manifest()), client.FieldOwner("helm"))).To(Succeed())
}

// live reads the pool. It fails until the pool has the latest revision.
func (s *source) live(g Gomega) pool.Pool {
	if s.machinePool {
		list := &clusterv1.MachinePoolList{}
		g.Expect(env.Client.List(ctx, list, client.MatchingLabels(s.labels()))).To(Succeed())
		g.Expect(list.Items).To(HaveLen(1), s.name)
		return pool.Of(&list.Items[0])
	}
	list := &clusterv1.MachineDeploymentList{}
	g.Expect(env.Client.List(ctx, list, client.MatchingLabels(s.labels()))).To(Succeed())
	g.Expect(list.Items).To(HaveLen(1), s.name)
	return pool.Of(&list.Items[0])
}

func (s *source) expectSize(g Gomega, replicas int, bounds string) {
	p := s.live(g)
	want := fmt.Sprint(replicas)
	if s.bounds {
		want += " in " + bounds
	}
	g.Expect(expectations.PoolSize(ctx, env.Client, client.Object(p.Object))(g)).To(Equal(want), s.name)
	if !s.machinePool {
		g.Expect(p.Machines(ctx, env.Client)).To(HaveLen(replicas), s.name)
	}
}

// fleet is a ScheduledPool with takeOver, and the pools that it hibernates.
type fleet struct {
	*v1alpha1.ScheduledPool
	pools            []*source
	morning, evening time.Time
}

// startFleet advances the clock to the morning, creates the pools with one Machine each, and then schedules them.
func startFleet(name string, pools ...*source) *fleet {
	GinkgoHelper()
	f := &fleet{pools: pools, morning: now.TransitionTime()}
	f.evening = f.morning.Add(10 * time.Hour)
	now.Jump(f.morning)
	for _, s := range pools {
		s.name = name + "-" + s.name
		s.schedule = name
	}
	f.apply(1)
	DeferCleanup(f.deletePools)
	Eventually(f.haveOwnSize).Should(Succeed())
	f.ScheduledPool = expectations.Create(ctx, env.Client, environment.ScheduledPool(cluster, name), func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.MachineDeployment = ""
		sp.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{scheduleLabel: name}}
		sp.Spec.Schedule = environment.Window(f.morning, f.evening)
		sp.Spec.Inside = nil
		sp.Spec.TakeOver = true
	})
	return f
}

func (f *fleet) deletePools() {
	expectations.EditTopology(ctx, env.Client, workload.Cluster, func(t *clusterv1.Topology) { t.Workers = clusterv1.WorkersTopology{} })
	selector := client.MatchingLabels{scheduleLabel: f.pools[0].schedule}
	for _, kind := range []client.Object{&clusterv1.MachineDeployment{}, &clusterv1.MachinePool{}} {
		Expect(env.Client.DeleteAllOf(ctx, kind, client.InNamespace(environment.Namespace), selector)).To(Succeed())
	}
}

// apply writes a new revision of each pool with its tool.
func (f *fleet) apply(size int) {
	GinkgoHelper()
	for _, s := range f.pools {
		s.size = size
		s.revision++
		s.apply(s)
	}
}

func (f *fleet) haveOwnSize(g Gomega) {
	for _, s := range f.pools {
		s.expectSize(g, s.size, fmt.Sprintf("%d-%d", s.size, s.upperBound()))
	}
}

func (f *fleet) areAsleep(g Gomega) {
	for _, s := range f.pools {
		s.expectSize(g, 0, "0-0")
	}
}

// haveSaved succeeds once each pool would wake with the size in its source.
func (f *fleet) haveSaved(g Gomega) {
	for _, s := range f.pools {
		saved := s.live(g).State().Saved
		if s.bounds {
			g.Expect(saved.Bounds).To(Equal(&sizing.Bounds{Min: fmt.Sprint(s.size), Max: fmt.Sprint(s.upperBound())}), s.name)
		} else {
			g.Expect(saved.Replicas).To(HaveValue(BeEquivalentTo(s.size)), s.name)
		}
	}
}

func (f *fleet) nightFalls() {
	now.Jump(f.evening)
	f.morning = f.morning.Add(day)
}

func (f *fleet) sleep() {
	GinkgoHelper()
	f.nightFalls()
	Eventually(f.areAsleep).Should(Succeed())
}

func (f *fleet) wake() {
	GinkgoHelper()
	now.Jump(f.morning)
	f.evening = f.evening.Add(day)
	Eventually(f.haveOwnSize).Should(Succeed())
}

// applyAtNight expects a new revision to change only the size with which the pools wake.
func (f *fleet) applyAtNight(size int) {
	GinkgoHelper()
	f.apply(size)
	Eventually(f.haveSaved).Should(Succeed())
	f.areAsleep(Default)
}

func (f *fleet) ready() func(Gomega) string {
	return expectations.Condition(ctx, env.Client, f.ScheduledPool, v1alpha1.ReadyCondition)
}
