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
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

// ErrElsewhere means that aether-cni is not in the directory from which the container runtime loads
// CNI plugins.
var ErrElsewhere = errors.New("the container runtime loads CNI plugins from another directory; set cniBinDir to that directory")

// CheckPrograms checks whether the container runtime appears to load plugins from binDir. It requires
// binDir to contain the configuration's first plugin other than aether-cni, which is the one that
// creates the Pod's interface. Later plugins are not checked, because they may be installed in another
// of the runtime's directories. It can return ErrElsewhere, ErrMalformed, ErrNewer or ErrNoPlugins.
func CheckPrograms(path string, data []byte, binDir string) error {
	types, err := pluginTypes(path, data)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(types, func(pluginType string) bool { return pluginType != agent.PluginType })
	if i < 0 || !Missing(filepath.Join(binDir, types[i])) {
		return nil
	}
	return fmt.Errorf("plugin binary %s is not in %s: %w", types[i], binDir, ErrElsewhere)
}

// Missing reports whether path does not exist. A dangling symlink counts as existing, because its
// target may be a host path that is not mounted in the container.
func Missing(path string) bool {
	_, err := os.Lstat(path)
	return errors.Is(err, fs.ErrNotExist)
}
