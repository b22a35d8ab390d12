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

package controlplane_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

func TestMain(m *testing.M) {
	// Build first, so that the build does not count toward a test's duration.
	if _, err := binaries.Ensure(context.Background(), os.Stderr,
		binaries.Etcd, binaries.KubeAPIServer, binaries.KubeControllerManager, binaries.KubeScheduler); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	os.Exit(m.Run())
}

func start(t *testing.T, options controlplane.Options) *controlplane.ControlPlane {
	t.Helper()
	cp, err := controlplane.Start(t.Context(), options)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := cp.Stop(); err != nil {
			t.Error(err)
		}
	})
	return cp
}

func clientFor(t *testing.T, cfg *rest.Config) *kubernetes.Clientset {
	t.Helper()
	client, err := kubernetes.NewForConfig(cfg)
	if err != nil {
		t.Fatal(err)
	}
	return client
}

func alive(pid int) bool { return !errors.Is(syscall.Kill(pid, 0), syscall.ESRCH) }

func folders(t *testing.T, name string) []string {
	t.Helper()
	found, err := filepath.Glob(filepath.Join(os.TempDir(), "5spot-harness-"+name+"-*"))
	if err != nil {
		t.Fatal(err)
	}
	return found
}

// These checks share one control plane, because starting one takes seconds.
func TestControlPlane(t *testing.T) {
	out := gbytes.NewBuffer()
	cp := start(t, controlplane.Options{Name: "one", ControllerManager: true, Scheduler: true, Audit: true, Out: out})
	testAuditShowsAPatchAndItsUserAgent(t, cp)
	testUsersHaveOnlyTheirRBACPermissions(t, cp)
	testPodsAreRestricted(t, cp)
	testAWebhookNeedsNoCABundle(t, cp)
	testCrashedAPIServerRestarts(t, cp, out)
	testAuditHasEveryAnsweredRequest(t, cp) // This stops the API server.
	testOutage(t, cp)
	testTwoShareAnEtcdAndLeaveNothing(t, cp)
}

func testCrashedAPIServerRestarts(t *testing.T, cp *controlplane.ControlPlane, out *gbytes.Buffer) {
	g := NewWithT(t)
	before := cp.Pids()
	g.Expect(syscall.Kill(before[len(before)-2], syscall.SIGKILL)).To(Succeed()) // The last PID is etcd's.
	g.Eventually(out, timeouts.Unit).Should(gbytes.Say("Restarting the API server of one: kube-apiserver .* exited: signal: killed"))
	g.Expect(crds.InstallFiles(t.Context(), cp.Config(), "../../../../config/crd/bases")).To(Succeed(), "InstallFiles waits until the API server responds")
	g.Expect(cp.Pids()).To(HaveLen(len(before)))
}

func testTwoShareAnEtcdAndLeaveNothing(t *testing.T, owner *controlplane.ControlPlane) {
	g := NewWithT(t)
	ctx, cancel := context.WithCancel(t.Context())
	guest, err := controlplane.Start(ctx, controlplane.Options{Name: "guest", SharedEtcd: owner})
	g.Expect(err).NotTo(HaveOccurred())
	nodes, err := clientFor(t, guest.Config()).CoreV1().Nodes().List(t.Context(), metav1.ListOptions{})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(nodes.Items).To(BeEmpty(), "a control plane that shares etcd does not see the owner's Nodes")

	crossed := owner.Config()
	crossed.Host = guest.Config().Host
	_, err = clientFor(t, crossed).CoreV1().Nodes().List(t.Context(), metav1.ListOptions{})
	g.Expect(err).To(MatchError(ContainSubstring("certificate")), "each control plane has its own CA")
	_, err = guest.Audit(nil)
	g.Expect(err).To(MatchError(ContainSubstring("Options.Audit")))

	owners := owner.Pids()
	g.Expect(owners).To(HaveLen(4))
	g.Expect(folders(t, "one")).NotTo(BeEmpty())
	g.Expect(owner.Stop()).To(Succeed())
	for _, pid := range owners[:3] { // The last PID is etcd's.
		g.Expect(alive(pid)).To(BeFalse(), "pid %d", pid)
	}
	g.Expect(owner.StartAPIServer(t.Context())).To(MatchError(ContainSubstring("has stopped")))
	createNode(t, guest.Config(), "of-the-guest")
	pids := guest.Pids()
	g.Expect(pids).To(HaveLen(2))
	cancel() // Canceling the context stops the control plane.
	for _, pid := range pids {
		g.Eventually(func() bool { return alive(pid) }, timeouts.Unit).Should(BeFalse(), "pid %d", pid)
	}
	g.Eventually(func() []string { return append(folders(t, "one"), folders(t, "guest")...) }, timeouts.Unit).Should(BeEmpty())

	_, err = controlplane.Start(t.Context(), controlplane.Options{Name: "late", SharedEtcd: owner})
	g.Expect(err).To(MatchError(ContainSubstring("the etcd to share has stopped")))
	_, err = controlplane.Start(ctx, controlplane.Options{Name: "guest"})
	g.Expect(err).To(MatchError(context.Canceled))
	g.Expect(folders(t, "guest")).To(BeEmpty())
}

func testAuditShowsAPatchAndItsUserAgent(t *testing.T, cp *controlplane.ControlPlane) {
	g := NewWithT(t)
	createNode(t, cp.Config(), "node-1")

	cfg, err := cp.ConfigFor("somebody", "system:masters")
	g.Expect(err).NotTo(HaveOccurred())
	cfg.UserAgent = "audit-test/v1"
	client := clientFor(t, cfg)
	before := time.Now()
	_, err = client.CoreV1().Nodes().Patch(t.Context(), "node-1", types.MergePatchType, []byte(`{"metadata":{"labels":{"a":"b"}}}`),
		metav1.PatchOptions{FieldManager: "a-manager"})
	g.Expect(err).NotTo(HaveOccurred())
	_, err = client.CoreV1().Nodes().Patch(t.Context(), "nowhere", types.MergePatchType, []byte(`{}`),
		metav1.PatchOptions{DryRun: []string{metav1.DryRunAll}}, "status")
	g.Expect(apierrors.IsNotFound(err)).To(BeTrue(), "got %v", err)
	_, err = client.CoreV1().ConfigMaps("default").List(t.Context(), metav1.ListOptions{})
	g.Expect(err).NotTo(HaveOccurred())

	events, err := cp.Audit(func(e controlplane.AuditEvent) bool { return e.User == "somebody" })
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(events).To(HaveLen(2), "ConfigMaps are not logged")
	g.Expect(events[0].Received).To(BeTemporally("~", before, time.Minute))
	g.Expect(events[0].Answered).To(BeTemporally(">=", events[0].Received))
	for i := range events {
		events[i].Received, events[i].Answered = time.Time{}, time.Time{}
	}
	g.Expect(events).To(Equal([]controlplane.AuditEvent{
		{
			Verb: "patch", Resource: "nodes", Name: "node-1", User: "somebody", UserAgent: "audit-test/v1",
			FieldManager: "a-manager", Code: http.StatusOK, RequestURI: "/api/v1/nodes/node-1?fieldManager=a-manager",
		}, {
			Verb: "patch", Resource: "nodes", Subresource: "status", Name: "nowhere", User: "somebody", UserAgent: "audit-test/v1",
			DryRun: true, Code: http.StatusNotFound, RequestURI: "/api/v1/nodes/nowhere/status?dryRun=All",
		},
	}))
	g.Expect([]bool{events[0].Write(), events[1].Write()}).To(Equal([]bool{true, false}))
}

func testAuditHasEveryAnsweredRequest(t *testing.T, cp *controlplane.ControlPlane) {
	g := NewWithT(t)
	client := clientFor(t, cp.Config())
	creations := func(e controlplane.AuditEvent) bool {
		// Filter by resource, because kube-controller-manager creates Events with the names of their Nodes at any time.
		return e.Verb == "create" && e.Resource == "nodes" && strings.HasPrefix(e.Name, "each-")
	}
	for i := range 50 {
		createNode(t, cp.Config(), fmt.Sprintf("each-%d", i))
		_, err := client.CoreV1().Nodes().Get(t.Context(), fmt.Sprintf("each-%d", i), metav1.GetOptions{})
		g.Expect(err).NotTo(HaveOccurred())
		created, err := cp.Audit(creations)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(created).To(HaveLen(i + 1))
	}
	g.Expect(cp.StopAPIServer()).To(Succeed())
	created, err := cp.Audit(creations)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(created).To(HaveLen(50), "the log can be read while the API server is stopped")
}

func testOutage(t *testing.T, cp *controlplane.ControlPlane) {
	g := NewWithT(t)
	client := clientFor(t, cp.Config())
	g.Expect(cp.StopAPIServer()).To(Succeed(), "stopping again")
	_, err := client.CoreV1().Nodes().List(t.Context(), metav1.ListOptions{})
	g.Expect(err).To(MatchError(ContainSubstring("connection refused")))

	g.Expect(cp.StartAPIServer(t.Context())).To(Succeed())
	g.Expect(cp.StartAPIServer(t.Context())).To(Succeed(), "starting again")
	_, err = client.CoreV1().Nodes().Get(t.Context(), "each-0", metav1.GetOptions{})
	g.Expect(err).NotTo(HaveOccurred(), "the same client works against the same data")

	_, err = client.CoreV1().Namespaces().Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "later"}}, metav1.CreateOptions{})
	g.Expect(err).NotTo(HaveOccurred())
	g.Eventually(func() error {
		_, err := client.CoreV1().ServiceAccounts("later").Get(t.Context(), "default", metav1.GetOptions{})
		return err
	}, "60s", "100ms").Should(Succeed(), "kube-controller-manager keeps working after the outage")
}

func testUsersHaveOnlyTheirRBACPermissions(t *testing.T, cp *controlplane.ControlPlane) {
	g := NewWithT(t)
	cfg, err := cp.ConfigFor("nobody-special", "some-group")
	g.Expect(err).NotTo(HaveOccurred())
	_, err = clientFor(t, cfg).CoreV1().Nodes().List(t.Context(), metav1.ListOptions{})
	g.Expect(apierrors.IsForbidden(err)).To(BeTrue(), "got %v", err)
	g.Expect(err.Error()).To(ContainSubstring(`User "nobody-special"`))
}

func testPodsAreRestricted(t *testing.T, cp *controlplane.ControlPlane) {
	g, client := NewWithT(t), clientFor(t, cp.Config()).CoreV1()
	account := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Name: "careless"}}
	_, err := client.ServiceAccounts("default").Create(t.Context(), account, metav1.CreateOptions{})
	g.Expect(err).NotTo(HaveOccurred())
	_, err = client.Pods("default").Create(t.Context(), &corev1.Pod{
		ObjectMeta: account.ObjectMeta,
		Spec:       corev1.PodSpec{ServiceAccountName: account.Name, Containers: []corev1.Container{{Name: "c", Image: "none"}}},
	}, metav1.CreateOptions{})
	g.Expect(err).To(MatchError(ContainSubstring(`violates PodSecurity "restricted`)))
}

func TestStartReportsServerErrors(t *testing.T) {
	g := NewWithT(t)
	_, err := controlplane.Start(t.Context(), controlplane.Options{Name: "broken", ExtraArgs: []string{"--no-such-flag"}})
	g.Expect(err).To(MatchError(And(ContainSubstring("control plane broken"), ContainSubstring("unknown flag: --no-such-flag"))))
	g.Expect(folders(t, "broken")).To(BeEmpty())
}

func createNode(t *testing.T, cfg *rest.Config, name string) {
	t.Helper()
	_, err := clientFor(t, cfg).CoreV1().Nodes().Create(t.Context(), &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}}, metav1.CreateOptions{})
	if err != nil {
		t.Fatal(err)
	}
}
