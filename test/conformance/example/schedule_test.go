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

package e2e

import (
	"context"
	"flag"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/cluster-api/test/framework"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/conformance"
)

var (
	kubeconfig = flag.String("e2e.kubeconfig", "", "Kubeconfig of the management cluster")
	namespace  = flag.String("e2e.namespace", "default", "Namespace of the MachineDeployment")
	pool       = flag.String("e2e.machine-deployment", "", "Name of a working MachineDeployment")

	bootstrapClusterProxy framework.ClusterProxy
)

func TestE2E(t *testing.T) {
	RegisterFailHandler(Fail)
	RunSpecs(t, "My provider")
}

var _ = BeforeSuite(func() {
	Expect(*kubeconfig).To(BeAnExistingFile(), "set -e2e.kubeconfig")
	scheme := runtime.NewScheme()
	framework.TryAddDefaultSchemes(scheme)
	bootstrapClusterProxy = framework.NewClusterProxy("bootstrap", *kubeconfig, scheme)
	DeferCleanup(bootstrapClusterProxy.Dispose)
})

var _ = Describe("Schedules", func() {
	conformance.ScheduleSpec(context.Background(), func() conformance.ScheduleSpecInput {
		return conformance.ScheduleSpecInput{
			BootstrapClusterProxy: bootstrapClusterProxy,
			Namespace:             *namespace,
			MachineDeployment:     *pool,
		}
	})
})
