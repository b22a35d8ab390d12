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

package operations_test

import (
	"net/http"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/controlplane"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/infrastructure/api/infrastructure/v1beta2"
)

// addPool creates a MachineDeployment with two replicas.
func addPool(name string) *clusterv1.MachineDeployment {
	GinkgoHelper()
	return expectations.Create(ctx, env.Client, environment.MachineDeployment(clusterName, name, templates, 2))
}

// addSchedule creates a ScheduledPool that always specifies the given replicas.
func addSchedule(name string, md *clusterv1.MachineDeployment, replicas int32, changes ...func(*v1alpha1.ScheduledPool)) *v1alpha1.ScheduledPool {
	GinkgoHelper()
	sp := environment.ScheduledPool(clusterName, name)
	sp.Spec.MachineDeployment, sp.Spec.Inside.Replicas = md.Name, &replicas
	return expectations.Create(ctx, env.Client, sp, changes...)
}

// machineCreationsAndDeletions also finds Machines that existed only for a moment.
func machineCreationsAndDeletions() []controlplane.AuditEvent {
	return expectations.Writes(env.Management, func(e controlplane.AuditEvent) bool { return e.Code == http.StatusCreated || e.Verb == "delete" },
		"machines", client.ObjectKey{Namespace: environment.Namespace})
}

var _ = It("A restore keeps every Machine, pause and saved size, even if it is interrupted", func() {
	start(environment.Options{})
	combined, paused, hibernated := addPool("combined"), addPool("paused"), addPool("hibernated")
	base, peak := addSchedule("base", combined, 1), addSchedule("peak", combined, 2)
	suspended := addSchedule("suspended", paused, 1, func(sp *v1alpha1.ScheduledPool) { sp.Annotations = map[string]string{clusterv1.PausedAnnotation: ""} })
	nights := addSchedule("nights", hibernated, 0, func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule, sp.Spec.Inside = environment.NeverOpen(), nil })
	sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine(clusterName, "desk"), func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.Schedule = environment.NeverOpen()
	})
	override := expectations.Create(ctx, env.Client, environment.Override(sm, v1alpha1.OverrideStarted, time.Now().Add(time.Hour)))
	pausedCluster := expectations.Create(ctx, env.Client, &clusterv1.Cluster{
		ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "maintenance"},
		Spec: clusterv1.ClusterSpec{Paused: new(true), InfrastructureRef: clusterv1.ContractVersionedObjectReference{
			APIGroup: infrav1.GroupVersion.Group, Kind: "HostCluster", Name: "maintenance",
		}},
	})
	expectations.WaitForMachines(ctx, env.Client, hibernated, 2)
	restart := expectations.StartRestartableManager(env, environment.ManagerOptions{})
	machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}}
	settledUIDs := func() []any {
		GinkgoHelper()
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Eventually(condition(peak, v1alpha1.ReadyCondition)).Should(Equal("True/" + v1alpha1.PoolAtSizeReason))
		Eventually(condition(nights, v1alpha1.ReadyCondition)).Should(Equal("True/" + v1alpha1.PoolAtSizeReason))
		Eventually(condition(paused, pool.ReplicasScheduledCondition)).Should(Equal("False/" + pool.SchedulePausedReason))
		expectations.WaitForMachines(ctx, env.Client, hibernated, 0)
		Expect(expectations.Get(ctx, env.Client, hibernated)(Default).Annotations).To(HaveKeyWithValue(pool.SavedReplicasAnnotation, "2"))
		return []any{
			expectations.WaitForMachines(ctx, env.Client, combined, 2), expectations.WaitForMachines(ctx, env.Client, paused, 2),
			expectations.Get(ctx, env.Client, machine)(Default).UID,
		}
	}
	before := settledUIDs()
	writes := len(machineCreationsAndDeletions())
	run(scripts("operations/backup.md", "Export manifests with kubectl")[0])
	steps := scripts("operations/backup.md", "Restore")
	Expect(steps).To(HaveLen(3))
	pause, apply, unpause := steps[0], steps[1], steps[2]

	By("losing all objects of the provider")
	restart(func() {
		expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) { sm.Finalizers = nil })
		expectations.Edit(ctx, env.Client, machine, func(m *clusterv1.Machine) { m.OwnerReferences = nil })
		for _, o := range []client.Object{base, peak, suspended, nights, sm, override} {
			expectations.Delete(ctx, env.Client, o)
		}
		run(pause)
	})

	By("restoring only the objects that would remove Machines on their own")
	run(`jq '.items |= map(select(.metadata.name | IN("base", "desk")))' 5spot-backup.json | kubectl apply -f -`)
	Eventually(condition(base, v1alpha1.PausedCondition)).Should(HavePrefix("True/"))
	Eventually(condition(sm, v1alpha1.PausedCondition)).Should(HavePrefix("True/"))

	By("starting the procedure again")
	run(pause)
	run(apply)
	run(unpause)
	Expect(settledUIDs()).To(Equal(before))
	Expect(machineCreationsAndDeletions()).To(HaveLen(writes))
	Expect(metav1.IsControlledBy(machine, sm)).To(BeTrue())
	Expect(expectations.Get(ctx, env.Client, pausedCluster)(Default).Spec.Paused).To(HaveValue(BeTrue()))
})
