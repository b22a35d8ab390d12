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

package live

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

func TestPrefetchHostsWaitsForAllSlowClustersAtOnceAndNamesThem(t *testing.T) {
	for name, status := range map[string]v1alpha1.ScheduledMachineStatus{
		"the status names the Node":       {NodeRef: &v1alpha1.NodeReference{Name: "node"}},
		"only the Machine names the Node": {MachineRef: &v1alpha1.ObjectReference{Name: "machine"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			keys, objects := scheduledFleet()
			for _, o := range objects {
				if sm, isHost := o.(*v1alpha1.ScheduledMachine); isHost {
					sm.Status = status
				}
			}
			expectOneWaitForBothClusters(t, objects, keys)
		})
	}
}

// expectOneWaitForBothClusters gives a [scheduledFleet] workload clusters that fail only after PrefetchHosts has named both.
func expectOneWaitForBothClusters(t *testing.T, objects []client.Object, keys []client.ObjectKey) {
	t.Helper()
	g := NewWithT(t)
	var requests atomic.Int32
	released := make(chan struct{})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		requests.Add(1)
		<-released
		w.WriteHeader(http.StatusBadGateway)
	}))
	defer server.Close()

	kubeconfig := fmt.Appendf(nil, `{clusters: [{name: a, cluster: {server: %q}}], contexts: [{name: a, context: {cluster: a}}], current-context: a}`, server.URL)
	for _, namespace := range []string{"team-0", "team-1"} {
		meta := metav1.ObjectMeta{Namespace: namespace, Name: "dev-kubeconfig", Labels: map[string]string{clusterv1.ClusterNameLabel: "dev"}}
		objects = append(objects, &corev1.Secret{ObjectMeta: meta, Type: clusterv1.ClusterSecretType, Data: map[string][]byte{"value": kubeconfig}})
	}

	c, _ := countingClient(g, objects)
	progress := gbytes.NewBuffer()
	r := NewReader(c, "").WithWarnings(progress)
	go func() {
		defer close(released)
		g.Eventually(progress.Contents, timeouts.Unit).Should(And(
			ContainSubstring("Waiting for Cluster team-0/dev to answer"), ContainSubstring("Waiting for Cluster team-1/dev to answer")))
	}()
	r.PrefetchHosts(t.Context(), keys)
	g.Expect(requests.Load()).To(BeEquivalentTo(2), "one for each Cluster")

	for _, key := range keys {
		g.Expect(r.Situation(t.Context(), key)).To(HaveField("NodeProblem", HaveOccurred()))
	}
	g.Expect(requests.Load()).To(BeEquivalentTo(2), "no Cluster is tried again")
}
