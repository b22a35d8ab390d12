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
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// These functions simulate how other CNI components change the configuration directory.

// writeBaseCNI writes the configuration of the primary CNI.
func writeBaseCNI(dir string) error {
	return replaceFile(dir, "10-base.conflist", "{\n  \"cniVersion\": \"1.0.0\",\n  \"name\": \"base\",\n  \"plugins\": [\n    {\"type\": \"bridge\", \"mtu\": 1450},\n    {\"type\": \"portmap\"}\n  ]\n}\n")
}

// cilium simulates Cilium, which replaces the primary CNI and renames all other configurations.
func cilium(dir string) error {
	const own = "05-cilium.conflist"
	err := replaceFile(dir, own, `{"cniVersion":"1.0.0","name":"cilium","plugins":[{"type":"cilium-cni"}]}`)
	for _, path := range loaded(dir) {
		if filepath.Base(path) != own {
			err = errors.Join(err, os.Rename(path, path+".cilium_bak"))
		}
	}
	return err
}

// restore undoes Cilium's changes, as an administrator does after uninstalling it.
func restore(dir string) error {
	err := os.Remove(filepath.Join(dir, "05-cilium.conflist"))
	if errors.Is(err, os.ErrNotExist) {
		err = nil
	}
	aside, _ := filepath.Glob(filepath.Join(dir, "*.cilium_bak"))
	for _, path := range aside {
		err = errors.Join(err, os.Rename(path, strings.TrimSuffix(path, ".cilium_bak")))
	}
	return err
}

// multus writes its own configuration, whose only plugin delegates to the plugins of the first file.
func multus(dir string) error {
	const own = "00-multus.conf"
	first, err := primaryConfig(dir, own)
	if err != nil {
		return err
	}
	delegate, err := json.Marshal(first)
	return errors.Join(err, replaceFile(dir, own, "{\n        \"cniVersion\": \"1.0.0\",\n        \"name\": \"multus-cni-network\",\n"+
		"        \"type\": \"multus\",\n        \"delegates\": [\n                "+string(delegate)+"\n        ]\n}\n"))
}

// istio writes a copy of the first configuration, with its own plugin appended.
func istio(dir string) error {
	const own = "02-istio-cni.conflist"
	first, err := primaryConfig(dir, own)
	if err != nil {
		return err
	}
	plugins, ok := first["plugins"].([]any)
	if !ok {
		delete(first, "cniVersion")
		first, plugins = map[string]any{"cniVersion": "1.0.0", "name": first["name"]}, []any{first}
	}
	first["plugins"] = append(plugins, map[string]any{"type": "istio-cni"})
	merged, err := json.MarshalIndent(first, "", "  ")
	return errors.Join(err, replaceFile(dir, own, string(merged)+"\n"))
}

// primaryConfig returns the first configuration other than the caller's own.
func primaryConfig(dir, own string) (map[string]any, error) {
	files := slices.DeleteFunc(loaded(dir), func(path string) bool { return filepath.Base(path) == own })
	data, err := os.ReadFile(files[0])
	if err != nil {
		return nil, err
	}
	var conf map[string]any
	return conf, json.Unmarshal(data, &conf)
}

// loaded returns the files that a runtime would load, in order.
func loaded(dir string) []string {
	var files []string
	for _, extension := range []string{"conf", "conflist", "json"} {
		more, _ := filepath.Glob(filepath.Join(dir, "*."+extension))
		files = append(files, more...)
	}
	slices.Sort(files)
	return files
}

// replaceFile replaces a file as the simulated CNIs do.
func replaceFile(dir, name, text string) error {
	path := filepath.Join(dir, name)
	return errors.Join(os.WriteFile(path+".tmp", []byte(text), 0o640), os.Rename(path+".tmp", path))
}
