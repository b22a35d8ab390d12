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
	// calm is how long nobody may name our plugin anew before its program goes: who copies a
	// configuration may have read it just before we changed it.
	settleDelay = 500 * time.Millisecond
	// looks is how often clean looks for that.
	maxCleanPasses = 10
)

// clean takes our plugin out of each file that names it, and says why some go on doing so.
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
			return append(failures, fmt.Errorf("another program keeps putting %s into %s", agent.PluginType, strings.Join(changed, ", ")))
		}
		time.Sleep(settleDelay)
	}
}

// cleanOnce also counts as changed what somebody else has written meanwhile.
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
			o.Log.Info("Took "+agent.PluginType+" out of a file", "file", path)
		case errors.Is(err, conflist.ErrChanged), errors.Is(err, fs.ErrNotExist):
			changed = append(changed, path)
		case err != nil:
			failures = append(failures, err)
		}
	}
	return changed, failures
}

// cleanFormer takes what is ours out of the folders that were used before. What goes wrong there is
// no reason to do without Aether, and is tried again by Uninstall.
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
		o.Log.Error(err, "Left something in folders that were used before")
	}
}

// mayCall says whether the runtime may look for our program in a former folder, whatever we were
// told: it would find the other plugins there as well. Then that stays until Uninstall.
func (o Options) runtimeMayUse(f agent.Folders) bool {
	path, err := conflist.InForce(o.ConfDir)
	if err == nil {
		_, err = conflist.Edit(path, func(data []byte) ([]byte, error) { return data, conflist.CheckPrograms(path, data, f.Bin) })
	}
	return !errors.Is(err, conflist.ErrElsewhere)
}

// same says whether two paths lead to one folder, which may be mounted twice.
func sameDir(a, b string) bool {
	first, _ := os.Stat(a)
	second, _ := os.Stat(b)
	return os.SameFile(first, second) // False where one is missing.
}
