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

package binaries

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"golang.org/x/mod/module"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/compiler"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
)

// build compiles binaries and renames them into place. A single go command compiles shared packages once and
// overlaps linking with compiling. The caller must hold the lock.
func (s source) build(ctx context.Context, out io.Writer, staging string, names []Name) error {
	built := filepath.Join(staging, "programs")
	if err := os.Mkdir(built, 0o755); err != nil {
		return fmt.Errorf("creating the build directory: %w", err)
	}
	list := join(names)
	if !s.mutable {
		printLine(out, "%sbuilding %s (first run only; cached in %s)", s.step, list, s.target)
	}
	var packages []string
	older := map[Name]os.FileInfo{}
	for _, name := range names {
		packages = append(packages, s.programs[name])
		older[name], _ = os.Stat(s.path(name))
		// Link the existing binary into the output directory, so that go build skips it if it is up to date.
		_ = os.Link(s.path(name), filepath.Join(built, fileOf(s.programs[name])))
	}
	started := time.Now()
	builder, err := s.goCommand(ctx, staging, "build", append([]string{
		"-v", "-ldflags", s.ldflags, "-o", built + string(filepath.Separator),
	}, packages...)...)
	if err != nil {
		return err
	}
	// Print the first progress line early, because the user may already have waited for an earlier step.
	ticker := time.NewTicker(s.progressInterval / 3)
	defer ticker.Stop()
	var lister *process.Process // Lists the packages that still need compiling.
	for {
		select {
		case <-builder.Done():
			if err := errors.Join(ctx.Err(), builder.Err()); err != nil {
				if messages := read(builder).messages; ctx.Err() == nil && messages != "" {
					err = errors.New(messages)
				}
				return fmt.Errorf("building %s: %w", list, err)
			}
			for _, name := range names {
				if err := replace(filepath.Join(built, fileOf(s.programs[name])), filepath.Join(s.target, string(name)), older[name]); err != nil {
					return fmt.Errorf("moving %s into place: %w", name, err)
				}
			}
			if !s.mutable || lister != nil {
				printLine(out, "%sbuilt %s in %s", s.step, list, seconds(started))
			}
			return nil
		case <-ticker.C:
			ticker.Reset(s.progressInterval)
			// Counting the packages takes at least a second, so only do it for long builds.
			if lister == nil {
				if lister, err = s.goCommand(ctx, staging, "list", append([]string{"-deps", "-f", "{{if .Stale}}{{.ImportPath}}{{end}}"}, packages...)...); err != nil {
					return errors.Join(err, builder.Kill())
				}
				defer func() { _ = lister.Kill() }()
			}
			printLine(out, "%sbuilding %s: %s, %s so far", s.step, list, read(builder).progress(lister, packages), seconds(started))
		}
	}
}

// replace renames a binary into place. go build updates the modification time even of an unchanged binary.
// Restoring that time keeps go test's cached results valid.
func replace(built, place string, older os.FileInfo) error {
	if newer, err := os.Stat(built); err == nil && older != nil && os.SameFile(newer, older) {
		if err := os.Chtimes(built, older.ModTime(), older.ModTime()); err != nil {
			return err
		}
	}
	return os.Rename(built, place)
}

// goCommand starts a go command in the module. Its log and temporary files are in staging, so they are removed
// even if it is killed.
func (s source) goCommand(ctx context.Context, staging, command string, args ...string) (*process.Process, error) {
	flags, _ := syscall.Getenv(linkOnceVariable) // Avoid os.Getenv, which would add the variable to go test's cache key.
	return process.Start(ctx, process.Spec{
		Name: "go-" + command,
		Path: "go",
		Args: slices.Concat([]string{command, "-buildvcs=false"}, compiler.Flags(), args),
		Env: []string{
			// Use fixed settings, because different ones would miss the build cache.
			"CGO_ENABLED=0", "GOWORK=off", "GOFLAGS=" + flags,
			compiler.GarbageCollection(),
			"GOTMPDIR=" + staging,
		},
		Dir:    s.module,
		LogDir: staging,
		// The compiler needs no graceful shutdown.
		StopTimeout: time.Second,
	})
}

// goOutput is the parsed output of a go command: the package names in order, the number of downloaded modules, and
// error messages.
type goOutput struct {
	packages []string
	modules  int
	messages string
}

func read(command *process.Process) (r goOutput) {
	data, err := os.ReadFile(command.LogPath())
	if err != nil {
		return goOutput{messages: err.Error()}
	}
	for line := range strings.Lines(string(data)) {
		text := strings.TrimSpace(line)
		switch {
		case text == "":
		case strings.HasPrefix(text, "go: downloading "):
			r.modules++
		case strings.ContainsAny(text, " \t"):
			r.messages += "\n" + strings.TrimRight(line, "\n")
		default:
			r.packages = append(r.packages, text)
		}
	}
	return r
}

// progress describes how far a build has advanced. The total is the union of the packages that go build has
// printed and the stale packages from go list, because go list started later.
func (r goOutput) progress(lister *process.Process, programs []string) string {
	listed := false
	select {
	case <-lister.Done():
		listed = lister.Err() == nil
	default:
	}
	done := len(r.packages)
	switch {
	case done == 0 && r.modules > 0:
		return fmt.Sprintf("%d modules downloaded", r.modules)
	case done == 0 && listed:
		return "linking"
	case done == 0:
		return "nothing to compile yet"
	}
	text := fmt.Sprintf("%d packages", done)
	if listed {
		text = fmt.Sprintf("%d of %d packages", done, sets.New(r.packages...).Insert(read(lister).packages...).Len())
	}
	if slices.Contains(programs, r.packages[done-1]) {
		text += ", linking"
	}
	return text
}

// fileOf returns the file name that go build gives to a package's binary.
func fileOf(pkg string) string {
	unversioned, _, _ := module.SplitPathVersion(pkg)
	return path.Base(unversioned)
}

func join(names []Name) string {
	texts := make([]string, len(names))
	for i, name := range names {
		texts[i] = string(name)
	}
	return strings.Join(texts, ", ")
}
