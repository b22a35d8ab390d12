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

package capi

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/yaml"
)

func TestShouldAnswerUnlessTheClusterIsBeingCreatedOrDeleted(t *testing.T) {
	const (
		controlPlane = `spec: {controlPlaneRef: {kind: KubeadmControlPlane, name: a}}`
		provisioned  = `initialization: {infrastructureProvisioned: true}`
		noMachines   = `conditions: [{type: ControlPlaneMachinesReady, status: "True", reason: NoReplicas}]`
	)
	for _, row := range []struct {
		name, cluster string
		want          bool
	}{
		{"new", ``, false},
		{"control plane is starting", controlPlane + `, status: {` + provisioned + `, ` + noMachines + `}`, false},
		{"control plane is initialized", controlPlane + `, status: {initialization: {controlPlaneInitialized: true}}`, true},
		{"topology has no control plane yet", `spec: {topology: {version: v1.35.0}}, status: {` + provisioned + `, ` + noMachines + `}`, false},
		{"standalone Machine is starting", `status: {` + provisioned + `, conditions: [{type: ControlPlaneMachinesReady, reason: NotReady}]}`, false},
		{"standalone Machine has a Node", `status: {` + provisioned + `, conditions: [{type: ControlPlaneInitialized, status: "True"}]}`, true},
		{"no control plane", `status: {` + provisioned + `, ` + noMachines + `}`, true},
		{"no control plane, and no infrastructure yet", `status: {` + noMachines + `}`, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			cluster := &clusterv1.Cluster{}
			g.Expect(yaml.UnmarshalStrict([]byte("{"+row.cluster+"}"), cluster)).To(Succeed())
			g.Expect(ShouldAnswer(cluster)).To(Equal(row.want))
			g.Expect(IsUnreachable(cluster)).To(BeFalse(), "no probe has failed")

			conditions.Set(cluster, metav1.Condition{Type: clusterv1.ClusterRemoteConnectionProbeCondition, Status: metav1.ConditionFalse})
			g.Expect(IsUnreachable(cluster)).To(Equal(row.want))

			cluster.DeletionTimestamp = new(metav1.Now())
			g.Expect(ShouldAnswer(cluster)).To(BeFalse(), "the Cluster is being deleted")
		})
	}
}

func TestAwaitsControlPlaneOnlyWithAControlPlaneObjectThatIsNotInitialized(t *testing.T) {
	const controlPlane = `spec: {controlPlaneRef: {kind: KubeadmControlPlane, name: a}}`
	g := NewWithT(t)
	for manifest, want := range map[string]bool{
		controlPlane:                           true,
		`spec: {topology: {version: v1.35.0}}`: true,
		controlPlane + `, status: {initialization: {controlPlaneInitialized: true}}`:               false,
		controlPlane + `, status: {conditions: [{type: ControlPlaneInitialized, status: "True"}]}`: false,
		`status: {conditions: [{type: ControlPlaneInitialized, status: "False"}]}`:                 false,
	} {
		cluster := &clusterv1.Cluster{}
		g.Expect(yaml.UnmarshalStrict([]byte("{"+manifest+"}"), cluster)).To(Succeed())
		g.Expect(AwaitsControlPlane(cluster)).To(Equal(want), manifest)
	}
	g.Expect(AwaitsControlPlane(nil)).To(BeFalse())
}
