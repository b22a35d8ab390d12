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

package inputs

import (
	"errors"
	"maps"
	"net/http"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestReadSharedFollowsReferences(t *testing.T) {
	g := NewWithT(t)
	scheme := runtime.NewScheme()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	builder := fake.NewClientBuilder().WithScheme(scheme)
	for name, from := range map[string]string{"office": "holidays", "holidays": "more", "own": "more", "more": "more"} {
		builder.WithObjects(&v1alpha1.SharedSchedule{
			ObjectMeta: metav1.ObjectMeta{Namespace: "platform", Name: name},
			Spec:       v1alpha1.Schedule{ExceptionsFrom: []v1alpha1.ScheduleReference{{Name: from}}},
		})
	}
	of := v1alpha1.Schedule{
		Ref:            &v1alpha1.ScheduleReference{Name: "office", Namespace: "platform"},
		ExceptionsFrom: []v1alpha1.ScheduleReference{{Name: "own", Namespace: "platform"}, {Name: "nowhere"}, {Name: "proposed"}},
	}
	proposed := client.ObjectKey{Namespace: "team", Name: "proposed"}
	known := schedule.Shared{proposed: {}}
	g.Expect(ReadShared(t.Context(), builder.Build(), of, "team", known)).To(Succeed())
	g.Expect(slices.Collect(maps.Keys(known))).To(ConsistOf(proposed,
		client.ObjectKey{Namespace: "platform", Name: "office"}, client.ObjectKey{Namespace: "platform", Name: "holidays"}, client.ObjectKey{Namespace: "platform", Name: "own"}))
}

// With --namespace, the manager's cache rejects reads from other namespaces.
func TestReadSharedSkipsUnwatchedNamespaces(t *testing.T) {
	g := NewWithT(t)
	scheme := runtime.NewScheme()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	mapper := meta.NewDefaultRESTMapper(nil)
	mapper.Add(v1alpha1.GroupVersion.WithKind("SharedSchedule"), meta.RESTScopeNamespace)
	unasked := &http.Client{Transport: refusing{}}
	team, err := cache.New(&rest.Config{}, cache.Options{HTTPClient: unasked, Scheme: scheme, Mapper: mapper, DefaultNamespaces: map[string]cache.Config{"team": {}}})
	g.Expect(err).NotTo(HaveOccurred())
	known := schedule.Shared{}
	of := v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: "office", Namespace: "platform"}}
	g.Expect(ReadShared(t.Context(), team, of, "team", known)).To(Succeed())
	g.Expect(known).To(BeEmpty())
}

type refusing struct{}

func (refusing) RoundTrip(*http.Request) (*http.Response, error) {
	return nil, errors.New("nobody is to be asked")
}
