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
)

// ErrNamed says that nothing of Aether is left but files that name our plugin and could not be
// mended, and its program, without which no Pod would start.
var ErrNamed = errors.New("files go on naming " + agent.PluginType)

// Uninstall takes away what Install and the agent put there, in the former folders too: our plugin
// in each file that names it, also where others have copied it to, the copy of its entry, and its
// program. It does what it can, and returns all that went wrong; another run does the rest. The
// agent must be gone, for it would put the entry back. Errors: ErrNamed where nothing else is wrong.
func Uninstall(o Options) error {
	previous, err := o.previousDirs()
	if err != nil {
		return err
	}
	dirs := slices.Concat([]agent.Folders{{Conf: o.ConfDir, Bin: o.BinDir}}, previous)
	withBinary := slices.DeleteFunc(slices.Clone(dirs), func(f agent.Folders) bool { return conflist.Missing(binaryPath(f)) })
	// No agent answers the plugin any more, and Pods start also before all files are clean.
	if err := o.installStandIn(withBinary); err != nil {
		o.Log.Error(err, "Pods do not start until "+agent.PluginType+" is out of the CNI configuration")
	}
	cleanErrs := o.clean(dirs)
	var errs []error
	for _, f := range dirs {
		errs = append(errs, removeFile(o, entryFile(f)))
	}
	if len(cleanErrs) > 0 {
		// Which folder the runtime has them in is its own affair.
		errs = append(errs, o.installStandIn(dirs))
	} else {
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

// standIn puts what asks no agent in the plugin's place.
func (o Options) installStandIn(dirs []agent.Folders) error {
	if o.StandIn == "" || len(dirs) == 0 {
		return nil
	}
	binary, err := os.ReadFile(o.StandIn)
	if err != nil {
		return fmt.Errorf("reading what takes the plugin's place: %w", err)
	}
	var errs []error
	for _, f := range dirs {
		if conflist.Missing(f.Bin) {
			continue
		}
		err := o.write(file{binaryPath(f), binary, 0o755})
		if !errors.Is(err, syscall.EROFS) || !conflist.Missing(binaryPath(f)) { // Else none was ever there.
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
		return nil // On a read-only disk Linux refuses to remove even what does not exist.
	}
	if err == nil {
		o.Log.Info("Removed file", "file", path)
	}
	return err
}
