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
	"debug/buildinfo"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/containernetworking/cni/libcni"
)

// ErrUnseen says that CRI-O may use a configuration or pass over it, by what is in a folder that we do not have.
var ErrUnseen = errors.New("CRI-O may have it in another folder, and passes over the file if not: set cniBinDir to the folder that has it, or remove the file")

// programs are those of CRI-O's plugins, as far as they are seen from here.
type binaryLookup struct {
	// missing says that one is not in the folder that we have, and old that the one there knows no CNI 1.0.
	missing, predatesCNI1 func(binary string) bool
	// all says that CRI-O has no other folder.
	onlyDir bool
}

// ofCRIO finds the configurations that CRI-O may use, in its order; at least one where there is no error. It
// takes the first that is of use (ocicni's loadNetworks), and passes over one that is malformed, that names a
// program which none of its folders has, or whose cniVersion one of its programs does not know: it runs them to ask.
// The agent runs nobody else's programs, so the first may still be of no use. Where CRI-O was told the name of a
// network, it waits for that.
//
// unseen is the program that is to make a Pod's interface by the first, if it may be in a folder that we do not have.
func crioCandidates(dir, network string, bin binaryLookup) (found []string, unverifiedBinary string, err error) {
	files, err := listConfigFiles(dir)
	if err != nil {
		return nil, "", err
	}
	for _, path := range files {
		c, err := readSummary(path)
		missing := slices.IndexFunc(c.types, bin.missing)
		switch {
		case errors.Is(err, ErrMalformed), errors.Is(err, ErrNoPlugins), network != "" && c.name != network,
			bin.onlyDir && missing >= 0, c.version >= "1" && slices.ContainsFunc(c.types, bin.predatesCNI1):
			continue
		case len(found) == 0 && missing == 0:
			unverifiedBinary = c.types[0]
		}
		found = append(found, path)
	}
	switch {
	case len(found) > 0:
		return found, unverifiedBinary, nil
	case network != "":
		return nil, "", fmt.Errorf("%w in %s for the network %s, which CRI-O was told to use: install it, or change cni_default_network", ErrNone, dir, network)
	}
	return files[:1], "", nil // What is wrong with the first is the place to begin.
}

// contents are what CRI-O goes by in a configuration: the name of its network, its version of CNI, and the types
// of its plugins.
type summary struct {
	name, version string
	types         []string
}

// glance reads a configuration. Errors: those of types, and others where it could not be read.
func readSummary(path string) (summary, error) {
	data, err := readFile(path)
	if err != nil {
		return summary{}, err
	}
	if !isList(path) {
		conf, err := libcni.NetworkPluginConfFromBytes(data)
		if err != nil {
			return summary{}, fmt.Errorf("%w: %w", ErrMalformed, err)
		}
		return summary{conf.Network.Name, conf.Network.CNIVersion, []string{conf.Network.Type}}, checkVersion(conf.Network.CNIVersion)
	}
	list, err := libcni.NetworkConfFromBytes(data)
	if err != nil {
		return summary{}, fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	types, err := pluginTypes(path, data)
	return summary{list.Name, list.CNIVersion, types}, err
}

// isOld says that a program was made with a CNI library of before 1.0, as Go notes in it.
func predatesCNI1(binary string) bool {
	info, err := buildinfo.ReadFile(binary)
	return err == nil && slices.ContainsFunc(info.Deps, func(m *debug.Module) bool {
		return m.Path == "github.com/containernetworking/cni" && strings.HasPrefix(m.Version, "v0.")
	})
}
