//go:build integration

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

package aetherinstallation_test

import (
	"fmt"
	"hash/crc32"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
)

// crashInjector simulates a manager crash after each distinct write for an AetherInstallation. It drops the response to
// the first write that no earlier manager has made, and all later writes.
type crashInjector struct {
	name string

	mu sync.Mutex
	// made holds the distinct writes of all managers.
	made []string
	// crashed is true once the current manager has made its last write.
	crashed bool
}

// needed lists the resources that Aether's Pods depend on. One loop writes them all, so one crash covers them.
var needed = []string{
	"clusterrolebindings", "clusterroles", "priorityclasses", "resourcequotas", "rolebindings", "roles", "serviceaccounts",
	"validatingadmissionpolicies", "validatingadmissionpolicybindings",
}

// concerns returns a key that identifies a write, and whether the manager sent it to the AetherInstallation or to its
// workload cluster. Events do not count.
func (g *crashInjector) concerns(r *http.Request) (write string, ok bool) {
	d := fault.Describe(r)
	if !d.Write() || d.Resource == "events" || !strings.Contains(r.UserAgent(), managerAgent) ||
		d.Resource == "aetherinstallations" && d.Name != g.name {
		return "", false
	}
	if slices.Contains(needed, d.Resource) {
		return d.Verb + " what Pods need", true
	}
	write = strings.TrimSpace(d.Verb + " " + d.Resource + " " + d.Subresource)
	if d.Subresource == "status" || d.Resource != "aetherinstallations" && d.Resource != "configmaps" {
		return write, true // Ignore the body: the status differs after each restart, and one loop writes all objects of a kind.
	}
	body, err := io.ReadAll(r.Body)
	return fmt.Sprintf("%s (%x)", write, crc32.ChecksumIEEE(body)), err == nil
}

func (g *crashInjector) request(r *http.Request) fault.Action {
	if _, ok := g.concerns(r); !ok {
		return fault.Pass
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.crashed {
		return fault.Drop
	}
	return fault.Pass
}

func (g *crashInjector) response(r *http.Request, code int) fault.Action {
	write, ok := g.concerns(r)
	if !ok {
		return fault.Pass
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if code >= http.StatusMultipleChoices || slices.Contains(g.made, write) {
		return fault.Pass
	}
	g.made, g.crashed = append(g.made, write), true
	return fault.Drop
}

func (g *crashInjector) hasCrashed() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.crashed
}

func (g *crashInjector) reset() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.crashed = false
}

// attachTo installs the injector in a proxy.
func (g *crashInjector) attachTo(proxy *fault.Proxy) {
	DeferCleanup(proxy.OnRequest(g.request))
	DeferCleanup(proxy.OnResponse(g.response))
}

var _ = It("An install and an uninstall complete if the manager is killed after each write", expectations.Periodic, func() {
	coming, going := register(startServer("two"), "coming"), register(one, "going")
	leaving := install(going.object, quick)
	waitForCondition(leaving, running)
	var arriving *v1alpha1.AetherInstallation
	restart(func() {
		toManagement := expectations.ManagerProxy(env)
		arrivals, departures := &crashInjector{name: "coming"}, &crashInjector{name: "going"}
		for g, c := range map[*crashInjector]*cluster{arrivals: coming, departures: going} {
			g.attachTo(toManagement)
			g.attachTo(c.proxy)
		}
		arriving = install(coming.object, quick)
		Expect(env.Client.Delete(ctx, leaving)).To(Succeed())

		lives := 0
		for done := false; !done; lives++ {
			arrivals.reset()
			departures.reset()
			manager, err := env.StartManagerProcess(ctx, toManagement.Config())
			Expect(err).NotTo(HaveOccurred())
			Eventually(func(g Gomega) bool {
				gone := expectations.Gone(ctx, env.Client, leaving)(g)
				isInstalled := expectations.Condition(ctx, env.Client, arriving, v1alpha1.ReadyCondition)(g) == running
				done = gone && isInstalled
				return done || (arrivals.hasCrashed() || isInstalled) && (departures.hasCrashed() || gone)
			}).Should(BeTrue(), func() string {
				return dumpStatus(arriving)() + dumpStatus(leaving)() + strings.Join(arrivals.made, "\n") + "\n\n" + strings.Join(departures.made, "\n")
			})
			Expect(manager.Kill()).To(Succeed())
		}
		AddReportEntry("managers", lives)
		AddReportEntry("writes to install it", strings.Join(arrivals.made, "\n"))
		AddReportEntry("writes to remove it", strings.Join(departures.made, "\n"))
	})
})
