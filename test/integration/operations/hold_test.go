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

package operations_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
	bootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
)

const k0sTaintsFlag = "--taints="

// k0sHost is a ScheduledMachine with a K0sWorkerConfig. Its Machine has no host until join is called.
type k0sHost struct{ sm *v1alpha1.ScheduledMachine }

func createK0sHost(name string, holdUntilTainted bool, args ...string) k0sHost {
	GinkgoHelper()
	spec := must(json.Marshal(map[string][]string{"args": args}))
	sm := environment.ScheduledMachine(clusterName, name, environment.Taints(declaredTaint))
	sm.Spec.BootstrapSpec = environment.Embedded(bootstrapv1.GroupVersion.String(), "K0sWorkerConfig", string(spec))
	sm.Spec.HoldUntilTainted = holdUntilTainted

	h := k0sHost{create(env.Client, sm)}
	h.expectUpToDate()
	return h
}

func (h k0sHost) expectUpToDate() {
	GinkgoHelper()
	Eventually(condition(h.sm, v1alpha1.MachineUpToDateCondition)).Should(Equal("True/"+v1alpha1.MachineUpToDateReason), h.sm.Name)
}

func (h k0sHost) expectOpen() {
	GinkgoHelper()
	Eventually(condition(h.sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"), h.sm.Name)
	Eventually(expectations.NodeTaints(ctx, workload.Client, h.sm.Name)).Should(ConsistOf(declaredTaint), h.sm.Name)
}

func (h k0sHost) config() *unstructured.Unstructured {
	GinkgoHelper()
	config := &unstructured.Unstructured{}
	config.SetAPIVersion(h.sm.Spec.BootstrapSpec.APIVersion)
	config.SetKind(h.sm.Spec.BootstrapSpec.Kind)
	Expect(env.Client.Get(ctx, client.ObjectKeyFromObject(h.sm), config)).To(Succeed())
	return config
}

func (h k0sHost) args() []string {
	GinkgoHelper()
	args, _, err := unstructured.NestedStringSlice(h.config().Object, "spec", "args")
	Expect(err).NotTo(HaveOccurred())
	return args
}

// join stands in for k0smotron. It writes bootstrap data, with which a simulated host registers the taints in spec.args.
func (h k0sHost) join() {
	GinkgoHelper()
	var taints []v1alpha1.NodeTaint
	for _, arg := range h.args() {
		if taint, isTaint := strings.CutPrefix(arg, k0sTaintsFlag); isTaint {
			taints = append(taints, environment.ParseTaints(taint)...)
		}
	}

	create(env.Client, &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: h.sm.Namespace, Name: h.sm.Name},
		Data:       map[string][]byte{bootstrapv1.DataSecretKey: must(json.Marshal(map[string]any{"nodeTaints": taints}))},
	})
	status := fmt.Appendf(nil, `{"status": {"dataSecretName": %q, "initialization": {"dataSecretCreated": true}}}`, h.sm.Name)
	Expect(env.Client.Status().Patch(ctx, h.config(), client.RawPatch(types.MergePatchType, status))).To(Succeed())
	h.expectOpen()
}

// snapshot returns the parts of the Machine and of its K0sWorkerConfig that no version of the manager may change.
func (h k0sHost) snapshot() []any {
	GinkgoHelper()
	machine := expectations.Get(ctx, env.Client, machineNamed(h.sm.Name))(Default)
	config := h.config()
	return []any{machine.UID, machine.Annotations, machine.Spec, config.GetUID(), config.GetAnnotations(), config.Object["spec"]}
}

var _ = It("An upgrade and a rollback keep held Machines with a K0sWorkerConfig unchanged and up to date", func() {
	const labelArg, pendingArg = "--labels=team=a", k0sTaintsFlag + v1alpha1.PendingTaint + ":NoSchedule"
	start(environment.Options{})
	Expect(crds.InstallFiles(ctx, env.Management.Config(), "testdata/k0sworkerconfigs.yaml")).To(Succeed())

	var starting, running []k0sHost
	addHosts := func(name string, args ...string) (createdArgs []string) {
		GinkgoHelper()
		starting = append(starting, createK0sHost(name+"-starting", true, args...))
		h := createK0sHost(name+"-running", true, args...)
		h.join()
		running = append(running, h)
		return h.args()
	}
	expectUnchangedBy := func(version string) {
		GinkgoHelper()
		stopManager()
		before := map[k0sHost][]any{}
		for _, h := range slices.Concat(starting, running) {
			before[h] = h.snapshot()
			clearConditions(h.sm)
		}

		runManager(version)
		for _, h := range running {
			h.expectOpen()
		}
		for h, snapshot := range before {
			h.expectUpToDate()
			Expect(h.snapshot()).To(Equal(snapshot), h.sm.Name)
		}
	}

	runManager(earlier)
	addHosts("earlier", labelArg)
	addHosts("handwritten", pendingArg)

	By("upgrading")
	expectUnchangedBy(later)
	Expect(addHosts("later", labelArg)).To(HaveExactElements(pendingArg, labelArg))

	By("rolling back")
	expectUnchangedBy(earlier)

	By("letting the starting hosts join")
	for _, h := range starting {
		h.join()
	}
	Expect(machineCreationsAndDeletions()).To(HaveLen(len(starting)+len(running)), "each Machine was created once, and none was deleted")
})

var _ = It("A host that will register with the automatic hold blocks an uninstall that keeps it, and is released after a rollback", func() {
	start(environment.Options{})
	Expect(crds.InstallFiles(ctx, env.Management.Config(), "testdata/k0sworkerconfigs.yaml")).To(Succeed())
	runManager(later)
	h := createK0sHost("starting", false, k0sTaintsFlag+declaredTaint)
	Expect(h.args()).To(ContainElement(k0sTaintsFlag + v1alpha1.PendingTaint + "=automatic:NoSchedule"))
	Expect(failureOf("kubectl 5spot uninstall --keep-machines --dry-run")).To(ContainSubstring("Machine default/starting is starting with a taint that only the manager removes"))

	stopManager()
	runManager(earlier)
	h.join()
	Eventually(expectations.Get(ctx, workload.Client, expectations.NewNode(h.sm.Name))).ShouldNot(Satisfy(taints.IsHeld))
})
