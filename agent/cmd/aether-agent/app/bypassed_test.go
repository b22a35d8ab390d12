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

package app

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

func TestBypassReporterKeepsOneEventUpToDate(t *testing.T) {
	g := NewWithT(t)
	c := fake.NewClientBuilder().WithObjects(&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "a"}}).Build()
	r := &bypassReporter{client: c, node: "a"}
	now := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	poll := func(results ...bypassedPods) []corev1.Event {
		for _, found := range results {
			r.find = func(context.Context) bypassedPods { return found }
			now = now.Add(bypassPollInterval)
			g.Expect(r.poll(t.Context(), now)).To(Succeed())
		}
		events := &corev1.EventList{}
		g.Expect(c.List(t.Context(), events)).To(Succeed())
		return events.Items
	}
	report := func(count, names string) OmegaMatcher {
		return ConsistOf(HaveField("Annotations", map[string]string{agent.PodsAnnotation: count, agent.PodNamesAnnotation: names}))
	}
	none := bypassedPods{}
	named := bypassedPods{count: 2, names: "shop/db,shop/web"}
	unnamed := bypassedPods{count: 3}

	g.Expect(poll(none, none, named, none)).To(BeEmpty(), "a single poll with bypassed Pods is not reported")
	first := poll(named, named)
	g.Expect(first).To(report("2", named.names))
	g.Expect(first[0].Message).To(HaveSuffix("until they are recreated: shop/db, shop/web"))
	g.Expect(poll(named)).To(Equal(first))

	now = now.Add(agent.EventRepeatInterval)
	repeated := poll(named)
	g.Expect(repeated[0].LastTimestamp.Time).To(BeTemporally("==", now))
	g.Expect(poll(unnamed, unnamed)).To(report("3", named.names), "the names are kept during an outage of the container runtime")

	r = &bypassReporter{client: c, node: "a"}
	g.Expect(poll(none, none)).To(report("0", ""), "the agent of the next boot withdraws the report")
}
