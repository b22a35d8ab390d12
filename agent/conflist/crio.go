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

// ErrUnseen means that the agent cannot determine whether CRI-O uses a configuration, because that
// depends on a binary directory that is not mounted in the agent's container.
var ErrUnseen = errors.New("cannot determine whether CRI-O uses this file as its CNI configuration: CRI-O skips a file whose plugin is not installed, and the agent can search only one of CRI-O's plugin directories; if the plugin is installed, set cniBinDir to its directory, otherwise delete the unused configuration file")

// binaryLookup describes the CNI plugin binaries in the directory that the agent has mounted.
type binaryLookup struct {
	// missing reports whether a binary is absent from the directory. predatesCNI1 reports whether the
	// binary is too old to support CNI 1.0.
	missing, predatesCNI1 func(binary string) bool
	// onlyDir is true if the directory that the agent has mounted is CRI-O's only CNI binary directory.
	onlyDir bool
}

// crioCandidates returns the configuration files that CRI-O may be using, in its order of preference.
// It returns at least one file or an error.
//
// CRI-O uses the first valid file (see loadNetworks in ocicni). It skips a file that is malformed,
// refers to a missing binary, or has a cniVersion that one of its plugins does not support. CRI-O
// checks versions by running the plugins. The agent never runs third-party binaries and cannot repeat
// that check, so it may return a file that CRI-O skips. If network is set, CRI-O accepts only the
// network with that name.
//
// unverifiedBinary is the first plugin of the first candidate, if that plugin's binary may be in a
// directory that the agent cannot read.
func crioCandidates(dir, network string, bin binaryLookup) (found []string, unverifiedBinary string, err error) {
	files, err := listConfigFiles(dir)
	if err != nil {
		return nil, "", err
	}

	for _, path := range files {
		c, err := readSummary(path)
		missing := slices.IndexFunc(c.types, bin.missing)
		isInvalid := errors.Is(err, ErrMalformed) || errors.Is(err, ErrNoPlugins)
		isOtherNetwork := network != "" && c.name != network
		lacksPlugin := bin.onlyDir && missing >= 0
		switch {
		case isInvalid || isOtherNetwork || lacksPlugin:
			continue
		case c.version >= "1" && slices.ContainsFunc(c.types, bin.predatesCNI1):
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
		return nil, "", fmt.Errorf("%w in %s for the network %s, which CRI-O is configured to use; install that network, or change cni_default_network", ErrNone, dir, network)
	}
	return files[:1], "", nil // No file is usable. Return the first, so that its error is reported.
}

// summary holds the fields that CRI-O uses to select a configuration: the network name, the CNI
// version and the plugin types.
type summary struct {
	name, version string
	types         []string
}

// readSummary reads and parses a configuration file. It can return ErrMalformed, ErrNewer,
// ErrNoPlugins or a read error.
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

// predatesCNI1 reports whether a binary's Go build information lists a CNI library older than 1.0.
func predatesCNI1(binary string) bool {
	info, err := buildinfo.ReadFile(binary)
	return err == nil && slices.ContainsFunc(info.Deps, func(m *debug.Module) bool {
		return m.Path == "github.com/containernetworking/cni" && strings.HasPrefix(m.Version, "v0.")
	})
}
