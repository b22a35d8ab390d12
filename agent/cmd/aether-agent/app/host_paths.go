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

package app

import (
	"errors"
	"os"
	"strings"

	"github.com/prometheus/procfs"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/conflist"
)

// hostDir describes the host directory that is mounted at path. name is its configured host path.
func hostDir(path, name string) conflist.Folder {
	dir := conflist.Folder{Name: name}
	mounts, _ := procfs.GetMounts() // If the mounts cannot be read, only the configured path is used.
	for _, mount := range mounts {
		if mount.MountPoint == path {
			dir.Root = mount.Root
		}
	}
	return dir
}

// hasPodSandboxes reports whether the directory of Pod network namespaces has any entries.
func (a *Agent) hasPodSandboxes() bool {
	namespaces, err := os.ReadDir(a.Netns)
	return err == nil && len(namespaces) > 0
}

// withHostPaths wraps check so that its errors show host paths instead of container paths, because
// users look for the files on the node.
func (a *Agent) withHostPaths(check func() error) func() error {
	var names []string
	for _, dir := range [][2]string{{a.Conflists, a.NodeConflists}, {a.Plugins, a.NodePlugins}} {
		if dir[0] != "" && dir[1] != "" {
			names = append(names, dir[0], dir[1])
		}
	}

	replacer := strings.NewReplacer(names...)
	return func() error {
		if err := check(); err != nil {
			return errors.New(replacer.Replace(err.Error()))
		}
		return nil
	}
}
