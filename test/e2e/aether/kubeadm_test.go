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

package aether_test

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
)

const joinConfiguration = `apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery:
  bootstrapToken: {apiServerEndpoint: %q, token: %q, unsafeSkipCAVerification: true}
nodeRegistration: {taints: %s}
`

// addKubeadmHost boots a host with containerd 2 that has not joined the cluster. It runs until the spec ends.
func addKubeadmHost(name string) *nodes.Node {
	GinkgoHelper()
	host, err := aether.AddNode(ctx, name, withContainerd2, func(o *nodes.Options) { o.Kubeadm = true })
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() {
		if CurrentSpecReport().Failed() {
			GinkgoWriter.Print(host.Log())
		}
		Expect(host.Delete()).To(Succeed())
		deleteNodeAndPods(host)
	})

	Expect(host.WaitForBoot(ctx)).To(Succeed())
	return host
}

// runScript runs a shell script on a host, with the host's own kubeadm and systemctl.
func runScript(host *nodes.Node, script string) {
	GinkgoHelper()
	const path = "PATH=/opt/bin:/run/bin:/usr/sbin:/usr/bin:/sbin:/bin"
	Expect(host.Run(ctx, "env", "-i", "HOME=/root", path, "sh", "-ec", script)).Error().NotTo(HaveOccurred())
}

// joinHost runs `kubeadm join`, and waits until the Node is Ready.
func joinHost(host *nodes.Node, taints ...corev1.Taint) {
	GinkgoHelper()
	secrets := &corev1.SecretList{}
	Expect(aether.Client.List(ctx, secrets, client.MatchingFields{"type": string(corev1.SecretTypeBootstrapToken)})).To(Succeed())
	Expect(secrets.Items).NotTo(BeEmpty())
	token := fmt.Sprintf("%s.%s", secrets.Items[0].Data["token-id"], secrets.Items[0].Data["token-secret"])

	encodedTaints, err := json.Marshal(taints)
	Expect(err).NotTo(HaveOccurred())
	endpoint := strings.TrimPrefix(aether.Config().Host, "https://")
	config := fmt.Appendf(nil, joinConfiguration, endpoint, token, encodedTaints)
	Expect(os.WriteFile(host.Path("/run/join.yaml"), config, 0o600)).To(Succeed())

	runScript(host, "kubeadm join --config /run/join.yaml")
	Eventually(ready(host)).Should(BeTrue())
}

// resetHost runs `kubeadm reset` and deletes the Node. It also reboots the host, because flannel's bridge has an
// address in the old Node's Pod CIDR.
func resetHost(host *nodes.Node) {
	GinkgoHelper()
	runScript(host, "kubeadm reset --force")
	Expect(host.Reboot(ctx)).To(Succeed())
	deleteNodeAndPods(host)
	Expect(host.WaitForBoot(ctx)).To(Succeed())
}

// deleteNodeAndPods deletes the objects of a host whose kubelet has stopped.
func deleteNodeAndPods(host *nodes.Node) {
	GinkgoHelper()
	Expect(aether.Client.DeleteAllOf(ctx, &corev1.Node{}, client.MatchingFields{"metadata.name": host.Name()})).To(Succeed())

	pods := &corev1.PodList{}
	Expect(aether.Client.List(ctx, pods, client.MatchingFields{"spec.nodeName": host.Name()})).To(Succeed())
	for i := range pods.Items {
		Expect(client.IgnoreNotFound(aether.Client.Delete(ctx, &pods.Items[i], client.GracePeriodSeconds(0)))).To(Succeed())
	}
}
