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

package handover

import (
	"errors"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
)

func controlPlaneMachine() *clusterv1.Machine {
	return &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{
		Namespace: "team", Name: "control-plane", Labels: map[string]string{clusterv1.ClusterNameLabel: "prod", clusterv1.MachineControlPlaneLabel: ""},
	}}
}

var hostedKind = schema.GroupVersionKind{Group: "controlplane.cluster.x-k8s.io", Version: "v1", Kind: "HostedControlPlane"}

func hosted(isExternal bool) *unstructured.Unstructured {
	o := &unstructured.Unstructured{Object: map[string]any{"status": map[string]any{"externalManagedControlPlane": isExternal}}}
	o.SetGroupVersionKind(hostedKind)
	o.SetNamespace("team")
	o.SetName("prod")
	return o
}

func TestWhoDrains(t *testing.T) {
	unknown := []clusterv1.Machine{{Spec: clusterv1.MachineSpec{ProviderID: "host://1"}}}
	for name, row := range map[string]struct {
		removal      Removal
		controlPlane client.Object
		want         Turn
	}{
		"an ordinary removal":                           {Removal{}, controlPlaneMachine(), ByManager},
		"an ordinary removal after a restore":           {Removal{Machines: unknown}, controlPlaneMachine(), ByManager},
		"a pre-drain hook":                              {Removal{HasPreDrainHook: true}, controlPlaneMachine(), ByClusterAPI},
		"a rollout":                                     {Removal{InRollout: true}, controlPlaneMachine(), ByClusterAPI},
		"a Cluster that only Cluster API reaches":       {Removal{IsCutOff: true}, controlPlaneMachine(), ByClusterAPI},
		"a rollout with an external control plane":      {Removal{InRollout: true}, hosted(true), ByClusterAPI},
		"a rollout whose control plane is not external": {Removal{InRollout: true}, hosted(false), ByManager},
		"a rollout whose control plane cannot be read":  {Removal{InRollout: true}, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "other"}}, ByManager},
		"a hook that Cluster API would skip":            {Removal{HasPreDrainHook: true}, hosted(false), ByManager},
		"a hook after a restore":                        {Removal{HasPreDrainHook: true, Machines: unknown}, controlPlaneMachine(), AfterNodeLookup},
		"a MachinePool in any Cluster":                  {Removal{OfMachinePool: true}, hosted(false), ByClusterAPI},
		"a MachinePool after a restore":                 {Removal{OfMachinePool: true, Machines: unknown}, hosted(true), AfterNodeLookup},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			scheme := runtime.NewScheme()
			g.Expect(errors.Join(corev1.AddToScheme(scheme), clusterv1.AddToScheme(scheme))).To(Succeed())
			mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{hostedKind.GroupVersion()})
			mapper.Add(hostedKind, meta.RESTScopeNamespace)
			c := fake.NewClientBuilder().WithScheme(scheme).WithRESTMapper(mapper).WithObjects(row.controlPlane).Build()

			row.removal.Cluster = &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "prod"}}
			row.removal.Cluster.Spec.ControlPlaneRef = clusterv1.ContractVersionedObjectReference{APIGroup: hostedKind.Group, Kind: hostedKind.Kind, Name: "prod"}
			g.Expect(ClusterAPI{Client: c, APIReader: c}.WhoDrains(t.Context(), row.removal)).To(Equal(row.want))
		})
	}
}
