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

package pools

import (
	"context"
	"errors"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

func TestApplyDecisionReportsAndReturnsAFailedWrite(t *testing.T) {
	g := NewWithT(t)
	scheme := runtime.NewScheme()
	g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
	md := &clusterv1.MachineDeployment{}
	md.Name = "workers"
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(md).WithStatusSubresource(md).WithInterceptorFuncs(interceptor.Funcs{
		Apply: func(context.Context, client.WithWatch, runtime.ApplyConfiguration, ...client.ApplyOption) error {
			return errors.New("the webhook is down")
		},
	}).Build()
	g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(md), md)).To(Succeed())
	events := record.NewFakeRecorder(1)
	r := &Reconciler{Client: c, Recorder: events}

	err := r.applyDecision(t.Context(), md, decision{record: "5", replicas: 5})

	g.Expect(err).To(MatchError(ContainSubstring("the webhook is down")))
	g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(md), md)).To(Succeed())
	condition := conditions.Get(md, ReplicasScheduledCondition)
	g.Expect(condition).To(HaveField("Reason", ScaleFailedReason))
	g.Expect(condition.Message).To(Equal("scaling the MachineDeployment to 5 replicas: the webhook is down"))
	g.Expect(events.Events).To(Receive(ContainSubstring(ScaleFailedReason)))
}
