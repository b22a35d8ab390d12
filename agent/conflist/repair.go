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
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

// repair adds the aether-cni entry to the active configuration if it is missing. It returns the path
// of the configuration if it changed anything, or an error if the repair failed.
func (k *Keeper) repair() (repaired string, err error) {
	found, err := k.activeCandidates()
	if err != nil {
		return "", err
	}
	if len(found) > 1 && !slices.Equal(found, k.loggedCandidates) {
		k.loggedCandidates = found
		k.Log.Info("Assuming that CRI-O uses the first of these CNI configuration files. CRI-O skips a file if a plugin binary is missing or does not support the file's cniVersion, which the agent cannot verify", "files", found)
	}
	path := found[0]
	if err := k.unchainIfWrongBinDir(path); err != nil {
		return "", err
	}
	data, err := readList(path)
	if err != nil {
		return "", err
	}
	if entry, _, _ := Entry(data); validateEntry(entry) == nil {
		k.entry = entry
	}
	ensureEntry := k.ensureInline
	if needsDropIn(path, data, k.lastRuntimeConfig().reported) {
		ensureEntry = k.ensureDropIn
	}
	changed, err := ensureEntry(path)
	if !changed {
		return "", err
	}
	return path, err
}

// ensureInline adds aether-cni to the .conflist file and then deletes aether-cni's separate drop-in
// file, if any. In the opposite order, a Pod could start without aether-cni between the two steps. It
// reports whether it changed a file.
func (k *Keeper) ensureInline(path string) (bool, error) {
	added, err := Edit(path, func(data []byte) ([]byte, error) {
		list, err := parsePlugins(data)
		if err != nil {
			return nil, err
		}
		if slices.Contains(list.types, agent.PluginType) {
			return unchainMultusDelegate(data, list), nil
		}
		// Do not add aether-cni if the container runtime cannot find its binary, because no Pod could start.
		if err := k.checkBinaries(path, data, false); err != nil {
			return nil, err
		}
		entry, err := k.entryToRestore()
		if err != nil {
			return nil, err
		}
		return Chain(data, entry)
	})
	if err != nil {
		return false, err
	}
	removed, err := removeDropIn(path)
	return added || removed, err
}

// ensureDropIn adds aether-cni as a separate file in the network's drop-in directory, and then removes
// it from the .conflist file so that it does not run twice. It reports whether it changed a file.
func (k *Keeper) ensureDropIn(path string) (bool, error) {
	added, err := addDropIn(path, func(data []byte) ([]byte, error) {
		if err := k.checkBinaries(path, data, false); err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		return k.entryToRestore()
	})
	if err != nil {
		return added, err
	}
	removed, err := Edit(path, Unchain)
	return added || removed, err
}

// unchainIfWrongBinDir removes aether-cni from the CNI configuration and returns an error if the
// binary is not installed in one of the container runtime's plugin directories. Otherwise no Pod could
// start. It does nothing if aether-cni has already set up a Pod, because the runtime may know the same
// directory by another path.
func (k *Keeper) unchainIfWrongBinDir(path string) error {
	reported := k.lastRuntimeConfig().reported
	if reported == nil || k.Attached != nil && k.Attached() {
		return nil
	}
	mismatch := checkBinDir(*reported, k.NodeBin)
	if mismatch == nil {
		return nil
	}
	_, inlineErr := Edit(path, Unchain)
	_, dropInErr := UnchainBeside(k.Dir)
	return errors.Join(mismatch, inlineErr, dropInErr)
}

// entryToRestore returns the JSON object for aether-cni that was last seen in the CNI configuration,
// or else the copy that cni-install saved.
func (k *Keeper) entryToRestore() ([]byte, error) {
	if k.entry != nil {
		return k.entry, nil
	}
	file := filepath.Join(k.Dir, agent.EntryFile)
	entry, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("reading the aether-cni plugin configuration that cni-install saved: %w", err)
	}
	if err := validateEntry(entry); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return entry, nil
}
