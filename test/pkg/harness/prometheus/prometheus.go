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

// Package prometheus runs Prometheus for tests. It unpacks the Debian package into bin/prometheus/, because
// installing the package would start a service.
package prometheus

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/apt"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

// Programs holds the paths of the prometheus and promtool binaries.
type Programs struct{ Prometheus, Promtool string }

// Ensure returns the installed binaries. If they are missing, it unpacks the Debian package and prints a message
// to out.
func Ensure(ctx context.Context, out io.Writer) (Programs, error) {
	server, missing := exec.LookPath("prometheus")
	tool, err := exec.LookPath("promtool")
	if missing == nil && err == nil {
		return Programs{Prometheus: server, Promtool: tool}, nil
	}
	root, err := binaries.Repository()
	if err != nil {
		return Programs{}, err
	}
	target := filepath.Join(root, "bin", "prometheus")
	if _, err := os.Stat(target); errors.Is(err, fs.ErrNotExist) {
		fmt.Fprintf(out, "prometheus was not found: unpacking the Debian package into %s without installing it\n", target)
		if err := apt.Unpack(ctx, target, "download", "prometheus"); err != nil {
			return Programs{}, fmt.Errorf("downloading Debian package prometheus (on other systems, add prometheus and promtool to PATH): %w", err)
		}
	}
	return Programs{
		Prometheus: filepath.Join(target, "usr", "bin", "prometheus"),
		Promtool:   filepath.Join(target, "usr", "bin", "promtool"),
	}, nil
}
