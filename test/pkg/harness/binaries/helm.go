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
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
)

// HelmVersions holds the versions of Helm that tests run. They update custom resources differently: Helm 3 patches only
// the fields that changed in the chart, and Helm 4 uses server-side apply.
var HelmVersions = []string{"3.19.0", "4.2.0"}

// EnsureHelm installs a version of Helm from conda-forge if necessary, and returns its path.
func EnsureHelm(ctx context.Context, out io.Writer, version string) (path string, err error) {
	root, err := Repository()
	if err != nil {
		return "", err
	}
	prefix := filepath.Join(root, "bin", "helm-"+version)
	path = filepath.Join(prefix, "bin", "helm")
	if executable(path) {
		return path, nil
	}
	printLine(out, "fetching Helm %s from conda-forge", version)
	output, err := exec.CommandContext(ctx, "micromamba", "create", "--yes", "--quiet", "--prefix", prefix,
		"--override-channels", "--channel", "conda-forge", "kubernetes-helm="+version).CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("installing Helm with micromamba, which must be on the PATH: %w: %s", err, output)
	}
	return path, nil
}
