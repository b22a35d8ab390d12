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

package check

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// expectation returns nil if it is met, and otherwise an error that describes the current state.
type expectation func(context.Context) error

// machines lists and remembers the Machines of the run.
func (r *Run) machines(ctx context.Context) ([]unstructured.Unstructured, error) {
	machines, err := r.management.list(ctx, machineKind, r.selector())
	for _, machine := range machines {
		r.seen[machine.GetUID()] = &machine
	}
	return machines, err
}

func nodeNameOf(machine *unstructured.Unstructured) string {
	return text(machine.Object, "status", "nodeRef", "name")
}

// hasSeen reports whether the last known state of any Machine of the run has the value in the given field.
func (r *Run) hasSeen(value string, path ...string) bool {
	for _, machine := range r.seen {
		if value != "" && text(machine.Object, path...) == value {
			return true
		}
	}
	return false
}

func (r *Run) countNodesSeen() int {
	count := 0
	for _, machine := range r.seen {
		if nodeNameOf(machine) != "" {
			count++
		}
	}
	return count
}

// onlyMachine returns the Machine of the run, if there is exactly one and it is not being deleted.
func (r *Run) onlyMachine(ctx context.Context) (*unstructured.Unstructured, error) {
	machines, err := r.machines(ctx)
	if err != nil {
		return nil, err
	}
	for _, machine := range machines {
		if machine.GetDeletionTimestamp() != nil {
			return nil, fmt.Errorf("the previous Machine %s is still being deleted", machine.GetName())
		}
	}
	if len(machines) != 1 {
		return nil, fmt.Errorf("there are %d Machines instead of 1", len(machines))
	}
	return &machines[0], nil
}

func (r *Run) oneMachineExists(ctx context.Context) error {
	_, err := r.onlyMachine(ctx)
	return err
}

// newNodeIsTainted reads the Node itself, and does not rely on the manager's status.
func (r *Run) newNodeIsTainted(ctx context.Context) error {
	machine, err := r.onlyMachine(ctx)
	if err != nil {
		return err
	}
	name := nodeNameOf(machine)
	if name == "" {
		return fmt.Errorf("the Machine %s has no Node", machine.GetName())
	}
	node, err := r.workload.get(ctx, nodeKind, name)
	if err != nil {
		return err
	}
	firstMachine, isKnown := r.machineOfNode[node.GetUID()]
	switch {
	case isKnown && firstMachine != machine.GetUID():
		return fmt.Errorf("the Node %s is left over from the previous Machine", name)
	case text(condition(node, "Ready"), "status") != "True":
		return fmt.Errorf("the Node %s is not Ready", name)
	case !r.hasTaint(node):
		return fmt.Errorf("the Node %s lacks the taint %s", name, runKey)
	}
	r.machineOfNode[node.GetUID()] = machine.GetUID()
	return nil
}

func (r *Run) hasTaint(node *unstructured.Unstructured) bool {
	return slices.ContainsFunc(items(node.Object, "spec", "taints"), func(taint fields) bool {
		return text(taint, "key") == runKey && text(taint, "value") == r.name
	})
}

// isTrue expects a condition of one of the run's objects to be True for the current spec.
func (r *Run) isTrue(k kind, conditionType string) expectation {
	return func(ctx context.Context) error {
		object, err := r.management.get(ctx, k, r.name)
		if err != nil {
			return err
		}
		found := condition(object, conditionType)
		observed, _, _ := unstructured.NestedInt64(found, "observedGeneration")
		if text(found, "status") != "True" || observed != object.GetGeneration() {
			return fmt.Errorf("the condition %s of the %s is not True yet", conditionType, k.name)
		}
		return nil
	}
}

func (r *Run) noMachineRuns(ctx context.Context) error {
	machines, err := r.machines(ctx)
	for _, machine := range machines {
		if machine.GetDeletionTimestamp() == nil {
			return fmt.Errorf("the Machine %s is not being deleted", machine.GetName())
		}
	}
	return err
}

func (r *Run) noMachineRemains(ctx context.Context) error {
	machines, err := r.machines(ctx)
	if len(machines) > 0 {
		return remains(machineKind, machines[0].GetName())
	}
	return err
}

func (r *Run) noNodeRemains(ctx context.Context) error {
	nodes, err := r.workload.list(ctx, nodeKind, "")
	for _, node := range nodes {
		if r.isOwnNode(&node) {
			return remains(nodeKind, node.GetName())
		}
	}
	return err
}

// isOwnNode reports whether a Node belongs to the run. It also recognizes a Node that registered again after its
// deletion, and so has neither the taint nor the Machine annotation.
func (r *Run) isOwnNode(node *unstructured.Unstructured) bool {
	if r.hasTaint(node) || strings.Contains(node.GetName(), r.name) {
		return true
	}
	// If a Machine has claimed the Node, its name decides, because another pool may have reused the host.
	machine := node.GetAnnotations()["cluster.x-k8s.io/machine"]
	if machine != "" {
		return strings.Contains(machine, r.name)
	}
	providerID := text(node.Object, "spec", "providerID")
	return r.hasSeen(node.GetName(), "status", "nodeRef", "name") || r.hasSeen(providerID, "spec", "providerID")
}

// noProviderObjectRemains searches by name, because providers do not copy the run's label to all their objects.
func (r *Run) noProviderObjectRemains(ctx context.Context) error {
	var problems []error
	for _, k := range []kind{r.source.infrastructure.clones, r.source.bootstrap.clones, secretKind} {
		names, err := r.management.names(ctx, k)
		problems = append(problems, err)
		for _, name := range names {
			isBootstrapData := k == secretKind && r.hasSeen(name, "spec", "bootstrap", "dataSecretName")
			if isBootstrapData || strings.Contains(name, r.name) {
				problems = append(problems, remains(k, name))
			}
		}
	}
	return errors.Join(problems...)
}

func remains(k kind, name string) error {
	return fmt.Errorf("the %s %s still exists", k.name, name)
}
