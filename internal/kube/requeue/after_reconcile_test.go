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

package requeue

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

func TestAfterReconcileBypassesTheBackoffOnlyForANewDeadline(t *testing.T) {
	g, evaluated := NewWithT(t), time.Now()
	now := evaluated.Add(time.Second)
	g.Expect(AfterReconcile(evaluated, now)).To(BeZero())
	g.Expect(AfterReconcile(evaluated, now, evaluated)).To(Equal(immediately))
	g.Expect(AfterReconcile(evaluated, now, now)).To(BeNumerically(">", immediately))
	g.Expect(AfterReconcile(evaluated, now, now.Add(time.Hour))).To(Equal(time.Hour))
}
