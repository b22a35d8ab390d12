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

// Command linkonce caches linked Go binaries and reuses them if their inputs are unchanged. go test discards its
// binaries, and relinking them takes 25% of a test run. The cache also helps go build if the output directory is
// new each time.
//
//	go test -toolexec 'linkonce DIR' ./...
//
// go test -o also keeps binaries, but rejects packages with the same base name, such as a suite and the package
// that it tests.
package main

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

func main() {
	if len(os.Args) < 3 {
		fmt.Fprintln(os.Stderr, "usage: go test -toolexec 'linkonce DIR'")
		os.Exit(2)
	}
	tool := exec.Command(os.Args[2], os.Args[3:]...)
	tool.Stdin, tool.Stdout, tool.Stderr = os.Stdin, os.Stdout, os.Stderr
	err := run(os.Args[1], tool)
	if exited, ok := errors.AsType[*exec.ExitError](err); ok {
		os.Exit(max(exited.ExitCode(), 1)) // The tool has already printed the error.
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "linkonce:", err)
		os.Exit(1)
	}
}

// run runs a Go tool. For the linker, it copies the cached binary instead if there is one.
func run(cacheDir string, tool *exec.Cmd) error {
	pkg, out := os.Getenv("TOOLEXEC_IMPORTPATH"), slices.Index(tool.Args, "-o")
	// The build ID is a hash of all inputs of the binary, so it serves as the cache key.
	id := slices.IndexFunc(tool.Args, func(arg string) bool { return strings.HasPrefix(arg, "-buildid=") })
	if filepath.Base(tool.Path) != "link" || pkg == "" || out < 0 || id < 0 {
		return tool.Run()
	}
	cacheDir = filepath.Join(cacheDir, url.PathEscape(pkg), digest(variantFlags(tool.Args[1:])...))
	program, cached := tool.Args[out+1], filepath.Join(cacheDir, digest(tool.Args[id]))
	if copyAtomically(cached, program) == nil {
		return nil
	}
	if err := tool.Run(); err != nil {
		return err
	}
	// Keep one binary per package and variant. If caching fails, for example on a full disk, the next run links
	// again.
	_, _, _ = os.RemoveAll(cacheDir), os.MkdirAll(cacheDir, 0o755), copyAtomically(program, cached)
	return nil
}

// variantFlags returns the linker flags without the build ID and file names. They distinguish the builds of a package
// that are cached side by side, such as race builds or different versions.
func variantFlags(args []string) (flags []string) {
	for i := 0; i < len(args)-1; i++ {
		if args[i] == "-o" || args[i] == "-importcfg" {
			i++
		} else if !strings.HasPrefix(args[i], "-buildid=") {
			flags = append(flags, args[i])
		}
	}
	return flags
}

func digest(words ...string) string {
	return fmt.Sprintf("%x", sha256.Sum256([]byte(strings.Join(words, "\x00"))))
}

// copyAtomically copies a file atomically. A hard link would not work, because Go modifies the binary after linking. It
// skips fsync, which would flush gigabytes per run, so delete the cache after a power failure.
func copyAtomically(from, to string) error {
	source, err := os.Open(from)
	if err != nil {
		return err
	}
	defer func() { _ = source.Close() }()
	part, err := os.CreateTemp(filepath.Dir(to), ".part-")
	if err != nil {
		return err
	}
	defer func() { _ = os.Remove(part.Name()) }()
	_, err = io.Copy(part, source)
	if err = errors.Join(err, part.Chmod(0o755), part.Close()); err != nil {
		return err
	}
	return os.Rename(part.Name(), to)
}
