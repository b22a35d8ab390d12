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

package doctest_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
)

type clusterSelection struct {
	ClusterSelector metav1.LabelSelector
}

// selectingObject has the fields with which this provider's kinds and MachineDrainRules select Clusters.
type selectingObject struct {
	Kind     string
	Metadata struct{ Name string }
	Spec     struct {
		ClusterSelector metav1.LabelSelector
		Machines        []clusterSelection
	}
}

// A reader who labels a Cluster for one example must not turn on another.
func TestExamplesOfDifferentObjectsSelectClustersByDifferentLabels(t *testing.T) {
	g := NewWithT(t)
	pages, err := doctest.All()
	g.Expect(err).NotTo(HaveOccurred())

	objectsByLabel := map[string]sets.Set[string]{}
	for _, page := range pages {
		for _, manifest := range page.Manifests {
			for document := range strings.SplitSeq(manifest, "\n---\n") {
				var o selectingObject
				if yaml.Unmarshal([]byte(document), &o) != nil { // Some files are lists of patches.
					continue
				}
				for _, selection := range append(o.Spec.Machines, clusterSelection{o.Spec.ClusterSelector}) {
					for key, value := range selection.ClusterSelector.MatchLabels {
						label := key + "=" + value
						objectsByLabel[label] = objectsByLabel[label].Union(sets.New(o.Kind + "/" + o.Metadata.Name))
					}
				}
			}
		}
	}

	// This gate waits for Aether's agent, so it must apply to exactly the Clusters that have Aether.
	objectsByLabel["aether=yes"].Delete("NodeGate/aether")
	for label, objects := range objectsByLabel {
		g.Expect(sets.List(objects)).To(HaveLen(1), "the objects that select Clusters by %s", label)
	}
}
