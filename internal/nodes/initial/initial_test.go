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

package initial

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

var (
	morning = time.Date(2027, 1, 5, 7, 0, 0, 0, time.UTC)
	team    = v1alpha1.NodeTaint{Key: "team", Value: "ci", Effect: "NoSchedule"}
	gpu     = v1alpha1.NodeTaint{Key: "gpu", Effect: "NoExecute"}
)

func TestRecordInWritesTheStoredFormat(t *testing.T) {
	annotations := map[string]string{}
	Declaration{Taints: []v1alpha1.NodeTaint{team}}.RecordIn(annotations, morning.Add(time.Millisecond))
	NewWithT(t).Expect(annotations).To(Equal(map[string]string{
		"5spot.finos.org/initial-taints": `{"since":"2027-01-05T07:00:00Z","taints":[{"key":"team","value":"ci","effect":"NoSchedule"}]}`,
	}))
}

func TestRecordInStartsTheTimeAgainOnlyForANewTaint(t *testing.T) {
	noon := morning.Add(5 * time.Hour)
	otherTeam := v1alpha1.NodeTaint{Key: "team", Value: "ml", Effect: "NoSchedule"}
	preference := v1alpha1.NodeTaint{Key: "cheap", Effect: "PreferNoSchedule"}
	list := func(taints ...v1alpha1.NodeTaint) []v1alpha1.NodeTaint { return taints }

	for name, row := range map[string]struct {
		next Declaration
		want *Taints
	}{
		"no change":          {Declaration{Taints: list(team, gpu)}, &Taints{Since: morning, List: list(team, gpu)}},
		"a removed taint":    {Declaration{Taints: list(team)}, &Taints{Since: morning, List: list(team)}},
		"a new preference":   {Declaration{Taints: list(team, gpu, preference)}, &Taints{Since: morning, List: list(team, gpu)}},
		"a new value":        {Declaration{Taints: list(otherTeam, gpu)}, &Taints{Since: noon, List: list(otherTeam, gpu), Earlier: []taints.Dated{{NodeTaint: gpu, Since: morning}}}},
		"only a notice":      {Declaration{HasNotice: true}, &Taints{Since: morning}},
		"only a preference":  {Declaration{Taints: list(preference)}, nil},
		"invalid taints":     {Declaration{Taints: list(team), IsInvalid: true}, nil},
		"on a control plane": {Declaration{Taints: list(team), IsControlPlane: true}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			pool := &metav1.ObjectMeta{Annotations: map[string]string{}}
			Declaration{Taints: list(team, gpu)}.RecordIn(pool.Annotations, morning)
			row.next.RecordIn(pool.Annotations, noon)
			NewWithT(t).Expect(RecordedOn(pool)).To(Equal(row.want))
		})
	}
}

func TestPredatesComparesTheNodeWithTheTimeOfEachTaint(t *testing.T) {
	g := NewWithT(t)
	joinedAt := func(at time.Time) *corev1.Node {
		return &corev1.Node{ObjectMeta: metav1.ObjectMeta{CreationTimestamp: metav1.NewTime(at)}}
	}
	edited, noon := &metav1.ObjectMeta{Annotations: map[string]string{}}, morning.Add(5*time.Hour)
	Declaration{Taints: []v1alpha1.NodeTaint{team}}.RecordIn(edited.Annotations, morning)
	for _, at := range []time.Time{noon, noon.Add(time.Hour)} {
		Declaration{Taints: []v1alpha1.NodeTaint{team, gpu}}.RecordIn(edited.Annotations, at)
	}

	record := RecordedOn(edited)
	g.Expect(record.Predates(joinedAt(morning), team)).To(BeTrue())
	g.Expect(record.Predates(joinedAt(morning.Add(-time.Second)), team)).To(BeFalse())
	g.Expect(record.Predates(joinedAt(morning), gpu)).To(BeFalse())
	g.Expect(record.Predates(joinedAt(noon), gpu)).To(BeTrue())

	for _, text := range []string{"", "{}", "[]", `{"since":"yesterday"}`} {
		pool := &metav1.ObjectMeta{Annotations: map[string]string{v1alpha1.InitialTaintsAnnotation: text}}
		g.Expect(RecordedOn(pool).Predates(joinedAt(morning), team)).To(BeFalse(), text)
	}
}
