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

package ownership

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestDescribeExcessAdvisesOnlyWhatLastsAndKeepsTheWindow(t *testing.T) {
	const (
		replicas    = `"f:spec":{"f:replicas":{}}`
		lastApplied = `"f:metadata":{"f:annotations":{"f:kubectl.kubernetes.io/last-applied-configuration":{}}}`
		stop        = "run `kubectl 5spot stop sp/office -n team --excess`$"
	)
	type owners = []metav1.ManagedFieldsEntry
	entry := func(manager, fields string) metav1.ManagedFieldsEntry {
		return metav1.ManagedFieldsEntry{Manager: manager, Operation: metav1.ManagedFieldsOperationUpdate, FieldsV1: metav1.NewFieldsV1("{" + fields + "}")}
	}
	argoCD := owners{entry("argocd-controller", replicas+","+lastApplied)}
	unchanged := func(*sizing.Source) {}

	for name, row := range map[string]struct {
		owners owners
		change func(*sizing.Source)
		want   string
	}{
		"a user has edited an applied pool": {owners{entry("kubectl-edit", replicas), entry("argocd-controller", lastApplied)}, unchanged, "^a user or .*" + stop},
		"a client-side apply":               {argoCD, unchanged, "^field manager argocd-controller set the replicas to 3, .*: set takeOver: true .*" + stop},
		"Helm":                              {owners{entry("helm", replicas)}, unchanged, "^field manager helm .*takeOver"},
		"takeOver without its policy":       {argoCD, func(s *sizing.Source) { s.TakeOver = true }, "apply the release file " + PolicyFile},
		"the ClusterClass variable":         {nil, func(s *sizing.Source) { s.Name = "" }, HowToShrinkByHand},
		"a disabled schedule that stops":    {nil, func(s *sizing.Source) { s.State.Reason = v1alpha1.StoppedWhileDisabledReason }, HowToShrinkByHand},
	} {
		t.Run(name, func(t *testing.T) {
			night := time.Date(2026, 12, 21, 23, 0, 0, 0, time.UTC)
			md := &clusterv1.MachineDeployment{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "workers", ManagedFields: row.owners}}
			md.Annotations = map[string]string{sizing.RecordAnnotation: "0 since " + night.Format(time.RFC3339)}
			md.Spec.Replicas = new(int32(3))
			source := sizing.Source{Name: "office", Inside: new(sizing.Exactly(3)), State: schedule.State{Wants: schedule.Off, Reason: v1alpha1.OutOfWindowReason}}
			row.change(&source)

			p := pool.Of(md)
			NewWithT(t).Expect(DescribeExcess(p, sizing.Decide(p.Input([]sizing.Source{source}, night)))).To(MatchRegexp(row.want))
		})
	}
}
