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
	"context"
	"encoding/json"
	"fmt"

	"k8s.io/apimachinery/pkg/util/version"
	runtimeapi "k8s.io/cri-api/pkg/apis/runtime/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

// queryContainerd reads the CNI settings from containerd's verbose CRI status.
func queryContainerd(ctx context.Context, client runtimeapi.RuntimeServiceClient) (Config, error) {
	status, err := client.Status(ctx, &runtimeapi.StatusRequest{Verbose: true})
	if err != nil {
		return Config{}, fmt.Errorf("reading containerd's status: %w", err)
	}

	about, err := client.Version(ctx, &runtimeapi.VersionRequest{})
	if err != nil {
		return Config{}, fmt.Errorf("reading containerd's version: %w", err)
	}

	config, err := parseContainerdConfig([]byte(status.GetInfo()["cniconfig"]))
	config.SupportsDropIns = supportsDropIns(about.GetRuntimeVersion())
	return config, err
}

func supportsDropIns(containerdVersion string) bool {
	parsed, err := version.ParseGeneric(containerdVersion)
	return err == nil && parsed.AtLeast(version.MajorMinor(2, 1))
}

// parseContainerdConfig parses the "cniconfig" entry of containerd's status, which is a go-cni
// ConfigResult. If there are several networks, it uses the first, which provides the Pod's IP address.
func parseContainerdConfig(cniconfig []byte) (Config, error) {
	var reported struct {
		PluginDirs    []string
		PluginConfDir string
		Networks      []struct {
			IFName string
			Config struct {
				Plugins []struct{ Network struct{ Type string } }
				Source  string // The text of the .conflist file.
			}
		}
	}

	if len(cniconfig) == 0 {
		return Config{}, errNoCNISettings
	}
	if err := json.Unmarshal(cniconfig, &reported); err != nil {
		return Config{}, fmt.Errorf("parsing containerd's CNI settings: %w", err)
	}
	if reported.PluginConfDir == "" {
		return Config{}, errNoCNISettings
	}

	config := Config{ConfDir: reported.PluginConfDir, PluginDirs: reported.PluginDirs, Loaded: []string{}}
	for _, network := range reported.Networks {
		if network.IFName == "lo" { // Skip containerd's built-in loopback network.
			continue
		}
		var inline struct{ Plugins []json.RawMessage }
		hasSource := json.Unmarshal([]byte(network.Config.Source), &inline) == nil
		for i, plugin := range network.Config.Plugins {
			config.Loaded = append(config.Loaded, plugin.Network.Type)
			isDropIn := hasSource && i >= len(inline.Plugins)
			if isDropIn && plugin.Network.Type == agent.PluginType {
				config.LoadedDropIn = true
			}
		}
		break
	}
	return config, nil
}
