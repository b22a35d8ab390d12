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

package environment

import (
	"io"
	"net/http"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

func TestStartManagerReplacesAManagerThatLosesItsLease(t *testing.T) {
	g, ctx := NewWithT(t), t.Context()
	g.SetDefaultEventuallyTimeout(timeouts.Suite)
	g.SetDefaultEventuallyPollingInterval(100 * time.Millisecond)
	ctrl.SetLogger(logr.Discard())

	env, err := Start(ctx, Options{})
	g.Expect(err).NotTo(HaveOccurred())
	defer func() { g.Expect(env.Stop()).To(Succeed()) }()
	port, err := ports.Reserve()
	g.Expect(err).NotTo(HaveOccurred())
	defer func() { g.Expect(ports.Release(port)).To(Succeed()) }()

	exits := make(chan error, 1)
	_, err = env.StartManager(ManagerOptions{LeaderElection: true, MetricsAddress: port.Address(), OnUnexpectedExit: func(err error) bool {
		select {
		case exits <- err:
			return true
		default:
			return false
		}
	}})
	g.Expect(err).NotTo(HaveOccurred())

	lease := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: config.Namespace, Name: LeaseName}}
	readLease := func() error { return env.Client.Get(ctx, client.ObjectKeyFromObject(lease), lease) }
	g.Eventually(readLease).Should(Succeed())
	first := *lease.Spec.HolderIdentity

	g.Expect(Edit(ctx, env.Client, lease, func(l *coordinationv1.Lease) {
		l.Spec.HolderIdentity, l.Spec.LeaseDurationSeconds = new("another"), new(int32(3600))
	})).To(Succeed())
	g.Eventually(exits).Should(Receive(Satisfy(IsLeaseLost)))

	g.Expect(env.Client.Delete(ctx, lease)).To(Succeed())
	g.Eventually(readLease).Should(Succeed())
	g.Expect(lease.Spec.HolderIdentity).NotTo(HaveValue(BeElementOf(first, "another")))

	g.Eventually(func(g Gomega) string {
		request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+port.Address()+"/metrics", http.NoBody)
		g.Expect(err).NotTo(HaveOccurred())
		response, err := http.DefaultClient.Do(request)
		g.Expect(err).NotTo(HaveOccurred())
		defer func() { _ = response.Body.Close() }()
		body, err := io.ReadAll(response.Body)
		g.Expect(err).NotTo(HaveOccurred())
		return string(body)
	}).Should(ContainSubstring(`leader_election_master_status{name="` + LeaseName + `"} 1`))
	g.Expect(exits).NotTo(Receive())
}
