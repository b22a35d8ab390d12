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

package fleet

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

func TestConnectionStateFollowsClusterAPIWithoutAConnection(t *testing.T) {
	c := &Collector{}
	c.Clusters.Connections = workloadtest.Connections{}
	for probe, want := range map[metav1.ConditionStatus]string{
		metav1.ConditionTrue: connectionUp, metav1.ConditionFalse: connectionDown, metav1.ConditionUnknown: connectionPending,
	} {
		object := &clusterv1.Cluster{}
		object.Status.Initialization.ControlPlaneInitialized = new(true)
		conditions.Set(object, metav1.Condition{Type: clusterv1.ClusterRemoteConnectionProbeCondition, Status: probe})
		if got := c.connectionState(object); got != want {
			t.Errorf("RemoteConnectionProbe is %s: got %s, want %s", probe, got, want)
		}
	}
}
