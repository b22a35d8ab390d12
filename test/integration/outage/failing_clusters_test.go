//go:build periodic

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

package outage_test

import (
	"fmt"
	"strings"
	"syscall"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/secret"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure"
)

const (
	applies     = "True/Applied"
	unreachable = "Unknown/ClusterUnreachable"
)

// All kinds of failure happen at once, which also shows that none of them affects other clusters.
var _ = Describe("With failing workload clusters, the manager", Ordered, ContinueOnFailure, func() {
	var (
		healthy                                []*v1alpha1.ScheduledMachine
		down, downQuiet, hanging, hangingQuiet []*v1alpha1.ScheduledMachine
		rotated, blind, powerless, broken      []*v1alpha1.ScheduledMachine
		ending                                 *v1alpha1.ScheduledMachine
		began                                  time.Time
	)

	BeforeAll(func() {
		for _, w := range []*environment.Workload{well, dead, hung} {
			data, err := w.Kubeconfig(w.Config())
			Expect(err).NotTo(HaveOccurred())
			remember(data)
		}
		for _, name := range []string{"rotated", "blind", "powerless"} {
			register(name, serviceAccount(name+"-1"))
		}
		register("broken", []byte("apiVersion: v1\nkind: Config\nusers:\n- name: x\n  user:\n    token: "+brokenToken+"\n  - not yaml"))
		secrets = append(secrets, brokenToken)

		healthy = create("well", "healthy", 2)
		down, downQuiet = create("dead", "down", many), create("dead", "down-quiet", 1)
		hanging, hangingQuiet = create("hung", "hanging", many), create("hung", "hanging-quiet", 1)
		rotated, blind, powerless = create("rotated", "rotated", 2), create("blind", "blind", many), create("powerless", "powerless", 2)
		broken = create("broken", "broken", 1)
		ending = create("dead", "ending", 1)[0]
		for _, sms := range [][]*v1alpha1.ScheduledMachine{healthy, down, downQuiet, hanging, hangingQuiet, rotated, blind, powerless, {ending}} {
			Eventually(tainted(sms...)).Should(ConsistOf(applies), "%s", sms[0].Name)
		}

		// Start the failures with the credentials, because the API server caches a valid token for 10 seconds.
		for _, name := range []string{"rotated", "blind", "powerless"} {
			Expect(well.DeleteServiceAccount(ctx, name+"-1")).To(Succeed())
		}
		write("rotated", serviceAccount("rotated-2"))
		// This user may check the server's health, but not list Nodes.
		write("blind", limited("blind"))
		// This user may read Nodes, but not change them.
		write("powerless", limited("powerless", rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"nodes"}, Verbs: []string{"get", "list", "watch"}}))
		Eventually(refused("blind-1", "powerless-1", "rotated-1")).Should(BeTrue())
		change("after", rotated[0])
		Expect(dead.StopAPIServer()).To(Succeed())
		DeferCleanup(func() { Expect(dead.StartAPIServer(ctx)).To(Succeed()) })
		suspend(hung)
		began = time.Now()
		for _, sms := range [][]*v1alpha1.ScheduledMachine{hanging, blind, down, powerless} {
			change("after", sms...)
		}
		expectations.Edit(ctx, env.Client, ending, func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.Schedule = environment.NeverOpen()
			sm.Spec.GracefulShutdownTimeout, sm.Spec.NodeDrainTimeout, sm.Spec.NodeVolumeDetachTimeout = "0s", "1s", "1s"
		})
	})

	It("taints the Nodes of a healthy cluster throughout the outage of the others", func() {
		const changes = 15
		for i := range changes {
			value := fmt.Sprint("v", i)
			change(value, healthy[0])
			Eventually(applied(well, value, healthy[0])).WithPolling(20*time.Millisecond).Should(BeTrue(), "change %d", i)
			// Make one change per second, so that they cover every stage of the outage.
			Eventually(time.Since).WithArguments(began).Should(BeNumerically(">", time.Duration(i)*time.Second))
		}
		expectOnePatchPerEdit(healthy[0].Name, changes)
	})

	It("uses a rotated kubeconfig for the next request", func() {
		// The taint of rotated[0] was edited just after the old token was first rejected.
		Expect(applied(well, "after", rotated[0])()).To(BeTrue())
		expectOnePatchPerEdit(rotated[0].Name, 1)
		Eventually(tainted(rotated...)).Should(ConsistOf(applies))
	})

	It("reports ClusterUnreachable for an API server that is down or hangs", func() {
		for _, sms := range [][]*v1alpha1.ScheduledMachine{down, downQuiet, hanging, hangingQuiet} {
			Eventually(tainted(sms...)).Should(ConsistOf(unreachable), "%s", sms[0].Name)
		}
		Eventually(message(downQuiet[0])).Should(And(ContainSubstring("Workload cluster dead"), ContainSubstring("was refused")))
		Eventually(message(hangingQuiet[0])).Should(ContainSubstring("there is no answer"))
	})

	It("reports missing permissions and invalid kubeconfigs", func() {
		Eventually(tainted(blind...)).Should(ConsistOf(unreachable))
		Eventually(message(blind[0])).Should(And(ContainSubstring("blind-kubeconfig"), ContainSubstring("are not allowed to list Nodes")))
		Eventually(tainted(powerless...)).Should(ConsistOf("False/PatchFailed"))
		Eventually(message(powerless[0])).Should(And(ContainSubstring("forbidden"), ContainSubstring("cannot patch")))
		// Cluster API cannot connect either, so it never finds the Node.
		Eventually(tainted(broken...)).Should(ConsistOf("Unknown/NoNodeYet"))
		Eventually(message(broken[0])).Should(And(ContainSubstring("broken-kubeconfig"), ContainSubstring("not a kubeconfig")))
		By("replacing the Secret with a kubeconfig that runs a program")
		write("broken", []byte(execKubeconfig))
		Eventually(message(broken[0])).Should(ContainSubstring("names an exec or auth provider plugin"))
	})

	It("deletes a Machine after its timeouts", func() {
		machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: ending.Namespace, Name: ending.Name}}
		// Cluster API can take 35 seconds to notice each of the two 1-second timeouts, and then tries to delete the Node.
		Eventually(expectations.Gone(ctx, env.Client, machine)).Should(BeTrue())
		Eventually(message(ending)).Should(ContainSubstring("Workload cluster dead"))
	})

	It("writes no status while nothing changes", func() {
		for _, sms := range [][]*v1alpha1.ScheduledMachine{healthy, down, downQuiet, hanging, hangingQuiet, rotated, blind, powerless, broken, {ending}} {
			for _, sm := range sms { // A check that timed out on a busy API server is retried, and then writes its result.
				Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ObjectsValidCondition)).
					Should(HavePrefix("True/"), "%s", sm.Name)
			}
		}
		expectations.ExpectNoWrites(10*time.Second, func() []controlplane.AuditEvent {
			return expectations.Writes(env.Management, expectations.ByManager, "scheduledmachines", client.ObjectKey{Namespace: environment.Namespace})
		})
	})

	It("applies pending taints after the recovery, without a restart", func() {
		Eventually(time.Since).WithArguments(began).Should(BeNumerically(">=", time.Minute))
		Expect(dead.StartAPIServer(ctx)).To(Succeed())
		resume(hung)
		// Grant the missing permissions, and replace the invalid kubeconfig.
		grant("blind", rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"nodes"}, Verbs: []string{"get", "list", "watch", "patch", "delete"}})
		grant("powerless", rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"nodes"}, Verbs: []string{"patch", "delete"}})
		write("broken", serviceAccount("broken-1"))

		// The manager reconnects, and retries errors, at least every 30 seconds.
		for _, r := range []struct {
			server *environment.Workload
			sms    []*v1alpha1.ScheduledMachine
		}{{dead, down}, {hung, hanging}, {well, blind}, {well, powerless}} {
			Eventually(applied(r.server, "after", r.sms...)).Should(BeTrue(), "%s", r.sms[0].Name)
		}
		for _, sms := range [][]*v1alpha1.ScheduledMachine{down, downQuiet, hanging, hangingQuiet, blind, powerless, broken} {
			Eventually(tainted(sms...)).Should(ConsistOf(applies), "%s", sms[0].Name)
		}
		Expect(manager.Done()).NotTo(BeClosed(), "the manager should still be running")
	})

	It("replaces the Node that a deleted Machine left behind", func() {
		expectations.Edit(ctx, env.Client, ending, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.AlwaysOpen() })
		Eventually(tainted(ending)).Should(ConsistOf(applies))
		n, err := node(dead, ending.Name)
		Expect(err).NotTo(HaveOccurred())
		Expect(n.Spec.Unschedulable).To(BeFalse())
		Expect(n.CreationTimestamp.Time).To(BeTemporally(">", began))
	})

	It("logs no credentials", func() {
		text := managerLog()
		Expect(strings.Count(text, "\n")).To(BeNumerically(">", 100), "the manager must log verbosely for this test")
		Expect(len(secrets)).To(BeNumerically(">", 12))
		for i, value := range secrets {
			Expect(strings.Contains(text, value)).To(BeFalse(), "secret %d of %d", i, len(secrets))
		}
	})
})

// brokenToken is a credential in a Secret that is not a valid kubeconfig.
const brokenToken = "c2VjcmV0LW9mLWEtYnJva2VuLWt1YmVjb25maWc"

// execKubeconfig would make its client run a program.
const execKubeconfig = `apiVersion: v1
kind: Config
current-context: c
contexts: [{name: c, context: {cluster: c, user: u}}]
clusters: [{name: c, cluster: {server: "https://127.0.0.1:6443"}}]
users: [{name: u, user: {exec: {apiVersion: client.authentication.k8s.io/v1, command: "false", interactiveMode: Never}}}]
`

// serviceAccount returns a revocable kubeconfig for the healthy server.
func serviceAccount(name string) []byte {
	GinkgoHelper()
	data, err := well.ServiceAccountKubeconfig(ctx, name)
	Expect(err).NotTo(HaveOccurred())
	remember(data)
	tokens[name] = data
	return data
}

// limited returns a kubeconfig for the healthy server. Its user may only check the server's health and do what the rules allow.
func limited(user string, rules ...rbacv1.PolicyRule) []byte {
	GinkgoHelper()
	grant(user, append(rules, rbacv1.PolicyRule{NonResourceURLs: []string{"/"}, Verbs: []string{"get"}})...)
	cfg, err := well.ConfigFor(user)
	Expect(err).NotTo(HaveOccurred())
	data, err := well.Kubeconfig(cfg)
	Expect(err).NotTo(HaveOccurred())
	remember(data)
	return data
}

// grant gives a user of the healthy server additional RBAC permissions.
func grant(user string, rules ...rbacv1.PolicyRule) {
	GinkgoHelper()
	meta := metav1.ObjectMeta{GenerateName: user + "-"}
	role := &rbacv1.ClusterRole{ObjectMeta: meta, Rules: rules}
	Expect(well.Client.Create(ctx, role)).To(Succeed())
	Expect(well.Client.Create(ctx, &rbacv1.ClusterRoleBinding{
		ObjectMeta: meta,
		RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role.Name},
		Subjects:   []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: user}},
	})).To(Succeed())
}

// register creates a Cluster with a kubeconfig for the healthy server.
func register(name string, kubeconfig []byte) {
	GinkgoHelper()
	_, err := infrastructure.NewCluster(ctx, env.Client, infrastructure.ClusterOptions{
		Namespace: environment.Namespace, Name: name, Version: "v1.36.3", Kubeconfig: kubeconfig,
		Endpoint: clusterv1.APIEndpoint{Host: "127.0.0.1", Port: 6443},
	})
	Expect(err).NotTo(HaveOccurred())
}

// write replaces the kubeconfig in a Cluster's Secret.
func write(cluster string, kubeconfig []byte) {
	GinkgoHelper()
	s := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: secret.Name(cluster, secret.Kubeconfig)}}
	expectations.Edit(ctx, env.Client, s, func(s *corev1.Secret) { s.Data[secret.KubeconfigDataName] = kubeconfig })
}

// tokens holds the kubeconfigs of ServiceAccounts, by name.
var tokens = map[string][]byte{}

// refused reports whether the healthy server rejects the tokens of the deleted ServiceAccounts with 401.
func refused(accounts ...string) func() (bool, error) {
	return func() (bool, error) {
		for _, account := range accounts {
			cfg, err := clientcmd.RESTConfigFromKubeConfig(tokens[account])
			if err != nil {
				return false, err
			}
			c, err := client.New(cfg, client.Options{})
			if err != nil {
				return false, client.IgnoreNotFound(err)
			}
			if err := c.List(ctx, &corev1.NamespaceList{}); !apierrors.IsUnauthorized(err) {
				return false, nil //nolint:nilerr // Any other result means that the token is not rejected yet.
			}
		}
		return true, nil
	}
}

// suspend freezes a server's process. Its socket stays open, so requests hang.
func suspend(w *environment.Workload) {
	GinkgoHelper()
	Expect(syscall.Kill(w.Pids()[0], syscall.SIGSTOP)).To(Succeed())
	DeferCleanup(func() { resume(w) })
}

func resume(w *environment.Workload) {
	GinkgoHelper()
	Expect(syscall.Kill(w.Pids()[0], syscall.SIGCONT)).To(Succeed())
}

// node reads a Node of a workload cluster.
func node(w *environment.Workload, name string) (*corev1.Node, error) {
	n := &corev1.Node{}
	return n, w.Client.Get(ctx, client.ObjectKey{Name: name}, n)
}

// expectOnePatchPerEdit checks that each edit of a ScheduledMachine caused one write to its Node.
func expectOnePatchPerEdit(name string, edits int) {
	GinkgoHelper()
	edited := expectations.Writes(env.Management, func(e controlplane.AuditEvent) bool { return e.Verb == "update" },
		"scheduledmachines", client.ObjectKey{Namespace: environment.Namespace, Name: name})
	patched := expectations.Writes(well.ControlPlane, func(e controlplane.AuditEvent) bool { return e.FieldManager == v1alpha1.NodeFieldManager },
		"nodes", client.ObjectKey{Name: name})
	Expect(edited).To(HaveLen(edits))
	Expect(patched).To(HaveLen(edits+1), "one write for the initial taints, and one for each edit")
}
