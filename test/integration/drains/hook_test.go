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

package drains_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
)

// The drainers are the programs that can drain a Node. Cluster API drains that of a Machine with a pre-drain hook.
const drainedByClusterAPI, drainedByManager = "cluster-api", "manager"

// quickHook ends as soon as its Machine is deleted.
const quickHook = clusterv1.PreDrainDeleteHookAnnotationPrefix + "/quick"

func runQuickHooks() {
	GinkgoHelper()
	removal := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"annotations":{"`+quickHook+`":null}}}`))
	stop, err := versions.Watch(ctx, env.Client, &clusterv1.MachineList{}, "", func(event watch.Event) {
		machine, isMachine := event.Object.(*clusterv1.Machine)
		if isMachine && !machine.DeletionTimestamp.IsZero() && metav1.HasAnnotation(machine.ObjectMeta, quickHook) {
			_ = env.Client.Patch(ctx, machine, removal) // After an error, the host stays and its spec fails.
		}
	}, client.InNamespace(environment.Namespace))
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(stop)
}

func (h host) addHook(hook string) {
	GinkgoHelper()
	expectations.Edit(ctx, env.Client, &clusterv1.Machine{ObjectMeta: h.key()}, func(m *clusterv1.Machine) {
		metav1.SetMetaDataAnnotation(&m.ObjectMeta, hook, "")
	})
}

func (h host) leaveDrainTo(drainer string) {
	GinkgoHelper()
	if drainer == drainedByClusterAPI {
		h.addHook(quickHook)
	}
}
