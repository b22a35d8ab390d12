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

// Command binaries builds or downloads the named binaries and prints their paths. Without arguments, it prepares all
// binaries that hack/binaries pins. By default, it tries the upstream sites, then conda-forge, and builds the rest. Set
// SERVERS to the URL of a mirror, to "download" to skip conda-forge, to "conda" to require it, or to "build" to build
// everything from source.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	err := run(ctx, os.Args[1:])
	interrupted := ctx.Err() != nil
	stop()
	if interrupted {
		os.Exit(130)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "binaries:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, arguments []string) error {
	names := binaries.All()
	if len(arguments) > 0 {
		names = nil
		for _, argument := range arguments {
			names = append(names, binaries.Name(argument))
		}
	}
	dir, err := binaries.Prepare(ctx, os.Stderr, os.Getenv("SERVERS"), names...)
	if err != nil {
		return err
	}
	for _, name := range names {
		fmt.Printf("%s\t%s\n", name, filepath.Clean(dir.Path(name)))
	}
	return nil
}
