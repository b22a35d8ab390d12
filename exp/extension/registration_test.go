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
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	runtimev1 "sigs.k8s.io/cluster-api/api/runtime/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/pki"
)

// clusterAPI returns a fake client that contains the policy that owns the ExtensionConfig. admit stands in
// for Cluster API's webhook.
func clusterAPI(g Gomega, admit func(*runtimev1.ExtensionConfig) error, existing ...client.Object) client.Client {
	scheme := runtime.NewScheme()
	g.Expect(errors.Join(admissionregistrationv1.AddToScheme(scheme), runtimev1.AddToScheme(scheme))).To(Succeed())
	policy := &admissionregistrationv1.ValidatingAdmissionPolicy{ObjectMeta: metav1.ObjectMeta{Name: ownerPolicyName, UID: "policy"}}
	return fake.NewClientBuilder().WithScheme(scheme).WithObjects(append(existing, policy)...).WithInterceptorFuncs(interceptor.Funcs{
		Apply: func(_ context.Context, _ client.WithWatch, o runtime.ApplyConfiguration, _ ...client.ApplyOption) error {
			text, err := json.Marshal(o)
			applied := &runtimev1.ExtensionConfig{}
			g.Expect(errors.Join(err, json.Unmarshal(text, applied))).To(Succeed())
			return admit(applied)
		},
	}).Build()
}

func TestRegisterWaitsForTheServerAndFollowsTheCA(t *testing.T) {
	t.Setenv("POD_NAMESPACE", "")
	synctest.Test(t, func(t *testing.T) {
		g, dir := NewWithT(t), t.TempDir()
		trust := func(text string) {
			g.Expect(os.WriteFile(filepath.Join(dir, "ca.crt"), []byte(text), 0o600)).To(Succeed())
		}
		trust("first")
		var applied []runtimev1.ExtensionConfig
		requests := make(chan runtimev1.ExtensionConfig, 10)
		var answers, refuses atomic.Pointer[error] // The registration reads them in its own goroutine.
		c := clusterAPI(g, func(e *runtimev1.ExtensionConfig) error {
			requests <- *e
			return ptr.Deref(refuses.Load(), nil)
		})
		events := record.NewFakeRecorder(10)
		answers.Store(new(errors.New("there is no certificate yet")))
		r := &registration{Options: Options{CertDir: dir}, client: c, reader: c, recorder: events, serverStarted: func(*http.Request) error { return ptr.Deref(answers.Load(), nil) }}
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		go func() { _ = r.register(ctx) }()
		const soon = 2 * time.Second
		after := func(passed time.Duration) []runtimev1.ExtensionConfig {
			time.Sleep(passed)
			synctest.Wait()
			for len(requests) > 0 {
				applied = append(applied, <-requests)
			}
			return applied
		}

		g.Expect(after(certificateTimeout+soon)).To(BeEmpty(), "an extension that cannot answer must not be registered")
		g.Expect(events.Events).To(Receive(And(
			HavePrefix("Warning RuntimeExtensionCertificateMissing"), ContainSubstring("Secret caap5spot-system/caap5spot-webhook-service-cert"))))
		answers.Store(nil)
		g.Expect(after(soon)).To(ConsistOf(And(
			HaveField("Spec.ClientConfig.Service", And(HaveField("Name", "caap5spot-webhook-service"), HaveField("Namespace", config.Namespace))),
			HaveField("Spec.ClientConfig.CABundle", BeEquivalentTo("first")),
			HaveField("OwnerReferences", ConsistOf(HaveField("UID", BeEquivalentTo("policy")))))))

		trust("second, as after an upgrade")
		g.Expect(after(soon)).To(HaveLen(2))
		g.Expect(applied[1].Spec.ClientConfig.CABundle).To(BeEquivalentTo("second, as after an upgrade"))

		// test/pkg/harness/capi checks that Cluster API returns this error.
		refuses.Store(new(errors.New("spec: Forbidden: can be set only if the RuntimeSDK feature flag is enabled")))
		g.Expect(after(resyncInterval + soon)).To(HaveLen(3))
		g.Expect(after(2*retryInterval)).To(HaveLen(5), "the registration is retried, because Cluster API may be restarting")
		g.Expect(events.Events).To(Receive(And(HavePrefix("Warning RuntimeExtensionRefused"), ContainSubstring("set EXP_RUNTIME_SDK=true"))))
		g.Expect(events.Events).NotTo(Receive(), "the Event is emitted once")
	})
}

func TestFindOwnerDoesNotFallBackDuringRemoval(t *testing.T) {
	g := NewWithT(t)
	owner := &admissionregistrationv1.ValidatingWebhookConfiguration{ObjectMeta: metav1.ObjectMeta{Name: ownerName}}
	c := clusterAPI(g, nil, owner)
	r := &registration{client: c, reader: c}
	g.Expect(r.findOwner(t.Context())).To(HaveField("Kind", "ValidatingWebhookConfiguration"))

	g.Expect(c.Delete(t.Context(), owner)).To(Succeed())
	_, err := r.findOwner(t.Context())
	g.Expect(err).To(MatchError(ContainSubstring("not found")))
}

func TestUnregisterDeletesOnlyThisProvidersConfig(t *testing.T) {
	g := NewWithT(t)
	for provider, left := range map[string]int{config.ProviderName: 0, "somebody": 1} {
		existing := &runtimev1.ExtensionConfig{ObjectMeta: metav1.ObjectMeta{Name: Name, Labels: map[string]string{clusterv1.ProviderNameLabel: provider}}}
		c := clusterAPI(g, nil, existing)
		g.Expect((&registration{client: c, reader: c}).unregister(t.Context())).To(Succeed())
		list := &runtimev1.ExtensionConfigList{}
		g.Expect(c.List(t.Context(), list)).To(Succeed())
		g.Expect(list.Items).To(HaveLen(left), provider)
	}
}

func TestDesiredConfigHasTheWatchFilterLabel(t *testing.T) {
	g, owner := NewWithT(t), metav1.OwnerReference{}
	g.Expect((&registration{Options: Options{WatchFilterValue: "team"}}).desiredConfig(owner, nil).Labels).To(HaveKeyWithValue(clusterv1.WatchLabel, "team"))
	g.Expect((&registration{}).desiredConfig(owner, nil).Labels).NotTo(HaveKey(clusterv1.WatchLabel))
}

// issue writes a new certificate to a directory, as cert-manager and the kubelet do.
func issue(g Gomega, ca *pki.CA, dir string) {
	pair, err := ca.Serving()
	g.Expect(err).NotTo(HaveOccurred())
	for name, data := range map[string][]byte{"ca.crt": ca.Cert, "tls.crt": pair.Cert, "tls.key": pair.Key} {
		g.Expect(os.WriteFile(filepath.Join(dir, name), data, 0o600)).To(Succeed())
	}
}

// The certificate can be renewed at any time, and the registered CA bundle must still match it.
func TestCABundleMatchesTheServedCertificate(t *testing.T) {
	g, dir := NewWithT(t), t.TempDir()
	r := &registration{Options: Options{CertDir: dir}}
	registered := func() []byte {
		return r.desiredConfig(metav1.OwnerReference{}, r.caBundle()).Spec.ClientConfig.CABundle
	}
	served, err := tls.Listen("tcp", "127.0.0.1:0", &tls.Config{GetCertificate: (&Options{CertDir: dir}).loadCertificate})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { _ = served.Close() })
	go func() {
		for {
			connection, err := served.Accept()
			if err != nil {
				return // The test is over.
			}
			_ = connection.(*tls.Conn).Handshake()
			_ = connection.Close()
		}
	}()
	// call performs a TLS handshake with the extension, and trusts only the bundle.
	call := func(bundle []byte) error {
		roots := x509.NewCertPool()
		roots.AppendCertsFromPEM(bundle)
		connection, err := tls.Dial("tcp", served.Addr().String(), &tls.Config{RootCAs: roots})
		if err == nil {
			_ = connection.Close()
		}
		return err
	}

	g.Expect(r.desiredConfig(metav1.OwnerReference{}, r.caBundle()).Annotations).
		To(HaveKey(runtimev1.InjectCAFromSecretAnnotation), "without a CA file, Cluster API injects the CA from cert-manager's Secret")
	first, err := pki.NewCA("first")
	g.Expect(err).NotTo(HaveOccurred())
	issue(g, first, dir)
	before := registered()
	g.Expect(call(before)).To(Succeed())
	issue(g, first, dir)
	g.Expect(call(before)).To(Succeed(), "a renewal changes nothing")

	second, err := pki.NewCA("second")
	g.Expect(err).NotTo(HaveOccurred())
	issue(g, second, dir)
	g.Expect(call(before)).NotTo(Succeed())
	g.Expect(call(registered())).To(Succeed())
}
