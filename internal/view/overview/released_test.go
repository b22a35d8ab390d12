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

package overview

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

// The objects were recorded from a cluster with the manager of v0.1.3, which lists no pools in its status. One selector
// matches the pools "a" and "b". The pools "a" and "single" each have a cordoned Node, and the pool "asleep" has no
// template.
func TestReportShowsTheProblemsThatAReleasedManagerReports(t *testing.T) {
	g := NewWithT(t)
	recorded, err := os.ReadFile("testdata/v0.1.3.jsonl")
	g.Expect(err).NotTo(HaveOccurred())
	f := &fleetfixture.Fleet{Now: time.Date(2026, 12, 29, 6, 40, 0, 0, time.UTC)}
	decoder := serializer.NewCodecFactory(f.Client().Scheme()).UniversalDeserializer()
	for line := range strings.Lines(string(recorded)) {
		o, _, err := decoder.Decode([]byte(line), nil, nil)
		g.Expect(err).NotTo(HaveOccurred())
		f.Objects = append(f.Objects, o.(client.Object))
	}
	rows := func(selector labels.Set) (rows []string) {
		report, err := Read(t.Context(), f.Client(), Options{Now: f.Now, Selector: selector.AsSelector()})
		g.Expect(err).NotTo(HaveOccurred())
		for _, item := range report.Items {
			rows = append(rows, fmt.Sprint(item.Ref(), " ", item.State(), " ", ptr.Deref(item.Nodes, Nodes{}).Ready))
		}
		return rows
	}
	selected := []string{"sp/selector Problem: NodeMissing 0", "md/a OK 2", "md/b OK 2"}
	g.Expect(rows(labels.Set{"tier": "dev"})).To(ConsistOf(selected))
	g.Expect(rows(nil)).To(ConsistOf(append(selected, "md/single Problem: NodeMissing 1", "md/asleep Problem: PoolTemplateMissing 0")))
}
