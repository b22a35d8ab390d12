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
	"context"
	"fmt"
	"io"
	"os/exec"
	"slices"
	"strings"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/apt"
)

// requirement is a file that nodes need, with its Debian package and its purpose.
type requirement struct{ file, pkg, purpose string }

var requirements = []requirement{
	{"containerd", "containerd", "runs the containers of a Node"},
	{"runc", "runc", "creates containers"},
	{"ip", "iproute2", "creates bridges and network interfaces"},
	{"iptables", "iptables", "lets the bridge CNI plugin masquerade traffic"},
	{"nft", "nftables", "lets kube-proxy route Services"},
	{cniPlugins + "/bridge", "containernetworking-plugins", "connects Pods to the network"},
	{"unshare", "util-linux", "creates Linux namespaces"},
}

// cniPlugins is the directory in which Debian installs CNI plugins.
const cniPlugins = "/usr/lib/cni"

// install installs the missing Debian packages and lists them on out.
func install(ctx context.Context, out io.Writer) error {
	if err := CheckHost(); err != nil {
		return err
	}
	var packages []string
	for _, r := range requirements {
		if r.present() {
			continue
		}
		if _, err := fmt.Fprintf(out, "%s (package %s) is missing; it %s\n", r.file, r.pkg, r.purpose); err != nil {
			return err
		}
		if !slices.Contains(packages, r.pkg) {
			packages = append(packages, r.pkg)
		}
	}
	if len(packages) == 0 {
		return nil
	}
	if _, err := exec.LookPath("apt-get"); err != nil {
		return fmt.Errorf("apt-get is not available; install these packages manually: %s", strings.Join(packages, ", "))
	}
	if _, err := fmt.Fprintf(out, "installing %s with apt-get\n", strings.Join(packages, " ")); err != nil {
		return err
	}
	if err := apt.Get(ctx, "", append([]string{"install", "--yes", "--no-install-recommends"}, packages...)...); err != nil {
		return err
	}
	for _, r := range requirements {
		if !r.present() {
			return fmt.Errorf("%s is missing although %s is installed", r.file, r.pkg)
		}
	}
	return nil
}

func (r requirement) present() bool {
	if strings.HasPrefix(r.file, "/") {
		return exists(r.file)
	}
	_, err := exec.LookPath(r.file)
	return err == nil
}
