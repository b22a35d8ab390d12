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

package server

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
)

func TestVerifyRequiresValidPrevResult(t *testing.T) {
	for _, row := range []struct{ name, version, prevResult, want string }{
		{"bridge", "1.1.0", `{"interfaces":[{"name":"cni0"},{"name":"veth1"},{"name":"eth0","sandbox":"/run/netns/a"}],"ips":[{"address":"10.0.0.2/24","interface":2}]}`, ""},
		{"Calico lists only the host interface", "0.3.1", `{"interfaces":[{"name":"cali1"}],"ips":[{"version":"4","address":"10.0.0.2/32"}]}`, ""},
		{"interfaces outside the sandbox", "1.0.0", `{"interfaces":[{"name":"eth0","sandbox":"/run/netns/a"},{"name":"dummy","sandbox":"0"}],"ips":[{"address":"10.0.0.2/32"}]}`, ""},
		{"IPv6", "0.4.0", `{"ips":[{"version":"6","address":"fd00::2/64"}]}`, ""},
		{"a version without interfaces", "0.2.0", `{"ip4":{"ip":"10.0.0.2/24"}}`, ""},
		{"no prevResult", "1.1.0", `null`, "has no prevResult"},
		{"no address", "1.1.0", `{"interfaces":[{"name":"eth0","sandbox":"/run/netns/a"}]}`, "assigned no IP address"},
		{"an address on no interface", "1.1.0", `{"interfaces":[{"name":"eth0","sandbox":"/run/netns/a"}],"ips":[{"address":"10.0.0.2/24","interface":1}]}`, "address 10.0.0.2/24 to interface index 1, but lists 1 interfaces"},
		{"an address on a negative interface", "1.1.0", `{"ips":[{"address":"10.0.0.2/24","interface":-1}]}`, "interface index -1, but lists 0 interfaces"},
		{"an invalid address", "1.1.0", `{"ips":[{"address":"10.0.0"}]}`, "could not parse prevResult"},
	} {
		t.Run(row.name, func(t *testing.T) {
			err := Verify{}.Attach(t.Context(), socket.Attachment{
				ContainerID: "a", IfName: "eth0", Netns: "/run/netns/a",
				Config: json.RawMessage(fmt.Sprintf(`{"cniVersion":%q,"name":"pods","prevResult":%s}`, row.version, row.prevResult)),
			})
			if row.want == "" {
				NewWithT(t).Expect(err).NotTo(HaveOccurred())
			} else {
				NewWithT(t).Expect(err).To(MatchError(ContainSubstring(row.want)))
			}
		})
	}
}

// Each result has the structure that the CNI produces, with example addresses. Istio CNI and
// Linkerd CNI return the result of the primary CNI unchanged, so these rows also cover them.
func TestServerAttachesPodsOfSupportedCNIs(t *testing.T) {
	const (
		// The bridge plugin lists the bridge and both ends of the veth pair.
		bridge = `{"interfaces":[{"name":"cni0"},{"name":"veth1"},{"name":"eth0","sandbox":"/var/run/netns/a"}],
			"ips":[{"version":"4","interface":2,"address":"10.0.0.2/24","gateway":"10.0.0.1"}],"routes":[{"dst":"0.0.0.0/0","gw":"10.0.0.1"}]}`
		// Calico lists only the host's end of the veth pair, and no interface index.
		calico = `{"interfaces":[{"name":"cali1"}],"ips":[{"version":"4","address":"10.0.0.2/32"}]}`
	)
	for _, row := range []struct{ cni, version, result string }{
		{"flannel", "0.3.1", bridge},
		{"kube-router", "0.3.0", bridge},
		{"Calico", "0.3.1", calico},
		{"Canal", "0.3.1", calico},
		{"kindnet ptp", "0.3.1", `{"interfaces":[{"name":"veth1"},{"name":"eth0","sandbox":"/var/run/netns/a"}],
			"ips":[{"version":"4","interface":1,"address":"10.0.0.2/24","gateway":"10.0.0.1"}],"routes":[{"dst":"0.0.0.0/0"}]}`},
		{"cni-kindnet", "0.4.0", `{"interfaces":[{"name":"eth0"}],
			"ips":[{"version":"4","interface":0,"address":"10.0.0.2/32"},{"version":"6","interface":0,"address":"fd00::2/128"}]}`},
		// The dummy interface stores a VLAN ID in mac and a device number in sandbox.
		{"AWS VPC CNI", "0.4.0", `{"interfaces":[{"name":"eni1"},{"name":"eth0","sandbox":"/var/run/netns/a"},{"name":"dummy1","mac":"0","sandbox":"1"}],
			"ips":[{"version":"4","interface":1,"address":"10.0.0.2/32"}]}`},
		{"Azure CNI", "0.3.0", `{"interfaces":[{"name":"eth0"}],"ips":[{"version":"4","address":"10.0.0.2/16","gateway":"10.0.0.1"}],
			"routes":[{"dst":"0.0.0.0/0","gw":"10.0.0.1"}],"dns":{"nameservers":["10.0.0.10"]}}`},
		// Antrea reports the sandbox path as its own container sees it.
		{"Antrea", "0.3.0", `{"interfaces":[{"name":"web-1"},{"name":"eth0","sandbox":"/host/var/run/netns/a"}],
			"ips":[{"version":"4","interface":1,"address":"10.0.0.2/24","gateway":"10.0.0.1"}]}`},
		{"Cilium", "0.3.1", `{"interfaces":[{"name":"lxc1"},{"name":"eth0","sandbox":"/var/run/netns/a"}],
			"ips":[{"version":"4","interface":1,"address":"10.0.0.2/32","gateway":"10.0.0.1"}],"routes":[{"dst":"10.0.0.1/32"},{"dst":"0.0.0.0/0","gw":"10.0.0.1"}]}`},
		{"older Cilium", "0.3.1", `{"interfaces":[{"name":"eth0","sandbox":"/proc//var/run/netns/a/ns/net"}],"ips":[{"version":"4","address":"10.0.0.2/32"}]}`},
	} {
		t.Run(row.cni, func(t *testing.T) {
			g := NewWithT(t)
			a, pod := startServer(t, workdir.ForSockets(t)), attachment(t, "a")
			result := strings.ReplaceAll(row.result, "/var/run/netns/a", pod.Netns)
			pod.Config = fmt.Appendf(nil, `{"cniVersion":%q,"name":"pods","type":"aether-cni","prevResult":%s}`, row.version, result)
			for _, command := range []string{socket.Add, socket.Check, socket.Del} {
				g.Expect(a.call(command, pod)).To(Succeed(), command)
			}
		})
	}
}
