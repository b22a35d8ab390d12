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
	"os/exec"

	"golang.org/x/mod/semver"
)

// Check returns an error if clusterctl could not install the version, or if a Git tag for the version exists. Building
// a published version again would move the tags of its images.
func Check(ctx context.Context, o Options) error {
	// The Go module proxy, from which clusterctl takes the versions, lists only canonical ones.
	if o.Version == "" || semver.Canonical(o.Version) != o.Version {
		return fmt.Errorf("version %q must have the form v0.2.0 or v0.2.0-rc.1", o.Version)
	}
	if _, err := readMetadata(o); err != nil {
		return err
	}
	out, err := exec.CommandContext(ctx, "git", "-C", o.Root, "tag", "--list", o.Version).CombinedOutput()
	if err != nil {
		return fmt.Errorf("listing the Git tags: %w: %s", err, out)
	}
	if len(out) > 0 {
		return fmt.Errorf("the tag %s already exists; choose a new version, and let GitHub create its tag when you publish the draft", o.Version)
	}
	return nil
}
