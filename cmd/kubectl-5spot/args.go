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

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// The kinds that commands accept in TYPE/NAME arguments, and their kubectl short names.
var (
	scheduledMachineKind = v1alpha1.GroupVersion.WithKind("ScheduledMachine")
	sharedScheduleKind   = v1alpha1.GroupVersion.WithKind("SharedSchedule")
	machineKind          = clusterv1.GroupVersion.WithKind("Machine")
	nodeKind             = corev1.SchemeGroupVersion.WithKind("Node")

	shortNames = map[schema.GroupVersionKind]string{scheduledMachineKind: "sm", sharedScheduleKind: "sharedschedule", machineKind: "ma", nodeKind: "no"}
)

// objectRef identifies an object given on the command line. Its kind is empty if the user gave only a name.
type objectRef struct {
	kind schema.GroupVersionKind
	name string
}

// matchesKind reports whether the reference has the given kind or specifies no kind.
func (ref objectRef) matchesKind(kind schema.GroupVersionKind) bool {
	return ref.kind.Empty() || ref.kind == kind
}

// parseObjectRefs parses arguments in the forms that kubectl accepts: NAME, TYPE/NAME or TYPE NAME. It does not
// use API discovery, so that a file can be previewed without a cluster.
func parseObjectRefs(args []string, kinds ...schema.GroupVersionKind) ([]objectRef, error) {
	var refs []objectRef
	if len(args) == 1 && !strings.Contains(args[0], "/") {
		refs = []objectRef{{name: args[0]}}
	} else {
		infos, err := resource.NewFakeBuilder(
			func(schema.GroupVersion) (resource.RESTClient, error) { return nil, nil },
			func() (meta.RESTMapper, error) { return staticRESTMapper(kinds), nil },
			func() (restmapper.CategoryExpander, error) { return restmapper.SimpleCategoryExpander{}, nil },
		).Unstructured().RequireObject(false).ResourceTypeOrNameArgs(false, args...).Do().Infos()
		if err != nil {
			return nil, invalidArgsError(args, kinds)
		}
		for _, info := range infos {
			refs = append(refs, objectRef{info.Mapping.GroupVersionKind, info.Name})
		}
	}
	if slices.ContainsFunc(refs, func(ref objectRef) bool { return ref.name == "" || len(content.IsPathSegmentName(ref.name)) > 0 }) {
		return nil, invalidArgsError(args, kinds)
	}
	return refs, nil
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
