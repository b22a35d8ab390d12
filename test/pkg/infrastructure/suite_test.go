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

// This suite tests the host provider with real API servers and Cluster API's core manager. It leaves out what the other
// suites already cover by using the provider.
package infrastructure_test

import (
	"context"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	hostbootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var (
	ctx      context.Context
	env      *environment.Environment
	workload *environment.Workload
)

func TestInfrastructure(t *testing.T) { expectations.Run(t, "Host provider") }

var _ = BeforeSuite(func() {
	ctx, env = expectations.Start(environment.Options{Shared: true, CoreUnlimited: true})
	var err error
	workload, err = env.AddWorkload(ctx, "workload", controlplane.Options{ControllerManager: true, Audit: true})
	Expect(err).NotTo(HaveOccurred())
})

// set is a Machine with its HostConfig and HostMachine, which all have the same name.
type set struct {
	machine     *clusterv1.Machine
	config      *hostbootstrapv1.HostConfig
	hostMachine *infrav1.HostMachine
}

// create creates a Machine with the given changes, and deletes it after the test.
func create(name string, changes ...func(*set)) *set {
	GinkgoHelper()
	meta := metav1.ObjectMeta{Namespace: environment.Namespace, Name: name}
	s := &set{
		config:      &hostbootstrapv1.HostConfig{ObjectMeta: meta},
		hostMachine: &infrav1.HostMachine{ObjectMeta: meta},
		machine: &clusterv1.Machine{ObjectMeta: meta, Spec: clusterv1.MachineSpec{
			ClusterName:       workload.Cluster.Name,
			Version:           "v1.36.3",
			Bootstrap:         clusterv1.Bootstrap{ConfigRef: clusterv1.ContractVersionedObjectReference{APIGroup: hostbootstrapv1.GroupVersion.Group, Kind: "HostConfig", Name: name}},
			InfrastructureRef: clusterv1.ContractVersionedObjectReference{APIGroup: infrav1.GroupVersion.Group, Kind: "HostMachine", Name: name},
		}},
	}
	for _, change := range changes {
		change(s)
	}
	for _, o := range []client.Object{s.config, s.hostMachine, s.machine} {
		expectations.Create(ctx, env.Client, o)
	}
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, s.machine) })
	return s
}

func node(name string) func(Gomega) *corev1.Node {
	return expectations.Get(ctx, workload.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}})
}

// absent reports whether the Node does not exist.
func absent(name string) func(Gomega) bool {
	return expectations.Gone(ctx, workload.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}})
}

// ready waits until the Node is Ready and its Machine refers to it.
func ready(s *set) *corev1.Node {
	GinkgoHelper()
	Eventually(node(s.machine.Name)).Should(Satisfy(util.IsNodeReady))
	Eventually(expectations.Get(ctx, env.Client, s.machine)).Should(HaveField("Status.NodeRef.Name", s.machine.Name))
	return node(s.machine.Name)(Default)
}
