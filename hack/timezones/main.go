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

// Command timezones generates internal/schedule/timezone/zoneinfo.zip from Debian's tzdata package, which is updated within
// days of each IANA release.
package main

import (
	"archive/zip"
	"bytes"
	"context"
	"fmt"
	"io/fs"
	"os"
	"os/signal"
	"path/filepath"
	"strings"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/apt"
)

const target = "internal/schedule/timezone/zoneinfo.zip"

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := run(ctx)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "timezones:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) error {
	temp, err := os.MkdirTemp("", "timezones-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(temp) }()
	unpacked := filepath.Join(temp, "tzdata")
	// Update the package lists to get the latest tzdata.
	if err := apt.Get(ctx, temp, "update"); err != nil {
		return err
	}
	if err := apt.Unpack(ctx, unpacked, "download", "tzdata"); err != nil {
		return err
	}
	version, data, err := pack(os.DirFS(filepath.Join(unpacked, "usr", "share", "zoneinfo")))
	if err != nil {
		return err
	}
	if err := os.WriteFile(target, data, 0o644); err != nil {
		return err
	}
	fmt.Println(target, "now contains tzdata version", version)
	return nil
}

// pack returns the tzdata version and a reproducible zip archive of the zone files.
func pack(dir fs.FS) (version string, data []byte, err error) {
	source, err := fs.ReadFile(dir, "tzdata.zi")
	if err != nil {
		return "", nil, err
	}
	line, _, _ := strings.Cut(string(source), "\n")
	version, found := strings.CutPrefix(line, "# version ")
	if !found {
		return "", nil, fmt.Errorf("expected a version in the first line of tzdata.zi, found %q", line)
	}
	var buffer bytes.Buffer
	archive := zip.NewWriter(&buffer)
	err = fs.WalkDir(dir, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		// These directories contain variants of the same zones.
		if name == "posix" || name == "right" {
			return filepath.SkipDir
		}
		if entry.IsDir() || name == "localtime" || name == "posixrules" {
			return nil
		}
		zone, err := fs.ReadFile(dir, name)
		if err != nil || !bytes.HasPrefix(zone, []byte("TZif")) {
			return err
		}
		file, err := archive.Create(name)
		if err != nil {
			return err
		}
		_, err = file.Write(zone)
		return err
	})
	if err != nil {
		return "", nil, err
	}
	if err := archive.SetComment(version); err != nil {
		return "", nil, err
	}
	err = archive.Close()
	return version, buffer.Bytes(), err
}
