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

package live

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
)

func TestBookRenewsAnOldBookingWithoutAGap(t *testing.T) {
	g := NewWithT(t)
	scheme := runtime.NewScheme()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	now := time.Date(2027, time.March, 1, 12, 0, 0, 0, time.UTC)
	desired := &v1alpha1.Booking{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "nightly"},
		Spec:       v1alpha1.BookingSpec{ClusterName: "dev-1", By: "ci", Until: metav1.NewTime(now.Add(time.Hour))},
	}
	old := desired.DeepCopy()
	old.CreationTimestamp = metav1.NewTime(now.Add(-bookings.MaxDuration))
	old.Spec.Until = metav1.NewTime(now)
	old.Spec.Reason = "soak test"

	stored, err := NewReader(fake.NewClientBuilder().WithScheme(scheme).WithObjects(old).Build(), "").Book(t.Context(), desired)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(bookings.Validate(stored)).To(BeEmpty())
	g.Expect(stored.Spec.From.Time).To(BeTemporally("<", now))
	g.Expect(stored.Spec.Until.Time).To(BeTemporally("==", now.Add(time.Hour)))
	g.Expect(stored.Spec.Reason).To(Equal("soak test"))
}
