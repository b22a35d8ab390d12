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

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/cli-runtime/pkg/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// readManifests reads manifest files and returns all their SharedSchedules, and the ScheduledMachine that
// matches ref. It ignores other kinds. If ref matches no ScheduledMachine but exactly one SharedSchedule,
// the standalone result is that SharedSchedule, which the caller previews instead.
func readManifests(files []string, ref objectRef, namespace string) (objects inputs.Objects, standalone *v1alpha1.SharedSchedule, err error) {
	file := strings.Join(files, " with ")
	infos, err := resource.NewLocalBuilder().Unstructured().
		FilenameParam(false, &resource.FilenameOptions{Filenames: files}).Flatten().Do().Infos()
	if err != nil && unquotedMetadataError.MatchString(err.Error()) {
		return objects, nil, fmt.Errorf("%w: put the value in quotes", err)
	}
	if err != nil {
		return objects, nil, err
	}
	objects.Shared = schedule.Shared{}
	var found []*unstructured.Unstructured
	var schedules []*v1alpha1.SharedSchedule
	for _, info := range infos {
		object := info.Object.(*unstructured.Unstructured)
		if object.GetNamespace() == "" {
			object.SetNamespace(namespace)
		}
		nameMatches := ref.name == "" || ref.name == object.GetName()
		if object.GroupVersionKind().GroupKind() == sharedScheduleKind.GroupKind() {
			shared, err := decodeSharedSchedule(object)
			if err != nil {
				return objects, nil, fmt.Errorf("SharedSchedule %s in %s: %w", object.GetName(), file, err)
			}
			objects.Shared[client.ObjectKeyFromObject(shared)] = shared
			if nameMatches {
				schedules = append(schedules, shared)
			}
		}
		if object.GroupVersionKind().GroupKind() == scheduledMachineKind.GroupKind() && nameMatches && ref.matchesKind(scheduledMachineKind) {
			found = append(found, object)
		}
	}
	n := len(found)
	if n == 0 {
		if len(schedules) == 1 {
			return objects, schedules[0], nil
		}
		return objects, nil, fmt.Errorf("%s has no ScheduledMachine%s: specify a file that contains a ScheduledMachine or exactly one SharedSchedule", file, strings.TrimSuffix(" "+ref.name, " "))
	}
	name := found[0].GetName()
	if slices.ContainsFunc(found, func(other *unstructured.Unstructured) bool { return other.GetName() != name }) {
		return objects, nil, fmt.Errorf("%s has %d ScheduledMachines: add the name of one to the command, such as %s", file, n, name)
	}
	if n > 1 { // The same name can occur in several namespaces.
		found = slices.DeleteFunc(found, func(candidate *unstructured.Unstructured) bool { return candidate.GetNamespace() != namespace })
	}
	if len(found) != 1 {
		return objects, nil, fmt.Errorf("%s has %d ScheduledMachines named %s: select a namespace with -n, or rename one", file, n, name)
	}
	if objects.ScheduledMachine, err = decodeScheduledMachine(found[0]); err != nil {
		return objects, nil, fmt.Errorf("ScheduledMachine %s in %s: %w", name, file, err)
	}
	return objects, nil, nil
}
