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

// Package install puts what the runtime needs of Aether on a node, and takes it away
// again: the plugin, its entry in the CNI configuration, and a copy of that entry for
// the agent.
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
	// Program is the plugin's in our image.
	Program = "/" + agent.PluginType
	// Dir is where our containers have the node's folder of CNI plugins.
	Dir = "/host/opt/cni/bin"

	// entry is our plugin's configuration. It needs none.
	entry = `{"type":"` + agent.PluginType + `"}`
)

// OnNode are the folders that our containers have at conflist.Dir and Dir, as the node calls them: whoever
// reads of them looks there.
func OnNode() agent.Folders {
	return agent.Folders{
		Conf: cmp.Or(os.Getenv(agent.ConfDirVariable), "/etc/cni/net.d"),
		Bin:  cmp.Or(os.Getenv(agent.BinDirVariable), "/opt/cni/bin"),
	}
}

// Options say where things are.
type Options struct {
	// Plugin is the file to copy. Uninstall does not need it.
	Plugin string
	// BinDir is the node's folder of CNI plugins.
	BinDir string
	// ConfDir is the node's folder of CNI configurations.
	ConfDir string
	// Former are the folders that were used before these, on some node: a JSON list of agent.Folders,
	// as the node names them. Root is the node's root folder, and not needed where there are none.
	Former, Root string
	// StandIn is the file that Uninstall puts in the plugin's place where something goes on naming
	// that. Where it is left out the plugin stays, which lets no Pod start without an agent.
	StandIn string
	Log     logr.Logger
}

// Install leaves alone what is there already, and cleans the former folders: no agent may use those
// any more, for it would put back what is ours. A configuration that cannot be chained, or
// does not exist yet, is no error: the agent chains it as soon as it can.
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
			return conflist.Chain(data, []byte(entry))
		})
		if errors.Is(err, conflist.ErrNoPlugins) {
			chained, err = conflist.ChainBeside(path, []byte(entry))
		}
	}
	switch {
	case err != nil:
		o.Log.Info("Left the CNI configuration to the agent", "reason", err.Error())
	case chained:
		o.Log.Info("Put "+agent.PluginType+" into the CNI configuration", "file", path)
	}
	o.cleanPreviousDirs(previous, files[0].data)
	return nil
}

// files are those that are ours. The runtime must find what its configuration names, so the
// plugin comes first.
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

// advise says what helps where nobody can write: on Google's Container-Optimized OS plugins are not
// where they are elsewhere.
func withReadOnlyHint(err error) error {
	if errors.Is(err, syscall.EROFS) {
		return fmt.Errorf("%w: set cniBinDir and cniConfDir to the folders that the runtime uses", err)
	}
	return err
}
