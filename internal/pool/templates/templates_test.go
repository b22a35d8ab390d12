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

package templates

import (
	"context"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/event"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
)

type change = func(*clusterv1.MachineDeployment)

func deployment(name string, changes ...change) *clusterv1.MachineDeployment {
	md := &clusterv1.MachineDeployment{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: name}}
	md.Spec.ClusterName = "workload"
	md.Spec.Template.Spec = clusterv1.MachineSpec{
		Version:           "v1.36.3",
		FailureDomain:     "a",
		Bootstrap:         clusterv1.Bootstrap{ConfigRef: clusterv1.ContractVersionedObjectReference{APIGroup: "bootstrap.cluster.x-k8s.io", Kind: "KubeadmConfigTemplate", Name: "join"}},
		InfrastructureRef: clusterv1.ContractVersionedObjectReference{APIGroup: "infrastructure.cluster.x-k8s.io", Kind: "AWSMachineTemplate", Name: "large"},
	}
	for _, change := range changes {
		change(md)
	}
	return md
}

func follower() *v1alpha1.ScheduledMachine {
	return &v1alpha1.ScheduledMachine{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "night"},
		Spec:       v1alpha1.ScheduledMachineSpec{ClusterName: "workload", TemplatesFrom: &v1alpha1.PoolReference{MachineDeployment: "gpu"}},
	}
}

func TestReadFindsTheWorkerPoolOfTheClusterByEitherName(t *testing.T) {
	inTopology := func(md *clusterv1.MachineDeployment) {
		md.Labels = map[string]string{clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "gpu"}
	}
	terminating := func(md *clusterv1.MachineDeployment) {
		md.DeletionTimestamp = new(metav1.Unix(1, 0))
		md.Finalizers = []string{clusterv1.MachineDeploymentFinalizer}
	}
	controlPlane := func(md *clusterv1.MachineDeployment) {
		md.Spec.Template.Labels = map[string]string{clusterv1.MachineControlPlaneLabel: ""}
	}
	scheme := runtime.NewScheme()
	utilruntime.Must(clusterv1.AddToScheme(scheme))
	for name, row := range map[string]struct {
		pools []client.Object
		want  string
	}{
		"its own name":                  {[]client.Object{deployment("cpu"), deployment("gpu")}, "gpu"},
		"its name in the topology":      {[]client.Object{deployment("workload-gpu-x", inTopology)}, "workload-gpu-x"},
		"its own name takes precedence": {[]client.Object{deployment("a", inTopology), deployment("gpu"), deployment("z", inTopology)}, "gpu"},
		"a terminating predecessor":     {[]client.Object{deployment("a", inTopology), deployment("z", inTopology, terminating)}, "a"},
		"another Cluster":               {[]client.Object{deployment("gpu", func(md *clusterv1.MachineDeployment) { md.Spec.ClusterName = "other" })}, ""},
		"another namespace":             {[]client.Object{deployment("gpu", func(md *clusterv1.MachineDeployment) { md.Namespace = "other" })}, ""},
		"a control plane":               {[]client.Object{deployment("gpu", controlPlane)}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			s := Read(t.Context(), fake.NewClientBuilder().WithScheme(scheme).WithObjects(row.pools...).Build(), follower())
			g.Expect(s.Pool).To(Equal(row.want))
			if row.want == "" {
				g.Expect(s.Problem).To(And(HaveField("Reason", v1alpha1.PoolNotFoundReason), MatchError(ContainSubstring("no MachineDeployment of workers named gpu"))))
			}
		})
	}
}

type forbidden struct{ client.Reader }

func (forbidden) List(context.Context, client.ObjectList, ...client.ListOption) error {
	return availability.Forbidden(&clusterv1.MachineDeployment{})
}

func TestReadReportsAMissingPermissionOnlyWithTemplatesFrom(t *testing.T) {
	g := NewWithT(t)
	g.Expect(Read(t.Context(), forbidden{}, &v1alpha1.ScheduledMachine{})).To(BeZero())
	g.Expect(Read(t.Context(), forbidden{}, follower()).Problem).To(MatchError(ContainSubstring("grant the manager get, list and watch on machinedeployments")))
}

func TestResolveSuppliesOnlyWhatTheSpecLeavesOut(t *testing.T) {
	g := NewWithT(t)
	sm := follower()
	g.Expect(Resolve(sm, deployment("gpu")).Fill(sm.Spec)).To(And(
		HaveField("BootstrapRef.Name", "join"), HaveField("InfrastructureRef.Name", "large"), HaveField("Version", "v1.36.3"), HaveField("FailureDomain", "a")))

	sm.Spec.InfrastructureSpec = &v1alpha1.EmbeddedObject{}
	sm.Spec.BootstrapRef = &v1alpha1.TemplateReference{}
	sm.Spec.Version = "v1.35.0"
	sm.Spec.FailureDomain = "b"
	g.Expect(Resolve(sm, deployment("gpu"))).To(Equal(Supplied{Pool: "gpu"}))
}

func TestResolveReportsAPoolWithoutUsableTemplates(t *testing.T) {
	for want, change := range map[string]change{
		"has no bootstrap template": func(md *clusterv1.MachineDeployment) { md.Spec.Template.Spec.Bootstrap = clusterv1.Bootstrap{} },
		"refers to AWSClusterTemplate as a template": func(md *clusterv1.MachineDeployment) {
			md.Spec.Template.Spec.InfrastructureRef.Kind = "AWSClusterTemplate"
		},
		"built-in Kubernetes kinds": func(md *clusterv1.MachineDeployment) { md.Spec.Template.Spec.InfrastructureRef.APIGroup = "apps" },
	} {
		NewWithT(t).Expect(Resolve(follower(), deployment("gpu", change)).Problem).To(And(
			HaveField("Reason", v1alpha1.TemplateNotFoundReason), MatchError(ContainSubstring(want))))
	}
}

func TestPoolChangedIgnoresScaling(t *testing.T) {
	g := NewWithT(t)
	accepts := func(c change) bool {
		return PoolChanged.Update(event.UpdateEvent{ObjectOld: deployment("gpu"), ObjectNew: deployment("gpu", c)})
	}
	g.Expect(accepts(func(md *clusterv1.MachineDeployment) { md.Spec.Replicas = new(int32(3)) })).To(BeFalse())
	g.Expect(accepts(func(md *clusterv1.MachineDeployment) { md.Spec.Template.Spec.Version = "v1.37.0" })).To(BeTrue())
	g.Expect(accepts(func(md *clusterv1.MachineDeployment) { md.Spec.Selector.MatchLabels = map[string]string{"a": "b"} })).To(BeTrue())
	g.Expect(accepts(func(md *clusterv1.MachineDeployment) {
		md.Annotations = map[string]string{clusterv1.MachineSetSkipPreflightChecksAnnotation: "All"}
	})).To(BeTrue())
	g.Expect(accepts(func(md *clusterv1.MachineDeployment) { md.DeletionTimestamp = new(metav1.Unix(1, 0)) })).To(BeTrue())
}

func TestDescribeNamesTheFieldsThatOverrideThePool(t *testing.T) {
	g := NewWithT(t)
	spec := follower().Spec
	g.Expect(Describe(spec)).To(Equal("Each new Machine follows MachineDeployment gpu (spec.templatesFrom)."))

	spec.InfrastructureSpec = &v1alpha1.EmbeddedObject{}
	spec.Version = "v1.36.3"
	g.Expect(Describe(spec)).To(HaveSuffix("(spec.templatesFrom), except for spec.infrastructureSpec, spec.version."))

	spec.BootstrapRef = &v1alpha1.TemplateReference{}
	sentence, isWarning := Describe(spec)
	g.Expect(sentence).To(And(HavePrefix("MachineDeployment gpu supplies no template"), HaveSuffix("remove spec.bootstrapRef, spec.infrastructureSpec, spec.version.")))
	g.Expect(isWarning).To(BeTrue())
}
