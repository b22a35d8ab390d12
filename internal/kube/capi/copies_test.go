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

package capi

import (
	"crypto/sha256"
	"encoding/hex"
	"regexp"
	"testing"

	. "github.com/onsi/gomega"
)

// copies lists our code that repeats or predicts a decision of Cluster API.
var copies = []struct {
	ours string
	// file is relative to core/reconcilers in Cluster API.
	file string
	// hashes maps each Cluster API function to the hash of its source when our code was last compared with it.
	hashes map[string]string
}{
	{"internal/machine/handover/handover.go and internal/kube/capi/control_plane.go", "machine/machine_controller.go", map[string]string{
		"isDeleteNodeAllowed": "7abd3e100974",
	}},
	{"controllers/scheduledmachine/internal/state/drain.go and internal/machine/handover", "machine/machine_controller.go", map[string]string{
		"isNodeDrainAllowed":              "e276fee2367b",
		"isNodeVolumeDetachingAllowed":    "9e777b17b3ce",
		"nodeDrainTimeoutExceeded":        "b27a9b6cd352",
		"nodeVolumeDetachTimeoutExceeded": "58ba4dbab986",
	}},
	{"internal/machine/closing", "machine/machine_controller.go", map[string]string{
		"drainNode":                "40970ae78f45",
		"shouldWaitForNodeVolumes": "d1d96fea8e82",
	}},
	{"internal/machine/closing/pods.go", "machine/drain/filters.go", map[string]string{
		"daemonSetFilter":              "97ff23eb1bdb",
		"mirrorPodFilter":              "359392e92455",
		"drainLabelFilter":             "11c91cef457d",
		"machineDrainRulesFilter":      "45be22e9ff8e",
		"machineDrainRuleAppliesToPod": "3685f91f2484",
	}},
	{"internal/kube/capi/version_skew.go and controllers/scheduledpool/scaling/risks/version_risks.go", "machineset/machineset_preflight.go", map[string]string{
		"runPreflightChecks":                "6d5d992cee93",
		"kubernetesVersionPreflightCheck":   "88a67715d055",
		"kubeadmVersionPreflightCheck":      "a8ea3da1ddde",
		"controlPlaneVersionPreflightCheck": "65c22bbfaa56",
	}},
	{"controllers/scheduledpool/scaling/decide/ranking.go", "machineset/machineset_deletion_order.go", map[string]string{
		"oldestDeletionOrder": "b3a08c82cc1c",
		"newestDeletionOrder": "d4a707c23bb4",
		"randomDeletionOrder": "ee31b3c99998",
	}},
	{"internal/pool/members.go", "machine/machine_controller_status.go", map[string]string{
		"setUpToDateCondition": "01689fa3ac6b",
	}},
	{"internal/taints/rules.go", "machine/machine_controller_noderef.go", map[string]string{
		"propagateMachineTaintsToNode": "299f3d50a1b3",
	}},
}

func TestCopiedFunctionsOfClusterAPIAreUnchanged(t *testing.T) {
	g := NewWithT(t)
	for _, row := range copies {
		code := reconcilerSource(g, row.file)
		for name, compared := range row.hashes {
			function := regexp.MustCompile(`(?ms)^func (\(\w+ \*\w+\) )?` + name + `\(.*?^}`).Find(code)
			if function == nil {
				t.Errorf("core/reconcilers/%s of Cluster API no longer has %s: find its successor, and compare it with %s", row.file, name, row.ours)
				continue
			}
			sum := sha256.Sum256(function)
			current := hex.EncodeToString(sum[:6])
			if current != compared {
				t.Errorf("%s in core/reconcilers/%s of Cluster API has changed: compare it with %s, and then set its hash to %q", name, row.file, row.ours, current)
			}
		}
	}
}
