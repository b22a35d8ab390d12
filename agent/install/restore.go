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
	"context"
	"errors"
	"path/filepath"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/conflist"
)

// restoreInterval is how often Keep checks for missing files. It is short because no Pod can start
// while the plugin binary is missing.
const restoreInterval = time.Second

// Keep restores the files that Install wrote whenever they are deleted, until ctx is done. An OS
// upgrade that replaces all CNI plugins can delete them, for example. Existing files are never
// overwritten, because during a rolling update they belong to the newer agent.
func Keep(ctx context.Context, o Options) error {
	lastError := ""
	wait.UntilWithContext(ctx, func(context.Context) {
		if err := o.restore(); err == nil {
			lastError = ""
		} else if err.Error() != lastError {
			lastError = err.Error()
			o.Log.Error(err, "Failed to restore the CNI plugin's files on the node")
		}
	}, restoreInterval)
	return nil
}

func (o Options) restore() error {
	if !conflist.Missing(filepath.Join(o.BinDir, agent.PluginType)) && !conflist.Missing(filepath.Join(o.ConfDir, agent.EntryFile)) {
		return nil
	}

	files, err := o.files()
	if err != nil {
		return err
	}

	var errs []error
	for _, f := range files {
		if conflist.Missing(f.path) {
			errs = append(errs, o.write(f))
		}
	}
	return errors.Join(errs...)
}
