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

package taints

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// MaxTaints is the maximum number of taints that can be declared for one Node.
const MaxTaints = 50

var validEffects = []v1alpha1.TaintEffect{
	v1alpha1.TaintEffect(corev1.TaintEffectNoSchedule),
	v1alpha1.TaintEffect(corev1.TaintEffectPreferNoSchedule),
	v1alpha1.TaintEffect(corev1.TaintEffectNoExecute),
}

// Validate checks declared taints against the API server's rules for Node taints (validateNodeTaints in
// k8s.io/kubernetes, pkg/apis/core/validation). It also rejects reserved keys and more than [MaxTaints] entries.
// path is the field that holds the list, such as spec.nodeTaints. Admission runs the same checks, but an object
// may have been stored without them.
func Validate(list []v1alpha1.NodeTaint, path *field.Path) field.ErrorList {
	var errs field.ErrorList
	if len(list) > MaxTaints {
		errs = append(errs, field.Invalid(path, len(list),
			fmt.Sprintf("there are too many taints: declare at most %d", MaxTaints)))
	}

	for i, taint := range list {
		itemPath := path.Index(i)
		errs = append(errs, validateKey(taint.Key, itemPath.Child("key"))...)
		problems := validation.IsValidLabelValue(taint.Value)
		if len(problems) > 0 {
			errs = append(errs, field.Invalid(itemPath.Child("value"), taint.Value, "must be empty or a valid label value, such as batch: "+
				strings.Join(problems, "; ")))
		}
		if taint.Effect == "" {
			errs = append(errs, field.Required(itemPath.Child("effect"), "must be NoSchedule, PreferNoSchedule or NoExecute"))
		} else if !slices.Contains(validEffects, taint.Effect) {
			errs = append(errs, field.NotSupported(itemPath.Child("effect"), taint.Effect, validEffects))
		}

		j := Index(list[:i], taint)
		if j >= 0 {
			duplicate := field.Duplicate(itemPath, Format(taint))
			duplicate.Detail = fmt.Sprintf("a Node has at most one taint for each key and effect, and %s has the same key and effect: "+
				"remove the duplicate entry or change its effect", path.Index(j))
			errs = append(errs, duplicate)
		}
	}
	return errs
}

// validateKey returns the first problem of a taint key, with a remedy.
func validateKey(key string, path *field.Path) field.ErrorList {
	if key == "" {
		return field.ErrorList{field.Required(path, "must be a taint key, such as workload or example.com/workload")}
	}
	problems := validation.IsQualifiedName(key)
	if len(problems) > 0 {
		return field.ErrorList{field.Invalid(path, key, "must be a qualified name, such as workload or example.com/workload: "+
			strings.Join(problems, "; "))}
	}
	if ReservedKey(key) {
		prefix, _, _ := strings.Cut(key, "/")
		if prefix == "node-role.kubernetes.io" {
			return field.ErrorList{field.Forbidden(path, "node roles are set with labels: add the role to spec.machineTemplate.labels "+
				"and use a different key for the taint. In a Cluster topology, add the role to metadata.labels of the MachineDeployment, MachinePool or control plane instead")}
		}
		return field.ErrorList{field.Forbidden(path, fmt.Sprintf("%q has the prefix %s/, which is reserved: "+
			"use a key without a prefix or with a domain of your own, such as example.com/workload", key, prefix))}
	}
	return nil
}
