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

package embedding_test

import (
	"os"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

func startProgram(name string) {
	GinkgoHelper()
	self, err := os.Executable()
	Expect(err).NotTo(HaveOccurred())
	untilSpecEnds(env.StartManagerBinary(ctx, self, grant(name), "--program="+name))
}

var _ = It("A program that embeds the controllers creates, taints and deletes a Machine", func() {
	const name = "embedded"
	startProgram(name)
	sm := expectTaintedMachine(name)
	expectations.ExpectNoWrites(2*time.Second, func() []controlplane.AuditEvent {
		return expectations.Writes(env.Management, expectations.User(name), "scheduledmachines", client.ObjectKeyFromObject(sm))
	})

	expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.NeverOpen() })
	expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseInactive)
	expectations.Delete(ctx, env.Client, sm)
})
