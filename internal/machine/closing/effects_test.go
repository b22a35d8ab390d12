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
	"testing"

	. "github.com/onsi/gomega"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

func TestJudgeWorkListsTheBudgetsOnceAndWorksWithoutThem(t *testing.T) {
	for want, answer := range map[eviction.Effect]error{
		eviction.Blocked:   nil,
		eviction.LosesWork: apierrors.NewForbidden(policyv1.Resource("poddisruptionbudgets"), "", nil),
	} {
		g, f := NewWithT(t), newFixture()
		budget := &policyv1.PodDisruptionBudget{ObjectMeta: inJobs("all"), Spec: policyv1.PodDisruptionBudgetSpec{Selector: &metav1.LabelSelector{}}}
		lists := 0
		remote := interceptor.NewClient(workloadtest.WithPods(pod("web"), pod("cache"), budget), interceptor.Funcs{
			List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
				if _, isBudgets := list.(*policyv1.PodDisruptionBudgetList); isBudgets {
					lists++
					if answer != nil {
						return answer
					}
				}
				return c.List(ctx, list, options...)
			},
		})

		reads, management := new(SharedReads), f.drainer(ruleThatSkips("cache")).APIReader
		for range 2 {
			g.Expect(reads.JudgeWork(t.Context(), management, remote, f.cluster, f.machine, f.node.Name)).To(Equal(map[string]eviction.Effect{"jobs/web": want}))
		}
		g.Expect(lists).To(Equal(1))
	}
}
