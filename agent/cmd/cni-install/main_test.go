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

package main

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/containernetworking/cni/libcni"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/install"
)

// TestMain lets the test binary run as the CNI plugin, as the installed binary can.
func TestMain(m *testing.M) {
	if runsAsPlugin() {
		main()
		return
	}
	os.Exit(m.Run())
}

// bridge is a fake primary CNI plugin.
const bridge = `#!/bin/sh
cat > /dev/null
[ "$CNI_COMMAND" != ADD ] || echo '{"cniVersion":"1.0.0","ips":[{"address":"10.0.0.2/24"}]}'
`

// A half-written file cannot be cleaned, so the plugin must remain callable.
func TestUninstallLetsPodsStartIfAConfigStillNamesThePlugin(t *testing.T) {
	g := NewWithT(t)
	conf, bin := t.TempDir(), t.TempDir()
	program, err := os.Executable()
	g.Expect(err).NotTo(HaveOccurred())
	const chained = `{"cniVersion":"1.0.0","name":"n","plugins":[{"type":"bridge"},{"type":"aether-cni"}]}`
	half := filepath.Join(conf, "20-half.conflist")
	g.Expect(os.WriteFile(filepath.Join(bin, "bridge"), []byte(bridge), 0o755)).To(Succeed())
	g.Expect(os.WriteFile(half, []byte(chained[:60]+`{"type":"aether-cni"`), 0o644)).To(Succeed())

	var out, problems, left bytes.Buffer
	g.Expect(run([]string{"uninstall"}, install.Options{BinDir: bin, ConfDir: conf, StandIn: program}, &out, &problems, &left)).To(Equal(0))
	g.Expect(left.String()).To(And(ContainSubstring(half), ContainSubstring("malformed")))

	list, err := libcni.NetworkConfFromBytes([]byte(chained))
	g.Expect(err).NotTo(HaveOccurred())
	pod := &libcni.RuntimeConf{ContainerID: "pod", NetNS: "/run/netns/pod", IfName: "eth0"}
	runtime := libcni.NewCNIConfigWithCacheDir([]string{bin}, t.TempDir(), nil)
	result, err := runtime.AddNetworkList(t.Context(), list, pod)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(fmt.Sprint(result)).To(ContainSubstring("10.0.0.2"))
	g.Expect(runtime.CheckNetworkList(t.Context(), list, pod)).To(Succeed())
	g.Expect(runtime.DelNetworkList(t.Context(), list, pod)).To(Succeed())
}

func TestNoOpPluginTellsAUserWhenToDeleteIt(t *testing.T) {
	g := NewWithT(t)
	program, err := os.Executable()
	g.Expect(err).NotTo(HaveOccurred())

	byHand := exec.CommandContext(t.Context(), program, "-test.run=^$") // The flag prevents a recursion if the copy runs the tests.
	byHand.Args[0] = "/opt/cni/bin/aether-cni"
	g.Expect(byHand.CombinedOutput()).To(ContainSubstring("On CRI-O, also wait until all older Pods are gone"))
}

func TestRunExecutesCommandsAndRejectsInvalidArguments(t *testing.T) {
	for _, row := range []struct {
		name          string
		args          []string
		code          int
		installed     bool
		out, problems string
	}{
		{name: "no argument", installed: true, problems: "Wrote file"},
		{name: "install", args: []string{"install"}, installed: true, problems: "Wrote file"},
		{name: "uninstall", args: []string{"uninstall"}},
		{name: "help", args: []string{"--help"}, out: "Usage: cni-install"},
		{name: "version", args: []string{"--version"}, out: "cni-install version "},
		{name: "unknown command", args: []string{"remove"}, code: 2, problems: `unknown command "remove"`},
		{name: "too many arguments", args: []string{"install", "--force"}, code: 2, problems: "too many arguments"},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			dir := t.TempDir()
			plugin := filepath.Join(dir, "plugin")
			g.Expect(os.WriteFile(plugin, []byte("x"), 0o755)).To(Succeed())
			o := install.Options{Plugin: plugin, BinDir: dir, ConfDir: dir}
			var out, problems, left bytes.Buffer
			g.Expect(run(row.args, o, &out, &problems, &left)).To(Equal(row.code))
			g.Expect(left.String()).To(BeEmpty())
			g.Expect(out.String()).To(HavePrefix(row.out))
			g.Expect(problems.String()).To(ContainSubstring(row.problems))
			installed := filepath.Join(dir, "aether-cni")
			if row.installed {
				g.Expect(installed).To(BeARegularFile())
			} else {
				g.Expect(installed).NotTo(BeAnExistingFile())
			}
		})
	}
	t.Run("a command fails", func(t *testing.T) {
		g := NewWithT(t)
		var out, problems, left bytes.Buffer
		g.Expect(run(nil, install.Options{Plugin: "missing"}, &out, &problems, &left)).To(Equal(1))
		g.Expect(left.String()).To(BeEmpty())
		g.Expect(problems.String()).To(Equal("cni-install: install: reading the plugin: open missing: no such file or directory\n"))

		problems.Reset()
		program, err := os.Executable()
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(run(nil, install.Options{Plugin: program, BinDir: install.Dir}, &out, &problems, &left)).To(Equal(1))
		g.Expect(problems.String()).To(Equal("cni-install: install: installing /opt/cni/bin/aether-cni: open /opt/cni/bin/aether-cni: no such file or directory\n"))
	})
}
