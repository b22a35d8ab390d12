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

package throttle

import (
	"errors"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// createConcurrently starts one creation for each worker, with the given duration and result. The returned
// function waits for all of them and returns how many were sent.
func createConcurrently(l *Writes, duration time.Duration, result error) func() int {
	var sent atomic.Int32
	var workers sync.WaitGroup
	for i := range l.Workers {
		workers.Go(func() {
			_, _ = l.Run(client.ObjectKey{Name: strconv.Itoa(i)}, "create", func() error {
				sent.Add(1)
				time.Sleep(duration)
				return result
			})
		})
		synctest.Wait()
	}
	return func() int {
		workers.Wait()
		return int(sent.Load())
	}
}

func TestWriteLimiterPostponesNothingWhileRequestsSucceed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, l := NewWithT(t), &Writes{Workers: 12}
		g.Expect(createConcurrently(l, hangingAfter/2, nil)()).To(Equal(12))
		g.Expect(l.classes).To(BeEmpty())
	})
}

func TestWriteLimiterKeepsWorkersFreeWhileRequestsHang(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, l := NewWithT(t), &Writes{Workers: 12}
		timeout := errors.New("failed calling webhook")
		try := func(name string, class Class) *Postponement {
			postponed, err := l.Run(client.ObjectKey{Name: name}, class, func() error { return nil })
			g.Expect(err).NotTo(HaveOccurred())
			return postponed
		}

		sent := createConcurrently(l, 10*time.Second, timeout)
		g.Expect(try("killed", "delete")).To(BeNil())
		g.Expect(try("healthy", "create").IsBrief()).To(BeTrue())
		time.Sleep(reportHangingAfter)
		g.Expect(try("healthy", "create").IsBrief()).To(BeFalse())
		g.Expect(sent()).To(Equal(9))

		sent = createConcurrently(l, 10*time.Second, timeout)
		g.Expect(try("healthy", "create")).To(BeNil(), "retries leave room for first attempts")
		g.Expect(try("8", "create").LastErr).To(MatchError(timeout), "a postponed retry keeps its error")
		g.Expect(sent()).To(Equal(6), "three retries and three first attempts")
	})
}
