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
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

// previousDirs parses o.Former and returns the previously configured CNI directories as paths inside
// this container.
func (o Options) previousDirs() ([]agent.Folders, error) {
	if o.Former == "" {
		return nil, nil
	}

	var dirs []agent.Folders
	if err := json.Unmarshal([]byte(o.Former), &dirs); err != nil {
		return nil, fmt.Errorf(`parsing the previous CNI directories, which must be a JSON array such as [{"conf":"/etc/cni/net.d","bin":"/opt/cni/bin"}]: %w`, err)
	}

	for i := range dirs {
		for _, dir := range []*string{&dirs[i].Conf, &dirs[i].Bin} {
			found, err := resolveInRoot(o.Root, *dir)
			if err != nil {
				return nil, fmt.Errorf("resolving path %s on the node: %w", *dir, err)
			}
			*dir = found
		}
	}
	return dirs, nil
}

// maxSymlinks is the number of symlinks that Linux follows when it resolves a path.
const maxSymlinks = 40

// resolveInRoot resolves the symlinks in path as if root were the root directory.
func resolveInRoot(root, path string) (string, error) {
	resolved, rest, links := "/", strings.Split(path, "/"), 0
	for len(rest) > 0 {
		next := filepath.Join(resolved, rest[0]) // Join keeps ".." from escaping the root.
		rest = rest[1:]
		target, err := os.Readlink(filepath.Join(root, next))
		if err != nil { // The path is not a symlink or does not exist.
			resolved = next
			continue
		}
		if links++; links > maxSymlinks {
			return "", &os.PathError{Op: "readlink", Path: path, Err: syscall.ELOOP}
		}
		if filepath.IsAbs(target) {
			resolved = "/"
		}
		rest = append(strings.Split(target, "/"), rest...)
	}
	return filepath.Join(root, resolved), nil
}
