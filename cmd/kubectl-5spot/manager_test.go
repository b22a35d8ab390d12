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

package main

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestCommandsThatNeedTheManagerSucceedWithAWarningIfItIsKnownToBeDown(t *testing.T) {
	for name, row := range map[string]struct {
		age        time.Duration
		unreadable string
		warnings   int
	}{
		"a running manager":   {},
		"an expired Lease":    {age: time.Hour, warnings: 1},
		"an unreadable Lease": {age: time.Hour, unreadable: "leases"},
	} {
		t.Run(name, func(t *testing.T) {
			f, _ := sleepingCluster()
			f.Objects = append(f.Objects, &coordinationv1.Lease{
				ObjectMeta: metav1.ObjectMeta{Namespace: "caap5spot-system", Name: "controller-leader-election-caap5spot"},
				Spec:       coordinationv1.LeaseSpec{RenewTime: new(metav1.NewMicroTime(time.Now().Add(-row.age)))},
			})
			logInToFleet(t, f).unreadable = row.unreadable
			for _, line := range []string{"resume desk", "book --all --for 1h", "start sm,sp --all --for 1h", "stop desk --for 1h", "pause --all", "unpause --all"} {
				_, warnings, err := executeLine(t, line)
				NewWithT(t).Expect(strings.Count(warnings, "Warning: A manager is not running"), err).To(Equal(row.warnings), line)
				NewWithT(t).Expect(warnings).NotTo(ContainSubstring("forbidden"), line)
			}
		})
	}
}
