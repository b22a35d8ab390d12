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
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

// Naming are the files in a folder whose text names our plugin, but for agent.EntryFile. Others copy
// configurations: Cilium puts them aside under names that no runtime loads, Multus and Istio make
// files of their own of them. Those come before the originals, to be in force, and are last here: a
// copy that is cleaned first would be made anew from what is not clean yet. A file that cannot be
// read may name it.
func Naming(dir string) ([]string, error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("looking for CNI configurations: %w", err)
	}
	var files []string
	for _, entry := range slices.Backward(entries) {
		path := filepath.Join(dir, entry.Name())
		if entry.Name() != agent.EntryFile && mentionsPlugin(path) {
			files = append(files, path)
		}
	}
	return files, nil
}

// mentions reads a file in pieces, for it may be one of any size.
func mentionsPlugin(path string) bool {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() {
		return err != nil && !errors.Is(err, fs.ErrNotExist) // As of a link that leads nowhere.
	}
	file, err := os.Open(path)
	if err != nil {
		return !errors.Is(err, fs.ErrNotExist)
	}
	defer func() { _ = file.Close() }()
	buffer, kept := make([]byte, 64<<10), 0
	for {
		n, err := file.Read(buffer[kept:])
		text := buffer[:kept+n]
		if bytes.Contains(text, []byte(agent.PluginType)) {
			return true
		}
		if err != nil {
			return !errors.Is(err, io.EOF)
		}
		kept = copy(buffer, text[max(0, len(text)-len(agent.PluginType)+1):])
	}
}

// Erase takes our plugin out of a file, whatever its name, and says whether that changed anything.
// Errors: ErrMalformed, ErrOnlyOurs, ErrTooLarge, ErrChanged.
func Erase(path string) (bool, error) {
	if isTempFile(path) { // An edit of ours was killed.
		err := os.Remove(path)
		return err == nil, err
	}
	data, err := readFile(path)
	if err != nil {
		return false, err
	}
	return rewrite(path, data, Unchain)
}
