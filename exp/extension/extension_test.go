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

package extension

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"net/http"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/record"
	runtimehooksv1 "sigs.k8s.io/cluster-api/api/runtime/hooks/v1alpha1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/feature"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/pki"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
)

// unfilled is a cache that does not sync until the test ends, as if the API server were unreachable.
type unfilled struct {
	cache.Cache
	end <-chan struct{}
}

func (unfilled) Start(ctx context.Context) error {
	<-ctx.Done()
	return nil
}

func (u unfilled) WaitForCacheSync(context.Context) bool {
	<-u.end
	return true
}

// The extension must answer before this manager's caches sync. Those caches can depend on Cluster API, whose manager
// exits if the extension does not answer soon. While the extension is down, only the discovery of variables may block a
// Cluster.
func TestSetupDoesNotBlockClusterAPI(t *testing.T) {
	g, dir := NewWithT(t), t.TempDir()
	ca, err := pki.NewCA("extension")
	g.Expect(err).NotTo(HaveOccurred())
	issue(g, ca, dir)
	port, err := ports.Reserve()
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { _ = ports.Release(port) })
	ctx, cancel := context.WithCancel(t.Context())
	mgr, err := ctrl.NewManager(&rest.Config{}, ctrl.Options{
		Metrics:        metricsserver.Options{BindAddress: "0"},
		MapperProvider: func(*rest.Config, *http.Client) (meta.RESTMapper, error) { return meta.NewDefaultRESTMapper(nil), nil },
		NewCache:       func(*rest.Config, cache.Options) (cache.Cache, error) { return unfilled{end: ctx.Done()}, nil },
	})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(feature.MutableGates.SetFromMap(map[string]bool{string(feature.RuntimeExtension): true})).To(Succeed())
	g.Expect(Setup(mgr, record.NewFakeRecorder(1), Options{Port: port.Number(), CertDir: dir})).To(Succeed())
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	t.Cleanup(func() {
		cancel()
		<-ended
	})

	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(ca.Cert)
	asker := &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, DisableKeepAlives: true}}
	discovered := &runtimehooksv1.DiscoveryResponse{}
	g.Eventually(func(g Gomega) {
		answer, err := asker.Post("https://"+port.Address()+"/hooks.runtime.cluster.x-k8s.io/v1alpha1/discovery", "application/json", bytes.NewBufferString("{}"))
		g.Expect(err).NotTo(HaveOccurred())
		defer func() { _ = answer.Body.Close() }()
		g.Expect(json.NewDecoder(answer.Body).Decode(discovered)).To(Succeed())
	}, "10s").Should(Succeed())

	stopping := map[string]bool{}
	for _, handler := range discovered.Handlers {
		ignored := handler.FailurePolicy != nil && *handler.FailurePolicy == runtimehooksv1.FailurePolicyIgnore
		stopping[handler.Name] = !ignored
		if ignored {
			// Cluster API can wait this long in each reconcile of each Cluster.
			g.Expect(handler.TimeoutSeconds).To(HaveValue(BeNumerically("<=", 3)), handler.Name)
		}
	}
	g.Expect(stopping).To(Equal(map[string]bool{"discover-variables": true, "generate-patches": false, "validate-topology": false}))
}
