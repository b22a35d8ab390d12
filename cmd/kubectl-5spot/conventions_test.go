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

package main

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

func TestCommandsSelectObjectsAndFormatOutput(t *testing.T) {
	plugintest.LogIn(t, plugintest.ServeBatchWorker(t))
	for command, want := range map[string]string{
		"preview batch-worker -o yaml": `(?m)^totals:\n  graceHours: 0.83$`,
		"preview sm/batch-worker sharedschedule/nights -o jsonpath={.items[*].kind}": `^ScheduledMachine SharedSchedule$`,
		"preview -A -o jsonpath={.items[*].name}":                                    `^batch-worker$`,
		"preview --all -n empty -o json":                                             `(?s)^No resources found in namespace empty.\n.*"items": \[\]`,
		"preview nobody batch-worker":                                                `^default/batch-worker, `,
		"explain nobody batch-worker":                                                `^Unknown: StatusOutOfDate. Machine batch-worker exists`,
		"explain -A":                                                                 `^default: Machine batch-worker exists`,
		"explain nodes -l team=a -o jsonpath={.items[*].sections[0].summary}":        `^Machine batch-worker exists.$`,
		"nodes -l team=a --no-headers":                                               `^default +batch-worker `,
		"nodes -l team=b":                                                            `^No Nodes found in namespace default with the labels team=b`,
		"nodes ip-10-0-42-17 -o go-template={{.name}}":                               `^batch-worker$`,
		"version -v=0":                                                               `^kubectl 5spot version \S+\n$`,
		"-v":                                                                         `^kubectl 5spot version \S+\n$`,
	} {
		t.Run(command, func(t *testing.T) {
			out, err := plugin.Execute(t, strings.Fields(command)...) // Missing objects and unreadable Nodes are errors, but the rest is printed.
			NewWithT(t).Expect(out).To(MatchRegexp(want), "error: %v", err)
		})
	}
}

func TestCompletionSuggestsNamesAndFlagValues(t *testing.T) {
	plugintest.LogIn(t, plugintest.ServeBatchWorker(t))
	for typed, want := range map[string]string{
		"sto":                   "stop\t",
		"start b":               "batch-worker\n:4\n",
		"start sh":              "sharedschedule/\n:6\n",
		"preview sm/":           "sm/batch-worker\n:4\n",
		"stop sm batch-worker ": ":4\n",
		"explain node ":         "ip-10-0-42-17\n:4\n",
		"resume -n empty b":     ":4\n",
		"nodes -o ":             "json\nwide\nyaml\n",
		"nodes --context ":      "a\n:4\n",
	} {
		t.Run(typed, func(t *testing.T) {
			NewWithT(t).Expect(plugin.Execute(t, commandArgs(strings.Split("/bin/kubectl_complete-5spot "+typed, " "))...)).To(HavePrefix(want))
		})
	}
}

func TestCommandsUseOIDCAuthProvider(t *testing.T) {
	token := "e30." + base64.RawURLEncoding.EncodeToString([]byte(`{"exp": 99999999999}`)) + ".signature"
	var authorization atomic.Value
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		authorization.Store(r.Header.Get("Authorization"))
		w.WriteHeader(http.StatusForbidden)
	}))
	defer server.Close()
	t.Setenv("KUBECONFIG", plugintest.WriteFile(t, fmt.Sprintf(`
clusters: [{name: a, cluster: {server: %[1]q, insecure-skip-tls-verify: true}}]
users: [{name: a, user: {auth-provider: {name: oidc, config: {idp-issuer-url: %[1]q, client-id: a, id-token: %[2]q}}}}]
contexts: [{name: a, context: {cluster: a, user: a}}]
current-context: a`, server.URL, token)))
	_, err := plugin.Execute(t, "explain", "a")
	NewWithT(t).Expect(authorization.Load()).To(Equal("Bearer "+token), "error: %v", err)
}

func TestCommandsNameTheRequiredClusterAPIVersion(t *testing.T) {
	current, err := url.Parse(plugintest.ServeBatchWorker(t))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	mux := http.NewServeMux()
	mux.Handle("/", httputil.NewSingleHostReverseProxy(current))
	mux.HandleFunc("/apis/cluster.x-k8s.io/v1beta2", http.NotFound)
	mux.HandleFunc("/apis/cluster.x-k8s.io/v1beta2/", http.NotFound)
	outdated := httptest.NewServer(mux)
	defer outdated.Close()
	plugintest.LogIn(t, outdated.URL)
	for _, command := range []string{"explain batch-worker", "nodes", "stop batch-worker"} {
		NewWithT(t).Expect(plugin.Execute(t, strings.Fields(command)...)).Error().To(MatchError(ContainSubstring("requires Cluster API 1.12 or later")), command)
	}
}
