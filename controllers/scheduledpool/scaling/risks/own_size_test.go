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

package risks

import (
	"context"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestRiskConditionReportsInvalidOwnBoundsAtNightAndByDay(t *testing.T) {
	g, f := NewWithT(t), TakenOver(nil).WithBounds("1", "4")
	expectRisk := func(remedy string) {
		t.Helper()
		risk := Condition(t.Context(), f.Observe(), emptyLookups(), "")
		g.Expect(risk).To(HaveField("Message", MatchRegexp(`minimum "2" and the maximum "0".*`+remedy)))
		g.Expect(health.RuleOf(risk.Reason).Health).To(Equal(health.Problem))
	}
	f.Settle()
	f.MD.Annotations[sizing.SavedBoundsAnnotation] = `{"min":"2","max":"0"}`
	f.Settle()
	expectRisk("set the annotation " + sizing.SavedBoundsAnnotation)

	f.Transition(schedule.On)
	g.Expect(f.Settle()).To(Equal("3"))
	expectRisk("correct the annotations " + MinSizeKey)

	f.Transition(schedule.Off)
	g.Expect(f.Settle()).To(Equal("0 in 0-0"))
	expectRisk("set the annotation " + sizing.SavedBoundsAnnotation)

	f.MD.Annotations[sizing.SavedBoundsAnnotation] = `{"min":"2","max":"4"}`
	g.Expect(Condition(t.Context(), f.Observe(), emptyLookups(), "")).To(BeNil())
	f.Transition(schedule.On)
	g.Expect(f.Settle()).To(Equal("3 in 2-4"))
}

func TestSizeChecksSendOneDryRunForEachSavedSize(t *testing.T) {
	g, f := NewWithT(t), TakenOver(nil).WithBounds("1", "4")
	var requests []string
	var failure error
	checks := &SizeChecks{Client: NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
		Patch: func(_ context.Context, _ client.WithWatch, o client.Object, patch client.Patch, options ...client.PatchOption) error {
			g.Expect(options).To(ContainElement(client.DryRunAll))
			data, err := patch.Data(o)
			requests = append(requests, string(data))
			return errors.Join(err, failure)
		},
	}).Build()}
	rejectionAfter := func(wait time.Duration) string {
		f.Now = f.Now.Add(wait)
		return checks.Rejection(t.Context(), f.Observe())
	}

	g.Expect(rejectionAfter(0)).To(BeEmpty())
	g.Expect(requests).To(BeEmpty(), "the pool has its own size")
	f.Settle()
	g.Expect(rejectionAfter(0)).To(BeEmpty())
	g.Expect(rejectionAfter(time.Hour)).To(BeEmpty())
	g.Expect(requests).To(HaveExactElements(
		MatchJSON(`{"metadata":{"annotations":{"` + MinSizeKey + `":"1","` + MaxSizeKey + `":"4"}},"spec":{"replicas":3}}`)))

	f.MD.Annotations[sizing.SavedReplicasAnnotation] = "4"
	failure = apierrors.NewForbidden(schema.GroupResource{}, "workers", errors.New("at most 3 replicas"))
	g.Expect(rejectionAfter(0)).To(ContainSubstring("at most 3 replicas"))
	g.Expect(rejectionAfter(30 * time.Second)).To(ContainSubstring("at most 3 replicas"))
	g.Expect(requests).To(HaveLen(2))

	failure = apierrors.NewInternalError(errors.New("the webhook is down"))
	g.Expect(rejectionAfter(LookupInterval)).To(ContainSubstring("at most 3 replicas"), "an outage changes nothing")
	failure = nil
	g.Expect(rejectionAfter(LookupInterval)).To(BeEmpty(), "the limit was raised")
	g.Expect(requests).To(HaveLen(4))

	f.Transition(schedule.On)
	f.Settle()
	g.Expect(rejectionAfter(0)).To(BeEmpty())
	f.Transition(schedule.Off)
	f.Settle()
	g.Expect(rejectionAfter(0)).To(BeEmpty())
	g.Expect(requests).To(HaveLen(5), "the same size is checked again in the next night")
}
