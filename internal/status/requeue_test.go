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

package status

import (
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestWriteCombinedRequeuesForAPostponedWriteAndAtTheEndOfProgress(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		c, writes, stored := setUp(t)
		combiner := &Combiner{}
		reconcile := func(requested time.Duration) time.Duration {
			starting := withCondition(stored, v1alpha1.ReadyCondition, metav1.ConditionFalse, v1alpha1.MachineStartingReason)
			result, err := WriteCombined(t.Context(), Writer{Client: c}, combiner, wholeStatus, stored, starting, ctrl.Result{RequeueAfter: requested})
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(stored), stored)).To(Succeed())
			return result.RequeueAfter
		}
		g.Expect(reconcile(time.Hour)).To(Equal(startDelay))
		g.Expect(*writes).To(BeZero())

		<-time.After(startDelay)
		untilProblem := reconcile(time.Hour)
		g.Expect(untilProblem).To(BeNumerically("~", 20*time.Minute, time.Second))
		g.Expect(stored.Status.Verdict.Severity).To(Equal(v1alpha1.SeverityProgressing))
		g.Expect(reconcile(time.Minute)).To(Equal(time.Minute), "the caller's earlier requeue should stay")

		<-time.After(untilProblem)
		<-time.After(reconcile(0))
		g.Expect(reconcile(0)).To(BeZero())
		g.Expect(stored.Status.Verdict.Severity).To(Equal(v1alpha1.SeverityProblem))
	})
}
