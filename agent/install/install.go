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

// Package install installs and uninstalls Aether's CNI plugin on a node. It manages the plugin binary,
// its entry in the CNI configuration, and a copy of that entry for the agent.
package install

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"

	"github.com/go-logr/logr"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/conflist"
)

const (
	// Program is the path of the plugin binary in the agent image.
	Program = "/" + agent.PluginType
	// Dir is where the host's CNI binary directory is mounted in Aether's containers.
	Dir = "/host/opt/cni/bin"

	// entry is the aether-cni entry for a CNI configuration list. The plugin has no settings.
	entry = `{"type":"` + agent.PluginType + `"}`
)

// OnNode returns the host paths of the directories that are mounted at conflist.Dir and Dir. Messages
// use host paths, because users look for the files on the node.
func OnNode() agent.Folders {
	return agent.Folders{
		Conf: cmp.Or(os.Getenv(agent.ConfDirVariable), "/etc/cni/net.d"),
		Bin:  cmp.Or(os.Getenv(agent.BinDirVariable), "/opt/cni/bin"),
	}
}

// Options holds the paths that Install, Keep and Uninstall use.
type Options struct {
	// Plugin is the path of the plugin binary to install. Uninstall does not use it.
	Plugin string
	// BinDir is the node's CNI binary directory.
	BinDir string
	// ConfDir is the node's CNI configuration directory.
	ConfDir string
	// Former lists the host paths of previously configured CNI directories, as a JSON array of
	// agent.Folders. Root is where the host's root directory is mounted; it is needed only if Former
	// is set.
	Former, Root string
	// StandIn is a no-op CNI plugin that Uninstall leaves in place of the plugin on CRI-O, or if a
	// configuration still refers to aether-cni. If StandIn is empty, the real plugin stays only in the
	// second case. It then rejects new Pods, because no agent is running.
	StandIn string
	// Runtimes is the mount point of the host's /run, in which Uninstall looks for CRI-O's socket. If
	// it is empty, Uninstall assumes another container runtime.
	Runtimes string
	Log      logr.Logger
}

// Install installs the plugin and adds it to the active CNI configuration. It is idempotent. A
// configuration that is missing or does not accept another plugin is not an error, because the agent
// adds aether-cni later, as soon as it can.
//
// Install also removes Aether's files from the previously configured CNI directories in o.Former. Stop
// any agent that uses those directories first, because it would restore the removed files.
func Install(o Options) error {
	previous, err := o.previousDirs()
	if err != nil {
		return err
	}

	files, err := o.files()
	if err != nil {
		return err
	}

	for _, f := range files {
		if err := o.write(f); err != nil {
			return err
		}
	}

	path, err := conflist.InForce(o.ConfDir)
	chained := false
	if err == nil {
		chained, err = conflist.Edit(path, func(data []byte) ([]byte, error) {
			if err := conflist.CheckPrograms(path, data, o.BinDir); err != nil {
				return nil, err
			}
			if conflist.HasDropIn(path, data) {
				return data, nil
			}
			return conflist.Chain(data, []byte(entry))
		})
		if errors.Is(err, conflist.ErrNoPlugins) {
			chained, err = conflist.ChainBeside(path, []byte(entry))
		}
	}

	switch {
	case err != nil:
		o.Log.Info("Cannot add "+agent.PluginType+" to the CNI configuration yet; the agent will retry", "reason", err.Error())
	case chained:
		o.Log.Info("Added "+agent.PluginType+" to the CNI configuration", "file", path)
	}

	o.cleanPreviousDirs(previous, files[0].data)
	return nil
}

// files returns the files to install. The binary is first, because it must exist before any
// configuration refers to it.
func (o Options) files() ([]file, error) {
	binary, err := os.ReadFile(o.Plugin)
	if err != nil {
		return nil, fmt.Errorf("reading the plugin: %w", err)
	}
	return []file{
		{filepath.Join(o.BinDir, agent.PluginType), binary, 0o755},
		{filepath.Join(o.ConfDir, agent.EntryFile), []byte(entry), 0o644},
	}, nil
}

func (o Options) write(f file) error {
	written, err := f.write()
	if err != nil {
		return fmt.Errorf("installing %s: %w", f.path, withReadOnlyHint(err))
	}
	if written {
		o.Log.Info("Wrote file", "file", f.path)
	}
	return nil
}

// withReadOnlyHint adds a remedy to a read-only filesystem error. The error occurs on systems that use
// non-default CNI directories, such as Google's Container-Optimized OS.
func withReadOnlyHint(err error) error {
	if errors.Is(err, syscall.EROFS) {
		return fmt.Errorf("%w; set cniBinDir and cniConfDir to the directories that the container runtime uses", err)
	}
	return err
}
