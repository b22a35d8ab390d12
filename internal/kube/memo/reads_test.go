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

package memo

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
)

func TestReadsShareOnlyAReadThatStartsAfterTheCall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, reads := NewWithT(t), &Reads[string, int]{}
		count := 0
		respond, results := make(chan struct{}), make(chan int, 10)
		call := func() {
			go func() {
				result, _ := reads.Get(t.Context(), "key", Freshness{}, func() (int, error) {
					count++
					<-respond
					return count, nil
				})
				results <- result
			}()
			synctest.Wait()
		}
		for range 4 {
			call()
		}
		close(respond)
		g.Expect([]int{<-results, <-results, <-results, <-results}).To(ConsistOf(1, 2, 2, 2))
		call()
		g.Expect(<-results).To(Equal(3))
		g.Expect(reads.entries).To(BeEmpty())
	})
}

func TestReadsStopWaitingWhenTheContextEnds(t *testing.T) {
	reads := &Reads[string, int]{}
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := reads.Get(t.Context(), "key", Freshness{}, func() (int, error) { return reads.Get(ended, "key", Freshness{}, nil) })
	NewWithT(t).Expect(err).To(MatchError(context.Canceled))
}

func TestReadsReuseOnlyARecentSuccess(t *testing.T) {
	g, reads, start := NewWithT(t), &Reads[string, int]{}, time.Now()
	count := 0
	readsAfter := func(key string, elapsed time.Duration, err error) int {
		_, _ = reads.Get(t.Context(), key, Freshness{MaxAge: time.Hour, Now: start.Add(elapsed)}, func() (int, error) {
			count++
			return 0, err
		})
		return count
	}
	g.Expect(readsAfter("a", 0, errors.New("unavailable"))).To(Equal(1))
	g.Expect(readsAfter("a", 0, nil)).To(Equal(2))
	g.Expect(readsAfter("a", 59*time.Minute, nil)).To(Equal(2))
	g.Expect(readsAfter("a", time.Hour, nil)).To(Equal(3))
	reads.Forget("a")
	g.Expect(readsAfter("a", time.Hour, nil)).To(Equal(4))
	g.Expect(readsAfter("b", 3*time.Hour, nil)).To(Equal(5))
	g.Expect(reads.entries).To(HaveLen(1), "an unused result is dropped")
}
