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

package situation

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

func TestPoolSizeNamesTheFieldManagerThatScaledThePool(t *testing.T) {
	for name, row := range map[string]struct {
		replicas  int32
		manager   string
		takenOver bool
		facts     []string
	}{
		"scaled up":                         {5, "k9s", false, []string{"According to managedFields, k9s set the replicas to 5."}},
		"scaled down":                       {1, "k9s", false, []string{"According to managedFields, k9s set the replicas to 1."}},
		"at the scheduled size":             {3, "helm", false, nil},
		"only the manager owns the field":   {5, ownership.FieldManager, false, nil},
		"the policy replaced a tool's size": {5, "helm", true, nil},
	} {
		t.Run(name, func(t *testing.T) {
			md := &clusterv1.MachineDeployment{Spec: clusterv1.MachineDeploymentSpec{Replicas: &row.replicas}}
			md.Annotations = map[string]string{sizing.RecordAnnotation: "3 since 2026-12-17T08:00:00Z"}
			if row.takenOver {
				md.Annotations[sizing.TakeOverAnnotation] = sizing.HoldsSize
			}
			md.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: row.manager, FieldsV1: &metav1.FieldsV1{Raw: []byte(`{"f:spec":{"f:replicas":{}}}`)}}}
			NewWithT(t).Expect(PoolSize(pool.Of(md), pool.Progress{}, Answer{}).Because).To(Equal(row.facts))
		})
	}
}
