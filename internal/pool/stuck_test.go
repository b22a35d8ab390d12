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

package pool

import (
	"context"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/stuck"
)

// unreadable has no MachineSets, and cannot read the provider's objects.
type unreadable struct{}

func (unreadable) Get(context.Context, client.ObjectKey, client.Object, ...client.GetOption) error {
	return errors.New("no answer")
}

func (unreadable) List(context.Context, client.ObjectList, ...client.ListOption) error { return nil }

func TestExplainReportsASlowDeletionThatBlocksAScaleUp(t *testing.T) {
	for name, row := range map[string]struct {
		age                 time.Duration
		node                string
		rollingOut, blocked bool
	}{
		"a quick deletion":           {time.Second, "a", false, false},
		"a slow deletion":            {time.Minute, "a", false, true},
		"a rollout":                  {time.Minute, "a", true, false},
		"a rollout without any Node": {time.Minute, "", true, true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			md := &clusterv1.MachineDeployment{Spec: clusterv1.MachineDeploymentSpec{Replicas: new(int32(1))}}
			if row.rollingOut {
				md.Status.Conditions = []metav1.Condition{{Type: clusterv1.RollingOutCondition, Status: metav1.ConditionTrue}}
			}
			m := clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{DeletionTimestamp: new(metav1.NewTime(time.Now().Add(-row.age)))}}
			m.Status.NodeRef.Name = row.node
			m.Status.Conditions = []metav1.Condition{{
				Type: clusterv1.MachineDeletingCondition, Status: metav1.ConditionTrue, Reason: clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason,
			}}
			progress, err := Of(md).ProgressOf(t.Context(), unreadable{}, []clusterv1.Machine{m})
			g.Expect(err).NotTo(HaveOccurred())
			progress.Explain(t.Context(), stuck.NewExplainer(unreadable{}, unreadable{}))
			g.Expect(progress.Blocked).To(Equal(row.blocked))
			if row.blocked {
				g.Expect(progress.Shortfall).To(MatchRegexp("^0 of 1 Nodes are Ready: a terminating Machine still counts as a replica.*kubectl patch"))
			}
		})
	}
}
