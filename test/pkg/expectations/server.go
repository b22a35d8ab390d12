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

package expectations

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

// StartServer runs an API server until the calling suite or spec ends, and returns it with an admin client. The
// cluster has no nodes and only the controllers that options enable, so the specs control all writes.
func StartServer(options controlplane.Options) (*controlplane.ControlPlane, client.WithWatch) {
	GinkgoHelper()
	options.Out = GinkgoWriter
	// Do not use the Ginkgo node's context, which is canceled when the node returns.
	cp, err := controlplane.Start(context.Background(), options)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(cp.Stop)
	return cp, Client(cp.Config())
}

// Client returns an uncached client whose scheme has all the types that the tests use.
func Client(config *rest.Config) client.WithWatch {
	GinkgoHelper()
	c, err := client.NewWithWatch(config, client.Options{Scheme: environment.NewScheme()})
	Expect(err).NotTo(HaveOccurred())
	return c
}

// Warnings collects the warning headers that an API server returns.
type Warnings []string

// HandleWarningHeader implements rest.WarningHandler.
func (w *Warnings) HandleWarningHeader(_ int, _, text string) { *w = append(*w, text) }

// ClientWithWarnings returns a client that records API server warnings. It is not safe for concurrent use.
func ClientWithWarnings(config *rest.Config) (client.WithWatch, *Warnings) {
	GinkgoHelper()
	warned := &Warnings{}
	config.WarningHandler = warned
	return Client(config), warned
}

// Kustomize returns the output of `kustomize build` for a directory. A relative path starts at the repository root.
func Kustomize(dir string) []*unstructured.Unstructured {
	GinkgoHelper()
	objects, err := environment.Kustomize(dir)
	Expect(err).NotTo(HaveOccurred())
	return objects
}
