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

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

const (
	// registerWithTaintsArg is the kubelet argument that lists the taints with which a Node registers. Its last
	// occurrence replaces earlier ones, and the taints of all configuration files.
	registerWithTaintsArg = "register-with-taints"
)

var (
	// anyPendingTaint matches the pending taint with or without a value.
	anyPendingTaint = regexp.MustCompile(regexp.QuoteMeta(v1alpha1.PendingTaint) + `(=[\w.-]*)?:NoSchedule`)
	// competingTaints matches the settings in a file that replace the taints of a bootstrap object, or that these taints
	// replace. It does not match node-taint+ of k3s and RKE2, which appends.
	competingTaints = regexp.MustCompile(`node-taint["']?\s*:|registerWithTaints|` + registerWithTaintsArg)
	// literalTaintsArg matches a text that starts with the kubelet argument, if no shell or template computes its value.
	// The groups are the text before the value, the value, and the text after it.
	literalTaintsArg = regexp.MustCompile(`(?s)^(` + registerWithTaintsArg + `\+?=["']?)([\w./=:,-]*\w)(["']*(?:\s.*)?)$`)
)

// appendPendingTaint adds the pending taint to a comma-separated list of key[=value]:Effect entries, unless the list
// already contains it.
func appendPendingTaint(list string, hold corev1.Taint) string {
	switch {
	case list == "":
		return hold.ToString()
	case anyPendingTaint.MatchString(list):
		return list
	default:
		return list + "," + hold.ToString()
	}
}

func hasTaintsArg(args []string) bool {
	return strings.Contains(strings.Join(args, " "), registerWithTaintsArg)
}

// extendTaintsArg adds the pending taint to the last register-with-taints in args, and stores args at a path. An item
// of args can hold several arguments. It changes nothing unless the value is a literal list of taints.
func extendTaintsArg(config object, hold corev1.Taint, args []string, path ...string) (isHeld bool, err error) {
	for i, item := range slices.Backward(args) {
		start := strings.LastIndex(item, registerWithTaintsArg)
		if start < 0 {
			continue
		}

		groups := literalTaintsArg.FindStringSubmatch(item[start:])
		if groups == nil {
			return false, nil
		}
		args[i] = item[:start] + groups[1] + appendPendingTaint(groups[2], hold) + groups[3]
		return true, config.setList(args, path...)
	}
	return false, nil
}
