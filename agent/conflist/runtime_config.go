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
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/internal/criconfig"
)

const (
	// queryTimeout limits a query to the container runtime. It is short because the agent cannot repair
	// the CNI configuration while it waits for the response.
	queryTimeout = 500 * time.Millisecond
	// minQueryInterval is the minimum time between two queries to the container runtime.
	minQueryInterval = 3 * time.Second
	// maxUnansweredQueries is how often a new agent asks whether an existing drop-in is loaded, before it adds the inline
	// entry. The runtime can be too busy to answer after a reboot.
	maxUnansweredQueries = 10
)

var (
	errRuntimeNotQueried = errors.New("the agent has not yet queried the container runtime for its CNI configuration")
	errNotReloaded       = errors.New("the container runtime has not loaded the current CNI configuration; restart the runtime if this persists")
	errWrongBinDir       = errors.New("set cniBinDir to that directory")
)

// runtimeConfig is the result of the latest query for the container runtime's CNI settings.
type runtimeConfig struct {
	// queriedAt is the time of the query. It is zero before the first query.
	queriedAt time.Time
	// reported is the runtime's response, or nil if the query failed.
	reported *criconfig.Config
	// queries counts all queries so far, and dropIns sums up their responses.
	queries int
	dropIns dropInSupport
}

func (r runtimeConfig) expectsDropIn() bool {
	return r.dropIns == dropInsExpected || r.dropIns == dropInsLoaded
}

// dropInSupport describes how the container runtime treats aether-cni's drop-in.
type dropInSupport int

const (
	dropInsUnknown  dropInSupport = iota // The runtime has never answered.
	dropInsIgnored                       // The runtime is too old, uses another directory, or does not report its plugins.
	dropInsExpected                      // The runtime's version supports drop-ins.
	dropInsLoaded                        // The runtime has loaded the drop-in at least once.
)

// after returns the support after a response of the runtime. dir is the agent's configuration directory.
func (s dropInSupport) after(reported criconfig.Config, dir Folder) dropInSupport {
	usesDir := dir.matches(reported.ConfDir) || slices.Contains(reported.Loaded, agent.PluginType)
	switch {
	case reported.LoadedDropIn || (reported.SupportsDropIns && s == dropInsLoaded): // It loads nothing during a rewrite.
		return dropInsLoaded
	case reported.SupportsDropIns && usesDir:
		return dropInsExpected
	}
	return dropInsIgnored
}

// Folder identifies a directory on the host.
type Folder struct {
	// Name is the host path as configured in cniConfDir or cniBinDir.
	Name string
	// Root is the directory's path within its filesystem, with symlinks resolved. It is empty if
	// unknown.
	Root string
}

// equals reports whether a host path is one of the two known paths of this directory.
func (f Folder) equals(path string) bool {
	path = filepath.Clean(path)
	return path == filepath.Clean(f.Name) || path == f.Root
}

// matches reports whether a host path may refer to this directory. It also compares path suffixes,
// because the container can neither follow the host's symlinks nor see the host's mount points.
func (f Folder) matches(path string) bool {
	path = filepath.Clean(path)
	return path == filepath.Clean(f.Name) || (len(f.Root) > 1 && (strings.HasSuffix(path, f.Root) || strings.HasSuffix(f.Root, path)))
}

// checkDirs returns an error if the container runtime uses another configuration directory than the
// agent, or has not loaded the aether-cni entry. chained states whether the configuration file on disk
// lists aether-cni. If the binary directory is also wrong, the error reports both directories.
func (r runtimeConfig) checkDirs(dir, bin Folder, chained bool) error {
	if r.reported == nil {
		return nil
	}

	switch {
	case r.hasLoadedEntry(chained):
		return nil
	case !dir.matches(r.reported.ConfDir):
		err := fmt.Errorf("the container runtime reads its CNI configuration from %s; set cniConfDir to that directory", r.reported.ConfDir)
		return r.withBinDirAdvice(err, bin)
	case chained && r.reported.Loaded != nil:
		return fmt.Errorf("%s: %w", r.reported.ConfDir, errNotReloaded)
	}
	return nil
}

// hasLoadedEntry reports whether both the agent's directory and the container runtime have aether-cni. The paths of
// their directories then need no comparison.
func (r runtimeConfig) hasLoadedEntry(chained bool) bool {
	return chained && r.reported != nil && slices.Contains(r.reported.Loaded, agent.PluginType)
}

// withConfDirAdvice adds the container runtime's configuration directory to an error, if only its suffix matches dir.
// That path can be the target of a symlink, or another directory, such as /var/lib/rancher/k3s/agent/etc/cni/net.d.
func (r runtimeConfig) withConfDirAdvice(err error, dir, bin Folder) error {
	matchesOnlySuffix := r.reported != nil && dir.matches(r.reported.ConfDir) && !dir.equals(r.reported.ConfDir)
	if !matchesOnlySuffix {
		return err
	}

	advice := fmt.Errorf("the container runtime reads its CNI configuration from %s; set cniConfDir to that directory, unless %s is a link to it",
		r.reported.ConfDir, dir.Name)
	if !errors.Is(err, errWrongBinDir) {
		advice = r.withBinDirAdvice(advice, bin)
	}
	return fmt.Errorf("%w. The error with the current settings is: %w", advice, err)
}

// withBinDirAdvice adds the container runtime's binary directories to an error about its configuration directory,
// unless bin is one of them. A matching suffix is not enough, because the directory of MicroK8s ends in /opt/cni/bin.
func (r runtimeConfig) withBinDirAdvice(err error, bin Folder) error {
	dirs := r.reported.PluginDirs
	if len(dirs) == 0 || bin == (Folder{}) || slices.ContainsFunc(dirs, bin.equals) {
		return err
	}
	return fmt.Errorf("%w; in addition, %w", err, binDirError(dirs))
}

// checkBinDir returns an error if bin is known not to be one of the container runtime's CNI binary
// directories.
func checkBinDir(reported criconfig.Config, bin Folder) error {
	if len(reported.PluginDirs) == 0 || bin == (Folder{}) || slices.ContainsFunc(reported.PluginDirs, bin.matches) {
		return nil
	}
	return binDirError(reported.PluginDirs)
}

func binDirError(runtimeDirs []string) error {
	return fmt.Errorf("the container runtime loads CNI plugins from %s; %w", strings.Join(runtimeDirs, " or "), errWrongBinDir)
}

// activeCandidates returns the configuration file that the container runtime is assumed to use. For
// CRI-O, it is followed by the files that CRI-O would fall back to.
func (k *Keeper) activeCandidates() ([]string, error) {
	reported := k.lastRuntimeConfig().reported
	if reported == nil || reported.Loaded != nil {
		path, err := InForce(k.Dir)
		return []string{path}, err
	}

	found, unverifiedBinary, err := crioCandidates(k.Dir, reported.Network, binaryLookup{
		missing: func(binary string) bool { // aether-cni never counts as missing, because the agent restores that binary.
			return binary != agent.PluginType && checkBinDir(*reported, k.NodeBin) == nil && Missing(filepath.Join(k.Bin, binary))
		},
		predatesCNI1: func(binary string) bool { // Check only CRI-O's first plugin directory; a binary in a later one may be shadowed.
			return len(reported.PluginDirs) > 0 && k.NodeBin.matches(reported.PluginDirs[0]) && predatesCNI1(filepath.Join(k.Bin, binary))
		},
		onlyDir: len(reported.PluginDirs) == 1,
	})
	// Fail if it is unclear which file CRI-O uses, unless the first file already lists aether-cni. Such a
	// file was accepted before, and rejecting it now would leave a working Node tainted after a reboot.
	if unverifiedBinary != "" && len(found) > 1 && !mentionsPlugin(found[0]) {
		return nil, fmt.Errorf("%s uses plugin %s, which is not in %s: %w", found[0], unverifiedBinary, k.Bin, ErrUnseen)
	}
	return found, err
}

func (k *Keeper) lastRuntimeConfig() runtimeConfig {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.runtimeConfig
}

// queryRuntime refreshes the container runtime's CNI settings, at most once per minQueryInterval. It
// returns the delay until the next query.
func (k *Keeper) queryRuntime(ctx context.Context) time.Duration {
	if k.Ask == nil {
		return Recheck
	}

	previous := k.lastRuntimeConfig()
	if remaining := minQueryInterval - k.clock().Since(previous.queriedAt); remaining > 0 {
		return remaining
	}

	current := runtimeConfig{queriedAt: k.clock().Now(), queries: previous.queries + 1, dropIns: previous.dropIns}
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	reported, err := k.Ask(ctx)
	if err == nil {
		current.reported = &reported
		current.dropIns = previous.dropIns.after(reported, k.NodeDir)
	}

	k.mu.Lock()
	k.runtimeConfig = current
	k.mu.Unlock()

	switch hadConfig := previous.reported != nil; {
	case err == nil && !hadConfig:
		k.Log.Info("Read the CNI settings of the container runtime", "directory", reported.ConfDir, "plugins", reported.PluginDirs)
	case err != nil && (hadConfig || previous.queriedAt.IsZero()):
		k.Log.Info("Cannot read the CNI settings of the container runtime; relying on the files on the node", "reason", err.Error())
	}

	switch err := k.Steady(); {
	case err == nil:
		return Recheck
	case errors.Is(err, errNotReloaded):
		_ = triggerReload(k.Dir) // If this fails, Steady keeps reporting errNotReloaded to the user.
	}
	return minQueryInterval
}
