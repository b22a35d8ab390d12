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

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

var (
	k0sProfile = regexp.MustCompile(`--profile[=\s]`)
	// k0sTaints does not match an empty list, which k0s ignores.
	k0sTaints = regexp.MustCompile(`--taints[=\s]+["']?\w`)
	// k0sComputedTaints matches a list that the host's shell or a template fills in.
	k0sComputedTaints = regexp.MustCompile(`--taints(=|\s+)\S*[$\x60{]`)
)

// addToK0s adds the pending taint to a K0sWorkerConfig. k0smotron joins spec.args into a shell command, and k0s
// combines the values of a repeated --taints. That argument replaces the taints of a worker profile, which is stored
// in the workload cluster.
func addToK0s(config object, hold corev1.Taint) (isHeld bool, err error) {
	path := []string{"spec", "args"}
	args, err := config.list(path...)
	if err != nil {
		return false, err
	}
	if hasTaintsArg(args) {
		return extendTaintsArg(config, hold, args, path...)
	}
	if config.mentions(anyPendingTaint) {
		return true, nil
	}

	command := strings.Join(args, " ")
	// Without an argument, the host has the profile "default". Only a user who asks for the hold can rule out its taints.
	mayHaveProfile := k0sProfile.MatchString(command) || taints.IsAutomaticHold(hold)
	usesTaintsOfProfile := mayHaveProfile && !k0sTaints.MatchString(command)
	hasUnseenTaints := usesTaintsOfProfile || k0sComputedTaints.MatchString(command)
	if hasUnseenTaints || config.mentions(competingTaints) {
		return false, nil
	}

	// The argument goes first, because a line break at the end of the last one ends the command.
	return true, config.setList(slices.Insert(args, 0, "--taints="+hold.ToString()), path...)
}
