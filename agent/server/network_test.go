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
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
)

func TestVerify(t *testing.T) {
	for _, row := range []struct{ name, version, prevResult, want string }{
		{"bridge", "1.1.0", `{"interfaces":[{"name":"cni0"},{"name":"veth1"},{"name":"eth0","sandbox":"/run/netns/a"}],"ips":[{"address":"10.0.0.2/24","interface":2}]}`, ""},
		{"Calico names the host's end alone", "0.3.1", `{"interfaces":[{"name":"cali1"}],"ips":[{"version":"4","address":"10.0.0.2/32"}]}`, ""},
		{"interfaces that are somewhere else", "1.0.0", `{"interfaces":[{"name":"eth0","sandbox":"/run/netns/a"},{"name":"dummy","sandbox":"0"}],"ips":[{"address":"10.0.0.2/32"}]}`, ""},
		{"IPv6", "0.4.0", `{"ips":[{"version":"6","address":"fd00::2/64"}]}`, ""},
		{"a version without interfaces", "0.2.0", `{"ip4":{"ip":"10.0.0.2/24"}}`, ""},
		{"no prevResult", "1.1.0", `null`, "has no prevResult"},
		{"no address", "1.1.0", `{"interfaces":[{"name":"eth0","sandbox":"/run/netns/a"}]}`, "assigned no IP address"},
		{"an address on no interface", "1.1.0", `{"interfaces":[{"name":"eth0","sandbox":"/run/netns/a"}],"ips":[{"address":"10.0.0.2/24","interface":1}]}`, "address 10.0.0.2/24 to interface index 1, but lists 1 interfaces"},
		{"an address on a negative interface", "1.1.0", `{"ips":[{"address":"10.0.0.2/24","interface":-1}]}`, "interface index -1, but lists 0 interfaces"},
		{"another sandbox", "1.1.0", `{"interfaces":[{"name":"eth0","sandbox":"/run/netns/b"}],"ips":[{"address":"10.0.0.2/24"}]}`, "in sandbox /run/netns/b, and the Pod is in /run/netns/a"},
		{"an address that is none", "1.1.0", `{"ips":[{"address":"10.0.0"}]}`, "could not parse prevResult"},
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
