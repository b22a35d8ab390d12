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
	"syscall"

	"github.com/containernetworking/cni/libcni"
	"github.com/containernetworking/cni/pkg/utils"
	"github.com/google/renameio/v2"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/internal/criconfig"
)

// dropInFile is the name of aether-cni's file in a drop-in directory, which holds one file per plugin
// of a CNI network. Container runtimes load drop-ins in name order, so the prefix makes aether-cni the
// last plugin.
const dropInFile = "zz-" + agent.PluginType + ".conf"

// pluginTypes returns the plugin types in a .conflist file, in order. If the file lists no plugins, it
// returns the types from the network's drop-in directory, which holds one file per plugin. It can
// return ErrMalformed, ErrNewer or ErrNoPlugins.
func pluginTypes(path string, data []byte) ([]string, error) {
	list, err := parsePlugins(data)
	if errors.Is(err, ErrNoPlugins) {
		_, types, err := dropInPlugins(path, data)
		return types, err
	}
	return list.types, err
}

// dropInPlugins returns a configuration list's drop-in directory and the plugin types in it. Since CNI
// 1.1, plugins can be defined in a directory that is next to the list and named after the network. It
// can return ErrMalformed, ErrNewer or ErrNoPlugins.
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

// HasDropIn reports whether aether-cni is in the drop-in directory of the configuration list that has
// the given path and contents.
func HasDropIn(path string, data []byte) bool {
	_, types, _ := dropInPlugins(path, data)
	return slices.Contains(types, agent.PluginType)
}

// needsDropIn reports whether aether-cni must be in the drop-in directory to be the last plugin.
//
// Plugins in drop-in files run after those in the .conflist file, but older container runtimes ignore
// drop-in files. If a network has both kinds, aether-cni therefore moves to a drop-in file only if the
// runtime reports that it loaded the other drop-in files. While the runtime is unreachable, aether-cni
// is not moved.
func needsDropIn(path string, data []byte, runtime *criconfig.Config) bool {
	list, err := parsePlugins(data)
	if err != nil {
		return errors.Is(err, ErrNoPlugins)
	}

	_, types, err := dropInPlugins(path, data)
	inline, dropIns := withoutAether(list.types), withoutAether(types)
	if err != nil || len(inline) == 0 || len(dropIns) == 0 {
		return false
	}
	if runtime == nil {
		return slices.Contains(types, agent.PluginType)
	}
	return slices.Equal(withoutAether(runtime.Loaded), slices.Concat(inline, dropIns))
}

func withoutAether(types []string) []string {
	return slices.DeleteFunc(slices.Clone(types), func(t string) bool { return t == agent.PluginType })
}

// ChainBeside writes the given aether-cni configuration as a file in the drop-in directory of the
// configuration list at path, unless aether-cni is already there. It reports whether it added the
// file. It can return ErrEntry, ErrMalformed, ErrNewer or ErrNoPlugins.
func ChainBeside(path string, entry []byte) (bool, error) {
	if err := validateEntry(entry); err != nil {
		return false, err
	}
	return addDropIn(path, func([]byte) ([]byte, error) { return entry, nil })
}

// addDropIn writes aether-cni's file to the drop-in directory of the .conflist file at path, unless
// aether-cni is already there. To get the data to write, it calls getEntry with the contents of the
// .conflist file.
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

	err = writeDropIn(dropInDir, entry)
	return err == nil, err
}

// writeDropIn writes aether-cni's file to a drop-in directory, and makes containerd load it.
func writeDropIn(dropInDir string, entry []byte) error {
	if err := os.MkdirAll(dropInDir, 0o755); err != nil {
		return fmt.Errorf("creating a drop-in directory: %w", err)
	}
	file := filepath.Join(dropInDir, dropInFile)
	if err := renameio.WriteFile(file, entry, 0o644, renameio.WithTempDir(dropInDir)); err != nil {
		return fmt.Errorf("writing a drop-in file: %w", Named(file, err))
	}
	return triggerReload(filepath.Dir(dropInDir))
}

// removeIfEmpty removes an empty directory. Unlike os.Remove, it leaves a symlink alone.
func removeIfEmpty(dir string) { _ = syscall.Rmdir(dir) }

// UnchainBeside removes the aether-cni file from every drop-in directory under dir, and returns the
// paths of those files. It also removes the directories that this leaves empty.
func UnchainBeside(dir string) ([]string, error) { return removeDropIns(dir, "*") }

// removeDropIns is like UnchainBeside for the networks whose names match a pattern.
func removeDropIns(dir, network string) ([]string, error) {
	files, err := filepath.Glob(filepath.Join(dir, network, "*"+dropInFile+"*")) // An interrupted write leaves a longer name.
	if err != nil || len(files) == 0 {
		return nil, err
	}
	var errs []error
	for _, file := range files {
		errs = append(errs, os.Remove(file))
		removeIfEmpty(filepath.Dir(file))
	}
	return files, errors.Join(append(errs, triggerReload(dir))...)
}

// triggerReload makes containerd reload its CNI configuration by creating and deleting a file in dir.
// containerd's cniNetConfSyncer watches only that directory, not its subdirectories.
func triggerReload(dir string) error {
	f, err := os.CreateTemp(dir, "."+agent.PluginType+".conflist") // The random suffix keeps runtimes from loading the file.
	if err != nil {
		return fmt.Errorf("making the container runtime reload %s: %w", dir, Named(dir, err))
	}
	return errors.Join(f.Close(), os.Remove(f.Name()))
}
