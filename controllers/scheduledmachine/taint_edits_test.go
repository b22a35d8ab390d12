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
	"testing"

	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestOnlyTaintsChanged(t *testing.T) {
	g, before, after := NewWithT(t), &v1alpha1.ScheduledMachine{}, &v1alpha1.ScheduledMachine{}
	g.Expect(onlyTaintsChanged(before, after)).To(BeFalse(), "nothing changed")
	after.Spec.NodeTaints = []v1alpha1.NodeTaint{{Key: "batch"}}
	g.Expect(onlyTaintsChanged(before, after)).To(BeTrue())
	after.Spec.KillSwitch = true
	g.Expect(onlyTaintsChanged(before, after)).To(BeFalse(), "killSwitch must not wait")
}
