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

// Package conflist keeps aether-cni in the CNI configuration that the container runtime uses.
//
// The installer of the primary CNI owns that file. This package inserts and removes only the
// aether-cni entry, and preserves every other byte. If the runtime loads drop-in files, the entry is in
// a file of its own, which survives when that installer runs again.
package conflist

import (
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/containernetworking/cni/libcni"
)

// Dir is where the host's CNI configuration directory is mounted in Aether's containers.
const Dir = "/host/etc/cni/net.d"

// ErrNone means that a directory has no CNI configuration, usually because no CNI is installed yet.
var ErrNone = errors.New("no CNI configuration")

// InForce returns the path of the active CNI configuration: the first .conf, .conflist or .json file
// by name. Like containerd (see loadFromConfDir in go-cni), it does not fall back to the next file if
// the first is malformed. The node has no Pod network until that file is fixed.
//
// It returns ErrNone if there is no configuration, and fs.ErrNotExist if dir does not exist.
func InForce(dir string) (string, error) {
	files, err := listConfigFiles(dir)
	if err != nil {
		return "", err
	}
	return files[0], nil
}

// listConfigFiles returns the CNI configuration files in dir, sorted by name. It returns at least one
// file or an error.
func listConfigFiles(dir string) ([]string, error) {
	files, err := libcni.ConfFiles(dir, []string{".conf", ".conflist", ".json"})
	if err == nil && len(files) == 0 {
		// ConfFiles does not distinguish a missing directory from an empty one.
		_, err = os.Stat(dir)
	}
	if err != nil {
		return nil, fmt.Errorf("listing CNI configuration files: %w", err)
	}
	if len(files) == 0 {
		return nil, fmt.Errorf("%w in %s; install a CNI, or set cniConfDir to the directory that the container runtime uses", ErrNone, dir)
	}

	slices.Sort(files)
	return files, nil
}
