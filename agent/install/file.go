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
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/google/renameio/v2"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/conflist"
)

// file is a file that Aether installs on the node and fully owns.
type file struct {
	path string
	data []byte
	mode fs.FileMode
}

// write replaces the file atomically, which is safe even while the file is being executed. If the
// contents and mode are already correct, it writes nothing and returns false.
func (f file) write() (written bool, err error) {
	defer func() { err = conflist.Named(f.path, err) }()
	if err := removeTempFiles(f.path); err != nil {
		return false, err
	}
	if info, err := os.Lstat(f.path); err == nil && info.Mode() == f.mode {
		if data, err := os.ReadFile(f.path); err == nil && bytes.Equal(data, f.data) {
			return false, nil
		}
	}

	t, err := renameio.NewPendingFile(f.path, renameio.WithTempDir(filepath.Dir(f.path)), renameio.WithStaticPermissions(f.mode))
	if err != nil {
		return false, err
	}
	defer func() { err = errors.Join(err, t.Cleanup()) }()
	if _, err := t.Write(f.data); err != nil {
		return false, err
	}
	return true, t.CloseAtomicallyReplace()
}

// removeTempFiles removes the temporary files left by interrupted writes to path, for example after a
// node crash. Each copy of the plugin binary takes several megabytes.
func removeTempFiles(path string) error {
	// The pattern matches renameio's temporary file names.
	files, err := filepath.Glob(filepath.Join(filepath.Dir(path), "."+filepath.Base(path)+"[0-9]*"))
	for _, f := range files {
		err = errors.Join(err, os.Remove(f))
	}
	return err
}
