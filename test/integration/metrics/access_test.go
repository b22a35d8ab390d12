//go:build periodic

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

package metrics_test

import (
	"crypto/tls"
	"net/http"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
)

// newToken returns the token of a new ServiceAccount, with or without permission to read metrics.
func newToken(name string, mayRead bool) string {
	GinkgoHelper()
	account := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: name}}
	Expect(env.Client.Create(ctx, account)).To(Succeed())
	if mayRead {
		grant(name, rbacv1.Subject{Kind: rbacv1.ServiceAccountKind, Namespace: account.Namespace, Name: name},
			rbacv1.PolicyRule{NonResourceURLs: []string{"/metrics"}, Verbs: []string{"get"}})
	}
	request := &authenticationv1.TokenRequest{}
	Expect(env.Client.SubResource("token").Create(ctx, account, request)).To(Succeed())
	return request.Status.Token
}

// get requests the manager's metrics. The caller must close the response body.
func get(token string) (*http.Response, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+metrics.manager.Address()+"/metrics", http.NoBody)
	if err != nil {
		return nil, err
	}
	if token != "" {
		request.Header.Set("Authorization", "Bearer "+token)
	}
	return (&http.Client{Transport: &http.Transport{
		TLSClientConfig:   &tls.Config{InsecureSkipVerify: true}, // The manager's certificate is self-signed.
		DisableKeepAlives: true,
	}}).Do(request)
}

// access checks which clients may read the metrics.
func access() {
	answer := func(token string) func(Gomega) int {
		return func(g Gomega) int {
			response, err := get(token)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(response.Body.Close()).To(Succeed())
			return response.StatusCode
		}
	}
	Eventually(answer("")).Should(Equal(http.StatusUnauthorized))
	Eventually(answer(newToken("stranger", false))).Should(Equal(http.StatusForbidden))
	Eventually(answer(newToken("reader", true))).Should(Equal(http.StatusOK))
}
