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

package apt

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
)

// Unpack extracts packages into target without installing them. get holds the apt-get arguments that download
// them. The directory is created atomically.
func Unpack(ctx context.Context, target string, get ...string) error {
	if err := os.MkdirAll(filepath.Dir(target), 0o755); err != nil {
		return err
	}
	// Work next to target, because a rename cannot cross file systems.
	temp, err := os.MkdirTemp(filepath.Dir(target), "."+filepath.Base(target)+"-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(temp) }()
	// `apt-get install --download-only` needs this subdirectory. `apt-get download` uses the working directory.
	if err := os.Mkdir(filepath.Join(temp, "partial"), 0o755); err != nil {
		return err
	}
	if err := Get(ctx, temp, append([]string{"-o", "Dir::Cache::archives=" + temp}, get...)...); err != nil {
		return err
	}
	packages, err := filepath.Glob(filepath.Join(temp, "*.deb"))
	if err != nil {
		return err
	}
	if len(packages) == 0 {
		return fmt.Errorf("apt-get did not download any package into %s", temp)
	}
	unpacked := filepath.Join(temp, "unpacked")
	for _, file := range packages {
		if output, err := exec.CommandContext(ctx, "dpkg-deb", "-x", file, unpacked).CombinedOutput(); err != nil {
			return fmt.Errorf("dpkg-deb: %w\n%s", err, output)
		}
	}
	// Another suite may have created target in the meantime.
	if err := os.Rename(unpacked, target); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	return nil
}
