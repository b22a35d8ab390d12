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

package nodes

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

func TestAdvanceShutdownKeepsTheProblemUntilTheNextAttempt(t *testing.T) {
	g, d, node := NewWithT(t), newDeclaration(), &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node", UID: "1"}}
	d.Machine.Status.NodeRef.Name = node.Name
	pool.Shutdown{Stage: pool.Closing, Problem: "rejected"}.SetOn(&d.Machine.ObjectMeta)
	k := newKeeper(fake.NewClientBuilder().WithObjects(node).Build(), d)
	for freeSlots, problem := range []string{"rejected", ""} {
		k.limiter.limit = freeSlots
		state, _, err := AdvanceShutdown(t.Context(), k, d.Cluster, d.Machine, time.Time{})
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(state).To(Equal(pool.Shutdown{Stage: pool.Closing, Problem: problem}))
	}
}
