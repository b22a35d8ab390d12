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

package preflight

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// newSubject returns a ScheduledMachine with a KubeadmConfig and an infrastructure template, with the changes applied.
func newSubject(changes ...func(*Subject)) Subject {
	s := Subject{Now: noon, Cluster: &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Name: "workload"}}, ScheduledMachine: &v1alpha1.ScheduledMachine{
		ObjectMeta: metav1.ObjectMeta{Name: "worker", UID: "1", Generation: 1},
		Spec: v1alpha1.ScheduledMachineSpec{
			BootstrapSpec:     &v1alpha1.EmbeddedObject{APIVersion: "bootstrap.cluster.x-k8s.io/v1beta2", Kind: "KubeadmConfig"},
			InfrastructureRef: &v1alpha1.TemplateReference{APIGroup: "infrastructure.cluster.x-k8s.io", Kind: "DockerMachineTemplate", Name: "t"},
		},
	}}
	for _, change := range changes {
		change(&s)
	}
	s.Sources = providers.Sources(s.ScheduledMachine.Spec)
	return s
}

// checked sets ObjectsValid to the result of a check with the given errors.
func checked(errs ...error) func(*Subject) {
	return func(s *Subject) { conditions.Set(s.ScheduledMachine, objectsValidCondition(errs)) }
}

func inZone(name string) func(*Subject) {
	return func(s *Subject) { s.ScheduledMachine.Spec.FailureDomain = name }
}
