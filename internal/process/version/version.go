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

// Package version reports the version of this provider that is compiled into the running binary.
package version

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"sync"

	"golang.org/x/mod/module"
	"golang.org/x/mod/semver"
)

// Unreleased is the tag of images that are built from a checkout.
const Unreleased = "dev"

// modulePath is the path of this module, which may be a dependency of another project's binary.
const modulePath = "github.com/5spot/cluster-api-addon-provider-5spot"

// released is the image tag of a release build. It is set with the linker flag -X.
var released string

// Info identifies the version of the running binary.
type Info struct {
	// Version is a release version such as v0.1.0. For a build from a checkout, it is the Go pseudo-version of
	// the commit, with the suffix +dirty if files were modified.
	Version string
	// Tag is the tag of the container images that match this version.
	Tag string
}

// Get returns the version of the running binary.
var Get = sync.OnceValue(func() Info {
	build, _ := debug.ReadBuildInfo()
	return resolveInfo(released, build)
})

func resolveInfo(released string, build *debug.BuildInfo) Info {
	version := cmp.Or(released, moduleVersion(build))
	if released != "" || (semver.IsValid(version) && semver.Build(version) == "" && !module.IsPseudoVersion(version)) {
		return Info{Version: version, Tag: version}
	}
	return Info{Version: version, Tag: Unreleased}
}

// moduleVersion returns this module's version from the Go build information.
func moduleVersion(build *debug.BuildInfo) string {
	if build == nil {
		return Unreleased
	}

	for _, m := range append([]*debug.Module{&build.Main}, build.Deps...) {
		if m.Path != modulePath {
			continue
		}
		if m.Replace != nil {
			m = m.Replace
		}
		if semver.IsValid(m.Version) {
			return m.Version
		}
	}
	return Unreleased + commitSuffix(build)
}

// commitSuffix returns the Git commit as a version suffix, for builds that have no module version.
func commitSuffix(build *debug.BuildInfo) string {
	settings := map[string]string{}
	for _, s := range build.Settings {
		settings[s.Key] = s.Value
	}

	if build.Main.Path != modulePath || settings["vcs.revision"] == "" {
		return ""
	}

	text := fmt.Sprintf("-%.12s", settings["vcs.revision"])
	if settings["vcs.modified"] == "true" {
		text += "+dirty"
	}
	return text
}

// Line returns the output of --version for a binary.
func Line(program string) string {
	return fmt.Sprintf("%s version %s\n", program, Get().Version)
}

// UserAgent returns the User-Agent header for a component of this binary. The API server uses the text
// before the first slash as the default field manager.
func UserAgent(component string) string {
	return fmt.Sprintf("%s/%s %s (%s/%s)", filepath.Base(os.Args[0]), Get().Version, component, runtime.GOOS, runtime.GOARCH)
}
