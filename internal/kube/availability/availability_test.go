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

package availability

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	metadatafake "k8s.io/client-go/metadata/fake"
	clienttesting "k8s.io/client-go/testing"
	featuregatetesting "k8s.io/component-base/featuregate/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/feature"
)

func TestClientDistinguishesAbsentFromUnreadable(t *testing.T) {
	for _, c := range []struct {
		object client.Object
		state  string
		empty  bool
	}{
		{&v1alpha1.ScheduleOverride{}, notInstalled, true},
		{&v1alpha1.ScheduleOverride{}, forbidden, false},
		{&v1alpha1.SharedSchedule{}, forbidden, false},
		{&v1alpha1.ScheduledPool{}, failing, false},
		{&clusterv1.MachinePool{}, forbidden, true},
		{&clusterv1.Cluster{}, notInstalled, false},
	} {
		t.Run(fmt.Sprintf("%T %s", c.object, c.state), func(t *testing.T) {
			g, reader := NewWithT(t), guardedClient{kinds: newKinds()}
			k := reader.kinds.of(c.object)
			k.problem = &Error{k, c.state, apierrors.NewNotFound(schema.GroupResource{}, "")}
			g.Expect(apierrors.IsNotFound(reader.Get(t.Context(), client.ObjectKey{Name: "a"}, c.object))).To(Equal(c.empty))
			g.Expect(reader.List(t.Context(), k.list) == nil).To(Equal(c.empty))
			g.Expect(IsInstalled(reader, c.object)).To(Equal(c.state != notInstalled))
			g.Expect(Explain(reader, c.object)).To(HavePrefix(k.gvk().Kind))
		})
	}
}

func TestUpdateFollowsOnlyLastingChanges(t *testing.T) {
	g, k, now := NewWithT(t), newKinds().of(&v1alpha1.ScheduleOverride{}), time.Now()
	after := func(d time.Duration, state string) string {
		var found *Error
		if state != available {
			found = &Error{kind: k, state: state}
		}
		now = now.Add(d)
		k.update(t.Context(), found, now)
		return stateOf(k.problem)
	}
	g.Expect(after(0, failing)).To(Equal(failing))
	g.Expect(after(0, notInstalled)).To(Equal(notInstalled))
	g.Expect(after(0, forbidden)).To(Equal(forbidden))

	results := []error{errors.New("discovery failed"), nil}
	g.Expect(k.postpone(func(context.Context) (err error) {
		err, results = results[0], results[1:]
		return err
	})).To(BeTrue())
	g.Expect(after(0, available)).To(Equal(failing), "a postponed call failed")
	g.Expect(after(0, available)).To(Equal(available))
	g.Expect(results).To(BeEmpty())

	for _, state := range []string{failing, failing, forbidden, available, forbidden} {
		g.Expect(after(time.Hour, state)).To(Equal(available), "an outage or a single denial")
	}
	g.Expect(after(retryInterval, forbidden)).To(Equal(forbidden))
	g.Expect(after(retryInterval, available)).To(Equal(forbidden))
	g.Expect(after(informerBackoff, available)).To(Equal(forbidden), "the cache may be outdated")
	g.Expect(after(retryInterval, available)).To(Equal(available))
}

func TestProbe(t *testing.T) {
	outsideTeam := func(a clienttesting.Action) bool { return a.GetNamespace() != "team" }
	for name, c := range map[string]struct {
		unserved, noCRD bool
		namespaces      []string
		deny            func(clienttesting.Action) bool
		want            string
	}{
		"no CRD":                          {unserved: true, noCRD: true, want: notInstalled},
		"a CRD that is not served yet":    {unserved: true, want: failing},
		"list without watch":              {deny: func(a clienttesting.Action) bool { return a.Matches("watch", "scheduledpools") }, want: forbidden},
		"a Role in the only namespace":    {namespaces: []string{"team"}, deny: outsideTeam, want: available},
		"a Role in one of two namespaces": {namespaces: []string{"team", "other"}, deny: outsideTeam, want: forbidden},
		"a Role and a custom cache":       {deny: outsideTeam, want: available},
	} {
		t.Run(name, func(t *testing.T) {
			k, mapper := newKinds().of(&v1alpha1.ScheduledPool{}), meta.NewDefaultRESTMapper(nil)
			if !c.unserved {
				mapper.Add(k.gvk(), meta.RESTScopeNamespace)
			}
			api, denied := metadatafake.NewSimpleMetadataClient(metadatafake.NewTestScheme()), apierrors.NewForbidden(schema.GroupResource{}, "", nil)
			api.PrependReactor("get", "customresourcedefinitions", func(clienttesting.Action) (bool, runtime.Object, error) {
				return !c.noCRD, &metav1.PartialObjectMetadata{}, nil
			})
			if c.deny != nil {
				api.PrependReactor("list", "*", func(a clienttesting.Action) (bool, runtime.Object, error) { return c.deny(a), nil, denied })
				api.PrependWatchReactor("*", func(a clienttesting.Action) (bool, watch.Interface, error) { return c.deny(a), nil, denied })
			}
			NewWithT(t).Expect(stateOf(prober{api, mapper, c.namespaces}.probe(t.Context(), k))).To(Equal(c.want))
		})
	}
}

func TestReadyWaitsForTheCacheUnlessClusterAPINeedsTheExtension(t *testing.T) {
	g, m := NewWithT(t), &Manager{kinds: newKinds()}
	g.Expect(m.Ready(nil)).To(MatchError("the cache has not synced"))
	featuregatetesting.SetFeatureGateDuringTest(t, feature.Gates, feature.RuntimeExtension, true)
	machines := m.kinds.of(&clusterv1.Machine{})
	machines.problem = &Error{kind: machines, state: failing}
	g.Expect(m.Ready(nil)).To(Succeed())
	machines.problem.state = forbidden
	g.Expect(m.Ready(nil)).To(MatchError(ContainSubstring("machines.cluster.x-k8s.io")))
}
