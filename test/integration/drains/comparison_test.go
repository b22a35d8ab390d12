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
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/backend/simulated"
)

// timeoutSource is the place in which a user has set the timeout of a drain.
type timeoutSource int

const (
	noTimeout timeoutSource = iota
	inSchedule
	inOverride
	// inMachine leaves the wait for volumes without a limit, as Cluster API does.
	inMachine
)

const comparedTimeout = 15 * time.Second

// input is what the manager's drain and Cluster API's both get.
type input struct {
	name    string
	cluster string
	timeout timeoutSource
	prepare func(host)
	// sendsHeartbeats is needed in a Cluster with kube-controller-manager. A heartbeat would undo loseContact.
	sendsHeartbeats bool
	// describe replaces host.state if it is set.
	describe func(host, Gomega) string
	// reaches is the state at which each drain ends or waits, in the form of host.state.
	reaches string
	// clusterAPIReaches is set if Cluster API's drain differs, and because gives the reason.
	clusterAPIReaches, because string
	// release removes the cause of a wait. It may be nil.
	release func(host)
}

const (
	// slowCluster answers each list of a Node's Pods after slowAnswer. A Pod named delayedPod has a webhook that is as slow.
	slowCluster, delayedPod = "slow", "delayed"
	slowAnswer              = 7 * time.Second

	// A Pod named lastPod is drained after all others.
	lastPod = "osd"
)

var inputs = []input{
	{name: "unmount", prepare: host.addSlowUnmount, reaches: "host runs: writer unmounting", release: host.finishUnmount},
	{
		name: "order", reaches: "host runs: osd running, writer unmounting", release: host.finishUnmount,
		prepare: func(h host) {
			h.addSlowUnmount()
			h.run(lastPod, func(pod *corev1.Pod) { pod.Labels = map[string]string{"app": lastPod} })
		},
	},
	{
		name: "awaited", reaches: "host runs: report running",
		prepare: func(h host) {
			h.run("report", func(pod *corev1.Pod) { pod.Labels = map[string]string{clusterv1.PodDrainLabel: "wait-completed"} })
		},
		release: func(h host) { expectations.Delete(ctx, workload.Client, h.pod("report")) },
	},
	{
		name: "completed", prepare: host.addFinishedJob, reaches: "host deleted: report finished",
		clusterAPIReaches: "host runs: report finished", because: "before 1.15, Cluster API also waits for a Pod that has completed",
		release: func(h host) { expectations.Delete(ctx, workload.Client, h.pod("report")) },
	},
	{
		name: "finalizer", reaches: "host deleted: backup finished",
		clusterAPIReaches: "host runs: backup finished", because: "the manager does not keep a host for a Pod that no longer needs it",
		prepare: func(h host) {
			h.run("backup", func(pod *corev1.Pod) { pod.Finalizers = []string{"example.com/stuck"} })
		},
		release: func(h host) {
			expectations.Edit(ctx, workload.Client, h.pod("backup"), func(pod *corev1.Pod) { pod.Finalizers = nil })
		},
	},
	{name: "webhook", prepare: func(h host) { h.run(delayedPod) }, reaches: "host deleted"},
	{
		name: "slow-server", cluster: slowCluster, reaches: "host runs: database running",
		prepare: func(h host) {
			h.run("app")
			expectations.BlockDrain(ctx, workload.Client, h.pod("database"))
		},
		release: func(h host) { deleteBudgetOf(h.pod("database")) },
	},
	{
		name: "unreachable", reaches: "host deleted: batch stopping",
		prepare: func(h host) {
			h.addSlowJob()
			h.loseContact()
		},
	},
	{name: "volume", prepare: host.attachVolume, reaches: "host runs", release: func(h host) { expectations.SetVolumes(ctx, workload.Client, string(h)) }},
	timedOut("schedule-timeout", inSchedule),
	timedOut("override-timeout", inOverride),
	timedOut("machine-timeout", inMachine),
}

func timedOut(name string, source timeoutSource) input {
	return input{
		name: name, timeout: source, reaches: "host deleted: batch stopping",
		clusterAPIReaches: "host deleted: batch stopping, database running", because: "Cluster API gives a protected Pod no signal",
		prepare: func(h host) {
			h.addSlowJob()
			expectations.BlockDrain(ctx, workload.Client, h.pod("database"))
		},
	}
}

func (h host) run(name string, changes ...func(*corev1.Pod)) {
	GinkgoHelper()
	pod := h.pod(name)
	for _, change := range changes {
		change(pod)
	}
	expectations.RunPod(ctx, workload.Client, pod)
}

func (h host) addSlowUnmount() {
	GinkgoHelper()
	h.run("writer", func(pod *corev1.Pod) { pod.Labels = map[string]string{simulated.KeepMountsLabel: ""} })
}

func (h host) finishUnmount() {
	GinkgoHelper()
	expectations.Edit(ctx, workload.Client, h.pod("writer"), func(pod *corev1.Pod) { pod.Labels = nil })
}

// state describes a host and its Pods. Nothing changes the Pods of a deleted host.
func (h host) state(g Gomega) string {
	state := "host runs"
	machine := &infrav1.HostMachine{ObjectMeta: h.key()}
	err := env.Client.Get(ctx, client.ObjectKeyFromObject(machine), machine)
	g.Expect(client.IgnoreNotFound(err)).To(Succeed())
	if err != nil || !machine.DeletionTimestamp.IsZero() {
		state = "host deleted"
	}

	list := &corev1.PodList{}
	g.Expect(workload.Client.List(ctx, list, client.MatchingFields{"spec.nodeName": string(h)})).To(Succeed())
	var pods []string
	for _, pod := range list.Items {
		pods = append(pods, strings.TrimPrefix(pod.Name, string(h)+"-")+" "+stepOf(&pod))
	}

	slices.Sort(pods)
	return strings.TrimSuffix(state+": "+strings.Join(pods, ", "), ": ")
}

func stepOf(pod *corev1.Pod) string {
	isTerminating := pod.DeletionGracePeriodSeconds != nil && *pod.DeletionGracePeriodSeconds > 0
	switch hasExited := pod.Status.Phase == corev1.PodSucceeded; {
	case hasExited && isTerminating:
		return "unmounting"
	case hasExited:
		return "finished"
	case isTerminating:
		return "stopping"
	default:
		return "running"
	}
}

// contender is one host that gets an input.
type contender struct {
	input
	// owner is a ScheduledMachine, a ScheduledPool, or a MachineDeployment without a schedule.
	owner client.Object
	// pool is nil for a ScheduledMachine.
	pool *clusterv1.MachineDeployment
	host host
}

func (in input) hostSpec() (spec infrav1.HostMachineSpec) {
	if !in.sendsHeartbeats {
		spec.Simulated.HeartbeatInterval = &metav1.Duration{Duration: time.Hour}
	}
	return spec
}

func (in input) templates() string { return "compared-" + in.name }

func (in input) onHost() *contender {
	GinkgoHelper()
	sm := environment.ScheduledMachine(cmp.Or(in.cluster, withControlPlane), "compared-host-"+in.name)
	sm.Spec.InfrastructureSpec.Spec.Raw = mustMarshal(in.hostSpec())
	sm.Spec.NodeDrainTimeout = ""
	switch in.timeout {
	case inSchedule:
		sm.Spec.NodeDrainTimeout = comparedTimeout.String()
	case inMachine:
		sm.Spec.NodeDrainTimeout, sm.Spec.NodeVolumeDetachTimeout = comparedTimeout.String(), "0s"
	}
	return &contender{input: in, owner: expectations.Create(ctx, env.Client, sm), host: host(sm.Name)}
}

func (in input) createPool(name string, hasOwnTimeout bool) *clusterv1.MachineDeployment {
	GinkgoHelper()
	md := environment.MachineDeployment(cmp.Or(in.cluster, withControlPlane), name, in.templates(), 1)
	if hasOwnTimeout {
		md.Spec.Template.Spec.Deletion.NodeDrainTimeoutSeconds = new(int32(comparedTimeout.Seconds()))
	}
	return expectations.Create(ctx, env.Client, md)
}

func (in input) onScheduledPool() *contender {
	GinkgoHelper()
	md := in.createPool("compared-pool-"+in.name, in.timeout == inMachine)
	sp := environment.ScheduledPool(md.Spec.ClusterName, md.Name)
	sp.Spec.Inside.Replicas = md.Spec.Replicas
	sp.Spec.NodeDrainTimeout = "0s"
	if in.timeout == inSchedule {
		sp.Spec.NodeDrainTimeout = comparedTimeout.String()
	}
	return &contender{input: in, owner: expectations.Create(ctx, env.Client, sp), pool: md}
}

func (in input) onPlainPool() *contender {
	GinkgoHelper()
	md := in.createPool("compared-plain-"+in.name, in.timeout != noTimeout)
	in.reaches = cmp.Or(in.clusterAPIReaches, in.reaches)
	return &contender{input: in, owner: md, pool: md}
}

func (c *contender) awaitNode() {
	GinkgoHelper()
	if c.pool != nil {
		for name := range expectations.WaitForMachines(ctx, env.Client, c.pool, 1) {
			c.host = host(name)
		}
	}
	Eventually(expectations.Condition(ctx, env.Client, &clusterv1.Machine{ObjectMeta: c.host.key()}, clusterv1.MachineReadyCondition)).Should(HavePrefix("True/"))
}

func (c *contender) isPlain() bool { return c.owner == client.Object(c.pool) }

// state is like host.state. It also shows if the manager has given its drain away, which could then not be cancelled.
func (c *contender) state(g Gomega) string {
	if c.describe != nil {
		return c.describe(c.host, g)
	}

	state := c.host.state(g)
	if !c.isPlain() && strings.HasPrefix(state, "host runs") && c.host.machine(g).DeletionTimestamp != nil {
		return state + ", under Cluster API's drain"
	}
	return state
}

func (c *contender) close() {
	GinkgoHelper()
	if c.isPlain() {
		expectations.Edit(ctx, env.Client, c.pool, func(md *clusterv1.MachineDeployment) { md.Spec.Replicas = new(int32(0)) })
		return
	}

	stop := environment.Override(c.owner, v1alpha1.OverrideStopped, now.Now().Add(time.Hour))
	if c.timeout == inOverride {
		stop.Spec.NodeDrainTimeout = comparedTimeout.String()
	}
	expectations.Create(ctx, env.Client, stop)
}

// addSlowCluster registers the workload cluster again, behind a proxy. The returned function makes its lists of Pods slow.
func addSlowCluster() (slowDown func()) {
	GinkgoHelper()
	proxy, err := fault.New(workload.Config())
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(proxy.Close)
	kubeconfig, err := proxy.Kubeconfig()
	Expect(err).NotTo(HaveOccurred())
	cluster, err := infrastructure.NewCluster(ctx, env.Client, infrastructure.ClusterOptions{Namespace: environment.Namespace, Name: slowCluster, Kubeconfig: kubeconfig})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, cluster) })

	return func() {
		DeferCleanup(proxy.OnRequest(func(r *http.Request) fault.Action {
			if fault.Describe(r).Verb != "list" || !strings.HasPrefix(r.URL.Query().Get("fieldSelector"), "spec.nodeName=") {
				return fault.Pass
			}
			answered := make(chan struct{})
			time.AfterFunc(slowAnswer, func() { close(answered) })
			return fault.Hold(answered)
		}))
	}
}

// addSlowWebhook adds a webhook for the evictions of delayedPod that never answers, and fails open.
func addSlowWebhook() {
	GinkgoHelper()
	listener, err := net.Listen("tcp", "127.0.0.1:0") // Nothing calls Accept, so requests hang.
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(listener.Close)

	configuration := environment.HostWebhook("slow", listener.Addr(), nil)
	hook := &configuration.Webhooks[0]
	hook.Rules[0].Rule = admissionregistrationv1.Rule{APIGroups: []string{""}, APIVersions: []string{"v1"}, Resources: []string{"pods/eviction"}}
	hook.MatchConditions = []admissionregistrationv1.MatchCondition{{Name: "delayed", Expression: fmt.Sprintf("request.name.endsWith(%q)", delayedPod)}}
	hook.FailurePolicy, hook.TimeoutSeconds = new(admissionregistrationv1.Ignore), new(int32(slowAnswer.Seconds()))
	expectations.Create(ctx, workload.Client, configuration)

	Eventually(func() bool {
		briefly, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		err := workload.Client.SubResource("eviction").Create(briefly, expectations.NewPod(delayedPod, ""), &policyv1.Eviction{})
		return errors.Is(err, context.DeadlineExceeded)
	}).Should(BeTrue(), "the API server calls the webhook")
}

func addDrainOrder() {
	GinkgoHelper()
	rule := &clusterv1.MachineDrainRule{ObjectMeta: host(lastPod).key()}
	rule.Spec.Drain = clusterv1.MachineDrainRuleDrainConfig{Behavior: clusterv1.MachineDrainRuleDrainBehaviorDrain, Order: new(int32(100))}
	rule.Spec.Pods = []clusterv1.MachineDrainRulePodSelector{{Selector: selectorOf(lastPod)}}
	expectations.Create(ctx, env.Client, rule)
}

// comparison has a host, a scheduled pool and a plain pool for each input.
type comparison []*contender

func startComparison(inputs ...input) (all comparison) {
	GinkgoHelper()
	By("starting the hosts")
	for _, in := range inputs {
		Expect(in.because == "").To(Equal(in.clusterAPIReaches == ""), "the input %s needs a reason exactly if it has a difference", in.name)
		Expect(env.AddMachineTemplates(ctx, in.templates(), in.hostSpec())).To(Succeed())
		all = append(all, in.onHost(), in.onScheduledPool(), in.onPlainPool())
	}

	for _, c := range all {
		c.awaitNode()
		c.prepare(c.host)
	}
	return all
}

// close closes all hosts together, so that they share their waits.
func (all comparison) close() {
	GinkgoHelper()
	By("draining them")
	for _, c := range all {
		c.close()
	}
}

func (all comparison) expectStates() {
	GinkgoHelper()
	unexpected := func(g Gomega) (failures []string) {
		for _, c := range all {
			if state := c.state(g); state != c.reaches {
				failures = append(failures, fmt.Sprintf("%s: got %q, want %q", c.host, state, c.reaches))
			}
		}
		return failures
	}
	Eventually(unexpected).WithPolling(2 * time.Second).Should(BeEmpty())
	Consistently(unexpected, closing.PollInterval+time.Second, 2*time.Second).Should(BeEmpty())
}

func (all comparison) release() {
	GinkgoHelper()
	By("ending their waits")
	for _, c := range all {
		if c.release != nil {
			c.release(c.host)
		}
	}

	for _, c := range all {
		Eventually(c.host.state).Should(HavePrefix("host deleted"), string(c.host))
	}
}

var _ = It("The drains of a host and of a pool treat each input as Cluster API's does, or differ for a stated reason", func() {
	addDrainOrder()
	addSlowWebhook()
	slowDown := addSlowCluster()

	all := startComparison(inputs...)
	slowDown()
	all.close()
	all.expectStates()
	all.release()
})
