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

// ErrElsewhere says that the runtime looks for its plugins in another folder than ours is in.
var ErrElsewhere = errors.New("the runtime finds its plugins in another folder: set cniBinDir to that")

// CheckPrograms finds out whether the runtime would find a program of ours in a folder, by the
// text of the configuration at path: there has to be that of the first plugin of somebody else's,
// which makes the Pod's interface. The
// others say less, for they come from packages that may have a folder of their own, and
// runtimes can look in several. Errors: ErrElsewhere, ErrMalformed, ErrNoPlugins.
func CheckPrograms(path string, data []byte, binDir string) error {
	types, err := pluginTypes(path, data)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(types, func(pluginType string) bool { return pluginType != agent.PluginType })
	if i < 0 || !Missing(filepath.Join(binDir, types[i])) {
		return nil
	}
	return fmt.Errorf("%s is not in %s: %w", types[i], binDir, ErrElsewhere)
}

// Missing says whether there is nothing of a name. A link counts for what it leads to: that
// may be outside of what our containers have of the node.
func Missing(path string) bool {
	_, err := os.Lstat(path)
	return errors.Is(err, fs.ErrNotExist)
}
