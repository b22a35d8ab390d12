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

package images

import (
	"context"
	"io"
	"path/filepath"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/image"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

// BuildFlannel builds the image that hack/flannel/kustomization.yaml refers to. It replaces both images of
// flannel's manifest: the daemon and the CNI plugin.
func BuildFlannel(ctx context.Context, out io.Writer) (Built, error) {
	programs, err := binaries.EnsureFlannel(ctx, out)
	if err != nil {
		return Built{}, err
	}
	return build(ctx, image.Spec{
		Name: "flannel",
		Binaries: []image.Binary{
			{File: filepath.Join(programs, "flanneld"), Path: "/opt/bin/flanneld"},
			{File: filepath.Join(programs, "flannel"), Path: "/flannel"},
			{File: filepath.Join(programs, "cp"), Path: "/bin/cp"},
		},
	}, Host+"/flannel:test")
}
