//go:build integration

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

package aetherguard_test

import (
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"
)

// stopped is a fake clock that records the delay of the guard's queue, so that a spec advances it only once the guard is waiting.
type stopped struct {
	*clocktesting.FakeClock
	next atomic.Int64
}

func newClock() *stopped {
	// API timestamps have a resolution of one second.
	return &stopped{FakeClock: clocktesting.NewFakeClock(time.Now().Truncate(time.Second))}
}

// NewTimer records d. The queue calls it with its shortest pending delay.
func (c *stopped) NewTimer(d time.Duration) clock.Timer {
	timer := c.FakeClock.NewTimer(d)
	c.next.Store(int64(d))
	return timer
}

// waits runs the given function, and then waits until the guard starts a timer of exactly d.
func (c *stopped) waits(d time.Duration, after func()) {
	GinkgoHelper()
	c.next.Store(0)
	after()
	Eventually(func() time.Duration { return time.Duration(c.next.Load()) }).Should(Equal(d))
}
