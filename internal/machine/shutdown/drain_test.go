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

package shutdown

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

func TestDrainOfReadsOnlyTheStopOfTheStoredDrain(t *testing.T) {
	g, m := NewWithT(t), &clusterv1.Machine{}
	stored := Drain{Started: noon, Stop: Stop{Deadline: noon.Add(time.Hour), GivenUp: []string{"shop/db"}, GivenUpAt: noon.Add(time.Minute), Report: "refused"}}
	stored.SetOn(&m.ObjectMeta)
	g.Expect(DrainOf(m)).To(Equal(stored))

	setTime(&m.ObjectMeta, DrainStartAnnotation, noon.Add(24*time.Hour)) // As v0.1.17 starts the next drain.
	g.Expect(DrainOf(m).Stop).To(BeZero())

	Drain{}.SetOn(&m.ObjectMeta)
	g.Expect(m.Annotations).To(BeEmpty())
}
