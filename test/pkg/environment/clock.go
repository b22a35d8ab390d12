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
	"slices"
	"sync"
	"time"

	"k8s.io/utils/clock"
)

// Clock runs in real time but can jump forward, so that tests need not wait for a schedule transition. Timers that
// expire during a jump fire immediately. The zero value is ready to use.
type Clock struct {
	mu     sync.Mutex
	jumps  []jump
	timers map[*timer]struct{}
}

// jump records the clock's offset from real time, and the real time at which the offset took effect.
type jump struct {
	at     time.Time
	offset time.Duration
}

var _ clock.PassiveClock = &Clock{}

// Jump advances the clock to the given time. It does nothing if that time has passed.
func (c *Clock) Jump(to time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if at := time.Now(); c.atRealTime(at).Before(to) {
		c.set(at, to)
	}
}

// NewClockAt returns a running clock that starts at the given time, which can be in the past.
func NewClockAt(start time.Time) *Clock {
	c := &Clock{}
	c.set(time.Now(), start)
	return c
}

// Reset sets the clock back to real time. Pending timers keep their deadlines, so they fire later.
func (c *Clock) Reset() {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := time.Now()
	c.set(now, now)
}

func (c *Clock) set(at, to time.Time) {
	c.jumps = append(c.jumps, jump{at: at, offset: to.Sub(at)})
	for t := range c.timers {
		if t.Timer.Stop() {
			t.Timer.Reset(t.due.Sub(to))
		}
	}
}

// TransitionTime returns a whole minute about 20 minutes ahead, for use as a schedule transition. A test has time
// to check the state before the transition, and can then call Jump.
func (c *Clock) TransitionTime() time.Time {
	return c.Now().Truncate(time.Minute).Add(20 * time.Minute)
}

// Now returns the current time on this clock.
func (c *Clock) Now() time.Time { return c.At(time.Now()) }

// Since returns the time elapsed on this clock since t.
func (c *Clock) Since(t time.Time) time.Duration { return c.Now().Sub(t) }

// At converts a real time, such as the timestamp of a request, to the time that this clock showed then.
func (c *Clock) At(real time.Time) time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.atRealTime(real)
}

func (c *Clock) atRealTime(real time.Time) time.Time {
	for _, j := range slices.Backward(c.jumps) {
		if !real.Before(j.at) {
			return real.Add(j.offset)
		}
	}
	return real
}

// NewTimer returns a timer that fires after d has elapsed on this clock.
func (c *Clock) NewTimer(d time.Duration) clock.Timer {
	t := &timer{Timer: clock.RealClock{}.NewTimer(d), clock: c}
	t.Reset(d)
	return t
}

// timer is a real timer that its Clock resets after each jump.
type timer struct {
	clock.Timer
	clock *Clock
	due   time.Time
}

func (t *timer) Reset(d time.Duration) bool {
	t.clock.mu.Lock()
	defer t.clock.mu.Unlock()
	if t.clock.timers == nil {
		t.clock.timers = map[*timer]struct{}{}
	}
	t.clock.timers[t] = struct{}{}
	t.due = t.clock.atRealTime(time.Now()).Add(d)
	return t.Timer.Reset(d)
}

func (t *timer) Stop() bool {
	t.clock.mu.Lock()
	defer t.clock.mu.Unlock()
	delete(t.clock.timers, t)
	return t.Timer.Stop()
}
