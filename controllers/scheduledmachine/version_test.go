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

package scheduledmachine

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// cluster returns a Cluster with the given topology version and running control plane versions.
func cluster(topology string, running []clusterv1.StatusVersion) *clusterv1.Cluster {
	c := &clusterv1.Cluster{}
	c.Spec.Topology.Version = topology
	c.Status.ControlPlane = &clusterv1.ClusterControlPlaneStatus{Versions: running}
	return c
}

// No kubelet may be newer than the API server that it joins.
func TestControlPlaneVersion(t *testing.T) {
	controlPlane := func(spec, status string) *unstructured.Unstructured {
		return &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"version": spec}, "status": map[string]any{"version": status}}}
	}
	for name, row := range map[string]struct {
		cluster      *clusterv1.Cluster
		controlPlane *unstructured.Unstructured
		want         string
	}{
		"in the middle of an upgrade":           {cluster("v1.37.0", []clusterv1.StatusVersion{{Version: "v1.36.3"}, {Version: "v1.37.0"}}), &unstructured.Unstructured{}, "v1.36.3"},
		"by an older provider":                  {cluster("v1.37.0", nil), controlPlane("v1.37.0", "v1.36.3"), "v1.36.3"},
		"before it runs":                        {cluster("", nil), controlPlane("v1.36.3", ""), "v1.36.3"},
		"before it is there, of a ClusterClass": {cluster("v1.36.3", nil), &unstructured.Unstructured{}, "v1.36.3"},
		"of a provider that tells of none":      {&clusterv1.Cluster{}, &unstructured.Unstructured{}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(controlPlaneVersion(row.cluster, row.controlPlane)).To(Equal(row.want))
		})
	}
}
