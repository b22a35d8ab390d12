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

package expectations

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
)

// MakeOverdue edits the status of a ScheduledMachine so that its Node has been missing, or its host has been unwanted,
// for two hours. It waits until the manager reports that problem as overdue. reason selects the problem: NodeMissing or
// HostNotDeleted.
func MakeOverdue(ctx context.Context, c client.Client, sm *v1alpha1.ScheduledMachine, reason string) {
	GinkgoHelper()
	since := time.Now().Add(-2 * time.Hour)
	// A reconcile that is in progress can overwrite the backdated time, so the write may have to be repeated.
	Eventually(func(g Gomega) *outcome.Finding {
		current := &v1alpha1.ScheduledMachine{}
		g.Expect(c.Get(ctx, client.ObjectKeyFromObject(sm), current)).To(Succeed())
		g.Expect(outcome.Findings(current.Status.Outcome)).To(ContainElement(HaveField("Reason", reason)))
		deviation := current.Status.Outcome.MissingNodes
		if reason == v1alpha1.HostNotDeletedReason {
			deviation = current.Status.Outcome.UnwantedHosts
		}
		if deviation.Since.After(since) {
			deviation.Since.Time, deviation.Deadline.Time = since, since.Add(deviation.Deadline.Sub(deviation.Since.Time))
			g.Expect(c.Status().Update(ctx, current)).To(Succeed())
		}
		return outcome.Overdue(current.Status.Outcome)
	}).Should(HaveValue(HaveField("Reason", reason)))
}
