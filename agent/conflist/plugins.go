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
	// ErrMalformed says that the runtime cannot parse a configuration list.
	ErrMalformed = errors.New("malformed CNI configuration, which the runtime cannot use either")
	// ErrNoPlugins says that a configuration has no list of plugins, or an empty one.
	ErrNoPlugins = errors.New("CNI configuration without a list of plugins")
	// ErrNewer says that a configuration has a version of CNI that our plugin does not know: with its
	// entry no Pod would start.
	ErrNewer = errors.New("CNI configuration of a newer cniVersion than " + agent.PluginType + " knows: upgrade Aether, or have its owner write an earlier one")
)

// plugins are those of a configuration list, in their order.
type plugins struct {
	// kinds are their types, which are their programs' names as well.
	types   []string
	entries []json.RawMessage
	// end is where the last one ends in the list's text.
	end int
}

// parse finds the plugins of a configuration list. It has at least one where there is
// no error. What libcni refuses is refused: the runtime would not load it.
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
	for _, p := range list.Plugins {
		found.types = append(found.types, p.Network.Type)
	}
	return found, checkVersion(list.CNIVersion)
}

// known says why our plugin cannot be called with a version of CNI. It knows all that there are.
func checkVersion(cniVersion string) error {
	if cniVersion == "" || slices.Contains(version.All.SupportedVersions(), cniVersion) {
		return nil
	}
	if newer, err := version.GreaterThan(cniVersion, version.Current()); err == nil && newer {
		return ErrNewer
	}
	return fmt.Errorf("%w: there is no cniVersion %q", ErrMalformed, cniVersion)
}

// scan looks for "plugins" in the text. Where that key is there more than once, the last
// one counts, as for encoding/json.
func scanPlugins(data []byte) (found plugins, err error) {
	dec := json.NewDecoder(bytes.NewReader(data))
	if token, err := dec.Token(); err != nil {
		return found, err
	} else if token != json.Delim('{') {
		return found, errors.New("not an object")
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
			_ = json.Unmarshal(value, &found.entries) // What is no list has none.
			inside := bytes.TrimRight(value[:len(value)-1], jsonWhitespace)
			found.end = int(dec.InputOffset()) - len(value) + len(inside)
		}
	}
	_, err = dec.Token() // The closing brace.
	return found, err
}
