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

package main

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/validate/content"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/cli-runtime/pkg/resource"
	"k8s.io/client-go/restmapper"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// The kinds that commands accept in TYPE/NAME arguments, and their kubectl short names.
var (
	scheduledMachineKind  = v1alpha1.GroupVersion.WithKind("ScheduledMachine")
	scheduledPoolKind     = v1alpha1.GroupVersion.WithKind("ScheduledPool")
	sharedScheduleKind    = v1alpha1.GroupVersion.WithKind("SharedSchedule")
	machineKind           = clusterv1.GroupVersion.WithKind("Machine")
	nodeKind              = corev1.SchemeGroupVersion.WithKind("Node")
	machineDeploymentKind = clusterv1.GroupVersion.WithKind("MachineDeployment")
	machinePoolKind       = clusterv1.GroupVersion.WithKind("MachinePool")
	clusterKind           = clusterv1.GroupVersion.WithKind("Cluster")
	bookingKind           = v1alpha1.GroupVersion.WithKind("Booking")
	nodeGateKind          = v1alpha1.GroupVersion.WithKind("NodeGate")

	// scheduleKinds are the kinds that have a schedule.
	scheduleKinds = []schema.GroupVersionKind{scheduledMachineKind, scheduledPoolKind, sharedScheduleKind}
	// groupKinds are the kinds whose names stand for the schedules of a group of Machines.
	groupKinds = []schema.GroupVersionKind{clusterKind, machineDeploymentKind, machinePoolKind}
	allKinds   = slices.Concat(scheduleKinds, []schema.GroupVersionKind{machineKind, nodeKind, machineDeploymentKind, machinePoolKind, nodeGateKind, bookingKind, clusterKind})

	shortNames = map[schema.GroupVersionKind]string{
		scheduledMachineKind: "sm", scheduledPoolKind: "sp", sharedScheduleKind: "sharedschedule", machineKind: "ma", nodeKind: "no",
		machineDeploymentKind: "md", machinePoolKind: "mp", nodeGateKind: "nodegate", bookingKind: "booking", clusterKind: "cluster",
	}
)

// objectRef identifies an object given on the command line. Its kind is empty if the user gave only a name.
type objectRef struct {
	kind            schema.GroupVersionKind
	namespace, name string
}

func (ref objectRef) key() client.ObjectKey {
	return client.ObjectKey{Namespace: ref.namespace, Name: ref.name}
}

// describe returns the kind and name, and also the namespace if it differs from the given one.
func (ref objectRef) describe(namespace string) string {
	if ref.namespace == namespace {
		return ref.kind.Kind + " " + ref.name
	}
	return ref.kind.Kind + " " + ref.key().String()
}

// argument returns the reference as a command accepts it, such as md/workers.
func (ref objectRef) argument() string {
	if ref.kind.Empty() {
		return ref.name
	}
	return shortNames[ref.kind] + "/" + ref.name
}

func refTo(kind schema.GroupVersionKind, o client.Object) objectRef {
	return objectRef{kind: kind, namespace: o.GetNamespace(), name: o.GetName()}
}

func isGroup(kind schema.GroupVersionKind) bool { return slices.Contains(groupKinds, kind) }

// matchesKind reports whether the reference has the given kind or specifies no kind.
func (ref objectRef) matchesKind(kind schema.GroupVersionKind) bool {
	return ref.kind.Empty() || ref.kind == kind
}

// parseObjectRefs parses arguments in the forms that kubectl accepts: NAME..., TYPE/NAME... or TYPE NAME... It does
// not use API discovery, so that a file can be previewed without a cluster.
func parseObjectRefs(args []string, kinds ...schema.GroupVersionKind) ([]objectRef, error) {
	var refs []objectRef
	var typed []string
	startsWithType := len(args) > 1 && parseKinds(args[0], allKinds) != nil
	for _, arg := range args {
		if startsWithType || strings.Contains(arg, "/") {
			typed = append(typed, arg)
		} else {
			refs = append(refs, objectRef{name: arg})
		}
	}
	if len(typed) > 0 {
		infos, err := resource.NewFakeBuilder(
			func(schema.GroupVersion) (resource.RESTClient, error) { return nil, nil },
			func() (meta.RESTMapper, error) { return staticRESTMapper(kinds), nil },
			func() (restmapper.CategoryExpander, error) { return restmapper.SimpleCategoryExpander{}, nil },
		).Unstructured().RequireObject(false).ResourceTypeOrNameArgs(false, typed...).Do().Infos()
		if err != nil {
			return nil, invalidArgsError(args, kinds)
		}
		for _, info := range infos {
			refs = append(refs, objectRef{kind: info.Mapping.GroupVersionKind, name: info.Name})
		}
	}
	if slices.ContainsFunc(refs, func(ref objectRef) bool { return ref.name == "" || len(content.IsPathSegmentName(ref.name)) > 0 }) {
		return nil, invalidArgsError(args, kinds)
	}
	return refs, nil
}

// parseKinds parses an argument of the form TYPE[,TYPE...]. It returns nil unless all types are among kinds.
func parseKinds(arg string, kinds []schema.GroupVersionKind) []schema.GroupVersionKind {
	var found []schema.GroupVersionKind
	for _, name := range resource.SplitResourceArgument(arg) {
		refs, err := parseObjectRefs([]string{name + "/any"}, kinds...)
		if err != nil {
			return nil
		}
		found = append(found, refs[0].kind)
	}
	return found
}

func staticRESTMapper(kinds []schema.GroupVersionKind) meta.RESTMapper {
	mapper := meta.NewDefaultRESTMapper(nil)
	for _, kind := range kinds {
		mapper.Add(kind, meta.RESTScopeRoot) // The scope does not matter for parsing arguments.
		plural, _ := meta.UnsafeGuessKindToResource(kind)
		mapper.AddSpecific(kind, plural, kind.GroupVersion().WithResource(shortNames[kind]), meta.RESTScopeRoot)
	}
	return mapper
}

func invalidArgsError(args []string, kinds []schema.GroupVersionKind) error {
	var forms []string
	for _, kind := range kinds {
		forms = append(forms, shortNames[kind]+"/NAME for a "+kind.Kind)
	}
	return fmt.Errorf("%q is not a valid argument for this command: use NAME, or %s", strings.Join(args, " "), strings.Join(forms, ", "))
}
