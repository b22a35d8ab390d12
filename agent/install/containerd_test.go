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

package install

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/containernetworking/cni/libcni"
	"github.com/containernetworking/cni/pkg/invoke"
	"github.com/containernetworking/cni/pkg/version"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/conflist"
)

// The contents of fake plugin binaries. The fake containerd interprets them.
const (
	// aetherPlugin is Aether's plugin, which calls the agent. Tests append a version number to it.
	aetherPlugin = "asks the agent, version "
	// passThroughPlugin replaces Aether's plugin during an uninstall.
	passThroughPlugin = "hands on"
	// multusPlugin is Multus, and otherPlugin is any other plugin.
	multusPlugin = "calls others"
	otherPlugin  = "passes"
)

// containerd is a fake runtime that starts Pods with libcni. It uses the first configuration in one directory, and the binaries in another.
type containerd struct {
	conf, bin, cache string
	// agent is true if an agent answers the plugin's calls.
	agent bool
}

func (r *containerd) startPod(ctx context.Context) error {
	path, err := conflist.InForce(r.conf)
	if err != nil {
		return err
	}
	data, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	return r.network(ctx, data)
}

// network sets up a Pod's network from a conflist or a single-plugin configuration.
func (r *containerd) network(ctx context.Context, conf []byte) error {
	var single struct{ Type string }
	if err := json.Unmarshal(conf, &single); err != nil {
		return err
	}
	if single.Type != "" {
		conf = fmt.Appendf(nil, `{"cniVersion":"1.0.0","name":"single","plugins":[%s]}`, conf)
	}
	list, err := libcni.NetworkConfFromBytes(conf)
	if err != nil {
		return err
	}
	_, err = libcni.NewCNIConfigWithCacheDir([]string{r.bin}, r.cache, r).
		AddNetworkList(ctx, list, &libcni.RuntimeConf{ContainerID: "pod", NetNS: "/run/netns/pod", IfName: "eth0"})
	return err
}

func (r *containerd) FindInPath(plugin string, paths []string) (string, error) {
	return invoke.FindInPath(plugin, paths)
}

// Decode is not needed to start a Pod.
func (r *containerd) Decode([]byte) (version.PluginInfo, error) { return nil, errors.ErrUnsupported }

// ExecPlugin simulates the plugin that the file's content describes.
func (r *containerd) ExecPlugin(ctx context.Context, path string, stdin []byte, _ []string) ([]byte, error) {
	program, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var conf struct{ Delegates []json.RawMessage }
	if err := json.Unmarshal(stdin, &conf); err != nil {
		return nil, err
	}
	switch text := string(program); {
	case text == multusPlugin:
		for _, delegate := range conf.Delegates {
			if err := r.network(ctx, delegate); err != nil {
				return nil, err
			}
		}
	case text == otherPlugin, text == passThroughPlugin, r.agent && len(text) > len(aetherPlugin) && text[:len(aetherPlugin)] == aetherPlugin:
	default:
		return nil, fmt.Errorf("%s: no agent answers", filepath.Base(path))
	}
	return []byte(`{"cniVersion":"1.0.0"}`), nil
}
