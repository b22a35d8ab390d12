//go:build extended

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

package crash_test

import (
	"net/http"
	"strings"
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
)

// A manager that does not exit keeps its lease, and blocks its successor.
var _ = Describe("A manager that is stopped", func() {
	It("exits even while it connects to a workload cluster", expectations.Periodic, func() {
		connecting := make(chan struct{})
		once := sync.OnceFunc(func() { close(connecting) })
		over := make(chan struct{})
		DeferCleanup(toWorkload.OnRequest(func(r *http.Request) fault.Action {
			if !strings.Contains(r.UserAgent(), "5spot-in-process") {
				return fault.Pass
			}
			once()
			return fault.Hold(over)
		}))
		DeferCleanup(func() { close(over) })
		create(environment.ScheduledMachine(clusterName, "connecting")) // The manager connects only to a Cluster that it needs.
		stop, err := env.StartManager(environment.ManagerOptions{})
		Expect(err).NotTo(HaveOccurred())
		Eventually(connecting).Should(BeClosed())
		Expect(stop()).To(Succeed())
	})
})
