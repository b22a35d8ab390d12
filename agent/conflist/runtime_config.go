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
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/cri"
)

const (
	// hearing is what the runtime has to answer. Meanwhile nothing is put back.
	queryTimeout = 500 * time.Millisecond
	// quiet is the least time between two questions.
	minQueryInterval = 3 * time.Second
)

var (
	errRuntimeNotQueried = errors.New("the container runtime has yet to be asked which CNI configuration it uses")
	errNotReloaded       = errors.New("the runtime has yet to load what is there now: restart it if this lasts")
)

// word is what the runtime said last.
type runtimeConfig struct {
	// at is when it was asked; zero before.
	queriedAt time.Time
	// said is nil where it did not answer.
	reported *cri.Config
}

// Folder is one of the node's.
type Folder struct {
	// Name is what our settings call it.
	Name string
	// Root is its path within its filesystem, without links; it may be unknown.
	Root string
}

// is says whether a path on the node leads to the folder. Links of the node cannot be followed from
// here, and its filesystems may be mounted anywhere.
func (f Folder) matches(path string) bool {
	path = filepath.Clean(path)
	return path == filepath.Clean(f.Name) || len(f.Root) > 1 && (strings.HasSuffix(path, f.Root) || strings.HasSuffix(f.Root, path))
}

// against says what the runtime's word has against our folders, where the configuration in force has
// our entry, or has not. Of two folders that have to be set both are told at once.
func (r runtimeConfig) checkDirs(dir, bin Folder, chained bool) error {
	if r.reported == nil {
		return nil
	}
	switch {
	case chained && slices.Contains(r.reported.Loaded, agent.PluginType): // Whatever the runtime calls the folder.
		return nil
	case !dir.matches(r.reported.ConfDir):
		err := fmt.Errorf("the runtime reads its CNI configuration from %s: set cniConfDir to that", r.reported.ConfDir)
		if binErr := checkBinDir(*r.reported, bin); binErr != nil {
			err = fmt.Errorf("%w; and %w", err, binErr)
		}
		return err
	case chained && r.reported.Loaded != nil:
		return fmt.Errorf("%s: %w", r.reported.ConfDir, errNotReloaded)
	}
	return nil
}

// finds says why a runtime would find no plugin in a folder, if that is known.
func checkBinDir(reported cri.Config, bin Folder) error {
	if len(reported.PluginDirs) == 0 || bin == (Folder{}) || slices.ContainsFunc(reported.PluginDirs, bin.matches) {
		return nil
	}
	return fmt.Errorf("the runtime finds its plugins in %s: set cniBinDir to that", strings.Join(reported.PluginDirs, " or "))
}

// inForce finds the configuration that the runtime uses. Others follow where CRI-O may pass over it, which cannot
// be known here.
func (k *Keeper) activeCandidates() ([]string, error) {
	reported := k.lastRuntimeConfig().reported
	if reported == nil || reported.Loaded != nil {
		path, err := InForce(k.Dir)
		return []string{path}, err
	}
	found, unverifiedBinary, err := crioCandidates(k.Dir, reported.Network, binaryLookup{
		missing: func(binary string) bool { // Ours is put back.
			return binary != agent.PluginType && checkBinDir(*reported, k.NodeBin) == nil && Missing(filepath.Join(k.Bin, binary))
		},
		predatesCNI1: func(binary string) bool { // Of two with a name CRI-O takes that of its first folder.
			return len(reported.PluginDirs) > 0 && k.NodeBin.matches(reported.PluginDirs[0]) && predatesCNI1(filepath.Join(k.Bin, binary))
		},
		onlyDir: len(reported.PluginDirs) == 1,
	})
	// An entry that is there has worked before: a reboot must not close a Node for want of proof.
	if unverifiedBinary != "" && len(found) > 1 && !mentionsPlugin(found[0]) {
		return nil, fmt.Errorf("%s names %s, which is not in %s: %w", found[0], unverifiedBinary, k.Bin, ErrUnseen)
	}
	return found, err
}

func (k *Keeper) lastRuntimeConfig() runtimeConfig {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.runtimeConfig
}

// listen asks the runtime, unless it was asked a moment ago, and says when to do so again.
func (k *Keeper) queryRuntime(ctx context.Context) time.Duration {
	if k.Ask == nil {
		return Recheck
	}
	previous := k.lastRuntimeConfig()
	if remaining := minQueryInterval - k.clock().Since(previous.queriedAt); remaining > 0 {
		return remaining
	}
	current := runtimeConfig{queriedAt: k.clock().Now()}
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	reported, err := k.Ask(ctx)
	if err == nil {
		current.reported = &reported
	}
	k.mu.Lock()
	k.runtimeConfig = current
	k.mu.Unlock()

	switch hadConfig := previous.reported != nil; {
	case err == nil && !hadConfig:
		k.Log.Info("The container runtime says which CNI configuration it uses", "folder", reported.ConfDir, "plugins", reported.PluginDirs)
	case err != nil && (hadConfig || previous.queriedAt.IsZero()):
		k.Log.Info("Going by the node's files: the container runtime does not say which CNI configuration it uses", "reason", err.Error())
	}
	switch err := k.Steady(); {
	case err == nil:
		return Recheck
	case errors.Is(err, errNotReloaded):
		_ = triggerReload(k.Dir) // If it cannot be stirred, a person is told.
	}
	return minQueryInterval
}
