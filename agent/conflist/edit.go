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

// ErrNotList means that a file's extension marks it as a single-plugin configuration, which does not
// support chaining.
var ErrNotList = errors.New("a single-plugin CNI configuration does not support chaining; configure the primary CNI to write a .conflist file, or make a .conflist file sort first by name")

// maxSize is the size limit for a CNI configuration in bytes, the same as containerd's. Typical files
// have a few kilobytes. Parsing needs several times the file size, and the agent's memory limit is 128
// MiB.
const maxSize = 2 << 20

// ErrTooLarge means that a configuration file exceeds the size limit and was not read.
var ErrTooLarge = errors.New("cannot read a CNI configuration of more than 2 MiB; reduce the size of the file")

// Edit atomically replaces the contents of a configuration list with the result of edit, and reports
// whether the contents changed. An unchanged file is not written.
//
// It can return the error from edit, ErrNotList or ErrTooLarge. If another process writes the file
// concurrently, Edit keeps that process's version and returns ErrChanged.
func Edit(path string, edit func([]byte) ([]byte, error)) (bool, error) {
	data, err := readList(path)
	if err != nil {
		return false, err
	}
	return rewrite(path, data, edit)
}

// rewrite is like Edit, but takes the file's current contents and accepts any file name.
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

// readList reads a configuration list. It returns ErrNotList for other configuration files.
func readList(path string) ([]byte, error) {
	if !isList(path) {
		return nil, fmt.Errorf("%s: %w", path, ErrNotList)
	}
	return readFile(path)
}

// isList reports whether container runtimes treat a file as a configuration list. They decide by the
// file extension, not by the contents.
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
