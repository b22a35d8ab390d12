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

package cri

import (
	"testing"

	. "github.com/onsi/gomega"
)

// Sample responses: "cniconfig" from containerd 1.6 and 2, and a shortened /config from CRI-O.
const (
	containerd1 = `{"PluginDirs":["/opt/cni/bin"],"PluginConfDir":"/etc/cni/net.d","PluginMaxConfNum":1,"Prefix":"eth","Networks":[` +
		`{"Config":{"Name":"cni-loopback","CNIVersion":"0.3.1","Plugins":[{"Network":{"type":"loopback","ipam":{},"dns":{}},"Source":"{\"type\":\"loopback\"}"}],` +
		`"Source":"{\n\"cniVersion\": \"0.3.1\",\n\"name\": \"cni-loopback\",\n\"plugins\": [{\n  \"type\": \"loopback\"\n}]\n}"},"IFName":"lo"},` +
		`{"Config":{"Name":"bridge","CNIVersion":"1.0.0","Plugins":[` +
		`{"Network":{"type":"bridge","ipam":{"type":"host-local"},"dns":{}},"Source":"{\"bridge\":\"cni0\",\"ipam\":{\"type\":\"host-local\"},\"type\":\"bridge\"}"},` +
		`{"Network":{"type":"aether-cni","ipam":{},"dns":{}},"Source":"{\"type\":\"aether-cni\"}"}],` +
		`"Source":"{\"plugins\":[{\"type\":\"bridge\"},{\"type\":\"aether-cni\"}]}"},"IFName":"eth0"}]}`
	containerd1Empty = `{"PluginDirs":["/var/lib/rancher/k3s/data/6ab6/bin"],"PluginConfDir":"/var/lib/rancher/k3s/agent/etc/cni/net.d","PluginMaxConfNum":1,"Prefix":"eth","Networks":[` +
		`{"Config":{"Name":"cni-loopback","CNIVersion":"0.3.1","Plugins":[{"Network":{"type":"loopback","ipam":{},"dns":{}},"Source":"{\"type\":\"loopback\"}"}],"Source":"{}"},"IFName":"lo"}]}`
	// With use_internal_loopback, the first network is the Pod network.
	containerd2 = `{"PluginDirs":["/opt/cni/bin","/opt/local/cni/bin"],"PluginConfDir":"/etc/cni/net.d","PluginMaxConfNum":2,"Prefix":"eth","Networks":[` +
		`{"Config":{"Name":"cbr0","CNIVersion":"1.1.0","Plugins":[{"Network":{"ipam":{},"type":"flannel"},"Source":"{\"type\":\"flannel\"}"},` +
		`{"Network":{"capabilities":{"portMappings":true},"ipam":{},"type":"portmap"},"Source":"{}"}],"Source":"{}"},"IFName":"eth0"},` +
		`{"Config":{"Name":"second","CNIVersion":"1.0.0","Plugins":[{"Network":{"ipam":{},"type":"macvlan"},"Source":"{}"}],"Source":"{}"},"IFName":"eth1"}]}`
	containerd2DropIn = `{"PluginConfDir":"/etc/cni/net.d","Networks":[{"Config":{"Plugins":[{"Network":{"type":"bridge"}},{"Network":{"type":"aether-cni"}}],` +
		`"Source":"{\"plugins\":[{\"type\":\"bridge\"}]}"},"IFName":"eth0"}]}`
	containerd2Empty = `{"PluginDirs":["/opt/cni/bin"],"PluginConfDir":"/etc/cni/net.d","PluginMaxConfNum":1,"Prefix":"eth","Networks":null}`
	crioDefault      = `[crio]
  root = "/var/lib/containers/storage"
  storage_option = ["overlay.override_kernel_check=1"]
  [crio.api]
    listen = "/var/run/crio/crio.sock"
  [crio.runtime]
    default_capabilities = ["CHOWN", "DAC_OVERRIDE"]
    [crio.runtime.runtimes]
      [crio.runtime.runtimes.runc]
        runtime_path = "/usr/bin/runc"
  [crio.network]
    cni_default_network = ""
    network_dir = "/etc/cni/net.d/"
    plugin_dirs = ["/opt/cni/bin/", "/usr/lib/cni/"]
  [crio.metrics]
    metrics_port = 9090
`
	crioMultus = "[crio]\n  [crio.network]\n    cni_default_network = \"multus-cni-network\"\n    network_dir = \"/etc/kubernetes/cni/net.d/\"\n    plugin_dirs = [\"/var/lib/cni/bin\"]\n"
)

func TestParseRuntimeConfig(t *testing.T) {
	for _, row := range []struct {
		name, text string
		read       func([]byte) (Config, error)
		want       Config
		fails      string
	}{
		{"containerd 1.6", containerd1, parseContainerdConfig,
			Config{ConfDir: "/etc/cni/net.d", PluginDirs: []string{"/opt/cni/bin"}, Loaded: []string{"bridge", "aether-cni"}}, ""},
		{"containerd 1.6 of k3s, without a network", containerd1Empty, parseContainerdConfig,
			Config{ConfDir: "/var/lib/rancher/k3s/agent/etc/cni/net.d", PluginDirs: []string{"/var/lib/rancher/k3s/data/6ab6/bin"}, Loaded: []string{}}, ""},
		{"containerd 2, with two networks", containerd2, parseContainerdConfig,
			Config{ConfDir: "/etc/cni/net.d", PluginDirs: []string{"/opt/cni/bin", "/opt/local/cni/bin"}, Loaded: []string{"flannel", "portmap"}}, ""},
		{"containerd 2, with the drop-in", containerd2DropIn, parseContainerdConfig,
			Config{ConfDir: "/etc/cni/net.d", Loaded: []string{"bridge", "aether-cni"}, LoadedDropIn: true}, ""},
		{"containerd 2, without a network", containerd2Empty, parseContainerdConfig,
			Config{ConfDir: "/etc/cni/net.d", PluginDirs: []string{"/opt/cni/bin"}, Loaded: []string{}}, ""},
		{"containerd without CNI status", "", parseContainerdConfig, Config{}, errNoCNISettings.Error()},
		{"containerd with an unknown format", `{"Networks":[]}`, parseContainerdConfig, Config{}, errNoCNISettings.Error()},
		{"invalid JSON", "OK", parseContainerdConfig, Config{}, "invalid character"},
		{"CRI-O", crioDefault, parseCRIOConfig, Config{ConfDir: "/etc/cni/net.d/", PluginDirs: []string{"/opt/cni/bin/", "/usr/lib/cni/"}}, ""},
		{"CRI-O with a network by name", crioMultus, parseCRIOConfig,
			Config{ConfDir: "/etc/kubernetes/cni/net.d/", PluginDirs: []string{"/var/lib/cni/bin"}, Network: "multus-cni-network"}, ""},
		{"CRI-O with an unknown format", "[crio]", parseCRIOConfig, Config{}, errNoCNISettings.Error()},
		{"invalid TOML", "404 page not found", parseCRIOConfig, Config{}, "toml"},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			got, err := row.read([]byte(row.text))
			if row.fails != "" {
				g.Expect(err).To(MatchError(ContainSubstring(row.fails)))
				return
			}
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(got).To(Equal(row.want))
		})
	}
}

func TestSupportsDropInsReadsTheVersionsOfDistributions(t *testing.T) {
	for version, want := range map[string]bool{
		"": false, "1.6.20~ds1": false, "v2.0.5-k3s1": false, "v2.1.0-rc.1": true, "v2.1.4-k3s2": true, "2.3.6+unknown": true, "3.0.0~ds1": true,
	} {
		NewWithT(t).Expect(supportsDropIns(version)).To(Equal(want), version)
	}
}

// FuzzParsers checks that any accepted response has a ConfDir, and that Loaded is nil only for CRI-O.
func FuzzParsers(f *testing.F) {
	for _, seed := range []string{containerd1, containerd1Empty, containerd2, containerd2Empty, crioDefault, crioMultus, "", "{}", "[crio.network]"} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		if config, err := parseContainerdConfig(text); err == nil && (config.ConfDir == "" || config.Loaded == nil) {
			t.Errorf("%q is read as containerd's: %+v", text, config)
		}
		if config, err := parseCRIOConfig(text); err == nil && (config.ConfDir == "" || config.Loaded != nil) {
			t.Errorf("%q is read as CRI-O's: %+v", text, config)
		}
	})
}
