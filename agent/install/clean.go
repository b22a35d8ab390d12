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
	"io/fs"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/conflist"
)

const (
	// settleDelay is how long the configuration files must stay free of aether-cni before the plugin
	// binary is removed. A tool that copies configurations may have read one just before it was cleaned,
	// and may still write a copy that needs the binary.
	settleDelay = 500 * time.Millisecond
	// maxCleanPasses limits how often clean rescans the configuration directories.
	maxCleanPasses = 10
)

// clean removes aether-cni from every configuration file in dirs, and repeats until a pass changes
// nothing. It returns errors for the files that could not be cleaned.
func (o Options) clean(dirs []agent.Folders) []error {
	for pass := 1; ; pass++ {
		var changed []string
		var failures []error
		for _, f := range dirs {
			dirChanged, dirFailures := o.cleanOnce(f.Conf)
			changed, failures = append(changed, dirChanged...), append(failures, dirFailures...)
		}
		switch {
		case len(changed) == 0:
			return failures
		case pass == maxCleanPasses:
			return append(failures, fmt.Errorf("another process keeps adding %s to %s", agent.PluginType, strings.Join(changed, ", ")))
		}
		time.Sleep(settleDelay)
	}
}

// cleanOnce removes aether-cni from the files in dir. It returns the files that it changed or that
// another process changed concurrently, and the errors for files that could not be cleaned.
func (o Options) cleanOnce(dir string) (changed []string, failures []error) {
	changed, err := conflist.UnchainBeside(dir)
	if err != nil {
		failures = append(failures, err)
	}

	files, err := conflist.Naming(dir)
	if err != nil {
		failures = append(failures, err)
	}

	for _, path := range files {
		erased, err := conflist.Erase(path)
		switch {
		case erased:
			changed = append(changed, path)
			o.Log.Info("Removed "+agent.PluginType+" from a CNI configuration file", "file", path)
		case errors.Is(err, conflist.ErrChanged) || errors.Is(err, fs.ErrNotExist):
			changed = append(changed, path)
		case err != nil:
			failures = append(failures, err)
		}
	}
	return changed, failures
}

// cleanPreviousDirs removes Aether's files and entries from previously configured CNI directories.
// Errors are only logged: they should not block the installation, and Uninstall tries again.
func (o Options) cleanPreviousDirs(previous []agent.Folders, binary []byte) {
	confs := slices.DeleteFunc(slices.Clone(previous), func(f agent.Folders) bool { return sameDir(f.Conf, o.ConfDir) })
	failures := o.clean(confs)
	errs := failures
	for _, f := range confs {
		errs = append(errs, removeFile(o, entryFile(f)))
	}

	for _, f := range previous {
		switch {
		case sameDir(f.Bin, o.BinDir) || conflist.Missing(binaryPath(f)):
		case len(failures) > 0 || o.runtimeMayUse(f):
			errs = append(errs, o.write(file{binaryPath(f), binary, 0o755}))
		default:
			errs = append(errs, removeFile(o, binaryPath(f)))
		}
	}
	if err := errors.Join(errs...); err != nil {
		o.Log.Error(err, "Failed to clean the previously configured CNI directories")
	}
}

// runtimeMayUse reports whether the container runtime may still load plugins from a previous binary
// directory, because the primary CNI's binary is there too. In that case, aether-cni must stay in that
// directory until Uninstall.
func (o Options) runtimeMayUse(f agent.Folders) bool {
	path, err := conflist.InForce(o.ConfDir)
	if err == nil {
		_, err = conflist.Edit(path, func(data []byte) ([]byte, error) { return data, conflist.CheckPrograms(path, data, f.Bin) })
	}
	return !errors.Is(err, conflist.ErrElsewhere)
}

// sameDir reports whether two paths refer to the same directory, which may be mounted twice.
func sameDir(a, b string) bool {
	first, _ := os.Stat(a)
	second, _ := os.Stat(b)
	return os.SameFile(first, second) // SameFile returns false if either path is missing.
}
