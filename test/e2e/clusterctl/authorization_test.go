//go:build e2e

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

package clusterctl_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/management"
)

// expectAuthorizationDuring runs action while a user who may not create Machines keeps trying to create a
// ScheduledMachine. Every attempt must be rejected, also after the action.
func expectAuthorizationDuring(on *management.Cluster, action func()) {
	GinkgoHelper()
	run(on, "kubectl", "create", "role", "team", "--verb=create", "--resource=scheduledmachines")
	run(on, "kubectl", "create", "rolebinding", "team", "--role=team", "--user=team")
	cfg, err := on.ConfigFor("team")
	Expect(err).NotTo(HaveOccurred())
	team, err := client.New(cfg, client.Options{Scheme: environment.NewScheme()})
	Expect(err).NotTo(HaveOccurred())
	attempt := func() error {
		return team.Create(ctx, environment.ScheduledMachine(cluster, "unauthorized"), client.DryRunAll)
	}
	beRejected := MatchError(ContainSubstring("user team may not create"))
	Eventually(attempt).Should(beRejected)

	during, stop := context.WithCancel(ctx)
	defer stop()
	accepted := make(chan bool, 1)
	go func() {
		accepted <- wait.PollUntilContextCancel(during, 250*time.Millisecond, true, func(context.Context) (bool, error) {
			return attempt() == nil, nil
		}) == nil
	}()
	action()
	stop()
	Expect(<-accepted).To(BeFalse(), "the API server accepted an unauthorized ScheduledMachine")
	Consistently(attempt).Should(beRejected)
}
