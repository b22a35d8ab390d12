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

package fault_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// start starts a proxy in front of a server that reports the credentials, user agent and body of each patch. The suites cover
// watches and other requests.
func start(t *testing.T) (proxy *fault.Proxy, upstream *httptest.Server, arrived <-chan string) {
	t.Helper()
	patches := make(chan string, 10)
	upstream = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		patches <- r.Header.Get("Authorization") + " by " + r.UserAgent() + ": " + body(r)
		w.Header().Set("Content-Type", "application/json")
		fmt.Fprint(w, `{"apiVersion": "v1", "kind": "Node"}`)
	}))
	t.Cleanup(upstream.Close)
	proxy, err := fault.New(&rest.Config{Host: upstream.URL, BearerToken: "of-the-target"})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { NewWithT(t).Expect(proxy.Close()).To(Succeed()) })
	return proxy, upstream, patches
}

func body(r *http.Request) string {
	data, _ := io.ReadAll(r.Body)
	return string(data)
}

func patch(ctx context.Context, cfg *rest.Config, node string) error {
	cfg.UserAgent = "the-client"
	_, err := corev1client.NewForConfigOrDie(cfg).Nodes().Patch(ctx, node, types.MergePatchType, []byte("{}"), metav1.PatchOptions{})
	return err
}

func TestProxyActions(t *testing.T) {
	cut, conflict := MatchError(ContainSubstring("EOF")), MatchError(apierrors.IsConflict, "a conflict")
	for name, row := range map[string]struct {
		request, answer fault.Action
		result          OmegaMatcher
		done            int
	}{
		"passed":           {fault.Pass, fault.Pass, Succeed(), 1},
		"request dropped":  {fault.Drop, fault.Pass, cut, 0},
		"response dropped": {fault.Pass, fault.Drop, cut, 1},
		"request failed":   {fault.Fail(http.StatusConflict), fault.Pass, conflict, 0},
		"response failed":  {fault.Pass, fault.Fail(http.StatusConflict), conflict, 1},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			proxy, _, arrived := start(t)
			removeRequest := proxy.OnRequest(func(*http.Request) fault.Action { return row.request })
			removeAnswer := proxy.OnResponse(func(*http.Request, int) fault.Action { return row.answer })
			// A later hook's Pass does not override an earlier action, and each hook can read the whole body.
			seen := make(chan string, 10)
			proxy.OnRequest(func(r *http.Request) fault.Action {
				seen <- body(r)
				return fault.Pass
			})
			proxy.OnResponse(func(r *http.Request, code int) fault.Action {
				seen <- fmt.Sprintf("%s answered %d, %d done", body(r), code, len(arrived))
				return fault.Pass
			})
			g.Expect(patch(t.Context(), proxy.Config(), "a")).To(row.result)
			g.Expect(arrived).To(HaveLen(row.done), "the patch must not be repeated")
			g.Expect(seen).To(Receive(Equal("{}")))
			if row.done > 0 {
				g.Expect(seen).To(Receive(Equal("{} answered 200, 1 done")))
			}

			removeRequest()
			removeAnswer()
			g.Expect(patch(t.Context(), proxy.Config(), "a")).To(Succeed())
			g.Expect(arrived).To(Receive(Equal("Bearer of-the-target by the-client: {}")))
		})
	}
}

func TestProxyRequiresItsToken(t *testing.T) {
	proxy, _, _ := start(t)
	cfg := proxy.Config()
	cfg.BearerToken = "another"
	NewWithT(t).Expect(patch(t.Context(), cfg, "a")).To(MatchError(apierrors.IsUnauthorized, "unauthorized"))
}

func TestProxyHoldsUntilReleasedOrClosed(t *testing.T) {
	g := NewWithT(t)
	proxy, _, arrived := start(t)
	release, asked, done := make(chan struct{}), make(chan struct{}, 3), make(chan error, 2)
	actions := map[string]fault.Action{"released": fault.Hold(release), "never": fault.Hold(nil)}
	proxy.OnRequest(func(r *http.Request) fault.Action {
		asked <- struct{}{}
		return actions[fault.Describe(r).Name]
	})
	for node := range actions {
		go func() { done <- patch(t.Context(), proxy.Config(), node) }()
		<-asked
	}
	g.Expect(patch(t.Context(), proxy.Config(), "other")).To(Succeed(), "other requests are not held")
	g.Expect(arrived).To(HaveLen(1))
	close(release)
	g.Eventually(done, timeouts.Unit).Should(Receive(BeNil()))
	g.Expect(proxy.Close()).To(Succeed())
	g.Eventually(done, timeouts.Unit).Should(Receive(HaveOccurred()))
	g.Expect(arrived).To(HaveLen(2))
}

func TestProxyDropsConnectionsIfUpstreamIsDown(t *testing.T) {
	proxy, upstream, _ := start(t)
	upstream.Close()
	NewWithT(t).Expect(patch(t.Context(), proxy.Config(), "a")).To(MatchError(ContainSubstring("EOF")))
}

func TestDescribeParsesAPIRequests(t *testing.T) {
	for _, row := range []struct {
		method, path string
		want         fault.Request
		write        bool
	}{
		{"GET", "/api/v1/nodes", fault.Request{Verb: "list", Resource: "nodes"}, false},
		{"GET", "/api/v1/nodes?watch=true", fault.Request{Verb: "watch", Resource: "nodes"}, false},
		{"GET", "/api/v1/nodes/a", fault.Request{Verb: "get", Resource: "nodes", Name: "a"}, false},
		{"PATCH", "/api/v1/nodes/a?force=true", fault.Request{Verb: "patch", Resource: "nodes", Name: "a"}, true},
		{"PATCH", "/api/v1/nodes/a/status", fault.Request{Verb: "patch", Resource: "nodes", Name: "a", Subresource: "status"}, true},
		{
			"POST", "/apis/cluster.x-k8s.io/v1beta2/namespaces/n/machines",
			fault.Request{Verb: "create", Group: "cluster.x-k8s.io", Resource: "machines", Namespace: "n"}, true,
		},
		{
			"POST", "/apis/cluster.x-k8s.io/v1beta2/namespaces/n/machines?dryRun=All",
			fault.Request{Verb: "create", Group: "cluster.x-k8s.io", Resource: "machines", Namespace: "n", DryRun: true}, false,
		},
		{
			"DELETE", "/apis/cluster.x-k8s.io/v1beta2/namespaces/n/machines",
			fault.Request{Verb: "deletecollection", Group: "cluster.x-k8s.io", Resource: "machines", Namespace: "n"}, true,
		},
		{"GET", "/apis", fault.Request{}, false},
		{"POST", "/nowhere", fault.Request{}, false},
	} {
		t.Run(row.method+strings.ReplaceAll(row.path, "/", "_"), func(t *testing.T) {
			g := NewWithT(t)
			r, err := http.NewRequest(row.method, "https://localhost"+row.path, http.NoBody)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(fault.Describe(r)).To(Equal(row.want))
			g.Expect(row.want.Write()).To(Equal(row.write))
		})
	}
}
