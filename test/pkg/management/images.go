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

package management

import (
	"context"
	"io"
	"slices"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
)

// ServeImages builds the manager images of Cluster API and this provider, and serves them from a local registry
// together with the images in earlier. This provider's image has the development tag. If next is not empty, the image
// also has that tag.
func ServeImages(ctx context.Context, address string, out io.Writer, next string, earlier ...images.Built) (*images.Registry, error) {
	built, err := images.Build(ctx, release.ImageName)
	if err != nil {
		return nil, err
	}
	if next != "" {
		manager := built[len(built)-1]
		manager.Tag = manager.Tag.Context().Tag(next)
		built = append(built, manager)
	}
	upstream, err := images.BuildClusterAPI(ctx, out)
	if err != nil {
		return nil, err
	}
	return images.Serve(ctx, address, slices.Concat(built, upstream, earlier))
}
