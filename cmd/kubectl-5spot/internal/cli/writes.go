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

package cli

import (
	"errors"
	"fmt"
	"io"
	"iter"
	"slices"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/utils/clock"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/parallel"
)

const (
	// BatchSize is the number of objects that a command writes at a time.
	BatchSize = 16
	// maxUnanswered is the number of writes in a batch without a response after which a command gives up. Fewer can
	// be a problem of single objects, such as a slow webhook.
	maxUnanswered = 3
	// countInterval is the time before a count of the written objects, and between two counts.
	countInterval = time.Second
)

// ErrNotAttempted is in the error of each object that [WriteAll] has skipped.
var ErrNotAttempted = errors.New("not attempted, because the management cluster is unreachable")

// Progress is where a command reports on long work.
type Progress struct {
	Out   io.Writer
	Clock clock.WithTicker
}

// Progress returns the Progress that writes to the command's standard error.
func (f Factory) Progress(cmd *cobra.Command) Progress {
	return Progress{Out: cmd.ErrOrStderr(), Clock: f.Clock}
}

// WriteAll calls write for the objects in concurrent batches, and yields each object with its error, in order. No write
// runs during the loop's body. If the cluster is unreachable, each further batch would wait for the same timeout, so the
// remaining objects all get the same error.
func WriteAll[T any](p Progress, objects []T, write func(T) error) iter.Seq2[T, error] {
	return WriteInBatches(p, BatchSize, objects, write)
}

// WriteInBatches is like [WriteAll] with another size of the batches.
func WriteInBatches[T any](p Progress, size int, objects []T, write func(T) error) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) {
		var skipped error
		done := 0
		count := &writeCount{out: p.Out, total: len(objects), ticker: p.Clock.NewTicker(countInterval)}
		defer count.ticker.Stop()

		for batch := range slices.Chunk(objects, size) {
			errs := slices.Repeat([]error{skipped}, len(batch))
			if skipped == nil {
				count.printDuring(func() {
					parallel.Each(slices.All(batch), len(batch), func(i int, o T) {
						errs[i] = write(o)
						count.written.Add(1)
					})
				})
			}

			unanswered := 0
			for i, err := range errs {
				if !yield(batch[i], err) {
					return
				}
				if IsUnreachable(err) {
					unanswered++
				}
			}

			done += len(batch)
			if skipped == nil && unanswered >= maxUnanswered {
				skipped = fmt.Errorf("the remaining %d of %d objects were %w", len(objects)-done, len(objects), ErrNotAttempted)
			}
		}
	}
}

// writeCount reports the progress of [WriteAll].
type writeCount struct {
	out     io.Writer
	ticker  clock.Ticker
	total   int
	written atomic.Int64
	// printed is the last count in the output. saysWaiting is true if the line about a wait has followed it.
	printed     int64
	saysWaiting bool
}

// printDuring calls writeBatch, and prints a line at each tick until that returns. The count therefore never interrupts
// the output about a finished batch.
func (c *writeCount) printDuring(writeBatch func()) {
	finished := make(chan struct{})
	go func() {
		defer close(finished)
		writeBatch()
	}()

	for {
		select {
		case <-finished:
			return
		case <-c.ticker.C():
			c.print()
		}
	}
}

func (c *writeCount) print() {
	switch written := c.written.Load(); {
	case written > c.printed:
		fmt.Fprintf(c.out, "Processed %d of %d objects\n", written, c.total)
		c.printed, c.saysWaiting = written, false
	case !c.saysWaiting:
		fmt.Fprintln(c.out, "  Waiting for the management cluster to answer")
		c.saysWaiting = true
	}
}
