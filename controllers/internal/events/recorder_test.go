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

package events

import (
	"bytes"
	"context"
	"errors"
	"os/exec"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"
	"github.com/prometheus/client_golang/prometheus/testutil"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/tools/record"
	"k8s.io/klog/v2/textlogger"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
)

// slowSink takes 50 ms for each write.
type slowSink struct {
	record.EventSink
	// failures are the results of the first writes.
	failures []error

	mu      sync.Mutex
	written []*corev1.Event
}

func (s *slowSink) Create(e *corev1.Event) (*corev1.Event, error) {
	<-time.After(50 * time.Millisecond)
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.failures) > 0 {
		err := s.failures[0]
		s.failures = s.failures[1:]
		return nil, err
	}
	s.written = append(s.written, e)
	return e, nil
}

func (s *slowSink) Patch(e *corev1.Event, _ []byte) (*corev1.Event, error) { return s.Create(e) }

func newRecorder(ctx context.Context, sink *slowSink) (r *Recorder, logged *atomic.Int64) {
	logged = &atomic.Int64{}
	log := funcr.New(func(string, string) { logged.Add(1) }, funcr.Options{})
	return &Recorder{Lifetime: logr.NewContext(ctx, log), Sink: sink, Scheme: clientgoscheme.Scheme, Component: "test"}, logged
}

func emit(r *Recorder, object int, message string) {
	r.Event(&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: strconv.Itoa(object)}}, corev1.EventTypeNormal, "Test", message)
}

func TestRecorderWritesAllEventsOfThreeThousandPoolsInOrder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, sink := NewWithT(t), &slowSink{}
		r, logged := newRecorder(t.Context(), sink)
		for _, message := range []string{"a", "b", "c"} {
			for i := range 3000 {
				emit(r, i, message)
			}
		}
		r.Flush(t.Context())
		messages := map[string]string{}
		for _, e := range sink.written {
			messages[e.InvolvedObject.Name] += e.Message
		}
		g.Expect(messages).To(And(HaveLen(3000), HaveEach("abc")))
		g.Expect(logged.Load()).To(BeZero())
	})
}

func TestRecorderLogsAndCountsEachDroppedEvent(t *testing.T) {
	for name, row := range map[string]struct {
		failures         []error
		objects, repeats int
		isStopped        bool
		cause            string
		dropped          int
	}{
		"the queue is full":        {objects: maxQueued + 2, repeats: 1, cause: queueFull, dropped: 2},
		"one object has too many":  {objects: 1, repeats: 28, cause: rateLimited, dropped: 3},
		"the write is forbidden":   {failures: []error{apierrors.NewForbidden(corev1.Resource("events"), "", nil)}, objects: 2, repeats: 1, cause: writeFailed, dropped: 1},
		"a webhook is broken":      {failures: []error{apierrors.NewInternalError(errors.New("webhook"))}, objects: 1, repeats: 1, cause: writeFailed, dropped: 1},
		"the API server is busy":   {failures: []error{apierrors.NewTooManyRequests("", 1), errors.New("refused")}, objects: 1, repeats: 1, cause: writeFailed},
		"the recorder has stopped": {isStopped: true, objects: 2, repeats: 1, cause: stopped, dropped: 2},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g, sink := NewWithT(t), &slowSink{failures: row.failures}
				ctx, stop := context.WithCancel(t.Context())
				defer stop()
				if row.isStopped {
					stop()
				}
				r, logged := newRecorder(ctx, sink)
				before := testutil.ToFloat64(dropped.WithLabelValues(row.cause))
				for i := range row.objects * row.repeats {
					emit(r, i%row.objects, "message")
				}
				r.Flush(t.Context())
				g.Expect(testutil.ToFloat64(dropped.WithLabelValues(row.cause)) - before).To(BeEquivalentTo(row.dropped))
				g.Expect(logged.Load()).To(BeEquivalentTo(row.dropped))
				g.Expect(len(sink.written)).To(Equal(row.objects*row.repeats - row.dropped))
			})
		})
	}
}

func TestRecorderCountsRepetitionsUntilItHasBeenIdleForLong(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sink := &slowSink{}
		r, _ := newRecorder(t.Context(), sink)
		for _, pause := range []time.Duration{0, historyTime - time.Second, historyTime + time.Second} {
			<-time.After(pause)
			emit(r, 0, "message")
			r.Flush(t.Context())
		}
		hasCount := func(count int32) OmegaMatcher { return HaveField("Count", count) }
		NewWithT(t).Expect(sink.written).To(HaveExactElements(hasCount(1), hasCount(2), hasCount(1)))
	})
}

func TestDocumentedLogQueryFindsTheWarningsAboutALoss(t *testing.T) {
	g := NewWithT(t)
	page, err := doctest.ReadSection("docs/monitoring.md", "What happened last night")
	g.Expect(err).NotTo(HaveOccurred())
	for _, reason := range []string{v1alpha1.LastWindowFailedReason, v1alpha1.DrainTimedOutEvent} {
		var log bytes.Buffer
		ctx := logr.NewContext(t.Context(), textlogger.NewLogger(textlogger.NewConfig(textlogger.Output(&log))))
		r := &Recorder{Lifetime: ctx, Sink: &slowSink{}, Scheme: clientgoscheme.Scheme}
		r.Event(&corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "workers"}}, corev1.EventTypeWarning, reason, "Remaining:\n* Pod jobs/build")
		r.Flush(ctx)

		query := exec.CommandContext(ctx, "sh", "-c", "kubectl() { cat; }; "+page.Commands[0].Line)
		query.Stdin = &log
		g.Expect(query.Output()).To(MatchRegexp(`Pod jobs/build.*namespace="default" name="workers"`))
	}
}
