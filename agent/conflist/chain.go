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
	// ErrEntry says that an entry is not one for our plugin.
	ErrEntry = errors.New("not an entry for " + agent.PluginType)
	// ErrOnlyOurs says that a configuration would have no plugin without ours.
	ErrOnlyOurs = errors.New("CNI configuration with no other plugin than " + agent.PluginType)
)

// Entry is the text of our plugin's entry in a configuration list, nil where there is
// none, and whether it is the last plugin. Errors: ErrMalformed, ErrNewer, ErrNoPlugins.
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

// Chain makes entry the last plugin of a configuration list. A list that has an entry of
// ours comes back as it is, also where other plugins follow it: one that wants to be the
// last would move itself back, for ever. Errors: ErrEntry, ErrMalformed, ErrNewer, ErrNoPlugins.
func Chain(data, entry []byte) ([]byte, error) {
	if err := validateEntry(entry); err != nil {
		return nil, err
	}
	list, err := parsePlugins(data)
	if err != nil {
		return nil, err
	}
	if slices.Contains(list.types, agent.PluginType) {
		return data, nil
	}
	// Ours is indented like the one before it.
	last := list.entries[len(list.entries)-1]
	before := data[:list.end-len(last)]
	indent := before[len(bytes.TrimRight(before, jsonWhitespace)):]
	return slices.Concat(data[:list.end], []byte(","), indent, bytes.Trim(entry, jsonWhitespace), data[list.end:]), nil
}

// blank is what JSON allows between values.
const jsonWhitespace = " \t\r\n"

// check refuses what would break the configuration that it is put into. The version is
// the list's to say: one of our own would be outdated by the owner's next upgrade.
func validateEntry(entry []byte) error {
	conf, err := libcni.NetworkPluginConfFromBytes(entry)
	switch {
	case err != nil:
		return fmt.Errorf("%w: %w", ErrEntry, err)
	case conf.Network.Type != agent.PluginType:
		return fmt.Errorf("%w: its type is %q", ErrEntry, conf.Network.Type)
	case conf.Network.CNIVersion != "":
		return fmt.Errorf("%w: it has a cniVersion of its own", ErrEntry)
	}
	return nil
}
