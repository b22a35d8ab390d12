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

package risks

import (
	"context"
	"fmt"
	"os"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// LookupInterval is the longest time for which the result of a lookup is reused.
const LookupInterval = 5 * time.Minute

// Lookups reads the facts for warnings that the manager may not watch. A failed read counts as a negative
// answer until the next lookup.
type Lookups struct {
	ClusterAPI handover.ClusterAPI
	results    memo.Cache[string, any]
}

func lookUp[T any](ctx context.Context, l *Lookups, subject string, read func() (T, error)) T {
	l.results.Expire(time.Now(), LookupInterval)
	found, _ := l.results.Get(subject, func() (any, error) {
		value, err := read()
		if err != nil {
			ctrl.LoggerFrom(ctx).Info("Could not read "+subject+", so the pool's warnings may be inaccurate", "error", err.Error())
		}
		return value, nil
	})
	return found.(T)
}

// infrastructure returns the content of a MachineDeployment's infrastructure template or of a MachinePool's
// infrastructure object, or nil. It must not be modified.
func (l *Lookups) infrastructure(ctx context.Context, p pool.Pool) map[string]any {
	return l.object(ctx, p.GetNamespace(), p.MachineSpec().InfrastructureRef)
}

// object returns the content of a provider's object, or nil. It must not be modified.
func (l *Lookups) object(ctx context.Context, namespace string, ref clusterv1.ContractVersionedObjectReference) map[string]any {
	return lookUp(ctx, l, ref.Kind+" "+namespace+"/"+ref.Name, func() (map[string]any, error) {
		obj, err := l.ClusterAPI.Read(ctx, namespace, ref)
		if err != nil {
			return nil, err
		}

		obj.SetManagedFields(nil)
		return obj.Object, nil
	})
}

// skipsDrains reports whether Cluster API is known to delete the Machines of a Cluster without a drain.
func (l *Lookups) skipsDrains(ctx context.Context, cluster *clusterv1.Cluster) bool {
	return lookUp(ctx, l, fmt.Sprint("the control plane of Cluster ", client.ObjectKeyFromObject(cluster)), func() (bool, error) {
		drains, err := l.ClusterAPI.Drains(ctx, cluster)
		return !drains && err == nil, err
	})
}

// reportsCapacity reports whether the pool's infrastructure template describes a Node to the cluster-autoscaler.
func (l *Lookups) reportsCapacity(ctx context.Context, p pool.Pool) bool {
	capacity, _, _ := unstructured.NestedMap(l.infrastructure(ctx, p), "status", "capacity")
	return capacity["cpu"] != nil && capacity["memory"] != nil
}

// managerNode returns the name of the Node on which the manager runs, or "" if it does not run in a Pod. The
// manager's Deployment sets the environment variables.
func (l *Lookups) managerNode(ctx context.Context) string {
	return lookUp(ctx, l, "the manager's Pod", func() (string, error) {
		pod, key := &corev1.Pod{}, client.ObjectKey{Namespace: os.Getenv("POD_NAMESPACE"), Name: os.Getenv("POD_NAME")}
		if key.Name == "" {
			return "", nil
		}
		err := l.ClusterAPI.APIReader.Get(ctx, key, pod)
		return pod.Spec.NodeName, err
	})
}
