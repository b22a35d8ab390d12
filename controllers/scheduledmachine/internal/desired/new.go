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

// Package desired builds the Machine that a ScheduledMachine asks for, and compares an existing Machine with it.
// It has no client.
package desired

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// NewMachine builds the next Machine. Its spec.taints has only the taints that are copied from a pool. spec.nodeTaints
// can override their values but adds none, because the nodetaints controller applies it to the Node.
// FilledSpec is the spec with the defaults from that pool. In MergeMap, the first map wins.
func NewMachine(s state.Snapshot) *clusterv1.Machine {
	sm := s.ScheduledMachine
	template := machineTemplate(sm)
	copied := s.FromPool.Copied
	reference := func(c providers.Source) clusterv1.ContractVersionedObjectReference {
		return clusterv1.ContractVersionedObjectReference{APIGroup: c.Kind.Group, Kind: c.Kind.Kind, Name: sm.Name}
	}

	machine := &clusterv1.Machine{
		ObjectMeta: metav1.ObjectMeta{
			Namespace:   sm.Namespace,
			Name:        sm.Name,
			Labels:      util.MergeMap(Labels(sm, nil), copied.Labels),
			Annotations: util.MergeMap(map[string]string{v1alpha1.SourceHashAnnotation: providers.MachineHash(s.FilledSpec()).String()}, template.Annotations),
			// The Cluster is an additional owner. When the Cluster is deleted, Cluster API then deletes the Machine as
			// soon as the Cluster's lifecycle hooks allow it, even if this controller is not running.
			OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(sm, state.ScheduledMachineKind), capi.ClusterOwner(s.Cluster)},
			// Set Cluster API's finalizer at creation, as MachineSets do. This guarantees that Cluster API cleans up
			// after the Machine, and saves it one write.
			Finalizers: []string{clusterv1.MachineFinalizer},
		},
		Spec: clusterv1.MachineSpec{
			ClusterName:       sm.Spec.ClusterName,
			Version:           s.Creation.Version,
			FailureDomain:     s.FilledSpec().FailureDomain,
			ReadinessGates:    readinessGates(sm.Spec),
			MinReadySeconds:   sm.Spec.MinReadySeconds,
			Taints:            copied.WithValues(copied.Taints, sm.Spec.NodeTaints),
			InfrastructureRef: reference(s.Sources.Infrastructure),
			Bootstrap:         clusterv1.Bootstrap{ConfigRef: reference(s.Sources.Bootstrap)},
			Deletion:          shutdown.TimeoutsOf(sm.Spec).SetOn(clusterv1.MachineDeletionSpec{}),
		},
	}

	// Annotations keep the measured lead time of `startEarly: auto` if the status is lost, and the copied labels and taints
	// if the pool changes.
	inputs.RecordEarlyStart(&machine.ObjectMeta, sm)
	copied.RecordOn(&machine.ObjectMeta)
	return machine
}

func readinessGates(spec v1alpha1.ScheduledMachineSpec) (gates []clusterv1.MachineReadinessGate) {
	for _, gate := range spec.ReadinessGates {
		gates = append(gates, clusterv1.MachineReadinessGate{ConditionType: gate.ConditionType, Polarity: clusterv1.ConditionPolarity(gate.Polarity)})
	}
	return gates
}

func machineTemplate(sm *v1alpha1.ScheduledMachine) v1alpha1.MachineTemplate {
	return ptr.Deref(sm.Spec.MachineTemplate, v1alpha1.MachineTemplate{})
}

// Labels returns the labels of an object that this controller creates. The object's own labels take precedence over
// those of spec.machineTemplate.
func Labels(sm *v1alpha1.ScheduledMachine, own map[string]string) map[string]string {
	all := util.MergeMap(state.OwnerLabels(sm), own, machineTemplate(sm).Labels)
	// Copy the watch-filter label. Controllers that run with --watch-filter, including Cluster API's, ignore
	// objects without it.
	if value, ok := sm.Labels[clusterv1.WatchLabel]; ok {
		all[clusterv1.WatchLabel] = value
	}
	return all
}

// ChildOwner returns the owner reference for a bootstrap or infrastructure object. It is not a controller reference,
// because Cluster API sets the Machine as the controller.
func ChildOwner(sm *v1alpha1.ScheduledMachine) metav1.OwnerReference {
	return metav1.OwnerReference{APIVersion: v1alpha1.GroupVersion.String(), Kind: state.ScheduledMachineKind.Kind, Name: sm.Name, UID: sm.UID}
}
