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

package inputs

import (
	"fmt"
	"os"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// The stored objects combine a SharedSchedule, a holiday list, an own exception, two overrides and
// startEarly. The expected transitions were computed by the release that stored them.
func TestPlanKeepsTheTransitionsOfARelease(t *testing.T) {
	g := NewWithT(t)
	scheme := runtime.NewScheme()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
	builder := fake.NewClientBuilder().WithScheme(scheme)
	sm := &v1alpha1.ScheduledMachine{}
	for file, object := range map[string]client.Object{
		"scheduledmachine": sm,
		"sharedschedule":   &v1alpha1.SharedSchedule{},
		"holidays":         &v1alpha1.SharedSchedule{},
		"override":         &v1alpha1.ScheduleOverride{},
		"shared-override":  &v1alpha1.ScheduleOverride{},
	} {
		data, err := os.ReadFile("../../../hack/compatibility/released/stored/v0.1.1/" + file + ".yaml")
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(yaml.UnmarshalStrict(data, object)).To(Succeed())
		builder.WithObjects(object)
	}
	builder.WithObjects(&clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Spec.ClusterName}})

	objects, err := Read(t.Context(), builder.Build(), sm)
	g.Expect(err).NotTo(HaveOccurred())
	plan, errs := objects.Plan()
	g.Expect(errs).To(BeEmpty())
	var transitions []string
	start := time.Date(2027, time.March, 15, 0, 0, 0, 0, time.UTC)
	for at, found := plan.Next(start); found && at.UTC().Month() == time.March; at, found = plan.Next(at) {
		transitions = append(transitions, fmt.Sprint(at.UTC().Format(time.RFC3339), " active=", plan.Active(at)))
	}
	g.Expect(transitions).To(Equal([]string{
		"2027-03-20T12:00:00Z active=false", // The ScheduledMachine's own override ends.
		"2027-03-23T12:00:00Z active=true",  // The SharedSchedule's override ends.
		"2027-03-23T17:00:00Z active=false",
		"2027-03-24T07:50:00Z active=true",
		"2027-03-24T17:00:00Z active=false",
		"2027-03-25T07:50:00Z active=true",
		"2027-03-25T13:00:00Z active=false", // The holidays begin.
		"2027-03-30T06:50:00Z active=true",  // Daylight saving time has begun.
		"2027-03-31T00:00:00Z active=false", // The ScheduledMachine's own exception ends.
		"2027-03-31T06:50:00Z active=true",
		"2027-03-31T16:00:00Z active=false",
	}), "after an upgrade or a rollback, Machines would start and stop at different times")
}
