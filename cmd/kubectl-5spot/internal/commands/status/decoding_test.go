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

package status

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

func TestStatusReportsAnObjectThatCannotBeDecodedAndBlamesNoConnection(t *testing.T) {
	for resource, list := range map[string]string{
		"scheduledpools":    `{"items": [{"spec": {"inside": {"max": 9999999999}}}]}`,
		"scheduleoverrides": `{"items": [{"spec": {"until": "2027-01-01t10:00:00z"}}]}`,
	} {
		t.Run(resource, func(t *testing.T) {
			fleet := plugintest.LogInToFleet(t, plugintest.ThreeClusters())
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if strings.HasSuffix(r.URL.Path, "/"+resource) {
					plugintest.Respond(w, json.RawMessage(list))
					return
				}
				fleet.ServeHTTP(w, r)
			}))
			defer server.Close()
			plugintest.LogIn(t, server.URL)

			NewWithT(t).Expect(plugin.Execute(t, "status", "-A")).Error().To(MatchError(And(
				ContainSubstring("has a value that cannot be decoded"), Not(ContainSubstring("cannot be reached")))))
		})
	}
}
