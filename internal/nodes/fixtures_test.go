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

package nodes

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

var machineCreated = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// newDeclaration declares one taint for a Machine that has a providerID but no nodeRef yet.
func newDeclaration() *Declaration {
	return &Declaration{
		Object:  &v1alpha1.ScheduledMachine{},
		Cluster: &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "workload"}},
		Machine: &clusterv1.Machine{
			ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "worker", CreationTimestamp: metav1.NewTime(machineCreated)},
			Spec:       clusterv1.MachineSpec{ClusterName: "workload", ProviderID: "host://1"},
		},
		Taints:   []v1alpha1.NodeTaint{{Key: "workload", Effect: "NoSchedule"}},
		Outdated: func(context.Context) (bool, error) { return false, nil },
	}
}

// readyNode returns a Ready Node that was created one minute after the Machine.
func readyNode(name, providerID string) *corev1.Node {
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, UID: "1", CreationTimestamp: metav1.NewTime(machineCreated.Add(time.Minute))}}
	node.Spec.ProviderID = providerID
	node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
	return node
}

func annotateMachine(node *corev1.Node, machine string) {
	metav1.SetMetaDataAnnotation(&node.ObjectMeta, clusterv1.MachineAnnotation, machine)
}

// newKeeper returns a Keeper that uses the given client for the declaration's workload cluster.
func newKeeper(remote client.Client, d *Declaration) *Keeper {
	k := &Keeper{Recorder: record.NewFakeRecorder(1)}
	workloadtest.Connect(&k.Nodes, d.clusterKey(), remote)
	return k
}
