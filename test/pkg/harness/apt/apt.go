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

// Package apt downloads, installs and unpacks Debian packages.
package apt

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
)

// Get runs apt-get in dir. After a failure it updates the package lists, which are probably stale or missing, and
// retries once.
func Get(ctx context.Context, dir string, args ...string) error {
	err := get(ctx, dir, args...)
	if err == nil {
		return nil
	}
	if updated := get(ctx, dir, "update"); updated != nil {
		return errors.Join(err, updated)
	}
	return get(ctx, dir, args...)
}

func get(ctx context.Context, dir string, args ...string) error {
	// Serialize with other suites through flock, because apt-get only waits for its own lock when it installs
	// packages.
	cmd := exec.CommandContext(ctx, "flock", append([]string{"--no-fork", "/var/lib/apt", "apt-get", "-o", "DPkg::Lock::Timeout=300"}, args...)...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "DEBIAN_FRONTEND=noninteractive")
	out, err := cmd.CombinedOutput()
	if err != nil {
		return fmt.Errorf("apt-get %s: %w\n%s", strings.Join(args, " "), err, out)
	}
	return nil
}
