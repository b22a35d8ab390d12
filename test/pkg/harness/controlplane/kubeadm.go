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

package controlplane

import (
	"context"
	"fmt"
	"os/exec"
	"strings"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

// kubeadmControllers returns the kube-controller-manager flags that kubeadm needs to get node certificates and the
// cluster-info ConfigMap signed.
func (cp *ControlPlane) kubeadmControllers() []string {
	return []string{
		"--cluster-signing-cert-file=" + cp.work.Path(caCertFile),
		"--cluster-signing-key-file=" + cp.work.Path(caKeyFile),
		"--controllers=*,bootstrap-signer-controller,token-cleaner-controller",
	}
}

// initConfiguration is the configuration for `kubeadm init`. It sets the version, which kubeadm would otherwise
// look up online. advertiseAddress is unused, but kubeadm requires a non-loopback address.
const initConfiguration = `apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: ` + serviceAddress + `}
nodeRegistration: {name: %[1]q, criSocket: "unix:///run/containerd/containerd.sock"}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
clusterName: %[1]q
kubernetesVersion: %[2]s
controlPlaneEndpoint: %[3]q
networking: {serviceSubnet: ` + serviceRange + `}
`

// initKubeadm runs the `kubeadm init` phases that upload the cluster configuration and allow nodes to join.
func (cp *ControlPlane) initKubeadm(ctx context.Context) error {
	version, err := cp.Version()
	if err != nil {
		return err
	}
	config, err := cp.work.WriteFile("kubeadm.yaml", fmt.Appendf(nil, initConfiguration,
		cp.options.Name, version, strings.TrimPrefix(cp.url, "https://")))
	if err != nil {
		return err
	}
	kubeconfig, err := cp.WriteKubeconfig("admin.conf", cp.Config())
	if err != nil {
		return err
	}
	for _, phase := range [][]string{{"upload-config", "all"}, {"bootstrap-token", "--skip-token-print"}} {
		args := append([]string{"init", "phase"}, append(phase, "--config="+config, "--kubeconfig="+kubeconfig)...)
		if output, err := exec.CommandContext(ctx, cp.bin.Path(binaries.Kubeadm), args...).CombinedOutput(); err != nil {
			return fmt.Errorf("kubeadm %s %s: %w: %s", args[1], phase[0], err, output)
		}
	}
	return nil
}
