//go:build e2e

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

package clusterctl_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/management"
)

// slowPod takes an hour to terminate, so it blocks the drain of the Node whose window closes.
var slowPod = &corev1.Pod{
	ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "slow"},
	Spec: corev1.PodSpec{
		NodeName: leaving, TerminationGracePeriodSeconds: ptr.To[int64](3600),
		Containers: []corev1.Container{{Name: "workload", Image: images.Workload, Args: []string{"--linger=1h"}}},
	},
}

// upgrade upgrades from the latest release to this tree while one window is open and another Machine is being drained.
// It kills the new manager as soon as that becomes the leader.
func upgrade() {
	By("starting to drain a Machine")
	Expect(workloadClient.Create(ctx, slowPod)).To(Succeed())
	pods := expectations.Get(ctx, workloadClient, slowPod)
	Eventually(pods).Should(HaveField("Status.Phase", corev1.PodRunning))
	expectations.Edit(ctx, source.Client, scheduledMachine(leaving), func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.NeverOpen() })
	Eventually(pods).Should(HaveField("DeletionTimestamp", Not(BeNil())))

	root, err := binaries.Repository()
	Expect(err).NotTo(HaveOccurred())
	publish(root, nextVersion)
	Expect(clusterctl(source, "upgrade", "plan")).To(MatchRegexp(`addon-5spot +caap5spot-system +AddonProvider +%s +%s`, releasedVersion, nextVersion))
	expectNoDisruption(nextVersion, "upgraded:NoSchedule", func() {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		killed := make(chan error, 1)
		go func() { killed <- killLeader(ctx, source, nextVersion) }()
		clusterctl(source, "upgrade", "apply", "--contract", "v1beta2", "--wait-providers")
		var killErr error
		Eventually(killed).Should(Receive(&killErr), "the new manager must become the leader")
		Expect(killErr).NotTo(HaveOccurred())
	})
	Expect(source.Client.Get(ctx, client.ObjectKeyFromObject(obsoletePolicy()), obsoletePolicy())).To(Satisfy(apierrors.IsNotFound), "only the released version has this policy")
}

// rollBack installs the latest release again while the drain is still running.
func rollBack() {
	expectNoDisruption(releasedVersion, "returned:NoSchedule", func() {
		expectAuthorizationDuring(source, func() {
			clusterctl(source, "upgrade", "apply", "--addon", "5spot:"+releasedVersion, "--wait-providers")
		})
	})
	// End the drain now, because Cluster API checks it only every 20 seconds.
	Expect(workloadClient.Delete(ctx, slowPod, client.GracePeriodSeconds(0))).To(Succeed())
}

// expectNoDisruption calls install, and expects that no object is deleted or recreated, and that no taint changes. It
// then checks that the new manager applies an edit of nodeTaints. next is the taint that the edit declares.
func expectNoDisruption(version, next string, install func()) {
	GinkgoHelper()
	spot, before, seen := poolNode(source), identities(objects(source)), watchNodes()
	declared := strings.Join(expectations.TaintsOf(node()), " ")
	install()
	Expect(managerPod(source, config.ProviderName).Spec.Containers[0].Image).To(HaveSuffix(":" + version))

	By("waiting for the rollout of that version's Aether")
	agents := version
	if version == nextVersion {
		agents = release.DevelopmentTag
	}
	Eventually(agentImage).Should(HaveSuffix(":" + agents))
	Eventually(aetherState(source)).Should(Equal("True/Running"))
	By("checking that the new manager applies a taint edit")
	expectations.Edit(ctx, source.Client, scheduled(source), environment.Taints(taint, next))
	Eventually(func() []string { return expectations.TaintsOf(node()) }).Should(Equal([]string{taint, next}))
	Eventually(condition(source, v1alpha1.NodeTaintedCondition)).Should(Equal("True/Applied"))

	after := identities(objects(source))
	addToReport("Machines before " + version + " and after:\n" + formatMachineUIDs(before, after))
	Expect(after).To(Equal(before))
	Eventually(seen).Should(Equal(map[string][]string{
		machine: {declared, taint + " " + next}, leaving: {leavingTaint}, spot: {poolTaint},
	}))
}

// addToReport appends text to the file that make test-e2e prints at its end, because go test hides the output of a
// suite that passes.
func addToReport(text string) {
	GinkgoHelper()
	AddReportEntry(text)
	if path := os.Getenv("E2E_REPORT"); path != "" {
		file, err := os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
		Expect(err).NotTo(HaveOccurred())
		_, err = file.WriteString(text)
		Expect(errors.Join(err, file.Close())).To(Succeed())
	}
}

// formatMachineUIDs lists the UID of each Machine before and after a change.
func formatMachineUIDs(before, after map[string]types.UID) string {
	var text strings.Builder
	for _, name := range slices.Sorted(maps.Keys(before)) {
		if strings.HasPrefix(name, "Machine/") {
			fmt.Fprintf(&text, "%s\n  %s\n  %s\n", name, before[name], after[name])
		}
	}
	return text.String()
}

// scheduledMachine returns a ScheduledMachine that has only its name.
func scheduledMachine(name string) *v1alpha1.ScheduledMachine {
	return &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: name}}
}

// killLeader waits until the manager of a version is the leader, and kills its container.
func killLeader(ctx context.Context, on *management.Cluster, version string) error {
	lease := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: config.Namespace, Name: "controller-leader-election-caap5spot"}}
	container := ""
	err := wait.PollUntilContextCancel(ctx, 200*time.Millisecond, true, func(ctx context.Context) (bool, error) {
		pods := &corev1.PodList{}
		if err := errors.Join(on.Client.Get(ctx, client.ObjectKeyFromObject(lease), lease),
			on.Client.List(ctx, pods, client.MatchingLabels{clusterv1.ProviderNameLabel: config.ProviderName})); err != nil {
			return false, err
		}
		for _, p := range pods.Items {
			if strings.HasSuffix(p.Spec.Containers[0].Image, ":"+version) && strings.HasPrefix(ptr.Deref(lease.Spec.HolderIdentity, ""), p.Name+"_") &&
				len(p.Status.ContainerStatuses) > 0 {
				container = strings.TrimPrefix(p.Status.ContainerStatuses[0].ContainerID, "containerd://")
			}
		}
		return container != "", nil
	})
	if err != nil {
		return fmt.Errorf("waiting for the manager %s to lead: %w", version, err)
	}
	_, err = on.Node.Run(ctx, "ctr", "--namespace", "k8s.io", "tasks", "kill", "--signal", "SIGKILL", container)
	return err
}

// watchNodes returns a function that lists the successive taints of each Node from now on. It omits the taints of
// Kubernetes and Cluster API, and updates that change no taint.
func watchNodes() func() map[string][]string {
	GinkgoHelper()
	var mu sync.Mutex
	seen := map[string][]string{}
	stop, err := versions.Watch(ctx, workloadClient, &corev1.NodeList{}, "", func(event watch.Event) {
		n, ok := event.Object.(*corev1.Node)
		if !ok {
			return
		}
		taints := strings.Join(expectations.TaintsOf(n), " ")
		switch {
		case event.Type == watch.Deleted:
			taints = "deleted"
		case n.Annotations[v1alpha1.AppliedTaintsAnnotation] == "":
			taints += ", without the ownership annotation"
		}
		mu.Lock()
		defer mu.Unlock()
		seen[n.Name] = slices.Compact(append(seen[n.Name], taints))
	})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(stop()).To(Succeed()) })
	return func() map[string][]string {
		mu.Lock()
		defer mu.Unlock()
		copied := map[string][]string{}
		for name, lists := range seen {
			copied[name] = slices.Clone(lists)
		}
		return copied
	}
}
