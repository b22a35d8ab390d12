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

package crash_test

import (
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	hostbootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// get reads an object again, and reports whether it exists.
func get(o client.Object) bool {
	GinkgoHelper()
	err := env.Client.Get(ctx, client.ObjectKeyFromObject(o), o)
	Expect(client.IgnoreNotFound(err)).To(Succeed())
	return err == nil
}

// children returns an empty object of each kind that a ScheduledMachine creates.
func children() map[string]client.Object {
	return map[string]client.Object{
		machines: &clusterv1.Machine{}, hostMachines: &infrav1.HostMachine{}, hostConfigs: &hostbootstrapv1.HostConfig{},
	}
}

// leftOf lists a ScheduledMachine's existing children and its Node.
func leftOf(sm *v1alpha1.ScheduledMachine) []string {
	GinkgoHelper()
	left := expectations.ChildKinds(ctx, env.Client, sm)(Default)
	if !expectations.Gone(ctx, workload.Client, nodeOf(sm))(Default) {
		left = append(left, "Node")
	}
	return left
}

// isActive reports whether the ScheduledMachine is Active and Ready, and its Node is tainted.
func isActive(sm *v1alpha1.ScheduledMachine) func() bool {
	return func() bool {
		return get(sm) && sm.Status.Phase == v1alpha1.PhaseActive &&
			environment.Condition(sm, v1alpha1.ReadyCondition) == "True/Ready" &&
			environment.Condition(sm, v1alpha1.NodeTaintedCondition) == "True/"+v1alpha1.TaintsAppliedReason
	}
}

// isInactive reports whether the ScheduledMachine is Inactive and Ready, and its children and Node are gone.
func isInactive(sm *v1alpha1.ScheduledMachine) func() bool {
	return func() bool {
		return get(sm) && sm.Status.Phase == v1alpha1.PhaseInactive &&
			strings.HasPrefix(environment.Condition(sm, v1alpha1.ReadyCondition), "True/") &&
			len(leftOf(sm)) == 0
	}
}

// isGone reports whether a ScheduledMachine and all its objects are deleted.
func isGone(sm *v1alpha1.ScheduledMachine) func() bool {
	return func() bool {
		return expectations.Gone(ctx, env.Client, sm)(Default) && len(leftOf(sm)) == 0
	}
}

// expectMade checks that each child exists, has the right references, and was created the given number of times.
func expectMade(sm *v1alpha1.ScheduledMachine, times int) {
	GinkgoHelper()
	for kind, o := range children() {
		Expect(env.Client.Get(ctx, client.ObjectKeyFromObject(sm), o)).To(Succeed(), "%s %s", kind, sm.Name)
		past.upTo(o)
		uids := past.uidsOf(kind, sm)
		Expect(uids).To(HaveLen(times), "%s %s was created too often", kind, sm.Name)
		Expect(uids[times-1]).To(Equal(o.GetUID()))
		Expect(o.GetLabels()).To(HaveKeyWithValue(v1alpha1.ScheduledMachineLabel, sm.Name), "%s %s", kind, sm.Name)
		Expect(ownerUIDs(o)).To(ContainElement(sm.UID), "%s %s", kind, sm.Name)
		if kind == machines {
			Expect(metav1.IsControlledBy(o, sm)).To(BeTrue(), "Machine %s", sm.Name)
		}
	}
}

func ownerUIDs(o client.Object) []types.UID {
	var uids []types.UID
	for _, owner := range o.GetOwnerReferences() {
		uids = append(uids, owner.UID)
	}
	return uids
}

// expectTainted checks that the Node and the status have the declared taints.
func expectTainted(sm *v1alpha1.ScheduledMachine) {
	GinkgoHelper()
	n := node(sm)
	for _, t := range sm.Spec.NodeTaints {
		Expect(environment.TaintTexts(n)).To(ContainElement(fmt.Sprintf("%s=%s:%s", t.Key, t.Value, t.Effect)), "Node %s", sm.Name)
	}
	Expect(sm.Status.AppliedNodeTaints).To(ConsistOf(sm.Spec.NodeTaints), "the status for Node %s", sm.Name)
	Expect(sm.Status.NodeRef).NotTo(BeNil())
	Expect(sm.Status.NodeRef.UID).To(Equal(string(n.UID)))
}

// expectNoOrphans checks that every child has a ScheduledMachine.
func expectNoOrphans() {
	GinkgoHelper()
	names := func(list client.ObjectList) (names []string) {
		Expect(env.Client.List(ctx, list, client.InNamespace(environment.Namespace))).To(Succeed())
		Expect(meta.EachListItem(list, func(o runtime.Object) error {
			names = append(names, o.(client.Object).GetName())
			return nil
		})).To(Succeed())
		return names
	}
	// List the owners first, because their children are deleted before them.
	known := names(&v1alpha1.ScheduledMachineList{})
	for kind, list := range map[string]client.ObjectList{
		machines: &clusterv1.MachineList{}, hostMachines: &infrav1.HostMachineList{}, hostConfigs: &hostbootstrapv1.HostConfigList{},
	} {
		for _, name := range names(list) {
			Expect(known).To(ContainElement(name), "%s %s has no ScheduledMachine", kind, name)
		}
	}
}

// expectNoError checks that the phase was never Error.
func expectNoError(sm *v1alpha1.ScheduledMachine) {
	GinkgoHelper()
	if get(sm) {
		past.upTo(sm)
	}
	Expect(past.phasesOf(sm)).NotTo(ContainElement(v1alpha1.PhaseError), "phases of %s", sm.Name)
}

// describe summarizes a ScheduledMachine for a failure message.
func describe(sm *v1alpha1.ScheduledMachine) string {
	if !get(sm) {
		return fmt.Sprintf("ScheduledMachine %s is gone, left: %s", sm.Name, leftOf(sm))
	}
	sm.ManagedFields = nil
	text, err := yaml.Marshal(sm)
	if err != nil {
		return err.Error()
	}
	return fmt.Sprintf("%sleft: %s", text, leftOf(sm))
}
