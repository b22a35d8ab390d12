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

package conflist

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/containernetworking/cni/libcni"
	"github.com/containernetworking/cni/pkg/version"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

var (
	// ErrMalformed means that a CNI configuration cannot be parsed.
	ErrMalformed = errors.New("malformed CNI configuration, which the container runtime cannot load")
	// ErrNoPlugins means that a configuration's list of plugins is missing or empty.
	ErrNoPlugins = errors.New("the CNI configuration lists no plugins")
	// ErrNewer means that a configuration uses a CNI version that aether-cni does not support. Adding
	// the plugin to it would prevent all Pods from starting.
	ErrNewer = errors.New("the CNI configuration has a newer cniVersion than " + agent.PluginType + " supports; upgrade Aether, or configure the primary CNI to use an earlier cniVersion")
)

// plugins holds the elements of the "plugins" array of a .conflist file, in order.
type plugins struct {
	// types are the plugin types, which are also the names of the plugin binaries.
	types   []string
	entries []json.RawMessage
	// end is the byte offset in the file just after the last plugin.
	end int
	// network is the name of the list. onlyInline is true if the list forbids drop-ins.
	network    string
	onlyInline bool
}

// parsePlugins returns the elements of the "plugins" array of a .conflist file, or an error if there
// are none. It rejects any list that libcni rejects, because the container runtime would not load it.
func parsePlugins(data []byte) (plugins, error) {
	found, err := scanPlugins(data)
	if err != nil {
		return plugins{}, fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	if len(found.entries) == 0 {
		return plugins{}, ErrNoPlugins
	}

	list, err := libcni.NetworkConfFromBytes(data)
	if err != nil {
		return plugins{}, fmt.Errorf("%w: %w", ErrMalformed, err)
	}

	found.network = list.Name
	found.onlyInline = list.LoadOnlyInlinedPlugins
	for _, p := range list.Plugins {
		found.types = append(found.types, p.Network.Type)
	}
	return found, checkVersion(list.CNIVersion)
}

// checkVersion returns an error if aether-cni does not support cniVersion. The plugin supports every
// version up to the current one, so an unknown older version is malformed.
func checkVersion(cniVersion string) error {
	if cniVersion == "" || slices.Contains(version.All.SupportedVersions(), cniVersion) {
		return nil
	}
	if newer, err := version.GreaterThan(cniVersion, version.Current()); err == nil && newer {
		return ErrNewer
	}
	return fmt.Errorf("%w: unknown cniVersion %q", ErrMalformed, cniVersion)
}

// scanPlugins locates the "plugins" array in the JSON text. If the key is repeated, the last
// occurrence wins, as in encoding/json.
func scanPlugins(data []byte) (found plugins, err error) {
	dec := json.NewDecoder(bytes.NewReader(data))
	if token, err := dec.Token(); err != nil {
		return found, err
	} else if token != json.Delim('{') {
		return found, errors.New("the top-level JSON value is not an object")
	}

	for dec.More() {
		key, err := dec.Token()
		if err != nil {
			return found, err
		}
		var value json.RawMessage
		if err := dec.Decode(&value); err != nil {
			return found, err
		}
		if key == "plugins" {
			found.entries = nil
			_ = json.Unmarshal(value, &found.entries) // A value that is not an array yields no plugins.
			inside := bytes.TrimRight(value[:len(value)-1], jsonWhitespace)
			found.end = int(dec.InputOffset()) - len(value) + len(inside)
		}
	}

	_, err = dec.Token() // Consume the closing brace.
	return found, err
}
