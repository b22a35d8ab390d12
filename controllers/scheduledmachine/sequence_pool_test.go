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

package scheduledmachine_test

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"pgregory.net/rapid"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

var (
	gpuPool   = &v1alpha1.PoolReference{MachineDeployment: "gpu"}
	poolKinds = []string{"HostConfigTemplate", "HostMachineTemplate", "MachineDeployment"}
)

func (w *world) pool() *clusterv1.MachineDeployment {
	return get[clusterv1.MachineDeployment](w.management)
}

func (w *world) lacksPool() bool { return w.followsPool && w.pool() == nil }

// hasTemplates reports whether a Machine can be created.
func (w *world) hasTemplates() bool {
	return !w.followsPool || w.pool() != nil && w.management.objects["HostMachineTemplate"] != nil
}

// rotatePool gives the pool a new version and new templates, and deletes the old templates. Each template is named
// after the version.
func (w *world) rotatePool() {
	w.rotations++
	version := fmt.Sprintf("v1.36.%d", w.rotations)
	var refs []clusterv1.ContractVersionedObjectReference
	for _, kind := range providerKinds {
		template := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"template": map[string]any{}}}}
		template.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "Template"))
		template.SetNamespace(worker.Namespace)
		template.SetName(version)
		template.SetLabels(map[string]string{clusterv1.ClusterTopologyOwnedLabel: ""})
		w.management.remove(template.GetKind())
		w.management.put(template)
		refs = append(refs, clusterv1.ContractVersionedObjectReference{APIGroup: kind.Group, Kind: template.GetKind(), Name: version})
	}
	md := &clusterv1.MachineDeployment{ObjectMeta: metav1.ObjectMeta{Namespace: worker.Namespace, Name: gpuPool.MachineDeployment}}
	md.Spec.ClusterName = clusterKey.Name
	md.Spec.Template.Spec = clusterv1.MachineSpec{Version: version, FailureDomain: "a", Bootstrap: clusterv1.Bootstrap{ConfigRef: refs[0]}, InfrastructureRef: refs[1]}
	w.management.put(md)
}

func (w *world) poolSteps() map[string]func(*rapid.T) {
	return map[string]func(*rapid.T){
		"rotate the pool": func(*rapid.T) {
			w.rotatePool()
			w.log("the pool gets new templates and version %s", w.pool().Spec.Template.Spec.Version)
		},
		"delete from the pool": func(t *rapid.T) {
			kinds := pick(t, poolKinds, poolKinds[:2], poolKinds[1:2], poolKinds[2:])
			w.log("delete %v", kinds)
			w.management.remove(kinds...)
		},
	}
}

// isOutdatedWithoutHost reports whether the manager may replace the Machine in its window.
func (w *world) isOutdatedWithoutHost() bool {
	m := w.machine()
	showsHost := w.node() != nil || m.Spec.ProviderID != ""
	hasHost := showsHost || w.hasHostObject()
	return w.pool() != nil && !hasHost && m.Spec.Version != w.pool().Spec.Template.Spec.Version
}

// awaitsRestoredMachine reports whether the manager is still waiting for a restore to bring back the Machine of objects
// that were cloned from earlier templates.
func (w *world) awaitsRestoredMachine() bool {
	if w.pool() == nil || exceeds(w.restored, 10*time.Minute) || w.restored.IsZero() {
		return false
	}
	return slices.ContainsFunc(providerKinds, func(kind schema.GroupVersionKind) bool {
		return w.isFromOtherVersion(kind, w.pool().Spec.Template.Spec.Version)
	})
}

func (w *world) isFromOtherVersion(kind schema.GroupVersionKind, version string) bool {
	cloned := w.management.objects[kind.Kind]
	return cloned != nil && cloned.GetAnnotations()[clusterv1.TemplateClonedFromNameAnnotation] != version
}

// checkMachineFollowsPool checks that a Machine has its version and both templates from the same state of the pool. It
// checks nothing after a restore, because a new Machine can then adopt an older host.
func (w *world) checkMachineFollowsPool() {
	m := w.machine()
	if !w.followsPool || m == nil || !w.restored.IsZero() {
		return
	}
	for _, kind := range providerKinds {
		w.require(!w.isFromOtherVersion(kind, m.Spec.Version), "A Machine follows its pool", "the %s is not from the template for version %s", kind.Kind, m.Spec.Version)
	}
}

// runPoolExample runs steps at 00:30, in a window that closes at 01:00. The next one opens at 02:00.
func runPoolExample(t *testing.T, steps func(Gomega, *world)) {
	synctest.Test(t, func(t *testing.T) {
		defer func() { NewWithT(t).Expect(recover()).To(BeNil()) }()
		w := newWorld(v1alpha1.ScheduledMachineSpec{TemplatesFrom: gpuPool, Schedule: everyOtherHour("even"), GracefulShutdownTimeout: "0s", NodeDrainTimeout: "5m"})
		w.run(30 * time.Minute)
		steps(NewWithT(t), w)
	})
}

func TestRotationOfThePoolAppliesToTheNextMachine(t *testing.T) {
	runPoolExample(t, func(g Gomega, w *world) {
		first := w.machine()
		g.Expect(first.Spec).To(And(HaveField("Version", "v1.36.1"), HaveField("FailureDomain", "a")))
		w.rotatePool()
		g.Expect(w.verdictAfter(time.Minute)).To(MatchRegexp(isOK))
		g.Expect(w.machine().UID).To(Equal(first.UID))
		g.Expect(conditions.GetMessage(w.sm(), v1alpha1.MachineUpToDateCondition)).To(ContainSubstring(
			"the version of MachineDeployment gpu, the infrastructure template of MachineDeployment gpu, the bootstrap template of MachineDeployment gpu."))

		g.Expect(w.verdictAfter(90 * time.Minute)).To(MatchRegexp(isOK))
		g.Expect(w.machine().Spec.Version).To(Equal("v1.36.2"))
		g.Expect(conditions.IsTrue(w.sm(), v1alpha1.MachineUpToDateCondition)).To(BeTrue())
		w.checkMachineFollowsPool()
	})
}

func TestRotationOfThePoolReplacesAMachineWithoutAHostOnlyIfTheNewTemplatesWork(t *testing.T) {
	runPoolExample(t, func(g Gomega, w *world) {
		w.hostsFail = true
		w.run(91 * time.Minute)
		waiting := w.machine().UID
		w.rotatePool()
		w.management.remove("HostMachineTemplate")
		w.startManager()
		w.run(time.Minute)
		g.Expect(w.machine().UID).To(Equal(waiting))

		w.rotatePool()
		w.run(time.Minute)
		g.Expect(w.machine().Spec.Version).To(Equal("v1.36.3"))
	})
}

func TestRotationOfThePoolKeepsAHostThatIsBooting(t *testing.T) {
	runPoolExample(t, func(g Gomega, w *world) {
		w.hostsFail = true
		w.run(91 * time.Minute)
		w.reportProviderID()
		booting := w.machine().UID
		w.run(10 * time.Minute)
		w.rotatePool()
		w.run(2 * time.Minute)
		g.Expect(w.machine().UID).To(Equal(booting))

		w.hostsFail = false
		g.Expect(w.verdictAfter(3 * time.Minute)).To(MatchRegexp(isOK))
		g.Expect(w.machine().UID).To(Equal(booting))
		w.run(2 * time.Hour)
		g.Expect(w.machine().Spec.Version).To(Equal("v1.36.2"), "the next window takes the change")
	})
}

func TestMissingPoolKeepsTheMachineOnlyUntilItsWindowCloses(t *testing.T) {
	runPoolExample(t, func(g Gomega, w *world) {
		const isReported = "^Problem/PoolNotFound: .*no MachineDeployment of workers named gpu"
		w.management.remove(poolKinds...)
		g.Expect(w.verdictAfter(29 * time.Minute)).To(MatchRegexp(isReported))
		g.Expect(w.machine()).NotTo(BeNil())
		g.Expect(conditions.IsTrue(w.sm(), v1alpha1.MachineUpToDateCondition)).To(BeTrue())

		g.Expect(w.verdictAfter(time.Minute + drainTime)).To(MatchRegexp(isReported))
		g.Expect(w.machine()).To(BeNil())
		g.Expect(w.verdictAfter(time.Hour)).To(MatchRegexp(isReported))
		g.Expect(w.machine()).To(BeNil())

		w.rotatePool()
		g.Expect(w.verdictAfter(time.Minute)).To(MatchRegexp(isOK))
		g.Expect(w.node()).NotTo(BeNil())
	})
}

func TestMissingPoolCausesOneWarningOnlyAfterAMinute(t *testing.T) {
	runPoolExample(t, func(g Gomega, w *world) {
		w.management.remove(poolKinds...)
		w.run(50 * time.Second)
		w.rotatePool()
		w.run(5 * time.Minute)
		g.Expect(w.eventReasons).NotTo(ContainElement(v1alpha1.PoolNotFoundReason))

		w.eventReasons = nil
		w.management.remove(poolKinds...)
		w.run(70 * time.Second)
		g.Expect(w.eventReasons).To(ConsistOf(v1alpha1.PoolNotFoundReason))
		w.run(10 * time.Minute)
		g.Expect(w.eventReasons).To(ConsistOf(v1alpha1.PoolNotFoundReason))
	})
}

func TestDeletionWithoutThePoolRemovesTheObjectsOfAnUnfinishedMachine(t *testing.T) {
	runPoolExample(t, func(g Gomega, w *world) {
		w.management.remove("HostMachineTemplate")
		w.run(91 * time.Minute)
		g.Expect(w.management.objects).To(And(HaveKey("HostConfig"), Not(HaveKey("Machine"))))

		w.management.remove(poolKinds...)
		edit(w.management, func(sm *v1alpha1.ScheduledMachine) { sm.DeletionTimestamp = new(metav1.Now()) })
		w.run(time.Second)
		g.Expect(w.management.objects).NotTo(HaveKey("HostConfig"))
		g.Expect(w.sm().Finalizers).To(BeEmpty())
	})
}

func TestUnchangedOrScaledPoolCausesNoRequest(t *testing.T) {
	runPoolExample(t, func(g Gomega, w *world) {
		w.requests = nil
		edit(w.management, func(md *clusterv1.MachineDeployment) { md.Spec.Replicas = new(int32(3)) })
		w.run(29 * time.Minute)
		g.Expect(w.requests).NotTo(ContainElement(Not(HaveSuffix("Template"))), "only templates are polled, as for a reference")
	})
}
