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

package environment

import (
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
)

func TestClockJumpFiresDueTimers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		began := time.Now()
		c := &Clock{}
		timer := c.NewTimer(time.Hour)
		rung := func() bool {
			select {
			case <-timer.C():
				return true
			default:
				return false
			}
		}

		time.Sleep(time.Minute)
		c.Jump(began.Add(50 * time.Minute))
		g.Expect(c.Since(began)).To(Equal(50 * time.Minute))
		c.Jump(began)
		time.Sleep(9 * time.Minute)
		g.Expect(c.Since(began)).To(Equal(59*time.Minute), "the clock never jumps back, and keeps running")
		g.Expect(rung()).To(BeFalse())
		time.Sleep(time.Minute)
		g.Expect(rung()).To(BeTrue(), "the timer follows this clock, not the real one")

		timer.Reset(time.Hour)
		c.Jump(c.Now().Add(2 * time.Hour))
		g.Expect(rung()).To(BeTrue(), "a timer that expires during a jump fires")
		c.Jump(c.Now().Add(time.Hour))
		g.Expect(rung()).To(BeFalse(), "a timer fires only once")
		g.Expect(c.At(began.Add(time.Second))).To(Equal(began.Add(time.Second)), "a time before the first jump is not shifted")

		timer.Reset(time.Hour)
		c.Reset()
		g.Expect(c.Now()).To(Equal(time.Now()))
		time.Sleep(time.Hour)
		g.Expect(rung()).To(BeFalse(), "a pending timer keeps its deadline after Reset")
		time.Sleep(4 * time.Hour)
		g.Expect(rung()).To(BeTrue())
	})
}
