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
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

func TestCacheReadsAgainOnlyAfterForgetOrExpiry(t *testing.T) {
	g := NewWithT(t)
	start := time.Date(2026, 12, 21, 8, 0, 0, 0, time.UTC)
	cache := &Cache[string, int]{}
	reads := 0
	getAfter := func(d time.Duration, key string) (int, error) {
		cache.Expire(start.Add(d), time.Minute)
		return cache.Get(key, func() (int, error) {
			reads++
			return reads, nil
		})
	}
	g.Expect(getAfter(0, "a")).To(Equal(1))
	g.Expect(getAfter(0, "b")).To(Equal(2))
	cache.Forget("b")
	g.Expect(getAfter(59*time.Second, "a")).To(Equal(1))
	g.Expect(getAfter(59*time.Second, "b")).To(Equal(3))
	g.Expect(getAfter(time.Minute, "a")).To(Equal(4))
	g.Expect(getAfter(0, "a")).To(Equal(5), "a clock that was set back")
}

func TestCacheRemembersAnErrorAndAllowsOtherKeysDuringARead(t *testing.T) {
	g := NewWithT(t)
	cache := &Cache[string, int]{}
	failure := errors.New("unreachable")
	_, err := cache.Get("outer", func() (int, error) {
		return cache.Get("inner", func() (int, error) { return 0, failure })
	})
	g.Expect(err).To(MatchError(failure))
	_, err = cache.Get("inner", func() (int, error) { return 1, nil })
	g.Expect(err).To(MatchError(failure))
}
