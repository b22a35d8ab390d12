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

package version

import (
	"runtime/debug"
	"testing"

	. "github.com/onsi/gomega"
)

func TestResolveInfoDerivesVersionAndImageTag(t *testing.T) {
	ours := func(version string) debug.Module { return debug.Module{Path: modulePath, Version: version} }
	other := debug.Module{Path: "example.com/platform", Version: "v7.0.0"}
	checkout := func(modified string) []debug.BuildSetting {
		return []debug.BuildSetting{{Key: "vcs.revision", Value: "0123456789abcdef0123"}, {Key: "vcs.modified", Value: modified}}
	}
	for _, row := range []struct {
		name     string
		released string
		build    *debug.BuildInfo
		is       Info
	}{
		{"a release", "v0.1.0", &debug.BuildInfo{Main: ours("v0.1.1-0.20261221141800-0123456789ab")}, Info{"v0.1.0", "v0.1.0"}},
		{"a custom image tag", "mine", &debug.BuildInfo{Main: ours("(devel)")}, Info{"mine", "mine"}},
		{"go install @v0.1.0", "", &debug.BuildInfo{Main: ours("v0.1.0")}, Info{"v0.1.0", "v0.1.0"}},
		{"go install @v0.2.0-rc.1", "", &debug.BuildInfo{Main: ours("v0.2.0-rc.1")}, Info{"v0.2.0-rc.1", "v0.2.0-rc.1"}},
		{"go install @main", "", &debug.BuildInfo{Main: ours("v0.1.1-0.20261221141800-0123456789ab")}, Info{"v0.1.1-0.20261221141800-0123456789ab", "dev"}},
		{"a checkout of a release, with changes", "", &debug.BuildInfo{Main: ours("v0.1.0+dirty")}, Info{"v0.1.0+dirty", "dev"}},
		{"a checkout without a version", "", &debug.BuildInfo{Main: ours("(devel)"), Settings: checkout("false")}, Info{"dev-0123456789ab", "dev"}},
		{"a modified checkout without a version", "", &debug.BuildInfo{Main: ours("(devel)"), Settings: checkout("true")}, Info{"dev-0123456789ab+dirty", "dev"}},
		{"-buildvcs=false", "", &debug.BuildInfo{Main: ours("(devel)")}, Info{"dev", "dev"}},
		{"no build information", "", nil, Info{"dev", "dev"}},
		{"an embedding program", "", &debug.BuildInfo{Main: other, Deps: []*debug.Module{{Path: modulePath, Version: "v0.1.0"}}}, Info{"v0.1.0", "v0.1.0"}},
		{"an embedding program with a replace directive", "", &debug.BuildInfo{
			Main: other, Settings: checkout("true"),
			Deps: []*debug.Module{{Path: modulePath, Version: "v0.1.0", Replace: &debug.Module{Path: "../ours"}}},
		}, Info{"dev", "dev"}},
	} {
		t.Run(row.name, func(t *testing.T) {
			NewWithT(t).Expect(resolveInfo(row.released, row.build)).To(Equal(row.is))
		})
	}
}
