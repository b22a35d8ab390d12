//go:build periodic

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

// Package scale_test counts the operations of many concurrent ScheduledMachines. It does not measure time; use
// `make bench` for that.
package scale_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

func TestScale(t *testing.T) { expectations.Run(t, "Scale") }

// half is the number of ScheduledMachines with the highest priority, and also the number with the lowest.
const half = 50

var _ = Describe("Windows that open in the same instant", func() {
	It("create each Machine and its provider objects once, in order of priority", func() {
		ctx, env := expectations.Start(environment.Options{Shared: true, CoreUnlimited: true})
		_, err := env.Register(ctx, "scale", env.Management.Config())
		Expect(err).NotTo(HaveOccurred())
		now := &environment.Clock{}
		edge := now.TransitionTime()
		for _, priority := range []int32{0, 255} {
			for i := range half {
				sm := environment.ScheduledMachine("scale", fmt.Sprintf("%d-%d", priority, i))
				sm.Spec.Schedule, sm.Spec.Priority = environment.Window(edge, edge.Add(time.Hour)), ptr.To(priority)
				Expect(env.Client.Create(ctx, sm)).To(Succeed())
			}
		}
		expectations.StartManager(env, environment.ManagerOptions{Clock: now})
		Eventually(func(g Gomega) []v1alpha1.ScheduledMachine {
			list := &v1alpha1.ScheduledMachineList{}
			g.Expect(env.Client.List(ctx, list, client.InNamespace(environment.Namespace))).To(Succeed())
			return list.Items
		}).Should(HaveEach(HaveField("Status.Phase", v1alpha1.PhaseInactive)))
		now.Jump(edge)

		created := func(resource string) (names []string) {
			for _, write := range expectations.Writes(env.Management, expectations.ByManager, resource, client.ObjectKey{Namespace: environment.Namespace}) {
				if write.Verb == "create" {
					names = append(names, write.Name)
				}
			}
			return names
		}
		Eventually(created).WithArguments("machines").WithPolling(time.Second).Should(HaveLen(2 * half))
		for _, resource := range []string{"machines", "hostmachines", "hostconfigs"} {
			names := created(resource)
			Expect(names).To(HaveLen(2*half), resource)
			Expect(slices.Compact(slices.Sorted(slices.Values(names)))).To(HaveLen(2*half), resource)
		}
		// If priorities were ignored, half of the first objects would have the lowest priority. A few can, because the ten
		// workers may have started with them.
		early := 0
		for _, name := range created("hostconfigs")[:half] {
			if name[0] == '0' {
				early++
			}
		}
		AddReportEntry("of the lowest priority among the first half", early)
		Expect(early).To(BeNumerically("<=", half/3))
	})
})
