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

package registration

import (
	"errors"
	"slices"

	corev1 "k8s.io/api/core/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// addToKubeadm adds the pending taint to a KubeadmConfig.
//
// kubeadm passes nodeRegistration.taints to the kubelet as --register-with-taints, unless kubeletExtraArgs
// contains that argument. In that case kubeadm ignores the list, so the taint is added to the argument.
func addToKubeadm(config object) (isHeld bool, err error) {
	registration, err := config.ensure("spec", "joinConfiguration", "nodeRegistration")
	if err != nil {
		return false, err
	}

	switch args := registration["kubeletExtraArgs"].(type) {
	case map[string]any: // In v1beta1, the arguments are a map from name to value.
		if value, ok := args[registerWithTaintsArg].(string); ok {
			args[registerWithTaintsArg] = appendPendingTaint(value)
			return true, nil
		}
	case []any: // In v1beta2, the arguments are a list of name and value pairs with unique names.
		for _, item := range args {
			arg, _ := item.(map[string]any)
			if value, ok := arg["value"].(string); ok && arg["name"] == registerWithTaintsArg {
				arg["value"] = appendPendingTaint(value)
				return true, nil
			}
		}
	}

	taints, ok := registration["taints"].([]any)
	if !ok && registration["taints"] != nil {
		return false, errors.New("nodeRegistration.taints must be a list")
	}

	const effect = string(corev1.TaintEffectNoSchedule)
	if !slices.ContainsFunc(taints, func(item any) bool {
		taint, _ := item.(map[string]any)
		return taint["key"] == v1alpha1.PendingTaint && taint["effect"] == effect
	}) {
		registration["taints"] = append(taints, map[string]any{"key": v1alpha1.PendingTaint, "effect": effect})
	}
	return true, nil
}
