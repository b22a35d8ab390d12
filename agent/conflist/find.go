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

// Package conflist keeps our plugin in the CNI configuration that the runtime uses.
//
// That file belongs to somebody else, the installer of the base CNI: our entry is put
// into its text, and everything else in it stays byte for byte.
package conflist

import (
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/containernetworking/cni/libcni"
)

// Dir is where our containers have the node's folder of CNI configurations.
const Dir = "/host/etc/cni/net.d"

// ErrNone says that a folder holds no CNI configuration: no CNI is installed yet.
var ErrNone = errors.New("no CNI configuration")

// InForce finds the configuration that the runtime uses, as containerd's go-cni does
// (loadFromConfDir): the first by name among .conf, .conflist and .json. Where that one
// cannot be parsed, the runtime does not go on to the next but has no network at all; so
// we do not either, and it is its owner who has to mend it.
//
// Errors: ErrNone, and fs.ErrNotExist where there is no such folder.
func InForce(dir string) (string, error) {
	files, err := listConfigFiles(dir)
	if err != nil {
		return "", err
	}
	return files[0], nil
}

// configurations are those of a folder, in the order of their names; at least one where there is
// no error.
func listConfigFiles(dir string) ([]string, error) {
	files, err := libcni.ConfFiles(dir, []string{".conf", ".conflist", ".json"})
	if err == nil && len(files) == 0 {
		// ConfFiles does not tell a missing folder from an empty one.
		_, err = os.Stat(dir)
	}
	if err != nil {
		return nil, fmt.Errorf("looking for CNI configurations: %w", err)
	}
	if len(files) == 0 {
		return nil, fmt.Errorf("%w in %s: install a CNI, or set cniConfDir to the folder that the runtime uses", ErrNone, dir)
	}
	slices.Sort(files)
	return files, nil
}
