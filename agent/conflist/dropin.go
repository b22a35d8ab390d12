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

	"github.com/containernetworking/cni/libcni"
	"github.com/containernetworking/cni/pkg/utils"
	"github.com/google/renameio/v2"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

// besideFile is our entry in a folder of plugins. Runtimes take them in the order of their names.
const dropInFile = "zz-" + agent.PluginType + ".conf"

// types are those of the plugins that the runtime calls for a configuration list, in their order.
// Errors: ErrMalformed, ErrNewer, ErrNoPlugins.
func pluginTypes(path string, data []byte) ([]string, error) {
	list, err := parsePlugins(data)
	if errors.Is(err, ErrNoPlugins) {
		_, types, err := dropInPlugins(path, data)
		return types, err
	}
	return list.types, err
}

// beside finds the plugins of a list that has none itself: since CNI 1.1 runtimes load them from a
// folder beside it that bears the network's name. Errors: those of types.
func dropInPlugins(path string, data []byte) (dropInDir string, types []string, err error) {
	list, err := libcni.NetworkConfFromBytes(data)
	if err != nil || list.LoadOnlyInlinedPlugins || utils.ValidateNetworkName(list.Name) != nil {
		return "", nil, ErrNoPlugins
	}
	confs, err := libcni.NetworkPluginConfsFromFiles(filepath.Dir(path), list.Name)
	if err != nil {
		return "", nil, fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	if len(confs) == 0 {
		return "", nil, ErrNoPlugins
	}
	for _, conf := range confs {
		types = append(types, conf.Network.Type)
	}
	return filepath.Join(filepath.Dir(path), list.Name), types, checkVersion(list.CNIVersion)
}

// ChainBeside is Chain for a list that has its plugins in the folder beside it: the entry becomes
// a file there. It says whether there was none. Errors: ErrEntry, ErrMalformed, ErrNewer, ErrNoPlugins.
func ChainBeside(path string, entry []byte) (bool, error) {
	if err := validateEntry(entry); err != nil {
		return false, err
	}
	return addDropIn(path, func([]byte) ([]byte, error) { return entry, nil })
}

// chainBeside asks for the entry only where there is none, with the list's text.
func addDropIn(path string, getEntry func([]byte) ([]byte, error)) (bool, error) {
	data, err := readList(path)
	if err != nil {
		return false, err
	}
	dropInDir, types, err := dropInPlugins(path, data)
	if err != nil {
		return false, fmt.Errorf("%s: %w", path, err)
	}
	if slices.Contains(types, agent.PluginType) {
		return false, nil
	}
	entry, err := getEntry(data)
	if err != nil {
		return false, err
	}
	file := filepath.Join(dropInDir, dropInFile)
	if err := renameio.WriteFile(file, entry, 0o644, renameio.WithTempDir(dropInDir)); err != nil {
		return false, fmt.Errorf("adding to the plugins of %s: %w", path, Named(file, err))
	}
	return true, triggerReload(filepath.Dir(path))
}

// UnchainBeside takes out what ChainBeside put beside any list of a folder, and names the files.
func UnchainBeside(dir string) ([]string, error) {
	files, err := filepath.Glob(filepath.Join(dir, "*", dropInFile))
	if err != nil || len(files) == 0 {
		return nil, err
	}
	var errs []error
	for _, file := range files {
		errs = append(errs, os.Remove(file))
	}
	return files, errors.Join(append(errs, triggerReload(dir))...)
}

// stir has containerd load its configuration again: it hears of what is written or removed in
// that folder itself alone (cniNetConfSyncer).
func triggerReload(dir string) error {
	f, err := os.CreateTemp(dir, "."+agent.PluginType+".conflist") // Digits follow, so nobody loads it.
	if err != nil {
		return fmt.Errorf("having the runtime read %s again: %w", dir, Named(dir, err))
	}
	return errors.Join(f.Close(), os.Remove(f.Name()))
}
