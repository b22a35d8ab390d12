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
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/nodepods"
)

const (
	// watchTime is the duration of a watch. It must be shorter than the timeout of a connection's requests.
	watchTime = 9 * time.Second
	// joinTime is how long other drains of the Cluster use that watch. Later ones start another.
	joinTime = 3 * time.Second
)

// departures is a short watch on the Pods of a Cluster. It tells each drain when the kubelet has finished with its evicted Pods.
// It only triggers attempts, so a missed event costs time, but cannot end a drain.
type departures struct {
	// version is the resource version after which the watch begins.
	version string
	wake    func(ctrl.Request)

	mu       sync.Mutex
	hasEnded bool
	gone     sets.Set[types.UID]
	// awaited holds the Pods that remain for each Machine.
	awaited map[client.ObjectKey]sets.Set[types.UID]
}

// follow arranges an attempt for the moment at which the Pods have stopped, or the watch ends. It returns false if the drain
// must poll.
func (d *Drainer) follow(ctx context.Context, v visit, pods []*corev1.Pod) bool {
	version := v.pods.ResourceVersion
	if v.watcher == nil || version == "" { // A watch without a version would first send every Pod.
		return false
	}

	shared, err := d.watches.Get(ctx, client.ObjectKeyFromObject(v.cluster), memo.Freshness{MaxAge: joinTime, Now: time.Now()}, func() (*departures, error) {
		started := &departures{version: version, wake: d.Nodes.Enqueue, gone: sets.New[types.UID](), awaited: map[client.ObjectKey]sets.Set[types.UID]{}}
		go started.run(context.WithoutCancel(ctx), v.watcher)
		return started, nil
	})
	return err == nil && nodepods.HasReached(version, shared.version) && shared.await(client.ObjectKeyFromObject(v.machine), pods)
}

func (d *departures) run(ctx context.Context, live client.WithWatch) {
	ctx, cancel := context.WithTimeout(ctx, watchTime)
	defer cancel()
	defer d.end()

	changes, err := live.Watch(ctx, nodepods.NewMetadataList(), &client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: d.version}})
	if err != nil {
		ctrl.LoggerFrom(ctx).Info("Failed to watch the evicted Pods; will poll them", "error", err.Error())
		return
	}

	defer changes.Stop()
	for change := range changes.ResultChan() {
		pod, isPod := change.Object.(metav1.Object)
		if isPod && (change.Type == watch.Deleted || awaitsOnlyFinalizers(pod)) {
			d.note(pod.GetUID())
		}
	}
}

// awaitsOnlyFinalizers reports whether the kubelet has sent its last request for a Pod.
func awaitsOnlyFinalizers(pod metav1.Object) bool {
	return ptr.Equal(pod.GetDeletionGracePeriodSeconds(), new(int64(0)))
}

// await returns false if the watch has ended.
func (d *departures) await(machine client.ObjectKey, pods []*corev1.Pod) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.hasEnded {
		return false
	}

	remaining := sets.New[types.UID]()
	for _, pod := range pods {
		if !d.gone.Has(pod.UID) {
			remaining.Insert(pod.UID)
		}
	}
	d.awaited[machine] = remaining
	d.wakeFinished()
	return true
}

func (d *departures) note(pod types.UID) {
	d.mu.Lock()
	defer d.mu.Unlock()

	d.gone.Insert(pod)
	for _, remaining := range d.awaited {
		remaining.Delete(pod)
	}
	d.wakeFinished()
}

func (d *departures) end() {
	d.mu.Lock()
	defer d.mu.Unlock()

	d.hasEnded = true
	d.wakeFinished()
}

// wakeFinished triggers an attempt for each Machine about which the watch has nothing more to tell.
func (d *departures) wakeFinished() {
	for machine, remaining := range d.awaited {
		if len(remaining) == 0 || d.hasEnded {
			delete(d.awaited, machine)
			d.wake(ctrl.Request{NamespacedName: machine})
		}
	}
}
