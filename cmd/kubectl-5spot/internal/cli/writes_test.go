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

package cli

import (
	"context"
	"errors"
	"io"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"
)

func TestWriteAllWritesSeveralObjectsAtATimeAndCountsThem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		var out strings.Builder
		objects := make([]int, 5*BatchSize)
		for i := range objects {
			objects[i] = i
		}

		began := time.Now()
		var yielded []int
		for o, err := range WriteAll(Progress{&out, clock.RealClock{}}, objects, func(int) error {
			<-time.After(700 * time.Millisecond)
			return nil
		}) {
			g.Expect(err).NotTo(HaveOccurred())
			yielded = append(yielded, o)
		}

		g.Expect(yielded).To(Equal(objects))
		g.Expect(time.Since(began)).To(Equal(3500 * time.Millisecond))
		g.Expect(out.String()).To(Equal("Processed 16 of 80 objects\nProcessed 32 of 80 objects\nProcessed 64 of 80 objects\n"))
	})
}

func TestWriteAllSaysOnceThatItWaitsForASlowWrite(t *testing.T) {
	const slow = 10500 * time.Millisecond
	const waiting = "  Waiting for the management cluster to answer\n"
	for want, durations := range map[string][]time.Duration{
		"":                                     {0, 0},
		waiting:                                {slow},
		"Processed 2 of 3 objects\n" + waiting: {0, slow, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			var out strings.Builder
			for _, err := range WriteAll(Progress{&out, clock.RealClock{}}, durations, func(d time.Duration) error {
				<-time.After(d)
				return nil
			}) {
				g.Expect(err).NotTo(HaveOccurred())
			}
			g.Expect(out.String()).To(Equal(want))
		})
	}
}

func TestWriteAllGivesUpOnlyAfterSeveralUnansweredWrites(t *testing.T) {
	for unanswered, wantWrites := range map[int]int32{maxUnanswered - 1: 3 * BatchSize, maxUnanswered: BatchSize} {
		var writes atomic.Int32
		write := func(struct{}) error {
			if int(writes.Add(1)) <= unanswered {
				return context.DeadlineExceeded
			}
			return nil
		}

		var skipped int32
		for _, err := range WriteAll(Progress{io.Discard, clocktesting.NewFakeClock(time.Time{})}, make([]struct{}, 3*BatchSize), write) {
			if errors.Is(err, ErrNotAttempted) {
				skipped++
			}
		}
		NewWithT(t).Expect(writes.Load()).To(Equal(wantWrites))
		NewWithT(t).Expect(skipped).To(Equal(3*BatchSize - wantWrites))
	}
}
