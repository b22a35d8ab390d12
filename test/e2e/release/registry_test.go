//go:build e2e && periodic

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

package release_test

import (
	"fmt"
	"os"
	"runtime"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

func parseReference(text string) name.Reference {
	GinkgoHelper()
	reference, err := name.ParseReference(text)
	Expect(err).NotTo(HaveOccurred())
	return reference
}

// labelsOf returns the labels of a pushed image.
func labelsOf(reference string) map[string]string {
	GinkgoHelper()
	img, err := remote.Image(parseReference(reference), remote.WithContext(ctx), remote.WithPlatform(v1.Platform{OS: "linux", Architecture: runtime.GOARCH}))
	Expect(err).NotTo(HaveOccurred())
	file, err := img.ConfigFile()
	Expect(err).NotTo(HaveOccurred())
	return file.Config.Labels
}

// installSkopeo adds skopeo to the user's PATH, and lets it use the test's registry, which has no TLS and no signatures.
func (u user) installSkopeo() {
	GinkgoHelper()
	run(root, os.Environ(), `source hack/scripts/require.sh; require skopeo 1.22.0; ln -s "$(command -v skopeo)" `+u.home)
	u.write(".config/containers/registries.conf", fmt.Sprintf("[[registry]]\nlocation = %q\ninsecure = true\n", registryHost))
	u.write(".config/containers/policy.json", `{"default": [{"type": "insecureAcceptAnything"}]}`)
}
