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
	"errors"
	"os"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// createStored creates an object as an interrupted uninstall of v0.1.6 left it, including its UID.
func (w *world) createStored(c client.Client, name string, o client.Object) {
	data, err := os.ReadFile("../../../../../hack/compatibility/released/stored/v0.1.6/uninstalling-" + name + ".yaml")
	w.Expect(errors.Join(err, yaml.UnmarshalStrict(data, o))).To(Succeed())
	o.SetResourceVersion("")
	w.Expect(c.Create(w.ctx, o)).To(Succeed())
}

// In the stored state, all windows of the pools are closed. The uninstall of v0.1.6 was interrupted after it had paused
// the schedules, resized the pools, and deleted the larger of the two schedules of the pool "office".
func TestUninstallFinishesTheInterruptedUninstallOfARelease(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		<-time.After(time.Until(time.Date(2026, time.December, 31, 12, 0, 0, 0, time.UTC)))
		w := newWorld(t, installation()...)
		for _, name := range []string{"hibernated", "office"} {
			w.createStored(w.management, name+"-pool", &clusterv1.MachineDeployment{})
			w.createStored(w.management, name+"-scheduledpool", &v1alpha1.ScheduledPool{})
		}
		w.createStored(w.management, "scheduledmachine", &v1alpha1.ScheduledMachine{})
		w.createStored(w.management, "machine", &clusterv1.Machine{})
		w.createStored(w.workload, "node", &corev1.Node{})
		daytime := map[string]string{"hibernated": "2 (autoscaler bounds 1-5)", "office": "3"}

		w.runManager()
		w.Expect(w.sizes()).To(Equal(daytime), "the upgraded manager must not scale the pools")

		out, err := w.uninstall(Options{KeepMachines: true})
		w.Expect(err).NotTo(HaveOccurred(), out)
		w.Expect(w.sizes()).To(Equal(daytime))
		w.Expect(w.deployments()).To(HaveEach(HaveField("Annotations", Not(HaveKey(ContainSubstring("5spot"))))))
		w.Expect(w.manifests()).To(And(HaveKey("Machine default/desk"), Not(HaveKey(HavePrefix("Scheduled")))))
		w.Expect(all[*corev1.Node](w, w.workload, &corev1.NodeList{})).To(ConsistOf(HaveField("Spec.Taints", ContainElement(HaveField("Key", "lent")))))
	})
}
