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

package nextclosing

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// judgeNode returns a verdict for each Pod whose data is on the host of a Machine, and for each Pod that its drain does not
// skip. It has no effect if the Pod loses nothing.
func (f *Forecaster) judgeNode(ctx context.Context, plan Plan, machine *clusterv1.Machine) (verdicts []verdict, _ error) {
	pods, err := f.drainOf(ctx, plan, machine)
	if err != nil {
		return nil, err
	}
	judge, err := f.judgeFor(ctx, plan, pods)
	if err != nil {
		return nil, err
	}

	for _, pod := range lists.Filter(slices.Concat(pods.Evicted, pods.Awaited, pods.Skipped), judge.Volumes.HaveDataOnHost) {
		verdicts = append(verdicts, verdict{LosesData, pod, "a PersistentVolume is deleted with the host, and the Pod stays Pending without it", moveData})
	}
	if closing.SkipsOf(machine).Pods {
		return verdicts, nil
	}

	for _, pod := range pods.Awaited {
		verdicts = append(verdicts, verdict{Blocks, pod, "the drain waits until the work ends or the drain times out", stopWaiting})
	}

	for _, pod := range pods.Evicted {
		blocked, blocks, err := f.judgeBudgets(ctx, plan, pod)
		if err != nil {
			return verdicts, err
		}
		storage, keepsVolumes, err := f.judgeAttacher(ctx, plan, pod)
		if err != nil {
			return verdicts, err
		}

		if keepsVolumes {
			verdicts = append(verdicts, storage)
		}
		if blocks {
			verdicts = append(verdicts, blocked)
		}
		if loss := judge.LossOf(pod); !blocks && !keepsVolumes && loss != eviction.DataOnHost {
			verdicts = append(verdicts, describeLoss(pod, loss))
		}
	}
	return verdicts, nil
}

func describeLoss(pod *corev1.Pod, loss eviction.LossCause) verdict {
	kind := workloadOf(pod).kind
	switch {
	case loss == eviction.NoLoss:
		return verdict{pod: pod}
	case loss == eviction.LocalFiles:
		return verdict{LosesWork, pod, "the files in an emptyDir or an ephemeral volume are deleted", markSafeToEvict}
	case loss == eviction.OptedOut:
		return verdict{LosesWork, pod, "a closing ignores the request not to be evicted", waitForEnd}
	case kind == "":
		return verdict{LosesWork, pod, "nothing replaces a Pod without a controller", waitForEnd}
	case kind == "Job":
		return verdict{LosesWork, pod, "the Job starts over, or fails if it has no retry left", waitForEnd}
	default:
		return verdict{LosesWork, pod, "this kind of controller is not known to replace a Pod without a loss", waitForEnd}
	}
}

// judgeAttacher returns true if the Pod belongs to a CSI controller that does not run at night.
func (f *Forecaster) judgeAttacher(ctx context.Context, plan Plan, pod *corev1.Pod) (_ verdict, keepsVolumes bool, _ error) {
	if !slices.ContainsFunc(pod.Spec.Containers, isAttacher) {
		return verdict{}, false, nil
	}
	n, err := f.nightAt(ctx, plan.Drain)
	if err != nil {
		return verdict{}, false, err
	}

	replicas := lists.Filter(n.running(pod.Namespace, labels.Everything()), func(other *corev1.Pod) bool { return workloadOf(other) == workloadOf(pod) })
	keep := skipInDrain
	if n.hasControlPlaneNode() {
		keep = moveToControlPlane
	}
	return verdict{KeepsVolumes, pod, "no Node stays for this CSI controller, so no volume detaches after its eviction", keep}, n.stopsAll(replicas), nil
}

// isAttacher recognizes Kubernetes' sidecar that detaches volumes. Distributions add prefixes to its name.
func isAttacher(c corev1.Container) bool {
	return strings.Contains(c.Name, "csi-attacher") || strings.Contains(c.Image, "csi-attacher") || strings.Contains(c.Image, "external-attacher")
}
