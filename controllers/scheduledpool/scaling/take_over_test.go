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

package scaling

import (
	"context"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

func TestPolicyChecksShareOnlyResultsThatChangeNothing(t *testing.T) {
	g, f := NewWithT(t), TakenOver(nil)
	var answer string
	var failure error
	probes := 0
	now := clocktesting.NewFakePassiveClock(Noon)
	r := Reconciler{Clock: now, PolicyInterval: policyInterval, lastProbe: &lastProbe{}, Client: NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
		Patch: func(_ context.Context, _ client.WithWatch, o client.Object, _ client.Patch, options ...client.PatchOption) error {
			g.Expect(options).To(ContainElement(client.DryRunAll))
			probes++
			o.SetAnnotations(map[string]string{sizing.TakeOverAnnotation: answer})
			return failure
		},
	}).Build()}

	answer = ownership.PolicyAnswer
	g.Expect(r.isTakeOverPolicyMissing(t.Context(), f.Observe())).To(BeFalse())
	answer = ownership.PolicyProbe
	g.Expect(r.isTakeOverPolicyMissing(t.Context(), f.Observe())).To(BeFalse())
	g.Expect(probes).To(Equal(1))
	g.Expect(r.confirmPolicy(t.Context(), f.Observe(), decide.Next(f.Observe(), f.Now))).To(MatchError(errStale), "before a scale-down")
	g.Expect(r.isTakeOverPolicyMissing(t.Context(), f.Observe())).To(BeTrue())

	now.SetTime(Noon.Add(time.Minute))
	failure = errors.New("the webhook is down")
	g.Expect(r.isTakeOverPolicyMissing(t.Context(), f.Observe())).To(BeFalse(), "an outage must not wake the pools")
	g.Expect(r.confirmPolicy(t.Context(), f.Observe(), decide.Next(f.Observe(), f.Now))).To(MatchError(failure))

	f.MD.ManagedFields = nil
	f.TakeOverPolicyMissing = true
	f.Settle()
	g.Expect(r.isTakeOverPolicyMissing(t.Context(), f.Observe())).To(BeTrue(), "an outage must not affect a pool that sleeps without the policy")
	failure = nil
	probes = 0
	for range 3 {
		g.Expect(r.isTakeOverPolicyMissing(t.Context(), f.Observe())).To(BeTrue())
	}
	g.Expect(probes).To(Equal(1), "pools without the policy share a result too")
	now.SetTime(Noon.Add(2 * time.Minute))
	answer = ownership.PolicyAnswer
	g.Expect(r.isTakeOverPolicyMissing(t.Context(), f.Observe())).To(BeFalse())
}
