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
	"encoding/json"
	"regexp"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/systempods"
)

// forecast is what explain says about the next closing. pods is indexed by the effect.
type forecast struct {
	nodes, commands []string
	pods            map[string][]string
}

func foresee(target string) forecast {
	GinkgoHelper()
	var output struct {
		Items []struct {
			NextClosing []struct {
				NotChecked string
				Nodes      []struct{ Name string }
				Findings   []struct {
					Effect, Command string
					Pods            []string
				}
			}
		}
	}
	Expect(json.Unmarshal(runPlugin("explain", target, "-o", "json"), &output)).To(Succeed())

	f := forecast{pods: map[string][]string{}}
	for _, item := range output.Items {
		for _, report := range item.NextClosing {
			Expect(report.NotChecked).To(BeEmpty())
			for _, node := range report.Nodes {
				f.nodes = append(f.nodes, node.Name)
			}
			for _, finding := range report.Findings {
				f.pods[finding.Effect], f.commands = append(f.pods[finding.Effect], finding.Pods...), append(f.commands, finding.Command)
			}
		}
	}
	return f
}

// lostWork returns the Pods that the Events of the owners name.
func lostWork(owners ...client.Object) func(Gomega) []string {
	return func(g Gomega) (pods []string) {
		for _, owner := range owners {
			events := &corev1.EventList{}
			g.Expect(env.Client.List(ctx, events, client.MatchingFields{"reason": v1alpha1.PodsLostWorkEvent, "involvedObject.uid": string(owner.GetUID())})).To(Succeed())
			for _, event := range events.Items {
				g.Expect(event.Type).To(Equal(corev1.EventTypeNormal))
				pods = append(pods, regexp.MustCompile(`default/[a-z0-9-]+`).FindAllString(event.Message, -1)...)
			}
		}
		return pods
	}
}

var _ = It("A Cluster without other workers sleeps and wakes without a Warning after the remedies of the forecast", func() {
	const name = "sleeper"
	cluster, err := env.AddWorkload(ctx, name, controlplane.Options{
		ControllerManager: true, Scheduler: true, ExtraArgs: []string{"--disable-admission-plugins=PodSecurity,ServiceAccount"},
	})
	Expect(err).NotTo(HaveOccurred())
	s := shop{cluster.Client}
	s.startPods()

	Expect(env.AddMachineTemplates(ctx, name, infrav1.HostMachineSpec{})).To(Succeed())
	md := expectations.Create(ctx, env.Client, environment.MachineDeployment(name, name, name, 2))
	pool := expectations.Create(ctx, env.Client, environment.ScheduledPool(name, name, func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule = window() }))
	Eventually(s.nodes(false)).Should(HaveLen(2))

	attacher := func(pod *corev1.PodSpec) { pod.Containers[0].Name = "csi-attacher" }
	s.create(daemonSet("cni", systempods.CNIAgent), deployment("coredns", 2), budget("coredns", 1), deployment("csi", 1, attacher), deployment("policy", 1), jobOn(s.nodes(false)(Default)[0], "sum"))
	expectDay := func() {
		GinkgoHelper()
		for app, replicas := range map[string]int{"cni": 2, "coredns": 2, "csi": 1, "policy": 1} {
			Eventually(s.running(app)).Should(HaveLen(replicas), app)
		}
		Eventually(expectations.Get(ctx, s, budget("coredns", 1))).Should(HaveField("Status.CurrentHealthy", int32(2)))
		Eventually(expectations.Get(ctx, env.Client, pool)).Should(HaveField("Status.Verdict.Severity", v1alpha1.SeverityOK))
	}
	expectDay()
	Eventually(s.running("sum")).Should(HaveLen(1))

	By("adding a webhook that never answers")
	rule := admissionregistrationv1.RuleWithOperations{Operations: []admissionregistrationv1.OperationType{admissionregistrationv1.Create}}
	rule.Rule = admissionregistrationv1.Rule{APIGroups: []string{""}, APIVersions: []string{"v1"}, Resources: []string{"pods", "nodes"}}
	s.create(
		&corev1.Service{ObjectMeta: inShop("policy"), Spec: corev1.ServiceSpec{
			ClusterIP: corev1.ClusterIPNone, Selector: selectorOf("policy").MatchLabels, Ports: []corev1.ServicePort{{Port: 443}},
		}},
		&admissionregistrationv1.ValidatingWebhookConfiguration{ObjectMeta: inShop("policy"), Webhooks: []admissionregistrationv1.ValidatingWebhook{{
			Name: "policy.example.com", Rules: []admissionregistrationv1.RuleWithOperations{rule}, AdmissionReviewVersions: []string{"v1"},
			ClientConfig: admissionregistrationv1.WebhookClientConfig{Service: &admissionregistrationv1.ServiceReference{Namespace: metav1.NamespaceDefault, Name: "policy"}},
			SideEffects:  new(admissionregistrationv1.SideEffectClassNone),
		}}},
	)

	By("pasting each remedy")
	foreseen := foresee("cluster/" + name)
	Expect(foreseen.nodes).To(ConsistOf(s.nodes(false)(Default)))
	Expect(foreseen.pods).To(And(
		HaveKeyWithValue("Blocks", HaveLen(2)), HaveKeyWithValue("KeepsVolumes", HaveLen(1)), HaveKeyWithValue("PreventsWake", HaveLen(1)), HaveKeyWithValue("LosesWork", HaveLen(1))))
	for _, command := range slices.Backward(foreseen.commands) {
		expectations.Paste(ctx, cluster, command)
	}
	Eventually(func() map[string][]string { return foresee("cluster/" + name).pods }).Should(Equal(map[string][]string{"Blocks": foreseen.pods["LosesWork"]}))

	By("undoing the wait for the Job, with the remedy for that wait")
	expectations.Paste(ctx, cluster, foresee("cluster/" + name).commands[0])
	Eventually(func() map[string][]string { return foresee("cluster/" + name).pods }).Should(Equal(map[string][]string{"LosesWork": foreseen.pods["LosesWork"]}))

	By("sleeping and waking")
	override := expectations.Create(ctx, env.Client, environment.Override(pool, v1alpha1.OverrideStopped, now.Now().Add(time.Hour)))
	for _, node := range foreseen.nodes {
		host(node).expectDeleted()
	}
	Expect(lostWork(md)(Default)).To(Equal(foreseen.pods["LosesWork"]))
	Expect(s.DeleteAllOf(ctx, &corev1.Pod{}, client.InNamespace(metav1.NamespaceDefault), client.GracePeriodSeconds(0))).To(Succeed()) // Kubernetes needs a minute for the Pods of deleted Nodes.

	expectations.Delete(ctx, env.Client, override)
	expectDay()
	Expect(slices.Concat(warningsAbout(pool)(Default), warningsAbout(md)(Default))).To(BeEmpty())
})
