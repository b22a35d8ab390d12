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

package expectations

import (
	"context"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// PoolSize returns a function that reads a MachineDeployment or MachinePool into o, and formats its replicas and
// autoscaler bounds as "3" or "3 in 1-4".
func PoolSize(ctx context.Context, c client.Client, o client.Object) func(Gomega) string {
	return func(g Gomega) string {
		p := pool.Of(Get(ctx, c, o)(g))
		if p.Size().Bounds {
			return fmt.Sprintf("%d in %s", p.Replicas(), p.Size())
		}
		return fmt.Sprint(p.Replicas())
	}
}

// AutoscalerBounds returns the annotations that let the cluster-autoscaler scale a pool.
func AutoscalerBounds(lower, upper int) map[string]string {
	return map[string]string{clusterv1.AutoscalerMinSizeAnnotation: fmt.Sprint(lower), clusterv1.AutoscalerMaxSizeAnnotation: fmt.Sprint(upper)}
}

// MachineUIDs returns a function that reads the UIDs of a MachineDeployment's Machines, by Node name. It fails while
// a Machine has no Node or is being deleted.
func MachineUIDs(ctx context.Context, c client.Client, md *clusterv1.MachineDeployment) func(Gomega) map[string]types.UID {
	return func(g Gomega) map[string]types.UID {
		list, uids := &clusterv1.MachineList{}, map[string]types.UID{}
		g.Expect(c.List(ctx, list, client.InNamespace(md.Namespace), client.MatchingLabels{clusterv1.MachineDeploymentNameLabel: md.Name})).To(Succeed())
		for _, m := range list.Items {
			g.Expect(m.DeletionTimestamp).To(BeNil(), "Machine %s is being deleted", m.Name)
			g.Expect(m.Status.NodeRef.Name).NotTo(BeEmpty(), "Machine %s has no Node", m.Name)
			uids[m.Status.NodeRef.Name] = m.UID
		}
		return uids
	}
}

// WaitForMachines waits until a MachineDeployment has exactly count Machines, each with a Node and none being deleted.
// It returns their [MachineUIDs].
func WaitForMachines(ctx context.Context, c client.Client, md *clusterv1.MachineDeployment, count int) (uids map[string]types.UID) {
	GinkgoHelper()
	Eventually(func(g Gomega) map[string]types.UID {
		uids = MachineUIDs(ctx, c, md)(g)
		return uids
	}).Should(HaveLen(count), "Machines of %s", md.Name)
	return uids
}
