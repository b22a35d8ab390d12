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

// Package kinds lists the kinds that commands accept as arguments, and has the client and the scheme for them.
package kinds

import (
	"errors"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// The kinds that commands accept in TYPE/NAME arguments, and their kubectl short names.
var (
	ScheduledMachine  = v1alpha1.GroupVersion.WithKind("ScheduledMachine")
	ScheduledPool     = v1alpha1.GroupVersion.WithKind("ScheduledPool")
	SharedSchedule    = v1alpha1.GroupVersion.WithKind("SharedSchedule")
	Machine           = clusterv1.GroupVersion.WithKind("Machine")
	Node              = corev1.SchemeGroupVersion.WithKind("Node")
	MachineDeployment = clusterv1.GroupVersion.WithKind("MachineDeployment")
	MachinePool       = clusterv1.GroupVersion.WithKind("MachinePool")
	Cluster           = clusterv1.GroupVersion.WithKind("Cluster")
	Booking           = v1alpha1.GroupVersion.WithKind("Booking")
	NodeGate          = v1alpha1.GroupVersion.WithKind("NodeGate")

	// No command accepts these kinds, but status and the alerts print them.
	AetherAddon        = v1alpha1.GroupVersion.WithKind("AetherAddon")
	AetherInstallation = v1alpha1.GroupVersion.WithKind("AetherInstallation")

	// MachineDrainRule is read for the forecast of a closing.
	MachineDrainRule = clusterv1.GroupVersion.WithKind("MachineDrainRule")

	// ScheduleOverride is the kind that start and stop write.
	ScheduleOverride = v1alpha1.GroupVersion.WithKind("ScheduleOverride")

	// Schedules are the kinds that have a schedule.
	Schedules = []schema.GroupVersionKind{ScheduledMachine, ScheduledPool, SharedSchedule}
	// Groups are the kinds whose names stand for the schedules of a group of Machines.
	Groups = []schema.GroupVersionKind{Cluster, MachineDeployment, MachinePool}
	// All are the kinds that any command accepts.
	All = slices.Concat(Schedules, []schema.GroupVersionKind{Machine, Node, MachineDeployment, MachinePool, NodeGate, Booking, Cluster})
	// Printed are the kinds whose names a command or an alert can print.
	Printed = slices.Concat(All, []schema.GroupVersionKind{AetherAddon, AetherInstallation})

	// ShortNames has the TYPE that messages use for each kind.
	ShortNames = map[schema.GroupVersionKind]string{
		ScheduledMachine: "sm", ScheduledPool: "sp", SharedSchedule: "sharedschedule", Machine: "ma", Node: "no",
		MachineDeployment: "md", MachinePool: "mp", NodeGate: "nodegate", Booking: "booking", Cluster: "cluster",
		AetherAddon: "aa", AetherInstallation: "ai",
	}
)

// IsGroup reports whether the kind is one of [Groups].
func IsGroup(kind schema.GroupVersionKind) bool { return slices.Contains(Groups, kind) }

// NewScheme returns a scheme with the kinds of Kubernetes, Cluster API and this provider.
func NewScheme() *runtime.Scheme {
	scheme := runtime.NewScheme()
	utilruntime.Must(errors.Join(clientgoscheme.AddToScheme(scheme), clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme)))
	return scheme
}
