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

package booking

import (
	"errors"
	"os"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestMissedBookingOfAReleaseStaysAWarningForADay(t *testing.T) {
	f := newFixture(t)
	f.booking = &v1alpha1.Booking{}
	data, err := os.ReadFile("../../hack/compatibility/released/stored/v0.1.7/missed-booking.yaml")
	f.g.Expect(errors.Join(err, yaml.UnmarshalStrict(data, f.booking))).To(Succeed())
	f.cluster.Name = f.booking.Spec.ClusterName
	f.cluster.UID = "295cf8ba-fd2a-4df2-abed-1cb4c65fe670" // The stored Booking records this UID, and would be deleted if it differed.
	f.start()
	lifecycle := &LifecycleReconciler{Client: f.Client, Clock: f.clock, apiReader: f.Client}
	request := ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.booking)}

	f.clock.SetTime(f.booking.Spec.Until.Add(23 * time.Hour))
	f.reconcile()
	f.g.Expect(lifecycle.Reconcile(f.ctx, request)).Error().NotTo(HaveOccurred())
	f.g.Expect(f.ready(f.booking)).To(HavePrefix("False/Ended"))
	f.g.Expect(f.booking.Status.Verdict).To(And(HaveField("Severity", v1alpha1.SeverityWarning), HaveField("Reason", "LastWindowFailed")))

	f.clock.SetTime(f.booking.Spec.Until.Add(25 * time.Hour))
	f.g.Expect(lifecycle.Reconcile(f.ctx, request)).Error().NotTo(HaveOccurred())
	f.g.Expect(f.Get(f.ctx, request.NamespacedName, f.booking)).To(MatchError(ContainSubstring("not found")))
}
