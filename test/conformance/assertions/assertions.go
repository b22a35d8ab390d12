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

// Package assertions lets the checks of Cluster API's e2e framework pass for a Cluster with ScheduledMachines and
// ScheduledPools. It is one file that needs only Gomega and client-go, so you can also copy it into your suite.
package assertions

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
)

var groupVersion = schema.GroupVersion{Group: "5spot.finos.org", Version: "v1alpha1"}

// Finalizers is an additional argument for framework.ValidateFinalizersResilience. A ScheduledPool has no finalizer.
var Finalizers = map[string]func(types.NamespacedName) []string{
	"ScheduledMachine": func(types.NamespacedName) []string { return []string{"5spot.finos.org/scheduledmachine"} },
}

// OwnerRules maps a kind to a check of its owner references, as framework.CoreOwnerReferenceAssertion does.
type OwnerRules = map[string]func(types.NamespacedName, []metav1.OwnerReference) error

// OwnerReferences returns the only rules to pass to framework.ValidateOwnerReferencesResilience and
// framework.ValidateOwnerReferencesOnUpdate. They wrap your usual rules, because the framework requires all rules for a
// kind to hold. The usual rules apply to every object, with these exceptions:
//
//   - A ScheduledMachine and a ScheduledPool have no owner.
//   - The Machine of a ScheduledMachine has that controller, and its Cluster as a second owner.
//   - The bootstrap and infrastructure objects of that Machine may also have the ScheduledMachine as an owner. That
//     reference covers the time before the Machine owns them, so the manager does not restore it.
func OwnerReferences(usual ...OwnerRules) OwnerRules {
	all := OwnerRules{"ScheduledMachine": hasNoOwner, "ScheduledPool": hasNoOwner}
	for _, rules := range usual {
		for kind := range rules {
			all[kind] = func(object types.NamespacedName, owners []metav1.OwnerReference) error {
				return checkOwners(usual, kind, object, owners)
			}
		}
	}
	return all
}

func hasNoOwner(_ types.NamespacedName, owners []metav1.OwnerReference) error {
	if len(owners) > 0 {
		return fmt.Errorf("wanted no owner, actual %v", describe(owners))
	}
	return nil
}

func checkOwners(usual []OwnerRules, kind string, object types.NamespacedName, owners []metav1.OwnerReference) error {
	isItsScheduledMachine := func(owner metav1.OwnerReference) bool {
		isScheduledMachine := owner.APIVersion == groupVersion.String() && owner.Kind == "ScheduledMachine"
		return isScheduledMachine && owner.Name == object.Name
	}
	if kind == "Machine" && slices.ContainsFunc(owners, isItsScheduledMachine) {
		return checkOwnersOfMachine(owners)
	}
	if slices.ContainsFunc(owners, func(owner metav1.OwnerReference) bool { return owner.Kind == "Machine" }) {
		owners = slices.DeleteFunc(slices.Clone(owners), isItsScheduledMachine)
	}
	var errs []error
	for _, rules := range usual {
		if check, found := rules[kind]; found {
			errs = append(errs, check(object, owners))
		}
	}
	return errors.Join(errs...)
}

func checkOwnersOfMachine(owners []metav1.OwnerReference) error {
	wanted := []string{groupVersion.String() + " ScheduledMachine (controller)", "cluster.x-k8s.io/v1beta2 Cluster"}
	if actual := describe(owners); !slices.Equal(actual, wanted) {
		return fmt.Errorf("wanted %q, actual %q", wanted, actual)
	}
	return nil
}

// describe returns the API version, the kind and the role of each owner, in alphabetical order.
func describe(owners []metav1.OwnerReference) (all []string) {
	for _, owner := range owners {
		text := owner.APIVersion + " " + owner.Kind
		if owner.Controller != nil && *owner.Controller {
			text += " (controller)"
		}
		all = append(all, text)
	}
	slices.Sort(all)
	return all
}

// WaitForSchedules waits until each ScheduledMachine and ScheduledPool in a namespace of the management cluster has the
// verdict OK. Inside a window, its Nodes are then Ready. It fails if the namespace has neither kind. The intervals are
// the timeout and the polling interval of Gomega's Eventually.
func WaitForSchedules(ctx context.Context, management *rest.Config, namespace string, intervals ...any) {
	client, err := dynamic.NewForConfig(management)
	gomega.ExpectWithOffset(1, err).NotTo(gomega.HaveOccurred())
	gomega.EventuallyWithOffset(1, func(g gomega.Gomega) (verdicts []string) {
		for _, resource := range []string{"scheduledmachines", "scheduledpools"} {
			list, err := client.Resource(groupVersion.WithResource(resource)).Namespace(namespace).List(ctx, metav1.ListOptions{})
			g.Expect(err).NotTo(gomega.HaveOccurred())
			for _, schedule := range list.Items {
				verdict, _, err := unstructured.NestedMap(schedule.Object, "status", "verdict")
				g.Expect(err).NotTo(gomega.HaveOccurred())
				verdicts = append(verdicts, fmt.Sprintf("%v: %s %s: %v", verdict["severity"], schedule.GetKind(), schedule.GetName(), verdict))
			}
		}
		g.Expect(verdicts).NotTo(gomega.BeEmpty(), "namespace %s has no ScheduledMachine or ScheduledPool", namespace)
		return verdicts
	}, intervals...).Should(gomega.HaveEach(gomega.HavePrefix("OK: ")))
}
