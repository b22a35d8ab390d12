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
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// podWithLocalVolume returns the Pod of a ReplicaSet, and the volume of its claim.
func podWithLocalVolume(name string) (*corev1.Pod, *corev1.PersistentVolume) {
	p := pod(name)
	p.OwnerReferences = []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "ReplicaSet", Name: name, Controller: new(true)}}
	p.Spec.Volumes = []corev1.Volume{{Name: "data", VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: name}}}}

	volume := &corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: name}}
	volume.Spec.ClaimRef = &corev1.ObjectReference{Namespace: p.Namespace, Name: name}
	volume.Spec.HostPath = &corev1.HostPathVolumeSource{}
	return p, volume
}

func TestJudgeWorkSendsEachListOnceAndWorksWithoutAForbiddenOne(t *testing.T) {
	const budgets, volumes = "*v1.PodDisruptionBudgetList", "*v1.PersistentVolumeList"
	for forbidden, want := range map[string]eviction.Tally{
		"":      {LosesData: 1, Blocked: 1},
		budgets: {LosesData: 1, LosesWork: 1},
		volumes: {Blocked: 2},
	} {
		g, f := NewWithT(t), newFixture()
		budget := &policyv1.PodDisruptionBudget{ObjectMeta: inJobs("all"), Spec: policyv1.PodDisruptionBudgetSpec{Selector: &metav1.LabelSelector{}}}
		wiki, volume := podWithLocalVolume("wiki")
		lists := map[string]int{}
		remote := interceptor.NewClient(workloadtest.WithPods(pod("web"), pod("cache"), wiki, volume, budget), interceptor.Funcs{
			List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
				kind := fmt.Sprintf("%T", list)
				lists[kind]++
				if kind == forbidden {
					return apierrors.NewForbidden(schema.GroupResource{}, "", nil)
				}
				return c.List(ctx, list, options...)
			},
		})

		reads, management := new(SharedReads), f.drainer(ruleThatSkips("cache")).APIReader
		for range 2 {
			names, effects, err := reads.JudgeWork(t.Context(), management, remote, f.cluster, f.machine, f.node.Name)
			g.Expect(names, err).To(Equal([]string{"jobs/web", "jobs/wiki"}))
			g.Expect(effects).To(Equal(want), forbidden)
		}
		g.Expect(lists).To(And(HaveKeyWithValue(budgets, 1), HaveKeyWithValue(volumes, 1)))
	}
}

func TestJudgeWorkCountsTheDataOfAPodThatTheDrainSkips(t *testing.T) {
	g, f := NewWithT(t), newFixture()
	wiki, volume := podWithLocalVolume("wiki")
	wiki.Labels = map[string]string{clusterv1.PodDrainLabel: "skip"}

	names, effects, err := new(SharedReads).JudgeWork(t.Context(), f.drainer().APIReader, workloadtest.WithPods(wiki, volume), f.cluster, f.machine, f.node.Name)
	g.Expect(names, err).To(BeEmpty())
	g.Expect(effects).To(Equal(eviction.Tally{LosesData: 1}))
}

func TestUnreadableVolumesFailACountButDelayOnlyTheReportOfADrain(t *testing.T) {
	g, f := NewWithT(t), newFixture()
	f.listErr = func(list client.ObjectList) error {
		if _, isVolumes := list.(*corev1.PersistentVolumeList); isVolumes {
			return apierrors.NewServiceUnavailable("starting")
		}
		return nil
	}
	wiki, volume := podWithLocalVolume("wiki")
	d := f.drainer(wiki, volume, pod("bare"))

	_, _, err := new(SharedReads).JudgeWork(t.Context(), d.APIReader, d.Client, f.cluster, f.machine, f.node.Name)
	g.Expect(err).To(MatchError("listing PersistentVolumes: starting"))
	g.Expect(d.Drain(t.Context(), f.request()).LostWork).To(HaveSuffix("lose work: jobs/bare"))
	g.Expect(f.evicted).To(HaveKey("wiki"))

	f.listErr = func(client.ObjectList) error { return nil }
	g.Expect(d.Drain(t.Context(), f.request()).LostWork).To(HaveSuffix(
		"lose work: jobs/wiki. These have a volume that is deleted with the host, and stay Pending without it: jobs/wiki"))
	g.Expect(d.Drain(t.Context(), f.request()).LostWork).To(BeEmpty())
}
