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

package expectations

import (
	"fmt"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

// RequestFilter selects audit events by the client that sent the request.
type RequestFilter func(controlplane.AuditEvent) bool

// ByManager reports whether this provider's manager sent a request. The manager can run in this process or as a
// separate process.
func ByManager(e controlplane.AuditEvent) bool {
	return e.FieldManager == v1alpha1.FieldManager || e.FieldManager == v1alpha1.NodeFieldManager ||
		strings.Contains(e.UserAgent, environment.ManagerAgent) || strings.Contains(e.UserAgent, "cluster-api-addon-provider-5spot")
}

// ByManagerExceptForNewNodes is like [ByManager], but leaves out the automatic hold and the end of the check for early Pods.
// Whether a Node gets these writes depends on how fast it becomes Ready. The suite newnodes counts them.
func ByManagerExceptForNewNodes(e controlplane.AuditEvent) bool {
	return ByManager(e) && e.FieldManager != taints.NewNodeFieldManager
}

// Writes returns a client's successful writes to an object from the audit log, oldest first. resource is a plural
// such as "nodes". If o has no name, it selects all objects in its namespace.
func Writes(cp *controlplane.ControlPlane, filter RequestFilter, resource string, o client.ObjectKey) []controlplane.AuditEvent {
	GinkgoHelper()
	events, err := cp.Audit(func(e controlplane.AuditEvent) bool {
		return e.Write() && e.Code < 300 && e.Resource == resource && e.Namespace == o.Namespace && (o.Name == "" || e.Name == o.Name) && filter(e)
	})
	Expect(err).NotTo(HaveOccurred())
	return events
}

// ExpectNoWrites waits until writes has returned no new entry for the given period, so it tolerates writes that were
// already in progress. It fails if that takes longer than six periods.
func ExpectNoWrites(period time.Duration, writes func() []controlplane.AuditEvent) {
	GinkgoHelper()
	before, since := writes(), time.Now()
	Eventually(func() time.Duration {
		if now := writes(); len(now) != len(before) {
			before, since = now, time.Now()
		}
		return time.Since(since)
	}).WithTimeout(6*period).Should(BeNumerically(">=", period), func() string {
		last := before[len(before)-1]
		return fmt.Sprintf("writes did not stop; the last one was %s of %s %s", last.Verb, last.Resource, last.Name)
	})
}
