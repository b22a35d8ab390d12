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

package failure_test

import (
	"crypto/tls"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"syscall"
	"testing"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/failure"
)

func TestExplainNamesTheClassAndQuotesNoError(t *testing.T) {
	const secret = "hunter2"
	for want, cause := range map[string]error{
		"there is no answer":                    &net.OpError{Op: "dial", Err: syscall.EHOSTUNREACH},
		"was refused or closed":                 io.EOF,
		"cannot be resolved":                    &net.DNSError{Name: secret, IsTimeout: true},
		"HTTP status 401 Unauthorized":          apierrors.NewUnauthorized(secret),
		"HTTP status 503 Service Unavailable":   apierrors.NewServiceUnavailable(secret),
		"check that its API server is running ": errors.New(secret),
	} {
		message := failure.ClassOf(&url.Error{Op: "Get", URL: "https://admin:" + secret + "@prod", Err: cause}).Explain("prod-kubeconfig")
		NewWithT(t).Expect(message).To(And(ContainSubstring(want), ContainSubstring("Secret prod-kubeconfig"), Not(ContainSubstring(secret))))
	}
}

func TestClassOfFindsACertificateThatEitherSideRejects(t *testing.T) {
	server := httptest.NewUnstartedServer(http.NotFoundHandler())
	// Use TLS 1.2. With TLS 1.3, the client may see the closed socket before it reads the server's certificate alert.
	server.TLS = &tls.Config{ClientAuth: tls.RequireAnyClientCert, MaxVersion: tls.VersionTLS12}
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.StartTLS()
	defer server.Close()
	for name, client := range map[string]*http.Client{"an unknown CA": {Transport: &http.Transport{}}, "no client certificate": server.Client()} {
		response, err := client.Get(server.URL)
		if err == nil {
			_ = response.Body.Close()
		}
		NewWithT(t).Expect(failure.ClassOf(err).Explain("prod-kubeconfig")).To(HavePrefix("a TLS certificate was rejected"), "%s: %v", name, err)
	}
}
