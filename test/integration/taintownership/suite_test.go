//go:build integration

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

// Package taintownership_test checks the API server behavior that internal/taints relies on: its error responses and field
// ownership. The nodetaints suite checks that concurrent writers lose no taints.
package taintownership_test

import (
	"context"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

var admin client.WithWatch

func TestTaints(t *testing.T) { expectations.Run(t, "Node taints on a real API server") }

var _ = BeforeSuite(func() {
	_, admin = expectations.StartServer(controlplane.Options{Name: "taints"})
})

// reconcile reads the Node, plans and applies the taints, and retries on conflict, as a controller does. It
// returns the updated Node.
func reconcile(ctx context.Context, c client.Client, node *corev1.Node, declared ...string) *corev1.Node {
	GinkgoHelper()
	for {
		read := expectations.Get(ctx, c, node.DeepCopy())(Default)
		result, err := taints.Apply(ctx, c, read, taints.For(read, environment.ParseTaints(declared...)))
		if err == nil {
			return result
		}
		Expect(err).To(MatchError(taints.ErrStale))
	}
}
