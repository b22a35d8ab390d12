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

// Package conformance has a Ginkgo spec that checks whether schedules work with an infrastructure provider and a
// bootstrap provider. It has no provider-specific code, and imports neither Cluster API nor controller-runtime.
package conformance

import (
	"cmp"
	"context"
	"time"

	"github.com/onsi/ginkgo/v2"
	"github.com/onsi/gomega"
	"k8s.io/client-go/rest"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/conformance/internal/check"
)

// ClusterProxy gives access to a cluster. The ClusterProxy of Cluster API's e2e framework implements it.
type ClusterProxy interface {
	GetRESTConfig() *rest.Config
}

// ScheduleSpecInput is the input of ScheduleSpec.
type ScheduleSpecInput struct {
	// BootstrapClusterProxy is the management cluster, in which this provider must be installed.
	BootstrapClusterProxy ClusterProxy
	// WorkloadClusterProxy is the Cluster of the MachineDeployment. By default, the spec uses the Cluster's
	// kubeconfig Secret.
	WorkloadClusterProxy ClusterProxy
	// Namespace is the namespace of the MachineDeployment.
	Namespace string
	// MachineDeployment is the name of a working MachineDeployment. The spec uses its templates, and does not
	// change it.
	MachineDeployment string
	// Timeout limits each wait in a step, such as the wait for a new Node. It defaults to 20 minutes. The cleanup
	// waits for Timeout plus the drain timeout.
	Timeout time.Duration
}

// ScheduleSpec declares a spec that starts and stops hosts with a ScheduledMachine, a ScheduledPool and a Booking.
// Call it in a container such as Describe. The spec deletes its objects even if it fails or is interrupted.
func ScheduleSpec(ctx context.Context, inputGetter func() ScheduleSpecInput) {
	ginkgo.It("starts and stops hosts on a schedule, and leaves nothing behind", func(specCtx ginkgo.SpecContext) {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		context.AfterFunc(specCtx, cancel)

		run, err := check.Prepare(ctx, optionsOf(inputGetter()))
		failOn(err)
		// Without a NodeTimeout, Ginkgo ends the cleanup of an interrupted suite after 30 seconds.
		ginkgo.DeferCleanup(func(ctx ginkgo.SpecContext) {
			failOn(run.CleanUp(ctx))
		}, ginkgo.NodeTimeout(run.CleanUpTimeout()+time.Minute))

		for _, step := range run.Steps() {
			ginkgo.By(step.Title)
			failOn(step.Run(ctx))
		}
	})
}

func optionsOf(input ScheduleSpecInput) check.Options {
	gomega.Expect(input.BootstrapClusterProxy).NotTo(gomega.BeNil(), "input.BootstrapClusterProxy is nil: set it to the management cluster")
	gomega.Expect(input.Namespace).NotTo(gomega.BeEmpty(), "input.Namespace is empty: set it to the namespace of the MachineDeployment")
	gomega.Expect(input.MachineDeployment).NotTo(gomega.BeEmpty(), "input.MachineDeployment is empty: set it to the name of a working MachineDeployment")
	gomega.Expect(input.Timeout).To(gomega.BeNumerically(">=", 0), "input.Timeout is negative: omit it to use the default")
	options := check.Options{
		Management:        input.BootstrapClusterProxy.GetRESTConfig(),
		Namespace:         input.Namespace,
		MachineDeployment: input.MachineDeployment,
		Timeout:           cmp.Or(input.Timeout, check.DefaultTimeout),
		Progress:          func(line string) { ginkgo.GinkgoWriter.Println(line) },
	}
	file, hasFile := input.BootstrapClusterProxy.(interface{ GetKubeconfigPath() string })
	if hasFile {
		options.Kubeconfig = file.GetKubeconfigPath()
	}
	if input.WorkloadClusterProxy != nil {
		options.Workload = input.WorkloadClusterProxy.GetRESTConfig()
	}
	return options
}

// failOn fails the spec with the text of an error. Gomega would also dump the error's fields, and cut a long status.
func failOn(err error) {
	ginkgo.GinkgoHelper()
	if err != nil {
		ginkgo.Fail(err.Error())
	}
}
