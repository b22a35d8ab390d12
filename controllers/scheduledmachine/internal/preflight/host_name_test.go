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
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
)

func TestHostNameWarningsAppearOnlyForTheSameNameAndAKindThatFindsHostsByName(t *testing.T) {
	const taken, accepted = v1alpha1.NameTakenReason, v1alpha1.ObjectsAcceptedReason
	scheme := runtime.NewScheme()
	NewWithT(t).Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	for name, row := range map[string]struct{ kind, otherKind, otherName, want string }{
		"Google Cloud":  {"GCPMachine", "GCPMachine", "worker", taken},
		"Hetzner Cloud": {"HCloudMachine", "HCloudMachine", "worker", taken},
		"OpenStack":     {"OpenStackMachine", "OpenStackMachine", "worker", taken},
		"vSphere":       {"VSphereMachine", "VSphereMachine", "worker", taken},
		"AWS":           {"AWSMachine", "AWSMachine", "worker", accepted},
		"another kind":  {"GCPMachine", "VSphereMachine", "worker", accepted},
		"another name":  {"GCPMachine", "GCPMachine", "gpu", accepted},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSubject(func(s *Subject) { s.ScheduledMachine.Spec.InfrastructureRef.Kind = row.kind + "Template" })
			other := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "other-tenant", Name: row.otherName}}
			other.Spec.InfrastructureSpec = &v1alpha1.EmbeddedObject{APIVersion: "infrastructure.cluster.x-k8s.io/v1beta1", Kind: row.otherKind}
			s.Objects.Client = fake.NewClientBuilder().WithScheme(scheme).WithObjects(s.ScheduledMachine, other).
				WithIndex(other, index.NameIndex, func(o client.Object) []string { return []string{o.GetName()} }).Build()
			NewWithT(t).Expect(objectsValidCondition(hostNameWarnings(t.Context(), s))).To(And(
				HaveField("Status", metav1.ConditionTrue), HaveField("Reason", row.want), HaveField("Message", Not(ContainSubstring(other.Namespace)))))
		})
	}
}
