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
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestCreateNextAdoptsARestoredHostOfThePreviousKind(t *testing.T) {
	g := NewWithT(t)
	host := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "infrastructure.example.com/v1",
		"kind":       "OldMachine",
		"metadata":   map[string]any{"namespace": "team", "name": "worker"},
		"spec":       map[string]any{"providerID": "host://1"},
	}}
	c := fake.NewClientBuilder().WithScheme(newScheme()).WithObjects(host).Build()
	r := &Reconciler{Client: c, APIReader: c, Recorder: record.NewFakeRecorder(1), Clock: clock.RealClock{}, expectations: newExpectations()}
	o := newObserved(schedule.On)
	o.previousKindChildren = []*unstructured.Unstructured{host}

	var err error
	o.restoredHost, err = r.findRestoredHost(t.Context(), o)
	g.Expect(err).NotTo(HaveOccurred())
	o, err = r.createNext(t.Context(), o)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(o.machine.Spec.InfrastructureRef.GroupKind()).To(Equal(host.GroupVersionKind().GroupKind()))
	g.Expect(o.machine.Spec.ProviderID).To(Equal("host://1"))
}
