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
	"os/exec"
	"strings"
	"testing"
)

// BenchmarkAdd measures what the plugin adds to a Pod's start: its process, its call, and the agent's write. BenchmarkProcess
// measures only the process, which any plugin needs.
func BenchmarkAdd(b *testing.B) {
	startAgent(b)
	pod := newRuntime(b, "1.1.0").pod(b, "default", "web")
	config := `{"cniVersion":"1.1.0","name":"pods","type":"aether-cni","prevResult":{"cniVersion":"1.1.0",
		"interfaces":[{"name":"veth0"},{"name":"eth0","sandbox":"` + pod.NetNS + `"}],"ips":[{"address":"10.0.0.2/24","interface":1}]}}`
	environment := []string{"CNI_COMMAND=ADD", "CNI_CONTAINERID=web", "CNI_IFNAME=eth0", "CNI_PATH=" + binDir, "CNI_NETNS=" + pod.NetNS}
	for b.Loop() {
		start(b, pluginPath(), config, environment)
	}
}

func BenchmarkProcess(b *testing.B) {
	for b.Loop() {
		start(b, "true", "", nil)
	}
}

func start(b *testing.B, path, input string, environment []string) {
	cmd := exec.Command(path)
	cmd.Stdin, cmd.Env = strings.NewReader(input), environment
	if output, err := cmd.CombinedOutput(); err != nil {
		b.Fatalf("%v: %s", err, output)
	}
}
