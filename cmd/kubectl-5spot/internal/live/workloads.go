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

package live

import (
	"context"
	"maps"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/listing"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/parallel"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

const (
	// maxConcurrentClusters limits how many workload clusters are queried in parallel.
	maxConcurrentClusters = 10
	// slowAnswer is the time after which a command says that it is waiting for a workload cluster.
	slowAnswer = time.Second
)

// workloadClient returns a client for a workload cluster that has answered. Like Cluster API, it uses the Cluster's
// kubeconfig Secret. The snapshot also keeps an error, so an unreachable cluster costs only one timeout.
func (r Reader) workloadClient(ctx context.Context, cluster client.ObjectKey) (*listing.Client, error) {
	return r.snapshot.workloads.Get(cluster, func() (*listing.Client, error) {
		c, err := workload.Clusters{Secrets: r.direct, Scheme: r.direct.Scheme(), Controller: "kubectl-5spot"}.Connect(ctx, cluster)
		if err != nil {
			return nil, err
		}

		if r.progress != nil {
			notice := time.AfterFunc(slowAnswer, func() { r.progress.Printf("  Waiting for Cluster %s to answer", printable.Line(cluster.String())) })
			defer notice.Stop()
		}
		_, err = c.RESTMapper().RESTMapping(kinds.Node.GroupKind(), kinds.Node.Version)
		return listing.NewClient(c, metav1.NamespaceAll), err
	})
}

// PrefetchHosts connects to the Clusters of the Nodes of ScheduledMachines, so that the waits for unreachable ones overlap.
// Meanwhile, it reads the first Machine, which saves a round trip for a single host. Later reads return any error.
func (r Reader) PrefetchHosts(ctx context.Context, keys []client.ObjectKey) {
	var running []client.ObjectKey
	clusters := sets.New[client.ObjectKey]()
	for _, key := range keys {
		sm, err := object.Find[v1alpha1.ScheduledMachine](ctx, r.management, key)
		if err != nil {
			return
		}
		if sm != nil && r.hasNode(ctx, sm) {
			running = append(running, key)
			clusters.Insert(client.ObjectKey{Namespace: sm.Namespace, Name: sm.Spec.ClusterName})
		}
	}

	var reads sync.WaitGroup
	if len(running) > 0 {
		r.Prefetch(ctx, running[0].Namespace, kinds.MachineDrainRule) // The forecast of their closing needs the rules.
		reads.Go(func() { _, _ = object.Find[clusterv1.Machine](ctx, r.management, running[0]) })
	}
	parallel.Each(maps.All(clusters), maxConcurrentClusters, func(cluster client.ObjectKey, _ sets.Empty) {
		_, _ = r.workloadClient(ctx, cluster)
	})
	reads.Wait()
}

// hasNode reads the Machine only if the status names no Node. The manager may not have seen the Node of an unreachable cluster.
func (r Reader) hasNode(ctx context.Context, sm *v1alpha1.ScheduledMachine) bool {
	if sm.Status.NodeRef != nil {
		return true
	}
	if sm.Status.MachineRef == nil {
		return false
	}
	machine, _ := object.Find[clusterv1.Machine](ctx, r.management, client.ObjectKeyFromObject(sm))
	return machine != nil && machine.Status.NodeRef.IsDefined()
}

// PrefetchNamed is like [Reader.PrefetchHosts] for the Machines that [Reader.Named] finds for the names.
func (r Reader) PrefetchNamed(ctx context.Context, namespace string, names sets.Set[string]) {
	_, _ = r.listMachines(ctx, namespace, func(s situation.Situation) bool { return names.HasAny(s.Machine.Name, s.NodeName()) })
}
