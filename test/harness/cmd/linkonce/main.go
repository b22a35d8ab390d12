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

// Command linkonce keeps the programs that Go links, and hands one over again where nothing in it
// has changed. go test throws its programs away, and to link them is a quarter of a run. It serves
// go build as well, where that writes to a folder that is new each time.
//
//	go test -toolexec 'linkonce FOLDER' ./...
//
// go test -o keeps them as well, but refuses packages whose paths end alike, as those of a suite and
// of what it tests do.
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
		fmt.Fprintln(os.Stderr, "usage: go test -toolexec 'linkonce FOLDER'")
		os.Exit(2)
	}
	tool := exec.Command(os.Args[2], os.Args[3:]...)
	tool.Stdin, tool.Stdout, tool.Stderr = os.Stdin, os.Stdout, os.Stderr
	err := run(os.Args[1], tool)
	if exited, ok := errors.AsType[*exec.ExitError](err); ok {
		os.Exit(max(exited.ExitCode(), 1)) // It has said why.
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "linkonce:", err)
		os.Exit(1)
	}
}

// run runs a tool, unless it is to link what the folder has.
func run(folder string, tool *exec.Cmd) error {
	pkg, out := os.Getenv("TOOLEXEC_IMPORTPATH"), slices.Index(tool.Args, "-o")
	// Go makes it of all that goes into a program, and knows by it that one is up to date.
	id := slices.IndexFunc(tool.Args, func(arg string) bool { return strings.HasPrefix(arg, "-buildid=") })
	if filepath.Base(tool.Path) != "link" || pkg == "" || out < 0 || id < 0 {
		return tool.Run()
	}
	folder = filepath.Join(folder, url.PathEscape(pkg), digest(manner(tool.Args[1:])...))
	program, kept := tool.Args[out+1], filepath.Join(folder, digest(tool.Args[id]))
	if duplicate(kept, program) == nil {
		return nil
	}
	if err := tool.Run(); err != nil {
		return err
	}
	// One for each package and manner. What cannot be kept, as on a full disk, is linked again the next time.
	_, _, _ = os.RemoveAll(folder), os.MkdirAll(folder, 0o755), duplicate(program, kept)
	return nil
}

// manner is what tells programs of one package apart that are wanted side by side: one with the race
// detector, one of each version. Those are the linker's flags, without the ID and without files.
func manner(args []string) (flags []string) {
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

// duplicate makes a whole copy or none. A second name would not do: Go writes into what was linked.
// Unlike renameio it does not wait for the disk, which would be gigabytes a run: after a power cut, delete the folder.
func duplicate(from, to string) error {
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
