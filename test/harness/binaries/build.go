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

	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/process"
)

// build compiles programs and renames them into place. One go command for all of them
// compiles what they share once, and links one program while it compiles another. The lock
// is held.
func (s source) build(ctx context.Context, out io.Writer, staging string, names []Name) error {
	built := filepath.Join(staging, "programs")
	if err := os.Mkdir(built, 0o755); err != nil {
		return fmt.Errorf("making a folder to build in: %w", err)
	}
	list := join(names)
	if !s.changes {
		say(out, "%sbuilding %s (once, kept in %s)", s.step, list, s.target)
	}
	var packages []string
	older := map[Name]os.FileInfo{}
	for _, name := range names {
		packages = append(packages, s.programs[name])
		older[name], _ = os.Stat(s.path(name))
		// Go leaves a program alone that is up to date. It finds it here.
		_ = os.Link(s.path(name), filepath.Join(built, fileOf(s.programs[name])))
	}
	started := time.Now()
	compiler, err := s.goCommand(ctx, staging, "build", append([]string{
		"-v", "-ldflags", s.ldflags, "-o", built + string(filepath.Separator),
	}, packages...)...)
	if err != nil {
		return err
	}
	// The first word comes soon: whoever asks may have waited already.
	ticker := time.NewTicker(s.progressEvery / 3)
	defer ticker.Stop()
	var all *process.Process // It lists what is not compiled yet.
	for {
		select {
		case <-compiler.Done():
			if err := errors.Join(ctx.Err(), compiler.Err()); err != nil {
				if messages := read(compiler).messages; ctx.Err() == nil && messages != "" {
					err = errors.New(messages)
				}
				return fmt.Errorf("building %s: %w", list, err)
			}
			for _, name := range names {
				if err := replace(filepath.Join(built, fileOf(s.programs[name])), filepath.Join(s.target, string(name)), older[name]); err != nil {
					return fmt.Errorf("putting %s into place: %w", name, err)
				}
			}
			if !s.changes || all != nil {
				say(out, "%sbuilt %s in %s", s.step, list, seconds(started))
			}
			return nil
		case <-ticker.C:
			ticker.Reset(s.progressEvery)
			// Counting takes a second or more, which a short build is not to wait for.
			if all == nil {
				if all, err = s.goCommand(ctx, staging, "list", append([]string{"-deps", "-f", "{{if .Stale}}{{.ImportPath}}{{end}}"}, packages...)...); err != nil {
					return errors.Join(err, compiler.Kill())
				}
				defer func() { _ = all.Kill() }()
			}
			say(out, "%sbuilding %s: %s, %s so far", s.step, list, read(compiler).progress(all, packages), seconds(started))
		}
	}
}

// replace renames a program into place. Go gives a new time to one that it left alone; that is
// taken back, or go test would run all anew that looked at the program before.
func replace(built, place string, older os.FileInfo) error {
	if newer, err := os.Stat(built); err == nil && older != nil && os.SameFile(newer, older) {
		if err := os.Chtimes(built, older.ModTime(), older.ModTime()); err != nil {
			return err
		}
	}
	return os.Rename(built, place)
}

// goCommand starts Go in the module. What it prints, and leaves when it is killed, goes with
// the folder staging.
func (s source) goCommand(ctx context.Context, staging, command string, args ...string) (*process.Process, error) {
	flags, _ := syscall.Getenv(linkOnceVariable) // Not os.Getenv, which go test takes for an input of the test.
	return process.Start(ctx, process.Spec{
		Name: "go-" + command,
		Path: "go",
		Args: append([]string{command, "-trimpath", "-buildvcs=false"}, args...),
		Env: []string{
			// Go compiles anew what was compiled with other settings.
			"CGO_ENABLED=0", "GOWORK=off", "GOFLAGS=" + flags,
			// The compiler spends a fifth less time where it collects its garbage less often.
			"GOGC=400",
			"GOTMPDIR=" + staging,
		},
		Dir:    s.module,
		LogDir: staging,
		// A compiler has nothing to finish.
		StopTimeout: time.Second,
	})
}

// report is what a go command has printed: the names of packages, each when its turn came, and
// all else, which is about modules that it downloads, or errors.
type report struct {
	packages []string
	modules  int
	messages string
}

func read(command *process.Process) (r report) {
	data, err := os.ReadFile(command.LogPath())
	if err != nil {
		return report{messages: err.Error()}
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

// progress says how far a build is. It names the packages that it compiles. Another command lists
// those that were not compiled when it looked: that was later, so what was named before counts, too.
func (r report) progress(all *process.Process, programs []string) string {
	listed := false
	select {
	case <-all.Done():
		listed = all.Err() == nil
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
		text = fmt.Sprintf("%d of %d packages", done, sets.New(r.packages...).Insert(read(all).packages...).Len())
	}
	if slices.Contains(programs, r.packages[done-1]) {
		text += ", linking"
	}
	return text
}

// fileOf is the name that Go gives to the program of a package.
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
