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
	"k8s.io/apimachinery/pkg/runtime"
)

// addToKubeadm adds the pending taint to a KubeadmConfig.
//
// kubeadm passes nodeRegistration.taints to the kubelet as --register-with-taints, unless kubeletExtraArgs
// contains that argument. In that case kubeadm ignores the list, so the taint is added to the argument.
func addToKubeadm(config object, hold corev1.Taint) (isHeld bool, err error) {
	registration, err := config.ensure("spec", "joinConfiguration", "nodeRegistration")
	if err != nil {
		return false, err
	}

	switch args := registration["kubeletExtraArgs"].(type) {
	case map[string]any: // In v1beta1, the arguments are a map from name to value.
		if value, ok := args[registerWithTaintsArg].(string); ok {
			args[registerWithTaintsArg] = appendPendingTaint(value, hold)
			return true, nil
		}
	case []any: // In v1beta2, the arguments are a list of name and value pairs with unique names.
		for _, item := range args {
			arg, _ := item.(map[string]any)
			if value, ok := arg["value"].(string); ok && arg["name"] == registerWithTaintsArg {
				arg["value"] = appendPendingTaint(value, hold)
				return true, nil
			}
		}
	}

	taints, ok := registration["taints"].([]any)
	if !ok && registration["taints"] != nil {
		return false, errors.New("nodeRegistration.taints must be a list")
	}

	isPending := func(item any) bool {
		taint, _ := item.(map[string]any)
		return taint["key"] == hold.Key && taint["effect"] == string(hold.Effect)
	}
	if slices.ContainsFunc(taints, isPending) {
		return true, nil
	}

	added, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&hold)
	registration["taints"] = append(taints, added)
	return true, err
}
