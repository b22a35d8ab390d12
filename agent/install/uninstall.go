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

package install

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"syscall"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/conflist"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/internal/criconfig"
)

// ErrNamed means that Uninstall could not remove aether-cni from some configuration files. It left a
// plugin binary in place, because Pods could not start without one, and removed everything else.
var ErrNamed = errors.New("some CNI configuration files still refer to " + agent.PluginType)

// Uninstall removes the plugin binary, the saved copy of its configuration, and the aether-cni entries
// in all configuration files, including copies made by other tools. It covers the current and the
// previous CNI directories. The agent must be stopped first, or it will add aether-cni back.
//
// On CRI-O, Uninstall replaces the binary with o.StandIn instead. CRI-O deletes a Pod with the
// configuration that started it, and calls the last plugin first. Without the binary, that call would
// fail, and the primary CNI would never release the Pod's IP address.
//
// Uninstall continues after errors, returns all of them, and can be run again. The error wraps
// ErrNamed if the only problem is that some configuration files could not be cleaned.
func Uninstall(o Options) error {
	previous, err := o.previousDirs()
	if err != nil {
		return err
	}

	dirs := slices.Concat([]agent.Folders{{Conf: o.ConfDir, Bin: o.BinDir}}, previous)
	withBinary := slices.DeleteFunc(slices.Clone(dirs), func(f agent.Folders) bool { return conflist.Missing(binaryPath(f)) })
	// The real plugin rejects new Pods now that the agent has stopped. Replace it with a no-op plugin
	// first, so that Pods can start during the cleanup.
	if err := o.installStandIn(withBinary); err != nil {
		o.Log.Error(err, "Failed to replace "+agent.PluginType+" with a no-op CNI plugin during uninstall; Pods cannot start until its entry is removed from the CNI configuration")
	}

	cleanErrs := o.clean(dirs)
	var errs []error
	for _, f := range dirs {
		errs = append(errs, removeFile(o, entryFile(f)))
	}

	switch {
	case len(cleanErrs) > 0:
		// Some CNI configuration files may still list aether-cni, so Pods need a binary with that name.
		// Install the no-op plugin in every binary directory, because the container runtime may use any of
		// them.
		errs = append(errs, o.installStandIn(dirs))
	case o.StandIn != "" && o.runsCRIO():
		// Repeat the replacement, whose failure is an error now that the binary stays.
		errs = append(errs, o.installStandIn(withBinary))
		for _, f := range dirs {
			errs = append(errs, removeTempFiles(binaryPath(f)))
		}
	default:
		// Other runtimes need no binary, and a leftover one could shadow a later installation in another directory.
		for _, f := range dirs {
			errs = append(errs, removeFile(o, binaryPath(f)))
		}
	}

	if err := errors.Join(errs...); err != nil || len(cleanErrs) == 0 {
		return errors.Join(append(errs, cleanErrs...)...)
	}
	return fmt.Errorf("%w: %w", ErrNamed, errors.Join(cleanErrs...))
}

func binaryPath(f agent.Folders) string { return filepath.Join(f.Bin, agent.PluginType) }
func entryFile(f agent.Folders) string  { return filepath.Join(f.Conf, agent.EntryFile) }

// runsCRIO reports whether the node has CRI-O's socket.
func (o Options) runsCRIO() bool {
	return o.Runtimes != "" && !conflist.Missing(filepath.Join(o.Runtimes, criconfig.CRIOSocket))
}

// installStandIn replaces the plugin binary with a no-op CNI plugin, which needs no agent.
func (o Options) installStandIn(dirs []agent.Folders) error {
	if o.StandIn == "" || len(dirs) == 0 {
		return nil
	}

	binary, err := os.ReadFile(o.StandIn)
	if err != nil {
		return fmt.Errorf("reading the no-op CNI plugin that replaces %s during uninstall: %w", agent.PluginType, err)
	}

	var errs []error
	for _, f := range dirs {
		if conflist.Missing(f.Bin) {
			continue
		}
		err := o.write(file{binaryPath(f), binary, 0o755})
		if !errors.Is(err, syscall.EROFS) || !conflist.Missing(binaryPath(f)) { // Ignore a read-only directory that never had the plugin.
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}

func removeFile(o Options, path string) error {
	if err := removeTempFiles(path); err != nil {
		return err
	}

	err := os.Remove(path)
	if err != nil && conflist.Missing(path) {
		return nil // On a read-only filesystem, Remove fails even if the file does not exist.
	}
	if err == nil {
		o.Log.Info("Removed file", "file", path)
	}
	return err
}
