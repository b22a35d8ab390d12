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

package plugin_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	"github.com/containernetworking/cni/libcni"
	"github.com/containernetworking/cni/pkg/types"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/server"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/testcache"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

var (
	// binDir contains the plugin binary.
	binDir string
	// runDir replaces /run/aether, and is also a tmpfs, because the agent writes to it for each Pod. The plugin is built with a
	// socket path in this directory.
	runDir string
)

func TestMain(m *testing.M) {
	os.Exit(run(m))
}

func run(m *testing.M) int {
	var err error
	if binDir, err = os.MkdirTemp("", "aether"); err == nil {
		runDir, err = os.MkdirTemp("/dev/shm", "aether")
	}
	defer func() { _, _ = os.RemoveAll(binDir), os.RemoveAll(runDir) }()
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	build := exec.Command("go", "build", "-ldflags", "-s -w -X main.socket="+socketPath(), "-o", pluginPath(), "../cmd/aether-cni")
	build.Env = append(os.Environ(), "CGO_ENABLED=0")
	if output, err := build.CombinedOutput(); err != nil {
		fmt.Fprintf(os.Stderr, "building the plugin: %v\n%s", err, output)
		return 1
	}
	return m.Run()
}

func socketPath() string { return filepath.Join(runDir, "cni.sock") }
func pluginPath() string { return filepath.Join(binDir, agent.PluginType) }

// dependOnSources invalidates the cached test result when the plugin's sources change.
func dependOnSources(t testing.TB) {
	t.Helper()
	NewWithT(t).Expect(testcache.DependOn("..", "../../internal", "../../go.mod")).To(Succeed())
}

// startAgent runs an agent until the test ends or stop is called.
func startAgent(t testing.TB) (s *server.Server, stop func()) {
	t.Helper()
	s = &server.Server{Socket: socketPath(), Dir: filepath.Join(runDir, "attachments")}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- s.Run(ctx) }()
	stop = sync.OnceFunc(func() {
		cancel()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(func() {
		stop()
		_ = os.RemoveAll(s.Dir)
		_ = os.Remove(s.Socket)
	})
	NewWithT(t).Eventually(func() error { return s.Ready(ctx) }, timeouts.Unit, "5ms").Should(Succeed())
	return s, stop
}

// base is a fake primary CNI plugin.
const base = `#!/bin/sh
cat > /dev/null
[ "$CNI_COMMAND" = ADD ] || exit 0
cat <<END
%s
END
`

// runtime is a container runtime with one network, which chains base and Aether's plugin.
type runtime struct {
	*libcni.CNIConfig
	list *libcni.NetworkConfigList
	dir  string
}

func newRuntime(t testing.TB, version string) *runtime {
	t.Helper()
	dependOnSources(t)
	dir := t.TempDir()
	result := `{"cniVersion":"` + version + `","interfaces":[{"name":"veth0"},{"name":"$CNI_IFNAME","sandbox":"$CNI_NETNS"}],` +
		`"ips":[{"version":"4","address":"10.0.0.2/24","gateway":"10.0.0.1","interface":1}],"routes":[{"dst":"0.0.0.0/0","gw":"10.0.0.1"}]}`
	if version < "0.3" {
		result = `{"cniVersion":"` + version + `","ip4":{"ip":"10.0.0.2/24","gateway":"10.0.0.1"}}`
	}
	if err := os.WriteFile(filepath.Join(dir, "base"), fmt.Appendf(nil, base, result), 0o700); err != nil {
		t.Fatal(err)
	}
	list, err := libcni.NetworkConfFromBytes([]byte(`{"cniVersion":"` + version + `","name":"pods","plugins":[{"type":"base"},{"type":"aether-cni"}]}`))
	if err != nil {
		t.Fatal(err)
	}
	return &runtime{
		CNIConfig: libcni.NewCNIConfigWithCacheDir([]string{dir, binDir}, filepath.Join(dir, "cache"), nil),
		list:      list, dir: dir,
	}
}

// pod creates a fake sandbox, and returns the arguments that containerd would pass for it.
func (r *runtime) pod(t testing.TB, namespace, name string) *libcni.RuntimeConf {
	t.Helper()
	netns := filepath.Join(r.dir, name)
	if err := os.WriteFile(netns, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	return &libcni.RuntimeConf{ContainerID: name, NetNS: netns, IfName: "eth0", Args: [][2]string{
		{"IgnoreUnknown", "1"}, {"K8S_POD_NAMESPACE", namespace}, {"K8S_POD_NAME", name},
		{"K8S_POD_INFRA_CONTAINER_ID", name}, {"K8S_POD_UID", "uid-of-" + name},
	}}
}

func haveCode(code uint) OmegaMatcher {
	return WithTransform(func(err error) uint {
		var failure *types.Error
		if !errors.As(err, &failure) {
			return 0
		}
		return failure.Code
	}, Equal(code))
}
