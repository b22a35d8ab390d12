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

// Naming returns the files in dir that mention aether-cni or cannot be read, except agent.EntryFile.
// It checks every file, because other tools copy configurations: Cilium keeps backups under other
// extensions, and Multus and Istio generate their own files from the original.
//
// Generated files have names that sort before their originals. The result is in reverse name order, so
// that the caller cleans the originals first. Otherwise a tool could copy aether-cni from an original
// back into a file that was just cleaned.
func Naming(dir string) ([]string, error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("listing CNI configuration files: %w", err)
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

// mentionsPlugin reports whether a file contains "aether-cni" or cannot be read. It reads in chunks,
// because the file can have any size.
func mentionsPlugin(path string) bool {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() {
		return err != nil && !errors.Is(err, fs.ErrNotExist) // A dangling symlink yields ErrNotExist.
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

// Erase removes aether-cni from a file with any extension, and reports whether the file changed. It
// can return ErrMalformed, ErrOnlyOurs, ErrTooLarge or ErrChanged.
func Erase(path string) (bool, error) {
	if isTempFile(path) { // The file was left behind by an interrupted write.
		err := os.Remove(path)
		return err == nil, err
	}
	data, err := readFile(path)
	if err != nil {
		return false, err
	}
	return rewrite(path, data, Unchain)
}
