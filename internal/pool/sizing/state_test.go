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
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

var storedTexts = []string{
	"", "3", "03", "-1", "3 pinned", "awake", "2-20 since 2026-12-17T08:00:00Z", "3 since 2026-12-17T08:00:00Z", "1 since noon",
	"{}", `{"min":"1","max":"4"}`, `{"max": "many"}`, `{"stage":"Closing","pods":0}`, `{"schedules":[{"name":"a"}]}`, "null",
}

func FuzzStateKeepsTheTextOfUnchangedAnnotations(f *testing.F) {
	for _, text := range storedTexts {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for _, key := range Keys {
			stored := map[string]string{key: text}
			if key == SchedulesAnnotation || key == TakeOverAnnotation { // The manager rewrites these in its own format.
				stored = ParseState("workers", 0, stored).Annotations()
			}
			NewWithT(t).Expect(ParseState("workers", 0, stored).Annotations()).To(Equal(stored))
		}
	})
}

func TestStateReadsAndWritesTheReleasedFormats(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 1000 {
		g, n, at := NewWithT(t), random.Int32N(1<<30), time.Unix(random.Int64N(1<<33), 0).UTC()
		since := " since " + at.Format(time.RFC3339)
		stored := map[string]string{
			RecordAnnotation: fmt.Sprint("0-", n, since), SavedReplicasAnnotation: fmt.Sprint(n), SavedBoundsAnnotation: `{"min":"1","max":"4"}`,
			GracePeriodAnnotation: fmt.Sprint(n, since), ScaleDownAnnotation: fmt.Sprint(n, since),
		}
		state := State{
			Applied: Applied{Sized, Size{Max: n, Bounds: true}, at}, Saved: Saved{&n, &Bounds{"1", "4"}},
			GracePeriod: &GracePeriod{n, at}, ScaleDown: &ScaleDown{Remaining: n, CreatedUntil: at},
		}
		g.Expect(ParseState("workers", 0, stored)).To(Equal(state))
		g.Expect(state.Annotations()).To(Equal(stored))
	}
}
