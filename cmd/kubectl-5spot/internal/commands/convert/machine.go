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

package convert

import (
	"errors"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	kerrors "k8s.io/apimachinery/pkg/util/errors"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// maxProcessName is the length to which Linux truncates the process name that the reclaim agent compares.
const maxProcessName = 15

// convertMachine converts the spec of a ScheduledMachine. It keeps unknown fields, so that validation reports
// them.
func (c *converter) convertMachine(version string, spec map[string]any) error {
	if version != "v1alpha1" && version != "v1beta1" {
		return fmt.Errorf("API version %s is not supported: use v1alpha1 or v1beta1", version)
	}

	errs := []error{c.convertMachineSchedule(spec)}
	convertDrainTimeout(spec)
	if take(spec, "kata") != nil {
		errs = append(errs, errors.New("spec.kata is not supported: remove it, and write the containerd drop-in with the files field of the bootstrap configuration"))
	}

	for _, name := range []string{"bootstrapSpec", "infrastructureSpec"} {
		embedded, _ := spec[name].(map[string]any)
		if namespace := take(embedded, "namespace"); namespace != nil && namespace != c.object.GetNamespace() {
			errs = append(errs, fmt.Errorf("spec.%s.namespace is not supported: remove it, and put the ScheduledMachine in the namespace of its Cluster", name))
		}
	}

	if ref := take(spec, "kubeconfigSecretRef"); ref != nil {
		fields, _ := ref.(map[string]any)
		standard := fmt.Sprintf("%v-kubeconfig", spec["clusterName"])
		hasOtherKey := fields["key"] != nil && fields["key"] != "value"
		if fields["name"] != standard || hasOtherKey {
			c.warnf("removed spec.kubeconfigSecretRef; the manager reads the key value of Secret %s, as Cluster API does", standard)
		}
	}

	commands, _ := spec["killIfCommands"].([]any)
	for i, command := range commands {
		if name, _ := command.(string); len(name) > maxProcessName {
			c.warnf("spec.killIfCommands[%d] never matches, because process names have at most %d characters: use %q", i, maxProcessName, name[:maxProcessName])
		}
	}
	return kerrors.NewAggregate(errs)
}

// convertDrainTimeout keeps the limit of the drain. In FINOS 5-Spot, it defaults to 5m, and 0s ends the drain at once. In
// this provider, both would mean no limit.
func convertDrainTimeout(spec map[string]any) {
	const field = "nodeDrainTimeout"
	text, _ := spec[field].(string)
	timeout, err := time.ParseDuration(text)
	switch {
	case spec[field] == nil:
		spec[field] = "5m"
	case err == nil && timeout == 0:
		spec[field] = "1s"
	}
}

// convertMachineSchedule converts spec.schedule, which is either inline or a reference, and moves spec.enabled
// into it.
func (c *converter) convertMachineSchedule(spec map[string]any) (err error) {
	// Early builds of v1beta1 had the reference in spotSchedule, next to an optional inline schedule.
	if ref := take(spec, "spotSchedule"); ref != nil {
		if spec["schedule"] != nil {
			return errors.New("spec.spotSchedule cannot be combined with spec.schedule: remove one of them; to add holidays to a schedule, use exceptionsFrom")
		}
		spec["schedule"] = ref
	}

	fields, found := spec["schedule"].(map[string]any)
	switch {
	case !found:
		return errors.New("spec.schedule is missing or is not an object")
	case fields["kind"] != nil:
		fields, err = c.convertReference(fields)
	default:
		err = c.convertDaysAndHours(fields, "spec.schedule")
	}

	if err != nil {
		return err
	}

	own, isSet := fields["enabled"].(bool)
	if enabled := take(spec, "enabled"); enabled != nil && (own || !isSet) {
		fields["enabled"] = enabled
	}

	spec["schedule"] = fields
	return nil
}

// convertReference returns a schedule that refers to the SharedSchedule that replaces one of FINOS 5-Spot's schedules.
func (c *converter) convertReference(fields map[string]any) (map[string]any, error) {
	var ref struct {
		APIVersion string `json:"apiVersion"`
		Kind       string `json:"kind"`
		Name       string `json:"name"`
	}

	if err := decode(fields, &ref); err != nil {
		return nil, fmt.Errorf("spec.schedule: %w", err)
	}
	if schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).Group != scheduleGroup || (ref.Kind != timeBasedKind && ref.Kind != capitalMarketsKind) {
		return nil, fmt.Errorf("spec.schedule refers to the kind %s of %q, which is not supported: %s", ref.Kind, ref.APIVersion, otherScheduleAdvice)
	}

	switch kind := c.schedules[types.NamespacedName{Namespace: c.object.GetNamespace(), Name: ref.Name}]; kind {
	case ref.Kind, sharedKind:
	case "":
		c.warnf("%s %s is not in the input: convert and apply it too", ref.Kind, ref.Name)
	default:
		return nil, fmt.Errorf("spec.schedule refers to a %s, but %w", ref.Kind, nameConflict(kind, ref.Name))
	}
	return map[string]any{"ref": map[string]any{"name": ref.Name}, "whenDisabled": string(v1alpha1.WhenDisabledStop)}, nil
}
