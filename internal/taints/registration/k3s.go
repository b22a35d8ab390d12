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
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// kubeletConfigArg names kubelet configuration files. In older releases, nodeTaints replaces their taints.
var kubeletConfigArg = regexp.MustCompile(`^(--)?config(-dir)?=`)

func addToK3s(config object, hold corev1.Taint) (isHeld bool, err error) {
	return addToAgentConfig(config, hold, "spec", "agentConfig", "kubeletArgs")
}

func addToRKE2(config object, hold corev1.Taint) (isHeld bool, err error) {
	return addToAgentConfig(config, hold, "spec", "agentConfig", "kubelet", "extraArgs")
}

// addToAgentConfig adds the pending taint to a KThreesConfig or an RKE2Config. RKE2 embeds the agent of k3s, so they
// differ only in the path of the kubelet's arguments.
func addToAgentConfig(config object, hold corev1.Taint, argsPath ...string) (isHeld bool, err error) {
	args, err := config.list(argsPath...)
	if err != nil {
		return false, err
	}
	if hasTaintsArg(args) {
		return extendTaintsArg(config, hold, args, argsPath...)
	}
	if config.mentions(anyPendingTaint) {
		return true, nil
	}

	hasUnseenFiles := slices.ContainsFunc(args, kubeletConfigArg.MatchString) || hasUnreadableDropIn(config)
	if hasUnseenFiles || config.mentions(competingTaints) {
		return false, nil
	}

	taintsPath := []string{"spec", "agentConfig", "nodeTaints"}
	taints, err := config.list(taintsPath...)
	if err != nil {
		return false, err
	}
	return true, config.setList(append(taints, hold.ToString()), taintsPath...)
}

// hasUnreadableDropIn reports whether spec.files extends the agent's configuration with content that is encoded, or
// stored in another object. That content may already append the pending taint.
func hasUnreadableDropIn(config object) bool {
	value, _, _ := unstructured.NestedFieldNoCopy(config, "spec", "files")
	files, _ := value.([]any)
	return slices.ContainsFunc(files, func(item any) bool {
		file, _ := item.(map[string]any)
		path, _ := file["path"].(string)
		isUnreadable := file["contentFrom"] != nil || file["encoding"] != nil
		return isUnreadable && strings.Contains(path, "/config.yaml.d/")
	})
}
