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

package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
)

// kubeconfig is a file that a running cluster keeps locked. The kernel releases the lock when the process
// exits, even if it is killed.
type kubeconfig struct{ *os.File }

// lockKubeconfig opens and locks the named file. If another cluster has locked it, the next free name is
// used, such as kubeconfig-2. The result has an absolute name, which works from any directory.
func lockKubeconfig(name string) (kubeconfig, error) {
	name, err := filepath.Abs(name)
	if err != nil {
		return kubeconfig{}, fmt.Errorf("locating the kubeconfig: %w", err)
	}

	extension := filepath.Ext(name)
	for path, n := name, 2; ; n++ {
		file, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o600)
		if err != nil {
			return kubeconfig{}, fmt.Errorf("creating the kubeconfig: %w", err)
		}
		if err = workdir.Own(file); err == nil {
			return kubeconfig{file}, nil
		}
		if err = errors.Join(err, file.Close()); !errors.Is(err, workdir.ErrTaken) {
			return kubeconfig{}, fmt.Errorf("locking the kubeconfig: %w", err)
		}
		path = fmt.Sprintf("%s-%d%s", strings.TrimSuffix(name, extension), n, extension)
	}
}

// write replaces the file's contents, which may be left over from a cluster that was killed.
func (k kubeconfig) write(data []byte) error {
	if err := k.Truncate(0); err != nil {
		return fmt.Errorf("truncating the kubeconfig: %w", err)
	}
	if _, err := k.WriteAt(data, 0); err != nil {
		return fmt.Errorf("writing the kubeconfig: %w", err)
	}
	return nil
}

// remove deletes the file and then releases the lock.
func (k kubeconfig) remove() error { return errors.Join(os.Remove(k.Name()), k.Close()) }
