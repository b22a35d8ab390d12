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

package closing

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// maxLostWorkBytes is enough for the usual maximum of 110 Pods. maxLostDataBytes limits the Pods that are named again.
const maxLostWorkBytes, maxLostDataBytes = 12000, 2000

// losses follows the evicted Pods of a drain until their losses are reported.
type losses struct {
	// evicted holds all of them, because a cached list can show a Pod again.
	evicted  sets.Set[podKey]
	unjudged []*corev1.Pod
	// work names the Pods whose loss is not reported yet, and data those of them whose data is on the host.
	work, data []string
}

func (l *losses) noteEviction(pod *corev1.Pod) {
	if !l.evicted.Has(keyOf(pod)) {
		l.evicted.Insert(keyOf(pod))
		l.unjudged = append(l.unjudged, pod)
	}
}

// judgeEvicted finds out what the evicted Pods have lost. If the volumes cannot be read, the drain continues, and its next
// attempt judges the Pods whose loss depends on them.
func (a *attempt) judgeEvicted(ctx context.Context) {
	l := &a.memory.losses
	volumes, err := a.drainer.reads.volumesFor(ctx, a.visit.remote, client.ObjectKeyFromObject(a.Cluster), l.unjudged)
	if err != nil {
		a.log.Error(err, "Failed to find out whether the evicted Pods have data on their host")
	}

	judge := eviction.Judge{Volumes: volumes, Now: a.Now}
	var postponed []*corev1.Pod
	for _, pod := range l.unjudged {
		switch loss := judge.LossOf(pod); {
		case loss == eviction.DataOnHost:
			l.work = append(l.work, nameOf(pod))
			l.data = append(l.data, nameOf(pod))
		case loss != eviction.NoLoss:
			l.work = append(l.work, nameOf(pod))
		case err != nil && eviction.NeedsVolumes(pod):
			postponed = append(postponed, pod)
		}
	}
	l.unjudged = postponed
}

// report logs the evicted Pods that have lost work since its last call, and returns the message for an Event, or "".
// It does not wait for the end of the drain, which can last all night, or be cancelled.
func (l *losses) report(ctx context.Context, machine *clusterv1.Machine) string {
	work, data := l.work, l.data
	l.work, l.data = nil, nil
	if len(work) == 0 {
		return ""
	}

	slices.Sort(work)
	slices.Sort(data)
	details := []any{"Machine", klog.KObj(machine), "pods", work}
	message := "The drain of Machine " + machine.Name + " has evicted Pods that lose work: " + status.JoinWithin(work, maxLostWorkBytes)
	if len(data) > 0 {
		details = append(details, "podsWithDataOnHost", data)
		message += ". These have a volume that is deleted with the host, and stay Pending without it: " + status.JoinWithin(data, maxLostDataBytes)
	}

	ctrl.LoggerFrom(ctx).Info("Evicted Pods that lose work", details...)
	return message
}
