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

package environment

import (
	"context"
	"errors"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	kubeadmv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	bootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// ScheduledPool returns a ScheduledPool for the MachineDeployment of the same name, with the changes applied. By
// default, its schedule is always active, with two replicas inside and none outside.
func ScheduledPool(cluster, name string, changes ...func(*v1alpha1.ScheduledPool)) *v1alpha1.ScheduledPool {
	sp := &v1alpha1.ScheduledPool{
		ObjectMeta: metav1.ObjectMeta{Namespace: Namespace, Name: name},
		Spec: v1alpha1.ScheduledPoolSpec{
			ClusterName:       cluster,
			MachineDeployment: name,
			Schedule:          AlwaysOpen(),
			Inside:            &v1alpha1.PoolSize{Replicas: ptr.To[int32](2)},
			Outside:           v1alpha1.PoolSize{Replicas: ptr.To[int32](0)},
			NodeDrainTimeout:  "10m",
		},
	}
	for _, change := range changes {
		change(sp)
	}
	return sp
}

// AddMachineTemplates creates a bootstrap template and an infrastructure template of the host provider.
func (e *Environment) AddMachineTemplates(ctx context.Context, name string, host infrav1.HostMachineSpec) error {
	meta := metav1.ObjectMeta{Namespace: Namespace, Name: name}
	machines := &infrav1.HostMachineTemplate{ObjectMeta: meta}
	machines.Spec.Template.Spec = host
	return errors.Join(e.Client.Create(ctx, machines), e.Client.Create(ctx, &bootstrapv1.HostConfigTemplate{ObjectMeta: meta}))
}

// AddEmptyPool creates a MachineDeployment with zero replicas and its templates, for use in the spec.templatesFrom of
// ScheduledMachines. Its Nodes have a label with its name, and a taint that needs the feature gate MachineTaintPropagation.
//
// The pool needs Options.Kubeadm. It uses a KubeadmConfigTemplate, because holdUntilTainted does not add the pending
// taint to a HostConfig.
func (e *Environment) AddEmptyPool(ctx context.Context, cluster, name string, host infrav1.HostMachineSpec) error {
	if err := e.AddMachineTemplates(ctx, name, host); err != nil {
		return err
	}

	join := &kubeadmv1.KubeadmConfigTemplate{ObjectMeta: metav1.ObjectMeta{Namespace: Namespace, Name: name}}
	join.Spec.Template.Spec.JoinConfiguration.NodeRegistration.Name = "{{ ds.meta_data.local_hostname }}"
	if err := e.Client.Create(ctx, join); err != nil {
		return err
	}

	md := MachineDeployment(cluster, name, name, 0)
	md.Spec.Template.Spec.Bootstrap.ConfigRef.Kind = "KubeadmConfigTemplate"
	md.Spec.Template.Labels = map[string]string{"node.cluster.x-k8s.io/pool": name}
	md.Spec.Template.Spec.Taints = []clusterv1.MachineTaint{{Key: "nvidia.com/gpu", Effect: corev1.TaintEffectNoSchedule, Propagation: clusterv1.MachineTaintPropagationAlways}}
	return e.Client.Create(ctx, md)
}

// MachineDeployment returns a MachineDeployment that uses the named templates of AddMachineTemplates or AddClass.
// Its MachineSets do not work with Options.CoreUnlimited.
func MachineDeployment(cluster, name, templates string, replicas int32) *clusterv1.MachineDeployment {
	return &clusterv1.MachineDeployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: Namespace, Name: name},
		Spec: clusterv1.MachineDeploymentSpec{
			ClusterName: cluster,
			Replicas:    &replicas,
			Template: clusterv1.MachineTemplateSpec{Spec: clusterv1.MachineSpec{
				ClusterName: cluster,
				Version:     kubernetesVersion,
				Bootstrap: clusterv1.Bootstrap{
					ConfigRef: clusterv1.ContractVersionedObjectReference{APIGroup: bootstrapv1.GroupVersion.Group, Kind: "HostConfigTemplate", Name: templates},
				},
				InfrastructureRef: clusterv1.ContractVersionedObjectReference{APIGroup: infrav1.GroupVersion.Group, Kind: "HostMachineTemplate", Name: templates},
			}},
		},
	}
}

// Booking returns a Booking of all pools of a Cluster. If from is zero, it applies at once.
func Booking(cluster, name string, from, until time.Time) *v1alpha1.Booking {
	return &v1alpha1.Booking{
		ObjectMeta: metav1.ObjectMeta{Namespace: Namespace, Name: name},
		Spec:       v1alpha1.BookingSpec{ClusterName: cluster, From: metav1.NewTime(from), Until: metav1.NewTime(until), By: "anna"},
	}
}

// Follower returns a ScheduledMachine that takes its templates, labels and taints from a pool.
func Follower(cluster, name, pool string, hours v1alpha1.Schedule) *v1alpha1.ScheduledMachine {
	return &v1alpha1.ScheduledMachine{
		ObjectMeta: metav1.ObjectMeta{Namespace: Namespace, Name: name},
		Spec: v1alpha1.ScheduledMachineSpec{
			ClusterName: cluster, TemplatesFrom: &v1alpha1.PoolReference{MachineDeployment: pool, LabelsAndTaints: true}, Schedule: hours,
		},
	}
}
