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
	"fmt"
	"io"
	"net"
	"net/http"

	"github.com/pelletier/go-toml/v2"
)

// queryCRIO reads the CNI settings from CRI-O's HTTP endpoint, which shares the CRI socket. CRI-O does
// not report these settings through CRI.
func queryCRIO(ctx context.Context, socket string) (Config, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://localhost/config", http.NoBody)
	if err != nil {
		return Config{}, err
	}

	client := &http.Client{Transport: &http.Transport{
		DisableKeepAlives: true,
		DialContext:       func(ctx context.Context, _, _ string) (net.Conn, error) { return dialUnix(ctx, socket) },
	}}
	response, err := client.Do(request)
	if err != nil {
		return Config{}, fmt.Errorf("requesting CRI-O's configuration: %w", err)
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode != http.StatusOK {
		return Config{}, fmt.Errorf("requesting CRI-O's configuration: %s", response.Status)
	}

	body, err := io.ReadAll(io.LimitReader(response.Body, maxResponseBytes))
	if err != nil {
		return Config{}, fmt.Errorf("reading CRI-O's configuration: %w", err)
	}
	return parseCRIOConfig(body)
}

// parseCRIOConfig extracts the CNI settings from CRI-O's TOML configuration.
func parseCRIOConfig(config []byte) (Config, error) {
	var reported struct {
		CRIO struct {
			Network struct {
				Default    string   `toml:"cni_default_network"`
				Dir        string   `toml:"network_dir"`
				PluginDirs []string `toml:"plugin_dirs"`
			} `toml:"network"`
		} `toml:"crio"`
	}

	if err := toml.Unmarshal(config, &reported); err != nil {
		return Config{}, fmt.Errorf("parsing CRI-O's configuration: %w", err)
	}

	network := reported.CRIO.Network
	if network.Dir == "" {
		return Config{}, errNoCNISettings
	}
	return Config{ConfDir: network.Dir, PluginDirs: network.PluginDirs, Network: network.Default}, nil
}
