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
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// ErrNotList says that a configuration is that of a single plugin, by its file's name:
// nothing can be chained there.
var ErrNotList = errors.New("CNI configuration of a single plugin, to which none can be added: have its owner write a .conflist, or let another file come first by name")

// maxSize is what a CNI configuration may have at most, in bytes, as for containerd. Real ones
// have some thousand. To parse one takes several times its size, and the agent has 128 MiB.
const maxSize = 2 << 20

// ErrTooLarge says that a configuration was not read for its size.
var ErrTooLarge = errors.New("CNI configuration of more than 2 MiB, which is not read: have its owner write a smaller one")

// Edit replaces the text of a configuration list by what edit makes of it, atomically,
// and says whether that changed anything. Where it does not, the file is not touched.
//
// Errors: those of edit, ErrNotList, ErrTooLarge, and ErrChanged where somebody else wrote the
// file meanwhile; it is as they left it then.
func Edit(path string, edit func([]byte) ([]byte, error)) (bool, error) {
	data, err := readList(path)
	if err != nil {
		return false, err
	}
	return rewrite(path, data, edit)
}

// rewrite is Edit for a file that was read, whatever its name.
func rewrite(path string, data []byte, edit func([]byte) ([]byte, error)) (bool, error) {
	edited, err := edit(data)
	if err != nil {
		return false, fmt.Errorf("editing %s: %w", path, err)
	}
	if bytes.Equal(edited, data) {
		return false, nil
	}
	if err := replace(path, data, edited); err != nil {
		return false, fmt.Errorf("writing %s: %w", path, err)
	}
	return true, nil
}

// read reads a configuration list.
func readList(path string) ([]byte, error) {
	if !isList(path) {
		return nil, fmt.Errorf("%s: %w", path, ErrNotList)
	}
	return readFile(path)
}

// isList says whether runtimes take a file for a configuration list: by its name, not its text.
func isList(path string) bool { return filepath.Ext(path) == ".conflist" }

func readFile(path string) ([]byte, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, fmt.Errorf("reading a CNI configuration: %w", err)
	}
	if info.Size() > maxSize {
		return nil, fmt.Errorf("%s: %w", path, ErrTooLarge)
	}
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("reading a CNI configuration: %w", err)
	}
	return data, nil
}
