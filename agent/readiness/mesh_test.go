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

package readiness_test

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/readiness"
)

// pass advances the fake clock of a synctest bubble, and waits for the checks that are then due.
func pass(d time.Duration) {
	<-time.After(d)
	synctest.Wait()
}

func TestMeshIsUnreadyUntilItsFirstAnswerAndThenFollowsEachAnswer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, answers := NewWithT(t), make(chan error)
		defer close(answers)
		mesh := readiness.WatchMesh(t.Context(), func(context.Context) error { return <-answers }, logr.Discard())
		answer := func(err error) {
			answers <- err
			synctest.Wait()
		}
		g.Expect(mesh.Ready()).To(MatchError("the mesh is not ready: it has not answered yet"))

		answer(nil)
		g.Expect(mesh.Ready()).To(Succeed())
		answer(errors.New("no identity"))
		g.Expect(mesh.Ready()).To(MatchError("the mesh is not ready: no identity"))
		answer(nil)
		g.Expect(mesh.Ready()).To(Succeed())
	})
}

func TestMeshIsUnreadyWhileACheckHangsAndStartsNoSecondCheck(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, answers := NewWithT(t), make(chan error)
		var checks atomic.Int32
		mesh := readiness.WatchMesh(t.Context(), func(context.Context) error {
			checks.Add(1)
			return <-answers
		}, logr.Discard())
		answers <- nil

		pass(5 * time.Second)
		g.Expect(mesh.Ready()).To(Succeed(), "a slow check may still succeed")
		pass(time.Minute)
		g.Expect(mesh.Ready()).To(MatchError(ContainSubstring("has not answered within 5s")))
		g.Expect(mesh.Warning()).To(ContainSubstring("has not answered within 5s"))
		g.Expect(checks.Load()).To(BeEquivalentTo(2))

		close(answers)
		pass(time.Second)
		g.Expect(mesh.Ready()).To(Succeed())
	})
}

func TestMeshWarnsOnlyAboutALastingFailureAndKeepsTheTextOfAChangingError(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		var isReady atomic.Bool
		start := time.Now()
		mesh := readiness.WatchMesh(t.Context(), func(context.Context) error {
			if isReady.Load() {
				return nil
			}
			return fmt.Errorf("no identity at %s", time.Since(start))
		}, logr.Discard())

		pass(29 * time.Second)
		g.Expect(mesh.Warning()).To(BeEmpty())
		pass(time.Second)
		g.Expect(mesh.Warning()).To(Equal("The mesh is not ready on this Node: no identity at 30s"))
		pass(4 * time.Minute)
		g.Expect(mesh.Warning()).To(HaveSuffix("at 30s"))
		pass(time.Minute)
		g.Expect(mesh.Warning()).To(HaveSuffix("at 5m30s"))

		isReady.Store(true)
		pass(time.Second)
		g.Expect(mesh.Warning()).To(BeEmpty())

		isReady.Store(false)
		pass(30 * time.Second)
		g.Expect(mesh.Warning()).To(BeEmpty(), "each failure gets the whole delay")
		pass(time.Second)
		g.Expect(mesh.Warning()).To(HaveSuffix("at 6m2s"))
	})
}
