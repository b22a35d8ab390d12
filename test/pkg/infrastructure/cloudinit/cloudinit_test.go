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

package cloudinit_test

import (
	"io/fs"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/cloudinit"
)

// written is the output of the kubeadm bootstrap provider, with shortened files.
const written = `## template: jinja
#cloud-config

write_files:
-   path: /etc/motd
    encoding: "gzip+base64"
    owner: nobody:nogroup
    permissions: '0600'
    append: true
    content: |
      H4sIAAAAAAACA8tIzcnJBwCGphA2BQAAAA==
-   path: /run/kubeadm/kubeadm-join-config.yaml
    owner: root:root
    permissions: '0640'
    content: |
      ---
      nodeRegistration:
        name: '{{ ds.meta_data.local_hostname }}'
-   path: /run/cluster-api/placeholder
    content: "nothing"
bootcmd:
  - "mkdir /run/early"
runcmd:
  - "echo \"{{ds.meta_data.local_hostname}}\""
  - kubeadm join --config /run/kubeadm/kubeadm-join-config.yaml  && echo success > /run/cluster-api/bootstrap-success.complete
`

var variables = map[string]string{"ds.meta_data.local_hostname": "a"}

func TestParseReadsFilesAndCommands(t *testing.T) {
	g := NewWithT(t)
	g.Expect(cloudinit.Is([]byte(written))).To(BeTrue())
	c, err := cloudinit.Parse([]byte(written), variables)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(c.BootCommands).To(Equal([]string{"mkdir /run/early"}))
	g.Expect(c.Commands).To(Equal([]string{
		`echo "a"`,
		"kubeadm join --config /run/kubeadm/kubeadm-join-config.yaml  && echo success > /run/cluster-api/bootstrap-success.complete",
	}))
	g.Expect(c.File("/run/kubeadm/kubeadm-join-config.yaml").Content).To(Equal("---\nnodeRegistration:\n  name: 'a'\n"))
	g.Expect(c.File("/etc/passwd")).To(BeNil())
	for path, want := range map[string]struct {
		data string
		mode fs.FileMode
	}{"/etc/motd": {"hello", 0o600}, "/run/cluster-api/placeholder": {"nothing", 0o644}} {
		data, err := c.File(path).Data()
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(string(data)).To(Equal(want.data))
		g.Expect(c.File(path).Mode()).To(Equal(want.mode))
	}
}

func TestParseRejectsUnsupportedCloudConfig(t *testing.T) {
	for data, why := range map[string]string{
		"#cloud-config\nntp: {enabled: true}\n":                                 `unknown field "ntp"`,
		"#cloud-config\nruncmd: [[ls, /]]\n":                                    "each command must be a string",
		"## template: jinja\n#cloud-config\nruncmd: ['{{ v1.region }}']\n":      "{{ v1.region }}",
		"## template: jinja\n#cloud-config\nruncmd: ['{% if x %}y{% endif %}']": `"{%"`,
	} {
		_, err := cloudinit.Parse([]byte(data), variables)
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring(why)), data)
	}
	g := NewWithT(t)
	g.Expect(cloudinit.Is([]byte("#!/bin/sh\n"))).To(BeFalse())
	_, err := (&cloudinit.File{Path: "/a", Encoding: "base32"}).Data()
	g.Expect(err).To(MatchError(ContainSubstring(`encoding of /a: "base32"`)))
	_, err = (&cloudinit.File{Path: "/a", Encoding: "gzip+base64", Content: "aGVsbG8="}).Data()
	g.Expect(err).To(MatchError(ContainSubstring("content of /a")))
	_, err = (&cloudinit.File{Path: "/a", Permissions: "rw"}).Mode()
	g.Expect(err).To(MatchError(ContainSubstring("permissions of /a")))
}
