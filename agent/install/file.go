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

// file is one that is ours alone.
type file struct {
	path string
	data []byte
	mode fs.FileMode
}

// write replaces the file atomically, which also works while the runtime executes it. It
// returns false where the file is as it should be, and does not touch it.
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

// removeUnfinished removes what is left of earlier writes of a file of ours: the node may go
// down in the middle of one, and the plugin takes megabytes.
func removeTempFiles(path string) error {
	// These are the names that renameio gives.
	files, err := filepath.Glob(filepath.Join(filepath.Dir(path), "."+filepath.Base(path)+"[0-9]*"))
	for _, f := range files {
		err = errors.Join(err, os.Remove(f))
	}
	return err
}
