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
	"maps"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// holdChoice lets the manager count the Pods of a pool, but not store its choice. It tries that on the given Machine.
func holdChoice(machine string) (release func()) {
	GinkgoHelper()
	name := metav1.ObjectMeta{Name: "hold-" + machine}
	rule := admissionregistrationv1.RuleWithOperations{Operations: []admissionregistrationv1.OperationType{admissionregistrationv1.Update}}
	rule.Rule = admissionregistrationv1.Rule{APIGroups: []string{"cluster.x-k8s.io"}, APIVersions: []string{"*"}, Resources: []string{"machines"}}
	isCounting := `object.metadata.?annotations[?'` + shutdown.PoolAnnotation + `'].orValue('Counting').contains('Counting')`

	create(env.Client, &admissionregistrationv1.ValidatingAdmissionPolicy{ObjectMeta: name, Spec: admissionregistrationv1.ValidatingAdmissionPolicySpec{
		MatchConstraints: &admissionregistrationv1.MatchResources{ResourceRules: []admissionregistrationv1.NamedRuleWithOperations{{RuleWithOperations: rule}}},
		Validations:      []admissionregistrationv1.Validation{{Expression: isCounting, Message: "the choice is held"}},
	}})
	binding := create(env.Client, &admissionregistrationv1.ValidatingAdmissionPolicyBinding{ObjectMeta: name, Spec: admissionregistrationv1.ValidatingAdmissionPolicyBindingSpec{
		PolicyName: name.Name, ValidationActions: []admissionregistrationv1.ValidationAction{admissionregistrationv1.Deny},
	}})

	tryChoice := func(g Gomega) error {
		m := expectations.Get(ctx, env.Client, machineNamed(machine))(g)
		shutdown.PoolRecord{Stage: shutdown.Draining}.SetOn(&m.ObjectMeta)
		return env.Client.Update(ctx, m, client.DryRunAll)
	}
	Eventually(tryChoice).Should(MatchError(ContainSubstring("the choice is held")))
	return func() {
		expectations.Delete(ctx, env.Client, binding)
		Eventually(tryChoice).Should(Succeed())
	}
}

// changeVersionDuringChoice lets one manager count the Pods, and the other one choose.
func changeVersionDuringChoice(name, from, to string) {
	runManager(from)
	md, sp, machines := createShrinkingPool(name, 3)
	names := slices.Sorted(maps.Keys(machines))
	protect(names[0])
	protect(names[1])
	for _, pod := range []string{"-first", "-second"} { // The cheapest Node has the last name and the most Pods.
		expectations.RunPod(ctx, workload.Client, expectations.NewPod(name+pod, names[2]))
	}

	release := holdChoice(names[0])
	create(env.Client, environment.Override(sp, v1alpha1.OverrideStopped, time.Now().Add(time.Hour)))
	for _, name := range names {
		Eventually(expectations.Get(ctx, env.Client, machineNamed(name))).Should(WithTransform(shutdown.PoolRecordOf, HaveField("Pods", Not(BeNil()))))
	}

	By("changing the version to " + to)
	stopManager()
	release()
	runManager(to)

	delete(machines, names[2])
	Expect(expectations.WaitForMachines(ctx, env.Client, md, 2)).To(Equal(machines))
	for name := range machines {
		Eventually(expectations.Get(ctx, env.Client, machineNamed(name))).Should(HaveField("Annotations", Not(HaveKey(shutdown.PoolAnnotation))))
	}
}

var _ = It("An upgrade and a rollback during a pool's choice remove the Node that costs the least", func() {
	start(environment.Options{})
	changeVersionDuringChoice("upgrade", earlier, later)
	changeVersionDuringChoice("rollback", later, earlier)
})
