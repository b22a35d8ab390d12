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
	"os"
	"path/filepath"
	"slices"

	"github.com/containernetworking/cni/pkg/utils"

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

	changed, err := k.ensureEntry(path, data)
	if !changed {
		return "", err
	}
	return path, err
}

// ensureEntry puts aether-cni where the container runtime loads it, and reports whether that was a repair.
//
// A drop-in survives when the primary CNI rewrites its file, so that file needs no repair once the runtime has loaded
// the drop-in. An inline entry that is already there stays until that rewrite. It protects Pods after a downgrade of
// containerd, and removing it would be one more edit of a file that the primary CNI owns.
func (k *Keeper) ensureEntry(path string, data []byte) (bool, error) {
	runtime := k.lastRuntimeConfig()
	if needsDropIn(path, data, runtime.reported) {
		return k.ensureDropIn(path)
	}

	list, err := parsePlugins(data)
	if err != nil {
		return false, fmt.Errorf("%s: %w", path, err)
	}
	if utils.ValidateNetworkName(list.network) != nil { // The name is not safe in a path.
		return k.ensureInline(path)
	}

	if list.onlyInline || runtime.dropIns == dropInsIgnored {
		added, err := k.ensureInline(path)
		if err == nil { // In the opposite order, a Pod could start between the two steps.
			_, err = removeDropIns(k.Dir, list.network)
		}
		return added, err
	}

	hasInline := slices.Contains(list.types, agent.PluginType)
	written := k.mayWriteDropIn(path, data) && k.keepDropIn(filepath.Join(k.Dir, list.network), hasInline)
	awaitsFirstAnswer := k.Ask != nil && runtime.dropIns == dropInsUnknown && runtime.queries < maxUnansweredQueries
	reliesOnDropIn := runtime.dropIns == dropInsLoaded || awaitsFirstAnswer
	if !hasInline && reliesOnDropIn && HasDropIn(path, data) {
		return written, nil
	}
	return k.ensureInline(path)
}

// mayWriteDropIn reports whether the runtime should be able to use a drop-in.
func (k *Keeper) mayWriteDropIn(path string, data []byte) bool {
	return k.lastRuntimeConfig().expectsDropIn() && k.checkBinaries(path, data, true) == nil
}

// keepDropIn makes the drop-in match the entry that was last observed, and reports whether it wrote the file. It only
// logs a failure, because the inline entry still works.
func (k *Keeper) keepDropIn(dropInDir string, hasInline bool) bool {
	current, _ := readFile(filepath.Join(dropInDir, dropInFile))
	if !hasInline && validateEntry(current) == nil {
		k.entry = current
	}

	entry, err := k.entryToRestore()
	if err != nil || bytes.Equal(current, entry) { // ensureInline reports this error.
		return false
	}
	if err := writeDropIn(dropInDir, entry); err != nil {
		k.Log.Error(err, "Cannot write the drop-in file, so Pods can bypass Aether when the primary CNI rewrites its configuration")
		return false
	}

	k.Log.Info("Wrote the drop-in file of "+agent.PluginType, "directory", dropInDir)
	return true
}

// ensureInline adds aether-cni to the .conflist file, and reports whether it changed the file.
func (k *Keeper) ensureInline(path string) (bool, error) {
	return Edit(path, func(data []byte) ([]byte, error) {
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
	if reported == nil || (k.Attached != nil && k.Attached()) {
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
