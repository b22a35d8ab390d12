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

package scheduledmachine_test

import (
	"bytes"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"
	"k8s.io/klog/v2/textlogger"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
)

// documentedSearch returns the pattern with which the manual searches the log.
func documentedSearch(g Gomega) *regexp.Regexp {
	section, err := doctest.ReadSection("docs/monitoring.md", "What happened last night")
	g.Expect(err).NotTo(HaveOccurred())
	_, pattern, found := strings.Cut(section.Commands[0].Line, "grep -E ")
	g.Expect(found).To(BeTrue())
	return regexp.MustCompile(strings.Trim(pattern, "'"))
}

func TestLogNamesTheUserWhoSkipsAWindowOnOneLineForEachChange(t *testing.T) {
	const forged = "repair\nI0101 \"Deleting Machine\" cause=\"x\" user=\"bob\""
	for format, newLogger := range map[string]func(*bytes.Buffer) logr.Logger{
		"text": func(log *bytes.Buffer) logr.Logger {
			return textlogger.NewLogger(textlogger.NewConfig(textlogger.Output(log)))
		},
		"JSON": func(log *bytes.Buffer) logr.Logger {
			return funcr.NewJSON(func(line string) { log.WriteString(line + "\n") }, funcr.Options{})
		},
	} {
		t.Run(format, func(t *testing.T) {
			runExample(t, func(g Gomega, w *world) {
				w.run(time.Hour) // The next window opens in 10 minutes.
				var log bytes.Buffer
				w.logger = newLogger(&log)
				search := documentedSearch(g)
				searchAfter := func(d time.Duration) (found []string) {
					w.run(d)
					for line := range strings.Lines(log.String()) {
						if search.MatchString(line) {
							found = append(found, line)
						}
					}
					log.Reset()
					return found
				}
				namesAnna := MatchRegexp(`began, changed or ended.*user"?[=:]"anna".*userReason"?[=:]"repair`)

				w.overrideForAnHour("worker.scheduledmachine", v1alpha1.OverrideStopped)
				edit(w.management, func(o *v1alpha1.ScheduleOverride) {
					o.Spec.By = "anna"
					o.Spec.Reason = forged
				})
				g.Expect(searchAfter(30 * time.Minute)).To(ConsistOf(namesAnna))

				edit(w.management, func(o *v1alpha1.ScheduleOverride) { o.Spec.Until.Time = time.Now().Add(50 * time.Minute) })
				g.Expect(searchAfter(45 * time.Minute)).To(ConsistOf(namesAnna))

				g.Expect(searchAfter(10 * time.Minute)).To(ConsistOf(MatchRegexp("began, changed or ended.*Previously OverriddenOff: .*anna")))
			})
		})
	}
}
