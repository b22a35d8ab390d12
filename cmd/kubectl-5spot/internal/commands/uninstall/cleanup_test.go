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

package uninstall

import (
	"context"
	"fmt"
	"io"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
)

func TestUnmarkNodesWritesTheNodesOfSeveralClustersInOneRoundTrip(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const roundTrip = 50 * time.Millisecond
		distant := interceptor.Funcs{
			Patch: func(ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, options ...client.PatchOption) error {
				<-time.After(roundTrip)
				return c.Patch(ctx, o, patch, options...)
			},
		}

		var workloads []*workloadCluster
		for i := range parallelRequests {
			marked := parse(node("worker"), `{metadata: {annotations: {5spot.finos.org/gate-0123: a}}}`)
			c := newBuilder([]client.Object{marked}).WithInterceptorFuncs(distant).Build()
			workloads = append(workloads, &workloadCluster{cluster: cluster(fmt.Sprint("edge-", i)), client: c, nodes: []*corev1.Node{marked}})
		}

		g := NewWithT(t)
		p := &pass{fleet: &fleet{}, progress: cli.Progress{Out: io.Discard, Clock: clock.RealClock{}}}
		began := time.Now()
		g.Expect(p.unmarkNodes(t.Context(), p.markedNodes(workloads))).To(Succeed())
		g.Expect(time.Since(began) / roundTrip).To(BeEquivalentTo(1))
		g.Expect(p.pending).To(HaveLen(len(workloads)))
	})
}
