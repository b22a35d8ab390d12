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

package image

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/compiler"
)

// versionVariables are the Go variables that the linker sets to the version, which is also the image tag.
// The linker ignores a variable that a binary does not have.
var versionVariables = []string{
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/version.released",
	// The upgrade tests build earlier releases. Up to v0.1.8, the variable has this name.
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/version.released",
}

// compile builds a static, reproducible binary. The binary contains no local paths and no VCS
// information, and has a build ID only on macOS.
func compile(ctx context.Context, binary Binary, out string, source Source, platform v1.Platform) error {
	ldflags := "-s -w"
	for _, variable := range versionVariables {
		ldflags += fmt.Sprintf(" -X %s=%s", variable, source.Version)
	}
	// macOS denies local network access to a binary without a UUID, and the linker derives the UUID
	// from the build ID.
	if platform.OS != "darwin" {
		ldflags += " -buildid="
	}
	args := append([]string{"build", "-buildvcs=false"}, compiler.Flags()...)
	args = append(args, "-ldflags", ldflags, "-tags="+strings.Join(binary.Tags, ","), "-o", out, binary.Package)
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = source.Dir
	cmd.Env = append(goEnv(platform), "GOTMPDIR="+filepath.Dir(out)) // Files of an interrupted build are deleted with the output directory.
	if text, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("building %s: %w\n%s", binary.Package, err, strings.TrimSpace(string(text)))
	}
	return nil
}

// goEnv returns the environment in which the go command builds for platform.
func goEnv(platform v1.Platform) []string {
	return append(os.Environ(), "CGO_ENABLED=0", compiler.GarbageCollection(), "GOOS="+platform.OS, "GOARCH="+platform.Architecture)
}
