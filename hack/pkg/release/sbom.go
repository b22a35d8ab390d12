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

package release

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/image"
)

// WriteSBOMs runs syft to add a software bill of materials (SBOM) to dir for each platform of each pushed image, and
// for each archive of the kubectl plugin in dir.
func WriteSBOMs(ctx context.Context, progress io.Writer, dir string, o Options, platforms []v1.Platform) error {
	scan := func(name string, source ...string) error {
		file := name + ".spdx.json"
		fmt.Fprintln(progress, "writing", file)
		cmd := exec.CommandContext(ctx, "syft", append([]string{"scan", "--output=spdx-json=" + filepath.Join(dir, file)}, source...)...)
		cmd.Env = append(os.Environ(), "SYFT_CHECK_FOR_APP_UPDATE=false")
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("writing %s with syft: %w\n%s", file, err, out)
		}
		return nil
	}
	for _, spec := range image.Release() {
		for _, platform := range platforms {
			if err := scan(forPlatform(spec.Name, platform), "--platform="+platform.String(), "registry:"+o.reference(spec.Name)); err != nil {
				return err
			}
		}
	}
	archives, err := filepath.Glob(filepath.Join(dir, pluginName+"-*.tar.gz"))
	if err != nil {
		return err
	}
	for _, archive := range archives {
		name := strings.TrimSuffix(filepath.Base(archive), ".tar.gz")
		if err := scan(name, "--source-name="+name, "--source-version="+o.Version, "file:"+archive); err != nil {
			return err
		}
	}
	return nil
}
