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

package main

import (
	"context"
	"fmt"
	"os"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/util/wait"
)

// activity describes what the current benchmark is doing.
var activity atomic.Value

func setActivity(format string, args ...any) { activity.Store(fmt.Sprintf(format, args...)) }

// printProgress prints the activity immediately and then every five seconds, until stop is called.
func printProgress(who string) (stop func()) {
	setActivity("starting")
	ctx, cancel := context.WithCancel(context.Background())
	ended, began := make(chan struct{}), time.Now()
	go func() {
		defer close(ended)
		wait.UntilWithContext(ctx, func(context.Context) {
			fmt.Fprintf(os.Stderr, "%s, %3.0f s: %s\n", who, time.Since(began).Seconds(), activity.Load())
		}, 5*time.Second)
	}()
	return func() {
		cancel()
		<-ended
	}
}

// until polls a condition until it is true.
func until(ctx context.Context, every time.Duration, what string, condition wait.ConditionWithContextFunc) error {
	if err := wait.PollUntilContextCancel(ctx, every, true, condition); err != nil {
		return fmt.Errorf("waiting until %s: %w", what, err)
	}
	return nil
}

// each calls do n times with limited concurrency, and reports its progress.
func each(n int, what string, do func(i int) error) error {
	var group errgroup.Group
	group.SetLimit(20)
	for i := range n {
		group.Go(func() error {
			setActivity("%s, %d of %d", what, i+1, n)
			return do(i)
		})
	}
	return group.Wait()
}
