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

package scheduledmachine

import (
	"context"
	"encoding/json"
	"testing"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestNewChildWithHoldUntilTainted(t *testing.T) {
	const tainted = `{"joinConfiguration": {"nodeRegistration": {"taints": [{"key": "` + v1alpha1.PendingTaint + `", "effect": "NoSchedule"}]}}}`
	for name, row := range map[string]struct {
		hold                      bool
		kind, spec, want, wantErr string
	}{
		"option off":       {false, "KubeadmConfig", `{}`, `{}`, ""},
		"another provider": {true, "TalosConfig", `{}`, `{}`, ""},
		"empty spec":       {true, "KubeadmConfig", `{}`, tainted, ""},
		"no spec":          {true, "KubeadmConfig", ``, tainted, ""},
		"null spec":        {true, "KubeadmConfig", `null`, tainted, ""},
		"malformed parent": {true, "KubeadmConfig", `{"joinConfiguration": []}`, "", "joinConfiguration must be an object"},
		"malformed taints": {true, "KubeadmConfig", `{"joinConfiguration": {"nodeRegistration": {"taints": "a"}}}`, "", "taints must be a list"},
	} {
		t.Run(name, func(t *testing.T) {
			g, o := NewWithT(t), newObserved(schedule.On, func(o *observed) {
				o.sm.Spec.HoldUntilTainted, o.sm.Spec.BootstrapSpec.Kind, o.sm.Spec.BootstrapSpec.Spec.Raw = row.hold, row.kind, []byte(row.spec)
			})
			obj, _, err := (&Reconciler{}).newChild(t.Context(), providers.Client{}, o, o.sources.Bootstrap)
			if row.wantErr != "" {
				g.Expect(err).To(MatchError(And(HavePrefix("spec.bootstrapSpec: "), HaveSuffix(row.wantErr))))
				return
			}
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(json.Marshal(obj.Object["spec"])).To(MatchJSON(row.want))
		})
	}
}

func TestCheckMachineAccepted(t *testing.T) {
	remote := func(o *observed) { o.sm.Spec.InfrastructureRef.Kind = "RemoteMachineTemplate" }
	for name, row := range map[string]struct {
		o        observed
		response string
		rejected bool
	}{
		"no preflight check has run":                     {newObserved(schedule.On), "denied", true},
		"a successful preflight check saves the request": {newObserved(schedule.On, checked()), "denied", false},
		"k0smotron is always checked":                    {newObserved(schedule.On, checked(), remote), "denied", true},
		"a webhook has side effects":                     {newObserved(schedule.On), `admission webhook "x" does not support dry run`, false},
	} {
		t.Run(name, func(t *testing.T) {
			r := &Reconciler{Client: fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
				Create: func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error {
					return apierrors.NewBadRequest(row.response)
				},
			}).Build()}
			NewWithT(t).Expect(r.checkMachineAccepted(t.Context(), row.o) != nil).To(Equal(row.rejected))
		})
	}
}
