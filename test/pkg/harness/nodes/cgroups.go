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

package nodes

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"
)

const cgroupRoot = "/sys/fs/cgroup"

// cgroups is the parent cgroup of a network's nodes, in every cgroup v1 hierarchy or in the unified v2 hierarchy.
type cgroups struct {
	name        string
	hierarchies []string
}

// cgroupsOf returns the cgroup of the network with the given number. It does not create the cgroup.
func cgroupsOf(number int) (cgroups, error) {
	c := cgroups{name: fmt.Sprintf("5spot-harness-%d", number)}
	if c.unified() {
		c.hierarchies = []string{cgroupRoot}
	} else {
		entries, err := os.ReadDir(cgroupRoot)
		if err != nil {
			return c, fmt.Errorf("listing the cgroup hierarchies: %w", err)
		}
		for _, entry := range entries {
			// Skip symbolic links to other hierarchies.
			if entry.IsDir() && exists(filepath.Join(cgroupRoot, entry.Name(), "cgroup.procs")) {
				c.hierarchies = append(c.hierarchies, filepath.Join(cgroupRoot, entry.Name()))
			}
		}
	}
	if len(c.hierarchies) == 0 {
		return c, fmt.Errorf("no cgroup hierarchy is mounted below %s", cgroupRoot)
	}
	return c, nil
}

// unified reports whether the host uses cgroup v2.
func (c cgroups) unified() bool { return exists(filepath.Join(cgroupRoot, "cgroup.controllers")) }

// path returns a node's cgroup path for the kubelet's cgroupRoot setting.
func (c cgroups) path(node string) string { return "/" + filepath.Join(c.name, node) }

// make creates a node's cgroup, or the network's cgroup if node is empty. With cgroup v2, it also delegates the
// controllers.
func (c cgroups) make(node string) error {
	for _, h := range c.hierarchies {
		dir := filepath.Join(h, c.name, node)
		if err := os.MkdirAll(dir, 0o755); err != nil {
			return fmt.Errorf("creating a cgroup: %w", err)
		}
		for _, parent := range []string{h, filepath.Dir(dir), dir} {
			if err := delegate(parent); err != nil {
				return err
			}
		}
		if err := copySetting(filepath.Join(h, c.name), dir, "cpuset.cpus", "cpuset.mems"); err != nil {
			return err
		}
	}
	return nil
}

// delegate enables all cgroup v2 controllers for the children of a cgroup.
func delegate(dir string) error {
	controllers, err := os.ReadFile(filepath.Join(dir, "cgroup.controllers"))
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("reading a cgroup's controllers: %w", err)
	}
	for controller := range strings.FieldsSeq(string(controllers)) {
		if err := os.WriteFile(filepath.Join(dir, "cgroup.subtree_control"), []byte("+"+controller), 0o644); err != nil {
			return fmt.Errorf("delegating the controller %s: %w", controller, err)
		}
	}
	return nil
}

// copySetting copies required settings from the parent cgroup, because cgroup v1 leaves them empty in a new
// cgroup.
func copySetting(parent, child string, names ...string) error {
	for _, dir := range []string{parent, child} {
		for _, name := range names {
			from, to := filepath.Join(filepath.Dir(dir), name), filepath.Join(dir, name)
			if !exists(to) || exists(filepath.Join(dir, "cgroup.controllers")) {
				continue
			}
			value, err := os.ReadFile(from)
			if err != nil {
				return fmt.Errorf("reading a cgroup's setting: %w", err)
			}
			if err := os.WriteFile(to, value, 0o644); err != nil {
				return fmt.Errorf("setting %s: %w", to, err)
			}
		}
	}
	return nil
}

// remove deletes the network's cgroup recursively. All its processes must have exited.
func (c cgroups) remove() error { return c.removeNode("") }

// removeNode deletes a node's cgroup recursively.
func (c cgroups) removeNode(node string) error {
	var errs []error
	for _, h := range c.hierarchies {
		errs = append(errs, removeTree(filepath.Join(h, c.name, node)))
	}
	return errors.Join(errs...)
}

func removeTree(root string) error {
	var dirs []string
	err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if errors.Is(err, os.ErrNotExist) {
			return nil
		}
		if err == nil && entry.IsDir() {
			dirs = append(dirs, path)
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("looking for cgroups: %w", err)
	}
	for _, dir := range slices.Backward(dirs) {
		// A cgroup can stay busy for a moment after its processes have exited.
		for deadline := time.Now().Add(5 * time.Second); ; time.Sleep(20 * time.Millisecond) {
			err := os.Remove(dir)
			if err == nil || errors.Is(err, os.ErrNotExist) {
				break
			}
			if !errors.Is(err, syscall.EBUSY) || time.Now().After(deadline) {
				return fmt.Errorf("removing a cgroup: %w", err)
			}
		}
	}
	return nil
}
