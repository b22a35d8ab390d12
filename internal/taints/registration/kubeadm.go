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

// Package registration makes a Node register with the pending taint of holdUntilTainted.
package registration

import (
	"errors"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// registerWithTaintsArg is the kubelet argument that lists the taints with which a Node registers.
const registerWithTaintsArg = "register-with-taints"

// AddPendingTaint changes a KubeadmConfig so that its Node registers with the holdUntilTainted startup taint
// in addition to the user's taints. The taint is never added twice, because the kubelet rejects duplicates.
//
// kubeadm passes nodeRegistration.taints to the kubelet as --register-with-taints, unless kubeletExtraArgs
// contains that argument. In that case kubeadm ignores the list, so the taint is added to the argument.
func AddPendingTaint(config *unstructured.Unstructured) error {
	registration := config.Object
	for _, name := range []string{"spec", "joinConfiguration", "nodeRegistration"} {
		nested, ok := registration[name].(map[string]any)
		if !ok && registration[name] != nil {
			return errors.New(name + " must be an object")
		}
		if nested == nil {
			nested = map[string]any{}
			registration[name] = nested
		}
		registration = nested
	}

	switch args := registration["kubeletExtraArgs"].(type) {
	case map[string]any: // In v1beta1, the arguments are a map from name to value.
		if value, ok := args[registerWithTaintsArg].(string); ok {
			args[registerWithTaintsArg] = appendPendingTaint(value)
			return nil
		}
	case []any: // In v1beta2, the arguments are a list of name and value pairs with unique names.
		for _, item := range args {
			arg, _ := item.(map[string]any)
			if value, ok := arg["value"].(string); ok && arg["name"] == registerWithTaintsArg {
				arg["value"] = appendPendingTaint(value)
				return nil
			}
		}
	}

	taints, ok := registration["taints"].([]any)
	if !ok && registration["taints"] != nil {
		return errors.New("nodeRegistration.taints must be a list")
	}

	const effect = string(corev1.TaintEffectNoSchedule)
	if !slices.ContainsFunc(taints, func(item any) bool {
		taint, _ := item.(map[string]any)
		return taint["key"] == v1alpha1.PendingTaint && taint["effect"] == effect
	}) {
		registration["taints"] = append(taints, map[string]any{"key": v1alpha1.PendingTaint, "effect": effect})
	}
	return nil
}

// appendPendingTaint adds the holdUntilTainted startup taint to a comma-separated list of key[=value]:Effect
// entries, unless the list already contains it.
func appendPendingTaint(list string) string {
	const pending = v1alpha1.PendingTaint + ":" + string(corev1.TaintEffectNoSchedule)
	if list == "" {
		return pending
	}

	for taint := range strings.SplitSeq(list, ",") {
		keyAndValue, effect, _ := strings.Cut(taint, ":")
		if key, _, _ := strings.Cut(keyAndValue, "="); key+":"+effect == pending {
			return list
		}
	}
	return list + "," + pending
}
