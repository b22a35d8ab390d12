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

package controlplane

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

// A watcher can see a write before the writer gets its response.
func TestAuditLogTracksPendingWrites(t *testing.T) {
	g := NewWithT(t)
	log := newAuditLog("")
	received := time.Now()
	stage := func(id, stage string, received time.Time) {
		g.Expect(log.parseLine(fmt.Appendf(nil, `{"auditID":%q,"stage":%q,"verb":"patch","requestReceivedTimestamp":%q}`, id, stage, received.UTC().Format("2006-01-02T15:04:05.000000Z")))).To(Succeed())
	}
	g.Expect(log.hasPendingWrite(time.Now())).To(BeFalse())
	stage("webhook", "RequestReceived", received.Add(-pendingWriteTimeout))
	g.Expect(log.hasPendingWrite(time.Now())).To(BeFalse(), "a write that has timed out is not awaited")
	stage("ours", "RequestReceived", received)
	g.Expect(log.hasPendingWrite(time.Now())).To(BeTrue())
	g.Expect(log.hasPendingWrite(received.Add(-time.Millisecond))).To(BeFalse(), "a write that arrived later is not awaited")
	g.Expect(log.filtered(nil)).To(BeEmpty())
	stage("ours", "ResponseComplete", received)
	g.Expect(log.hasPendingWrite(time.Now())).To(BeFalse())
	g.Expect(log.filtered(nil)).To(HaveLen(1))
}
