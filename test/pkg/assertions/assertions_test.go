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

// assertions.go is a link to the file that providers import. This module cannot require theirs, because `go install`
// rejects a module with a replace directive.

package assertions_test

import (
	"fmt"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/assertions"
)

type owners = []metav1.OwnerReference

// ownedBy returns a provider's usual rule, which requires one owner.
func ownedBy(kind string, wanted metav1.OwnerReference) assertions.OwnerRules {
	return assertions.OwnerRules{kind: func(_ types.NamespacedName, actual owners) error {
		if !slices.Equal(actual, owners{wanted}) {
			return fmt.Errorf("wanted %v, actual %v", wanted, actual)
		}
		return nil
	}}
}

func TestOwnerReferencesAcceptOnlyTheUsualOwnersAndThoseOfASchedule(t *testing.T) {
	core := clusterv1.GroupVersion.String()
	cluster := metav1.OwnerReference{APIVersion: core, Kind: "Cluster"}
	outdatedCluster := metav1.OwnerReference{APIVersion: "cluster.x-k8s.io/v1alpha1", Kind: "Cluster"}
	machineSet := metav1.OwnerReference{APIVersion: core, Kind: "MachineSet", Controller: new(true)}
	machine := metav1.OwnerReference{APIVersion: core, Kind: "Machine", Controller: new(true)}
	schedule := metav1.OwnerReference{APIVersion: v1alpha1.GroupVersion.String(), Kind: "ScheduledMachine", Name: "night"}
	controller, otherSchedule := schedule, schedule
	controller.Controller = new(true)
	otherSchedule.Name = "other"
	rules := assertions.OwnerReferences(ownedBy("Machine", machineSet), ownedBy("DevMachine", machine), ownedBy("Secret", machine), ownedBy("Secret", cluster))

	for _, test := range []struct {
		name, kind string
		owners     owners
		isAccepted bool
	}{
		{"a ScheduledMachine", "ScheduledMachine", nil, true},
		{"a ScheduledPool", "ScheduledPool", nil, true},
		{"a ScheduledMachine with an owner", "ScheduledMachine", owners{cluster}, false},
		{"the Machine of a pool", "Machine", owners{machineSet}, true},
		{"a scheduled Machine", "Machine", owners{cluster, controller}, true},
		{"a Machine that was not adopted", "Machine", owners{cluster}, false},
		{"a Machine without its Cluster", "Machine", owners{controller}, false},
		{"a Machine without a controller", "Machine", owners{cluster, schedule}, false},
		{"a Machine with an outdated reference", "Machine", owners{outdatedCluster, controller}, false},
		{"a new infrastructure object", "DevMachine", owners{schedule, machine}, true},
		{"a restored infrastructure object", "DevMachine", owners{machine}, true},
		{"an infrastructure object without its Machine", "DevMachine", owners{schedule}, false},
		{"an infrastructure object of another ScheduledMachine", "DevMachine", owners{otherSchedule, machine}, false},
		{"an object that breaks the first of two rules", "Secret", owners{cluster}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			err := rules[test.kind](types.NamespacedName{Name: "night"}, test.owners)
			NewWithT(t).Expect(err == nil).To(Equal(test.isAccepted), "%v", err)
		})
	}
}

func TestFinalizersAreThoseOfTheAPI(t *testing.T) {
	NewWithT(t).Expect(assertions.Finalizers["ScheduledMachine"](types.NamespacedName{})).To(ConsistOf(v1alpha1.ScheduledMachineFinalizer))
}
