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
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/cache"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

func TestNextCheckIsNeverDueWhileAnInformerIsKnownToWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		k := newKinds().of(&corev1.Secret{})
		g.Consistently(k.nextCheck(&scopedCache{}), 24*time.Hour, time.Hour).ShouldNot(Receive())

		untilCheck := func(c cache.Cache) time.Duration {
			began := time.Now()
			<-k.nextCheck(c)
			return time.Since(began)
		}
		g.Expect(untilCheck(struct{ cache.Cache }{})).To(Equal(recheckInterval), "a cache that reports no errors")
		k.differsSince = time.Now()
		g.Expect(untilCheck(&scopedCache{})).To(Equal(retryInterval), "a single denial")
		k.differsSince = time.Time{}
		k.problem = &Error{kind: k, state: forbidden}
		g.Expect(untilCheck(&scopedCache{})).To(Equal(retryInterval), "an unavailable kind")
	})
}

func TestNextStandbyCheckIsDueOnlyForAKindWithoutAnInformer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		elected := make(chan struct{})
		secrets := newKinds().of(&corev1.Secret{})
		g.Eventually(secrets.nextStandbyCheck(elected), 11*time.Minute, time.Second).Should(Receive())

		machines := newKinds().of(&clusterv1.Machine{})
		machines.indexes.Store("node", true)
		g.Expect(machines.nextStandbyCheck(elected)).To(BeNil())

		close(elected)
		g.Expect(secrets.nextStandbyCheck(elected)).To(BeNil())
	})
}

// denyingTransport forbids every request.
type denyingTransport struct{}

func (denyingTransport) RoundTrip(*http.Request) (*http.Response, error) {
	return &http.Response{StatusCode: http.StatusForbidden, Body: http.NoBody}, nil
}

func TestNextCheckIsDueForTheKindWhoseInformerFails(t *testing.T) {
	g := NewWithT(t)
	all := newKinds()
	secrets := all.of(&corev1.Secret{})
	mapper := meta.NewDefaultRESTMapper(nil)
	mapper.Add(secrets.gvk(), meta.RESTScopeNamespace)
	c, err := NewCache(&rest.Config{Transport: denyingTransport{}}, cache.Options{Mapper: mapper})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(c.GetInformer(t.Context(), secrets.object)).NotTo(BeNil())
	go func() { _ = c.Start(t.Context()) }()

	g.Eventually(secrets.nextCheck(c), timeouts.Unit).Should(Receive())
	g.Expect(all.of(&clusterv1.Machine{}).nextCheck(c)).NotTo(Receive())
}
