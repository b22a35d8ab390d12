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

package aetherinstallation

import (
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
)

// TestStartable: who takes Aether off since its last change failed keeps the agents that run until others do.
func TestStartable(t *testing.T) {
	const wanted, other = "agent:v2", "agent:v1"
	uninstall, err := aether.Uninstall(v1alpha1.AetherSpec{Images: v1alpha1.AetherImages{Agent: wanted}})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	for name, row := range map[string]struct {
		// present is the image that was applied last, and updated on how many of 40 nodes it is.
		present string
		updated int32
		// ready says of each image that agents have whether one of them is Ready.
		ready   map[string]bool
		untried bool
		image   string
		atOnce  string
	}{
		"the last change came to all nodes":   {wanted, 40, map[string]bool{wanted: true}, false, wanted, "100%"},
		"it is on its way":                    {wanted, 8, map[string]bool{wanted: true, other: true}, false, wanted, "7"},
		"its image cannot be pulled":          {wanted, 4, map[string]bool{wanted: false, other: true}, false, other, "7"},
		"another release is there yet":        {other, 40, map[string]bool{other: true}, true, wanted, "7"},
		"no agent runs, whatever its image":   {wanted, 4, map[string]bool{wanted: false, other: false}, false, wanted, "7"},
		"somebody has deleted all the agents": {wanted, 0, nil, false, wanted, "7"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			live := fake.NewClientBuilder()
			for image, ready := range row.ready {
				pod := &corev1.Pod{
					ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: image, Labels: map[string]string{agent.NameLabel: agent.Name}},
					Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "mesh", Image: "mesh"}, {Name: agent.Name, Image: image}}},
				}
				if ready {
					pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
				}
				live.WithObjects(pod)
			}
			present := findAgents(uninstall)
			present.Spec.Template.Spec.Containers[0].Image = row.present
			present.Status = appsv1.DaemonSetStatus{DesiredNumberScheduled: 40, UpdatedNumberScheduled: row.updated, NumberAvailable: 37}
			if row.atOnce == "100%" {
				present.Status.NumberAvailable = 40
			}
			objects, err := startable(t.Context(), live.Build(), uninstall, present, !row.untried)
			g.Expect(err).NotTo(HaveOccurred())
			ds := findAgents(objects).Spec
			g.Expect([]string{ds.Template.Spec.InitContainers[0].Image, ds.Template.Spec.Containers[0].Image}).To(HaveEach(row.image))
			g.Expect(ds.UpdateStrategy.RollingUpdate.MaxUnavailable.String()).To(Equal(row.atOnce), "three nodes are down")
			g.Expect(findAgents(uninstall).Spec.Template.Spec.Containers[0].Image).To(Equal(wanted), "they are shared")
		})
	}
}
