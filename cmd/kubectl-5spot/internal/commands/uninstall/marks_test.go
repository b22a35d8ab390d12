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

package uninstall

import (
	"encoding/json"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// declaredValues returns the values of the manager's string constants whose names match a pattern.
func declaredValues(g Gomega, name string) (values []string) {
	declaration := regexp.MustCompile(`(?m)^\s*(?:const )?(?:` + name + `)\s+= "([^"]+)"`)
	repository := os.DirFS("../../../../..")
	for _, dir := range []string{"api", "controllers", "internal"} {
		g.Expect(fs.WalkDir(repository, dir, func(path string, _ fs.DirEntry, err error) error {
			isSource := strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go")
			isAether := strings.Contains(path, "aether") // Aether is uninstalled separately.
			if err != nil || !isSource || isAether {
				return err
			}
			text, err := fs.ReadFile(repository, path)
			for _, match := range declaration.FindAllStringSubmatch(string(text), -1) {
				values = append(values, match[1])
			}
			return err
		})).To(Succeed())
	}
	g.Expect(values).NotTo(BeEmpty())
	return values
}

func TestUninstallKnowsEveryCondition(t *testing.T) {
	g := NewWithT(t)
	onlyOnOwnKinds := []string{
		"Ready", "Stalled", "Paused", "ScheduleActive", "ScheduleValid", "ObjectsValid", "MachineReady", "MachineUpToDate", "ReclaimArmed",
		"NodeCordoned", "NodeLeftBehind", "IdleCheckFailed", "ExceptionsCurrent", "PoolsReported", "HostKept",
		"LastWindowFailed", // Bookings and pools each declare this type. The other lists account for the pools' constant.
	}
	g.Expect(declaredValues(g, `\w+Condition`)).To(ConsistOf(slices.Concat(machineConditions, poolConditions, onlyOnOwnKinds)),
		"if Machines or pools get the condition, add it to marks.go")
}

func TestUninstallKnowsEveryAnnotationAndLabel(t *testing.T) {
	g := NewWithT(t)
	keys := declaredValues(g, `\w*(?:Annotation|Label)(?:Prefix)?`)
	g.Expect(keys).To(ContainElements(autoscalerTaintsRecord, reclaimAgentLabel), "marks.go repeats these keys")

	onlyRead := []string{
		"cluster.x-k8s.io/labels-from-machine", "cluster.x-k8s.io/taints-from-machine",
		"cluster-autoscaler.kubernetes.io/scale-down-disabled", "cluster-autoscaler.kubernetes.io/safe-to-evict", "karpenter.sh/do-not-disrupt",
		"cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes",
	}
	others := slices.DeleteFunc(keys, func(key string) bool {
		isMetricLabel := !strings.Contains(key, "/")
		return isMetricLabel || strings.HasPrefix(key, keyPrefix)
	})
	g.Expect(others).To(ConsistOf(append(onlyRead, autoscalerTaints)), "if the manager writes the key, remove it in marks.go")
}

func TestUninstallKnowsEveryTaint(t *testing.T) {
	g := NewWithT(t)
	others := slices.DeleteFunc(declaredValues(g, `\w+Taint(?:Prefix)?`), func(key string) bool { return isOwnTaint(corev1.Taint{Key: key}) })
	g.Expect(others).To(ConsistOf("node.cloudprovider.kubernetes.io/uninitialized"), "if the manager adds the taint, remove it in marks.go")
}

func TestUninstallKeepsPodsOffTheNodeOfATerminatingOrMissingMachine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const draining = `
metadata: {annotations: {5spot.finos.org/drain-cordon: a}}
spec: {unschedulable: true, taints: [{key: 5spot.finos.org/closing, effect: NoSchedule}]}`
		_, machine := runningMachine(reachable, "terminating")
		machine.Finalizers = []string{"example.com/drain"}
		machine.DeletionTimestamp = new(metav1.Now())
		terminating := parse(node(machine.Name), draining)
		w := newWorld(t, append(installation(), machine, terminating, parse(node("missing"), draining))...)
		w.Expect(w.run(Options{})).To(Succeed())
		w.Expect(all[*corev1.Node](w, w.workload, &corev1.NodeList{})).To(HaveExactElements(
			HaveField("Spec.Unschedulable", true),
			HaveField("Spec", terminating.Spec),
		))
	})
}

func TestRemoveConditionsLeavesNoEmptyStatus(t *testing.T) {
	md := &clusterv1.MachineDeployment{}
	md.SetConditions([]metav1.Condition{{Type: poolConditions[0]}})
	removeConditions(md, poolConditions)
	NewWithT(t).Expect(json.Marshal(md)).NotTo(ContainSubstring("status"))
}
