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

package inputs

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
)

func validSpec() v1alpha1.ScheduledMachineSpec {
	return v1alpha1.ScheduledMachineSpec{
		ClusterName: "workload",
		Schedule:    v1alpha1.Schedule{DaysOfWeek: []string{"mon-fri"}, HoursOfDay: []string{"9-17"}},
		BootstrapSpec: &v1alpha1.EmbeddedObject{
			APIVersion: "bootstrap.cluster.x-k8s.io/v1beta2", Kind: "KubeadmConfig", Spec: runtime.RawExtension{Raw: []byte(`{}`)},
		},
		InfrastructureRef: &v1alpha1.TemplateReference{
			APIGroup: "infrastructure.cluster.x-k8s.io", Kind: "DockerMachineTemplate", Name: "t",
		},
	}
}

func TestValidateNamesInvalidFieldAndRemedy(t *testing.T) {
	type spec = v1alpha1.ScheduledMachineSpec
	for _, row := range []struct {
		name   string
		change func(*spec)
		want   []string // parts of the only error, or nil if the spec is valid
	}{
		{"valid spec", func(*spec) {}, nil},
		{"clusterName of 63 characters", func(s *spec) { s.ClusterName = strings.Repeat("a", 63) }, nil},
		{"clusterName of 64 characters", func(s *spec) { s.ClusterName = strings.Repeat("a", 64) }, []string{"spec.clusterName", "1 to 63"}},
		{"no clusterName", func(s *spec) { s.ClusterName = "" }, []string{"spec.clusterName", "must be the name of a Cluster"}},
		{"clusterName with a newline", func(s *spec) { s.ClusterName = "a\n" }, []string{"spec.clusterName"}},
		{"clusterName not ASCII", func(s *spec) { s.ClusterName = "clüster" }, []string{"spec.clusterName"}},
		{"day", func(s *spec) { s.Schedule.DaysOfWeek = []string{"monday"} }, []string{"spec.schedule.daysOfWeek[0]"}},
		{"no bootstrap", func(s *spec) { s.BootstrapSpec = nil }, []string{"spec.bootstrapSpec", "exactly one"}},
		{"the bootstrap template of a pool", func(s *spec) {
			s.BootstrapSpec = nil
			s.TemplatesFrom = &v1alpha1.PoolReference{MachineDeployment: "gpu"}
		}, nil},
		{"a pool as the plugin prints it", func(s *spec) { s.TemplatesFrom = &v1alpha1.PoolReference{MachineDeployment: "md/gpu"} },
			[]string{"spec.templatesFrom.machineDeployment", "gpu instead of md/gpu"}},
		{"a pool without a name", func(s *spec) { s.TemplatesFrom = &v1alpha1.PoolReference{} }, []string{"spec.templatesFrom.machineDeployment"}},
		{"two infrastructures", func(s *spec) {
			s.InfrastructureSpec = &v1alpha1.EmbeddedObject{}
		}, []string{"spec.infrastructureRef", "exactly one"}},
		{"core kind", func(s *spec) { s.BootstrapSpec.APIVersion = "v1" }, []string{"spec.bootstrapSpec.apiVersion", "built-in Kubernetes kinds"}},
		{"apps", func(s *spec) { s.BootstrapSpec.APIVersion = "apps/v1" }, []string{"spec.bootstrapSpec.apiVersion", "built-in Kubernetes kinds"}},
		{"RBAC", func(s *spec) {
			s.BootstrapSpec.APIVersion = "rbac.authorization.k8s.io/v1"
		}, []string{"spec.bootstrapSpec.apiVersion", "built-in Kubernetes kinds"}},
		{"Cluster API's own kinds", func(s *spec) {
			s.BootstrapSpec.APIVersion = "cluster.x-k8s.io/v1beta2"
		}, []string{"spec.bootstrapSpec.apiVersion", "no bootstrap or infrastructure kinds"}},
		{"this provider's kinds", func(s *spec) {
			s.BootstrapSpec.APIVersion = "5spot.finos.org/v1alpha1"
		}, []string{"spec.bootstrapSpec.apiVersion", "no bootstrap or infrastructure kinds"}},
		{"infrastructure as bootstrap", func(s *spec) {
			s.BootstrapSpec.APIVersion = "infrastructure.cluster.x-k8s.io/v1beta2"
		}, []string{"spec.bootstrapSpec.apiVersion", "infrastructure providers"}},
		{"bootstrap as infrastructure", func(s *spec) {
			s.InfrastructureRef.APIGroup = "bootstrap.cluster.x-k8s.io"
		}, []string{"spec.infrastructureRef.apiGroup", "bootstrap providers"}},
		{"a provider of another group", func(s *spec) { s.BootstrapSpec.APIVersion = "k0smotron.io/v1beta1" }, nil},
		{"no version", func(s *spec) { s.BootstrapSpec.APIVersion = "bootstrap.cluster.x-k8s.io/" }, []string{"spec.bootstrapSpec.apiVersion"}},
		{"apiVersion of three parts", func(s *spec) { s.BootstrapSpec.APIVersion = "a.b/c/d" }, []string{"spec.bootstrapSpec.apiVersion", "group/version"}},
		{"kind", func(s *spec) { s.BootstrapSpec.Kind = "kubeadm config" }, []string{"spec.bootstrapSpec.kind", "CamelCase"}},
		{"not a template", func(s *spec) { s.InfrastructureRef.Kind = "DockerMachine" }, []string{"spec.infrastructureRef.kind", "Template"}},
		{"the template of a cluster", func(s *spec) { s.InfrastructureRef.Kind = "AWSClusterTemplate" }, []string{"spec.infrastructureRef.kind", "for one Machine"}},
		{"the template of a MachinePool", func(s *spec) { s.InfrastructureRef.Kind = "AWSMachinePoolTemplate" }, []string{"spec.infrastructureRef.kind", "for one Machine"}},
		{"an embedded control plane", func(s *spec) { s.BootstrapSpec.Kind = "KubeadmControlPlane" }, []string{"spec.bootstrapSpec.kind", "for one Machine"}},
		{"a template without Machine in its kind", func(s *spec) { s.InfrastructureRef.Kind = "ClusterHostTemplate" }, nil},
		{"no template name", func(s *spec) { s.InfrastructureRef.Name = "" }, []string{"spec.infrastructureRef.name"}},
		{"embedded spec is no object", func(s *spec) { s.BootstrapSpec.Spec.Raw = []byte(`[]`) }, []string{"spec.bootstrapSpec.spec", "object"}},
		{"reserved label", func(s *spec) {
			s.MachineTemplate = &v1alpha1.MachineTemplate{Labels: map[string]string{"cluster.x-k8s.io/cluster-name": "x"}}
		}, []string{"spec.machineTemplate.labels[cluster.x-k8s.io/cluster-name]", "reserved"}},
		{"reserved annotation of an embedded object", func(s *spec) {
			s.BootstrapSpec.Metadata = &v1alpha1.EmbeddedMetadata{Annotations: map[string]string{v1alpha1.SourceHashAnnotation: ""}}
		}, []string{"spec.bootstrapSpec.metadata.annotations[5spot.finos.org/source-hash]", "reserved"}},
		{"an annotation of 5-Spot's manifests", func(s *spec) {
			s.MachineTemplate = &v1alpha1.MachineTemplate{Annotations: map[string]string{"5spot.finos.org/scheduled-by": "batch"}}
		}, nil},
		{"label of Kubernetes", func(s *spec) {
			s.MachineTemplate = &v1alpha1.MachineTemplate{Labels: map[string]string{"k8s.io/x": "y"}}
		}, []string{"spec.machineTemplate.labels[k8s.io/x]", "a domain of your own"}},
		{"a role label is allowed", func(s *spec) {
			s.MachineTemplate = &v1alpha1.MachineTemplate{Labels: map[string]string{"node-role.kubernetes.io/worker": ""}}
		}, nil},
		{"label value", func(s *spec) {
			s.MachineTemplate = &v1alpha1.MachineTemplate{Labels: map[string]string{"a": "b c"}}
		}, []string{"spec.machineTemplate.labels"}},
		{"a template's name", func(s *spec) { s.InfrastructureRef.Name = "../Up" }, []string{"spec.infrastructureRef.name", "lower case"}},
		{"version", func(s *spec) { s.Version = "v1.36" }, []string{"spec.version", "such as v1.36.4"}},
		{"version with a build", func(s *spec) { s.Version = "v1.36.0-rc.1+k0s.0" }, nil},
		{"priority", func(s *spec) { s.Priority = ptr.To[int32](256) }, []string{"spec.priority", "0 to 255"}},
		{"timeout", func(s *spec) { s.GracefulShutdownTimeout = "25h" }, []string{"spec.gracefulShutdownTimeout", "at most 24h in hours, minutes and seconds, such as 30s, 5m or 1h30m"}},
		{"startEarly", func(s *spec) { s.StartEarly = "always" }, []string{"spec.startEarly", "must be auto, or a duration of at most 24h in hours, minutes and seconds, such as 10m"}},
		{"startEarly auto", func(s *spec) { s.StartEarly = "auto" }, nil},
		{"taint", func(s *spec) {
			s.NodeTaints = []v1alpha1.NodeTaint{{Key: "aether.io/x", Effect: "NoSchedule"}}
		}, []string{"spec.nodeTaints[0].key"}},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			sm := &v1alpha1.ScheduledMachine{Spec: validSpec()}
			row.change(&sm.Spec)
			errs := Validate(sm)
			if row.want == nil {
				g.Expect(errs).To(BeEmpty())
				return
			}
			g.Expect(errs).To(HaveLen(1))
			for _, part := range row.want {
				g.Expect(errs[0].Error()).To(ContainSubstring(part))
			}
		})
	}
}

func TestAdmissionReservesTheSameKeys(t *testing.T) {
	g := NewWithT(t)
	var list string
	for _, object := range config.AdmissionPolicy() {
		if policy, is := object.(*admissionregistrationv1.ValidatingAdmissionPolicy); is {
			for _, variable := range policy.Spec.Variables {
				if variable.Name == "reserved" {
					list = variable.Expression
				}
			}
		}
	}
	g.Expect(strings.Split(strings.Trim(list, "[]'"), "', '")).To(Equal(reservedKeyPrefixes))
}

func TestValidateChecksDurations(t *testing.T) {
	for value, good := range map[string]bool{
		"30s": true, "2h": true, "24h": true, "1h30m": true, "0s": true,
		"25h": false, "24h1s": false, "5d": false, "5": false, "m": false, "5M": false, "-5m": false,
		"5m ": false, "1.5h": false, "500ms": false, "999999h": false, "+5m": false,
	} {
		t.Run(value, func(t *testing.T) {
			g := NewWithT(t)
			sm := &v1alpha1.ScheduledMachine{Spec: validSpec()}
			sm.Spec.GracefulShutdownTimeout = value
			sm.Spec.NodeDrainTimeout = value
			sm.Spec.NodeVolumeDetachTimeout = value
			if good {
				g.Expect(Validate(sm)).To(BeEmpty())
			} else {
				g.Expect(Validate(sm)).To(HaveLen(3))
			}
		})
	}
}
