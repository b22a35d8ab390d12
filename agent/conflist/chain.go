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
	"errors"
	"fmt"
	"slices"

	"github.com/containernetworking/cni/libcni"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

var (
	// ErrEntry means that a configuration entry is not a valid entry for aether-cni.
	ErrEntry = errors.New("invalid CNI configuration entry for " + agent.PluginType)
	// ErrOnlyOurs means that removing aether-cni would leave a configuration with no plugins.
	ErrOnlyOurs = errors.New(agent.PluginType + " is the only plugin in the CNI configuration")
)

// Entry returns the aether-cni entry of a configuration list, or nil if there is none, and reports
// whether it is the last plugin. It can return ErrMalformed, ErrNewer or ErrNoPlugins.
func Entry(data []byte) (entry []byte, last bool, err error) {
	list, err := parsePlugins(data)
	if err != nil {
		return nil, false, err
	}
	i := slices.Index(list.types, agent.PluginType)
	if i < 0 {
		return nil, false, nil
	}
	return list.entries[i], i == len(list.entries)-1, nil
}

// Chain appends the given aether-cni entry to the plugins of a CNI configuration list. If the list
// embeds a Multus default network that also has aether-cni, Chain removes that duplicate. An existing
// aether-cni entry is not moved, even if other plugins follow it: another installer that also wants to
// be last would keep undoing the move. Chain can return ErrEntry, ErrMalformed, ErrNewer or
// ErrNoPlugins.
func Chain(data, entry []byte) ([]byte, error) {
	if err := validateEntry(entry); err != nil {
		return nil, err
	}

	list, err := parsePlugins(data)
	if err != nil {
		return nil, err
	}
	if slices.Contains(list.types, agent.PluginType) {
		return unchainMultusDelegate(data, list), nil
	}

	// Indent the aether-cni entry like the plugin before it.
	last := list.entries[len(list.entries)-1]
	before := data[:list.end-len(last)]
	indent := before[len(bytes.TrimRight(before, jsonWhitespace)):]
	data = slices.Concat(data[:list.end], []byte(","), indent, bytes.Trim(entry, jsonWhitespace), data[list.end:])
	return unchainMultusDelegate(data, list), nil
}

// jsonWhitespace contains the whitespace characters that JSON allows between values.
const jsonWhitespace = " \t\r\n"

// validateEntry rejects an aether-cni plugin entry that would break the CNI configuration list. The
// entry must not set cniVersion, because the value would become outdated when the primary CNI raises
// the list's cniVersion.
func validateEntry(entry []byte) error {
	conf, err := libcni.NetworkPluginConfFromBytes(entry)
	switch {
	case err != nil:
		return fmt.Errorf("%w: %w", ErrEntry, err)
	case conf.Network.Type != agent.PluginType:
		return fmt.Errorf("%w: the entry has type %q", ErrEntry, conf.Network.Type)
	case conf.Network.CNIVersion != "":
		return fmt.Errorf("%w: the entry must not set cniVersion", ErrEntry)
	}
	return nil
}
