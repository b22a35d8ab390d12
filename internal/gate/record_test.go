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

package gate

import (
	"math/rand/v2"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"pgregory.net/rapid"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

const storedRecord = `{"bootID":"b","readyWith":"kube-system/cni","startedAt":"2026-12-24T08:00:00Z","rebooted":true,"staleReadyAt":"2026-12-23T08:00:00Z",` +
	`"firstHeartbeat":"2026-12-24T07:59:59Z","waitingSince":"2026-12-24T08:00:00Z","pausedAt":"2026-12-24T08:03:00Z"}`

func restored(text string) (s NodeState) {
	s.restore(text)
	return s
}

func TestRecordKeepsItsStoredFormat(t *testing.T) {
	g := NewWithT(t)
	g.Expect(testKey.Annotation()).To(Equal("5spot.finos.org/gate-c642ad5e82"))
	for _, text := range []string{storedRecord, `{"bootID":"b","expired":true,"blockedPods":"kube-system/operator"}`} {
		g.Expect(restored(text).encode(true)).To(Equal(text))
	}
	g.Expect(restored(`{"bootID":1}`)).To(BeZero(), "an invalid record is ignored")
}

func TestRecordPreservesTheProgressOfTheDeadline(t *testing.T) {
	random, now, waited := rand.New(rand.NewPCG(1, 2)), time.Unix(1<<30, 0), time.Duration(0)
	var s NodeState
	for range 1000 {
		paused, step := random.IntN(2) == 0, time.Duration(random.IntN(3600))*time.Second
		s.Startup.runClock(now, paused)
		if s, now = restored(s.encode(true)), now.Add(step); !paused {
			waited += step
		}
		NewWithT(t).Expect(s.Startup.Waited(now)).To(Equal(waited))
	}
}

// A record that changed with every restart would cause writes at rest.
func FuzzRecord(f *testing.F) {
	for _, seed := range []string{storedRecord, "null", "{", `{"startedAt":"2026-01-02T03:04:05.5+01:00"}`, `{"pausedAt":"9999-12-31T23:00:00-05:00"}`} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		normalize := func(text string) string { return restored(text).encode(true) }
		written := normalize(normalize(text))
		NewWithT(t).Expect(normalize(written)).To(Equal(written))
	})
}

func TestDecodedRecordCanBeEncodedAgain(t *testing.T) {
	property.CheckN(t, 1000, func(t *rapid.T) {
		NewWithT(t).Expect(restored(property.JSON[record](t, "a")).encode(true)).NotTo(BeEmpty())
	})
}
