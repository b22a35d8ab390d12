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

// Package prometheus runs Prometheus and Alertmanager for tests. It unpacks their Debian packages into bin/, because
// installing them would start services.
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
	target, err := unpack(ctx, out, "prometheus")
	if err != nil {
		return Programs{}, fmt.Errorf("%w (on other systems, add prometheus and promtool to PATH)", err)
	}
	return Programs{
		Prometheus: filepath.Join(target, "usr", "bin", "prometheus"),
		Promtool:   filepath.Join(target, "usr", "bin", "promtool"),
	}, nil
}

// unpack returns the directory with the files of a Debian package, which it downloads if necessary.
func unpack(ctx context.Context, out io.Writer, name string) (string, error) {
	root, err := binaries.Repository()
	if err != nil {
		return "", err
	}
	target := filepath.Join(root, "bin", name)
	if _, err := os.Stat(target); errors.Is(err, fs.ErrNotExist) {
		fmt.Fprintf(out, "%s was not found: unpacking the Debian package into %s without installing it\n", name, target)
		if err := apt.Unpack(ctx, target, "download", name); err != nil {
			return "", fmt.Errorf("downloading Debian package %s: %w", name, err)
		}
	}
	return target, nil
}
