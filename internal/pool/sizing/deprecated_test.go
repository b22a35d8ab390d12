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

package sizing

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

func TestReleasedMembersDescribeTheDecision(t *testing.T) {
	g := NewWithT(t)
	decide := func(replicas int32, sources ...Source) Decision {
		return Decide(Input{State: State{Replicas: replicas}, Sources: sources, Now: morning})
	}

	g.Expect(decide(2).Released).To(BeTrue())
	g.Expect(decide(2, on(nil)).Released).To(BeFalse())
	g.Expect(decide(0, on(nil)).IsEmptyWhileAwake()).To(BeTrue())
	g.Expect(decide(2, on(nil)).IsEmptyWhileAwake()).To(BeFalse())
	g.Expect(decide(2, off(nil)).AlwaysOn()).To(Equal(Exactly(2)))
	g.Expect(decide(2, off(new(Exactly(5)))).AlwaysOn()).To(Equal(Exactly(5)))
}

func TestShrinkInGracePeriodEndsThePeriodWithTheLastSurplus(t *testing.T) {
	g := NewWithT(t)
	night := off(nil)
	night.GracePeriod = time.Hour
	d := Decide(Input{State: State{Replicas: 3}, Sources: []Source{night}, Now: morning})

	d.ShrinkInGracePeriod(1)
	g.Expect(d.Replicas).To(BeEquivalentTo(1))
	g.Expect(d.GracePeriod).NotTo(BeNil())

	d.ShrinkInGracePeriod(0)
	g.Expect(d.Replicas).To(BeZero())
	g.Expect(d.GracePeriod).To(BeNil())
}
