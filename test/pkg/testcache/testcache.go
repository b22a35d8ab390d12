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

// Package testcache keeps Go's test cache from repeating an outdated result.
package testcache

import (
	"io/fs"
	"os"
	"path/filepath"
)

// DependOn makes go test run the calling test again after a change to one of the files or directory trees. Use it for
// what a subprocess such as the compiler reads, because the cache notices only what the test process has accessed.
// A call in TestMain has no effect.
func DependOn(roots ...string) error {
	for _, root := range roots {
		if err := filepath.WalkDir(root, access); err != nil {
			return err
		}
	}
	return nil
}

func access(path string, _ fs.DirEntry, walkErr error) error {
	if walkErr != nil {
		return walkErr
	}
	_, err := os.Stat(path)
	return err
}
