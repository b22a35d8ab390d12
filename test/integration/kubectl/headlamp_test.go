//go:build integration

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

package kubectl_test

import (
	"context"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http/httptest"
	"os"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// recordingFile holds the hosts of the Headlamp plugin's component tests. `make record-headlamp` writes it.
const recordingFile = "../../../exp/headlamp/src/testing/hosts.generated.json"

const batchTaint = "workload=batch:NoSchedule"

var _ = Describe("The recorded hosts of the Headlamp plugin", expectations.Periodic, func() {
	It("agree with the manager, their Nodes and the explain command", func() {
		hosts := []*v1alpha1.ScheduledMachine{
			followingHost(), hostWithBootstrapTaint(), hostWithChangedTaint(), hostWithStrippedTaint(),
			sleepingHost(), pausedHost(), cordonedHost(), undeletedHost(),
		}

		if os.Getenv("UPDATE_HOSTS") != "" {
			data, err := json.MarshalIndent(record(Default, hosts), "", "  ")
			Expect(err).NotTo(HaveOccurred())
			Expect(os.WriteFile(recordingFile, append(data, '\n'), 0o644)).To(Succeed())
		}

		data, err := os.ReadFile(recordingFile)
		Expect(err).NotTo(HaveOccurred())
		var stored recording
		Expect(json.Unmarshal(data, &stored)).To(Succeed())

		current := func(g Gomega) map[string]any { return record(g, hosts).stableFields() }
		Eventually(current).Should(BeComparableTo(stored.stableFields()), "%s is out of date: run `make record-headlamp`", recordingFile)
	})
})

type recording struct {
	Now      metav1.Time                  `json:"now"`
	Hosts    []*v1alpha1.ScheduledMachine `json:"hosts"`
	Machines []*clusterv1.Machine         `json:"machines"`
}

// record reads the hosts and their Machines. To keep the file short, it omits managedFields and the Machines' status.
func record(g Gomega, hosts []*v1alpha1.ScheduledMachine) recording {
	r := recording{Now: metav1.Now()}
	for _, sm := range hosts {
		sm = expectations.Get(ctx, env.Client, sm.DeepCopy())(g)
		sm.ManagedFields = nil
		r.Hosts = append(r.Hosts, sm)
		if sm.Status.MachineRef == nil {
			continue
		}

		machine := expectations.Get(ctx, env.Client, machineOf(sm))(g)
		machine.ManagedFields = nil
		machine.Status = clusterv1.MachineStatus{}
		r.Machines = append(r.Machines, machine)
	}
	return r
}

// stableFields returns the fields that decide what a card shows. Unlike times and UIDs, they are the same in each run.
func (r recording) stableFields() map[string]any {
	fields := map[string]any{}
	for _, sm := range r.Hosts {
		conflict := conditions.GetMessage(sm, v1alpha1.TaintOwnershipConflictCondition)
		fields["ScheduledMachine "+sm.Name] = map[string]any{
			"appliedNodeTaints":  sm.Status.AppliedNodeTaints,
			"NodeTainted":        environment.Condition(sm, v1alpha1.NodeTaintedCondition),
			"hasNode":            sm.Status.NodeRef != nil,
			"severity":           sm.Status.Verdict.Severity,
			"verdictHasConflict": conflict != "" && strings.Contains(sm.Status.Verdict.Message, conflict),
		}
	}
	for _, machine := range r.Machines {
		fields["Machine "+machine.Name] = machine.Spec.Taints
	}
	return fields
}

// runningHost creates a ScheduledMachine that declares batchTaint, and waits until it is Ready.
func runningHost(name string, changes ...func(*v1alpha1.ScheduledMachine)) *v1alpha1.ScheduledMachine {
	GinkgoHelper()
	changes = append(changes, environment.Taints(batchTaint))
	return create(cluster, name, v1alpha1.ReadyCondition, "True/"+v1alpha1.MachineReadyReason, changes...)
}

// expectNode waits until the host's Node has exactly the given taints, and checks the count that explain prints.
func expectNode(sm *v1alpha1.ScheduledMachine, count string, present ...string) {
	GinkgoHelper()
	Eventually(expectations.NodeTaints(ctx, workload.Client, sm.Name)).Should(ConsistOf(present))
	Expect(mustKubectl("5spot", "explain", sm.Name)).To(ContainSubstring("Node %s has %s declared taints.", sm.Name, count))
}

func waitForVerdict(sm *v1alpha1.ScheduledMachine, text string) {
	GinkgoHelper()
	Eventually(expectations.Get(ctx, env.Client, sm)).Should(HaveField("Status.Verdict.Message", ContainSubstring(text)))
}

func followingHost() *v1alpha1.ScheduledMachine {
	Expect(env.AddMachineTemplates(ctx, "followed", infrav1.HostMachineSpec{})).To(Succeed())
	md := environment.MachineDeployment(cluster, "followed", "followed", 0)
	md.Spec.Template.Labels = map[string]string{"node.cluster.x-k8s.io/pool": md.Name}
	md.Spec.Template.Spec.Taints = []clusterv1.MachineTaint{{Key: "nvidia.com/gpu", Effect: "NoSchedule", Propagation: clusterv1.MachineTaintPropagationAlways}}
	Expect(env.Client.Create(ctx, md)).To(Succeed())
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, md) })

	sp := environment.ScheduledPool(cluster, md.Name)
	sp.Spec.Schedule = environment.NeverOpen()
	sp.Spec.NodeTaints = environment.ParseTaints("team=ml:NoSchedule")
	expectations.Create(ctx, env.Client, sp)
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, sp) })

	sm := runningHost("pc-follower", func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec = environment.Follower(cluster, sm.Name, md.Name, environment.AlwaysOpen()).Spec
	})
	expectNode(sm, "2 of 2", batchTaint, "team=ml:NoSchedule", "nvidia.com/gpu:NoSchedule")
	Eventually(expectations.Get(ctx, env.Client, sm)).Should(HaveField("Status.AppliedNodeTaints", HaveLen(2)))
	return sm
}

func hostWithBootstrapTaint() *v1alpha1.ScheduledMachine {
	sm := runningHost("pc-bootstrap", func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.BootstrapSpec.Spec.Raw = []byte(`{"nodeTaints": [{"key": "workload", "value": "batch", "effect": "NoSchedule"}]}`)
	})
	expectNode(sm, "1 of 1", batchTaint)
	return sm
}

func hostWithChangedTaint() *v1alpha1.ScheduledMachine {
	sm := runningHost("pc-changed")
	taint(sm.Name, "workload=web:NoSchedule")

	waitForVerdict(sm, "changed it")
	expectNode(sm, "0 of 1", "workload=web:NoSchedule")
	return sm
}

func hostWithStrippedTaint() *v1alpha1.ScheduledMachine {
	sm := runningHost("pc-stripped")
	stripTaintsOnEachWrite(sm.Name)

	waitForVerdict(sm, "keeps removing")
	expectNode(sm, "0 of 1")
	return sm
}

func sleepingHost() *v1alpha1.ScheduledMachine {
	return create(cluster, "pc-asleep", v1alpha1.NodeTaintedCondition, "Unknown/"+v1alpha1.NoNodeYetReason,
		environment.Taints(batchTaint), func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.NeverOpen() })
}

// pausedHost returns a host whose Node has lost its taint during a pause, so that NodeTainted is still True.
func pausedHost() *v1alpha1.ScheduledMachine {
	sm := runningHost("pc-paused")
	mustKubectl("annotate", "scheduledmachine", sm.Name, clusterv1.PausedAnnotation+"=true")
	DeferCleanup(func() { mustKubectl("annotate", "scheduledmachine", sm.Name, clusterv1.PausedAnnotation+"-") })
	Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.PausedCondition)).Should(HavePrefix("True"))

	expectations.SetTaints(ctx, workload.Client, expectations.NewNode(sm.Name))
	expectNode(sm, "0 of 1")
	return sm
}

func cordonedHost() *v1alpha1.ScheduledMachine {
	sm := runningHost("pc-cordoned")
	expectations.Edit(ctx, workload.Client, expectations.NewNode(sm.Name), func(n *corev1.Node) { n.Spec.Unschedulable = true })
	waitForVerdict(sm, "is cordoned")
	return sm
}

// undeletedHost returns a host whose deletion hangs. Its Node keeps a taint that was removed from the spec meanwhile.
func undeletedHost() *v1alpha1.ScheduledMachine {
	const problem = "the host is locked"
	sm := runningHost("pc-undeleted")
	host := &infrav1.HostMachine{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}}
	setDeletionError := func(message string) {
		expectations.Edit(ctx, env.Client, host, func(h *infrav1.HostMachine) { h.Spec.Simulated.DeletionError = message })
	}
	setDeletionError(problem)
	DeferCleanup(setDeletionError, "")

	expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.NeverOpen() })
	waitForVerdict(sm, problem)

	expectations.Edit(ctx, env.Client, sm, environment.Taints())
	Eventually(expectations.Get(ctx, env.Client, sm)).Should(HaveField("Status.ObservedGeneration", sm.Generation))
	return sm
}

// stripTaintsOnEachWrite adds a webhook to the workload cluster that removes all taints of a Node.
func stripTaintsOnEachWrite(node string) {
	strip := func(context.Context, admission.Request) admission.Response {
		return admission.Patched("", webhook.JSONPatchOp{Operation: "add", Path: "/spec/taints", Value: []corev1.Taint{}})
	}
	server := httptest.NewTLSServer(&admission.Webhook{Handler: admission.HandlerFunc(strip)})
	DeferCleanup(server.Close)

	expectations.Create(ctx, workload.Client, &admissionv1.MutatingWebhookConfiguration{
		ObjectMeta: metav1.ObjectMeta{Name: "strip-taints"},
		Webhooks: []admissionv1.MutatingWebhook{{
			Name: "strip-taints.example.com",
			ClientConfig: admissionv1.WebhookClientConfig{
				URL:      &server.URL,
				CABundle: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}),
			},
			Rules: []admissionv1.RuleWithOperations{{
				Operations: []admissionv1.OperationType{admissionv1.Update},
				Rule:       admissionv1.Rule{APIGroups: []string{""}, APIVersions: []string{"v1"}, Resources: []string{"nodes"}},
			}},
			MatchConditions:         []admissionv1.MatchCondition{{Name: "node", Expression: fmt.Sprintf("request.name == %q", node)}},
			SideEffects:             new(admissionv1.SideEffectClassNone),
			AdmissionReviewVersions: []string{"v1"},
		}},
	})

	// The API server needs a moment to load the webhook.
	Eventually(func(g Gomega) []corev1.Taint {
		written := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: node}}
		g.Expect(workload.Client.Patch(ctx, written, client.MergeFrom(written))).To(Succeed())
		return written.Spec.Taints
	}).Should(BeEmpty())
}
