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

// Command conformance runs the steps of the conformance spec against an existing management cluster.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/conformance/internal/check"
)

const notice = `This test creates hosts with your infrastructure provider, one at a time, and deletes them again.
They may cost money. If your hosts are shared, as with Metal3 or a k0smotron pool, one must be spare.
It changes no existing pool. Press Ctrl-C to stop it and clean up.

`

func main() {
	fmt.Print(notice)
	options, err := parseFlags(os.Args[1:])
	if errors.Is(err, flag.ErrHelp) {
		return
	}
	if err == nil {
		err = run(options)
	}
	if err != nil {
		fmt.Fprintf(os.Stderr, "\nconformance: %v\n", err)
		os.Exit(1)
	}
}

func run(options check.Options) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	// Survive SIGPIPE so that the cleanup runs. A reader of the output, such as tee, can exit first on Ctrl-C.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE)

	start := time.Now()
	options.Progress = func(line string) { fmt.Printf("%6.0fs  %s\n", time.Since(start).Seconds(), line) }
	test, err := check.Prepare(ctx, options)
	if err != nil {
		return err
	}
	failure := runSteps(ctx, test.Steps())

	cleanUpCtx, stopCleanUp := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stopCleanUp()
	fmt.Println("\nCleaning up. Press Ctrl-C to stop waiting for the deletions.")
	err = errors.Join(failure, test.CleanUp(cleanUpCtx))
	if err != nil {
		return err
	}
	fmt.Printf("\nPASSED: schedules work with the templates of MachineDeployment %s.\n", options.MachineDeployment)
	return nil
}

// runSteps stops at the first failure. It prints the details at once, because the cleanup can take minutes.
func runSteps(ctx context.Context, steps []check.Step) error {
	for i, step := range steps {
		fmt.Printf("\nStep %d of %d: %s\n", i+1, len(steps), step.Title)
		err := step.Run(ctx)
		if ctx.Err() != nil {
			return fmt.Errorf("interrupted in step %d", i+1)
		}
		if err != nil {
			fmt.Printf("\nFAILED: %v\n", err)
			return fmt.Errorf("step %d failed: %s", i+1, step.Title)
		}
	}
	return nil
}
