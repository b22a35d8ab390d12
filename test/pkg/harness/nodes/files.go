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

package nodes

import (
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
)

// podRange is the Pod CIDR, of which each node gets a /24. All networks can use the same range, because nodes
// masquerade Pod traffic.
const podRange = "10.244.0.0/16"

// CNIConfig is the path of the default CNI configuration on a node.
const CNIConfig = "/etc/cni/net.d/10-bridge.conflist"

// object is a configuration document. It is encoded as JSON, which is also valid YAML.
type object = map[string]any

// install writes the node's files before its first boot.
func (n *Node) install() error {
	for _, dir := range []string{
		"opt/cni/bin", "var/lib/kubelet", "var/log", "etc/cni/net.d", "etc/containerd/certs.d", "etc/kubernetes", "etc/kubelet.d", "opt/bin", ".etc",
		"images", "sys/kernel/random", "sys/vm",
	} {
		if err := os.MkdirAll(filepath.Join(n.root, dir), 0o755); err != nil {
			return fmt.Errorf("creating a node directory: %w", err)
		}
	}
	credentials, err := n.options.Credentials(n.options.Name, n.Address())
	if err != nil {
		return fmt.Errorf("creating node credentials: %w", err)
	}
	files := map[string][]byte{
		"etc/hostname": []byte(n.options.Name + "\n"),
		// There is no DNS server. A loopback address makes lookups fail immediately.
		"etc/resolv.conf":                []byte("nameserver 127.0.0.1\n"),
		"etc/kubernetes/kube-proxy.conf": credentials.Proxy,
		"etc/kubernetes/kubelet.crt":     credentials.Serving.Cert,
		"etc/kubernetes/kubelet.key":     credentials.Serving.Key,
		"etc/containerd/config.toml":     []byte(fmt.Sprintf(containerdConfig, n.options.SandboxImage) + n.options.Containerd),
		CNIConfig:                        encode(n.cni()),
		"etc/kubernetes/kube-proxy.yaml": encode(kubeProxyConfig),
		// The kubelet expects these sysctl values, and would otherwise set them for the whole host.
		"sys/vm/overcommit_memory": []byte("1\n"),
		"sys/kernel/panic":         []byte("10\n"),
		"sys/kernel/panic_on_oops": []byte("1\n"),
	}
	if n.options.Kubeadm {
		files["etc/kubelet.d/machine.conf"] = encode(n.machineConfig())
		if err := n.installKubeadm(); err != nil {
			return err
		}
	} else {
		files["etc/kubernetes/ca.crt"] = credentials.CA
		files["etc/kubernetes/kubelet.conf"] = credentials.Kubelet
		files["etc/kubernetes/kubelet.yaml"] = encode(n.kubeletConfig())
	}
	if n.options.WithoutCNI {
		delete(files, CNIConfig)
	}
	for name, data := range files {
		if err := os.WriteFile(filepath.Join(n.root, name), data, 0o600); err != nil {
			return fmt.Errorf("writing a node file: %w", err)
		}
	}
	for host, url := range n.options.Registries {
		dir := filepath.Join(n.root, "etc/containerd/certs.d", host)
		if err := os.MkdirAll(dir, 0o755); err != nil {
			return fmt.Errorf("creating a node directory: %w", err)
		}
		if err := os.WriteFile(filepath.Join(dir, "hosts.toml"), []byte(fmt.Sprintf("[host.%q]\ncapabilities = [\"pull\", \"resolve\"]\n", url)), 0o600); err != nil {
			return fmt.Errorf("writing a node file: %w", err)
		}
	}
	plugins, err := os.ReadDir(cniPlugins)
	if err != nil {
		return fmt.Errorf("listing the CNI plugins: %w", err)
	}
	for _, plugin := range plugins {
		if err := os.Symlink(filepath.Join(cniPlugins, plugin.Name()), filepath.Join(n.root, "opt/cni/bin", plugin.Name())); err != nil {
			return fmt.Errorf("installing a CNI plugin: %w", err)
		}
	}
	for _, image := range n.options.Images {
		if err := link(image, filepath.Join(n.root, "images", filepath.Base(image))); err != nil {
			return fmt.Errorf("copying an image to the node: %w", err)
		}
	}
	return nil
}

// kubeadmV1 wraps kubeadm on hosts with cgroup v1, where `kubeadm join` fails unless the SystemVerification check
// is ignored.
const kubeadmV1 = `#!/bin/sh
[ "$1" != join ] || set -- "$@" --ignore-preflight-errors=SystemVerification
exec /run/bin/kubeadm "$@"
`

//go:embed systemctl.sh
var systemctl string

// installKubeadm writes the scripts that kubeadm needs. It also creates private directories for the paths that
// bootstrap data may write to, so that those writes do not reach the host.
func (n *Node) installKubeadm() error {
	for _, dir := range []string{"usr", ".usr", "root", ".root", "home", ".home", "tmp"} {
		if err := os.Mkdir(filepath.Join(n.root, dir), 0o755); err != nil {
			return fmt.Errorf("creating a node directory: %w", err)
		}
	}
	if err := os.Chmod(filepath.Join(n.root, "tmp"), 0o777|os.ModeSticky); err != nil {
		return fmt.Errorf("creating a node directory: %w", err)
	}
	programs := map[string]string{"systemctl": systemctl}
	if !n.network.cgroups.unified() {
		programs["kubeadm"] = kubeadmV1
	}
	for name, script := range programs {
		if err := os.WriteFile(filepath.Join(n.root, "opt/bin", name), []byte(script), 0o700); err != nil {
			return fmt.Errorf("installing %s on the node: %w", name, err)
		}
	}
	return nil
}

// link hard-links a file, or copies it if it is on another file system.
func link(from, to string) error {
	if err := os.Link(from, to); err == nil || errors.Is(err, os.ErrNotExist) {
		return err
	}
	data, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	return os.WriteFile(to, data, 0o600)
}

func (n *Node) newBootID() error {
	if err := os.WriteFile(filepath.Join(n.root, "sys/kernel/random/boot_id"), []byte(string(uuid.NewUUID())+"\n"), 0o600); err != nil {
		return fmt.Errorf("writing a boot ID: %w", err)
	}
	return nil
}

const containerdConfig = `version = 2
[plugins."io.containerd.grpc.v1.cri"]
# In a container or sandbox, even root cannot lower the OOM score.
restrict_oom_score_adj = true
sandbox_image = %q
[plugins."io.containerd.grpc.v1.cri".registry]
config_path = "/etc/containerd/certs.d"
`

// cni returns the node's default CNI configuration.
func (n *Node) cni() object {
	return object{
		"cniVersion": "1.0.0",
		"name":       "bridge",
		"plugins": []object{
			{
				"type": "bridge", "bridge": "cni0", "isGateway": true, "ipMasq": true, "hairpinMode": true,
				"ipam": object{
					"type":   "host-local",
					"ranges": [][]object{{{"subnet": fmt.Sprintf("10.244.%d.0/24", n.host)}}},
					"routes": []object{{"dst": "0.0.0.0/0"}},
					// Keep IP allocations in /run, so that a reboot releases them.
					"dataDir": "/run/cni/networks",
				},
			},
			{"type": "portmap", "capabilities": object{"portMappings": true}},
		},
	}
}

func (n *Node) kubeletConfig() object {
	taints := n.options.Taints
	if taints == nil {
		taints = []corev1.Taint{}
	}
	config := n.machineConfig()
	config["authentication"] = object{
		"anonymous": object{"enabled": false},
		"webhook":   object{"enabled": false},
		"x509":      object{"clientCAFile": "/etc/kubernetes/ca.crt"},
	}
	config["authorization"] = object{"mode": "AlwaysAllow"}
	config["registerWithTaints"] = taints
	return config
}

// machineConfig returns the kubelet settings that depend on the host and not on the cluster.
func (n *Node) machineConfig() object {
	return object{
		"apiVersion":                  "kubelet.config.k8s.io/v1beta1",
		"kind":                        "KubeletConfiguration",
		"tlsCertFile":                 "/etc/kubernetes/kubelet.crt",
		"tlsPrivateKeyFile":           "/etc/kubernetes/kubelet.key",
		"cgroupDriver":                "cgroupfs",
		"cgroupRoot":                  n.network.cgroups.path(n.id()),
		"failCgroupV1":                false,
		"failSwapOn":                  false,
		"enforceNodeAllocatable":      []string{},
		"evictionHard":                object{"imagefs.available": "0%", "memory.available": "0%", "nodefs.available": "0%", "nodefs.inodesFree": "0%"},
		"imageGCHighThresholdPercent": 100,
		"containerRuntimeEndpoint":    "unix:///run/containerd/containerd.sock",
		// The default directory is shared with the host.
		"volumePluginDir": "/var/lib/kubelet/volume-plugins",
		// Restart containers quickly, even if a test kills them repeatedly.
		"crashLoopBackOff": object{"maxContainerRestartPeriod": "1s"},
		// Before Kubernetes 1.35, crashLoopBackOff needs this gate.
		"featureGates": object{"KubeletCrashLoopBackOffMax": true},
		"providerID":   n.options.ProviderID,
	}
}

var kubeProxyConfig = object{
	"apiVersion":       "kubeproxy.config.k8s.io/v1alpha1",
	"kind":             "KubeProxyConfiguration",
	"clientConnection": object{"kubeconfig": "/etc/kubernetes/kube-proxy.conf"},
	"mode":             "nftables",
	// A node must not change the host's conntrack settings.
	"conntrack": object{"maxPerCore": 0, "min": 0, "tcpEstablishedTimeout": "0s", "tcpCloseWaitTimeout": "0s"},
}

func encode(o object) []byte {
	data, err := json.Marshal(o)
	if err != nil {
		panic(err) // The objects in this file can always be encoded.
	}
	return data
}

func labels(of map[string]string) string {
	var pairs []string
	for key, value := range of {
		pairs = append(pairs, key+"="+value)
	}
	slices.Sort(pairs)
	return strings.Join(pairs, ",")
}
