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
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

const (
	// firstConfigTimeout is how long a new node may have no CNI configuration before Ready fails.
	firstConfigTimeout = 3 * Recheck
	// maxConsecutiveRepairs is how many times in a row aether-cni must be restored in the CNI
	// configuration before the agent reports a conflict with another process. A single repair is normal
	// when the primary CNI rewrites its file.
	maxConsecutiveRepairs = 3
)

var (
	errRepeatedlyRemoved = errors.New("another process keeps removing the aether-cni entry from the CNI configuration; use containerd 2.1 or later, or configure that process not to rewrite the file (for Cilium, set cni.exclusive=false)")
	errRecentlyRestored  = errors.New("the aether-cni entry was just restored in the CNI configuration; waiting to confirm that it is not removed again")
	errNoBinary          = errors.New("the agent restores the aether-cni binary within seconds; if the whole CNI binary directory was deleted, delete the agent's Pod so that the directory is mounted again")
)

// chainProblem records why and since when aether-cni is missing from the CNI configuration. It is zero
// if the last check found aether-cni there.
type chainProblem struct {
	err   error
	since time.Time
	// repairs counts how often aether-cni was restored in the CNI configuration since the problem began.
	// It is reset only when a later check finds aether-cni still there.
	repairs int
	// logged is the error that was logged last.
	logged string
}

// Chained reports whether the active CNI configuration currently includes aether-cni. It returns false
// if the configuration cannot be read.
func (k *Keeper) Chained() bool {
	_, chained, _ := k.inspect()
	return chained
}

// inspect returns the path of the active configuration and whether it includes aether-cni. An error
// means that Pods cannot go through the plugin, even if the configuration lists it.
func (k *Keeper) inspect() (path string, chained bool, err error) {
	found, err := k.activeCandidates()
	if err != nil {
		return "", false, err
	}

	path = found[0]
	data, err := readList(path)
	if err != nil {
		return path, false, err
	}

	types, err := pluginTypes(path, data)
	if err != nil {
		return path, false, fmt.Errorf("%s: %w", path, err)
	}

	runtime := k.lastRuntimeConfig()
	isIdle := k.Ask != nil && runtime.queriedAt.IsZero() // A Keeper that does not run can only trust the files.
	loadsDropIn := runtime.dropIns == dropInsLoaded || isIdle || needsDropIn(path, data, runtime.reported)
	chained = slices.Contains(types, agent.PluginType) || (loadsDropIn && HasDropIn(path, data))
	if err := k.checkBinaries(path, data, chained); err != nil {
		return path, chained, fmt.Errorf("%s: %w", path, err)
	}
	return path, chained, nil
}

// Ready is the readiness check for the CNI configuration. Like Steady, it fails if new Pods do not go
// through aether-cni, but it tolerates a missing configuration on a new node that has no Pods and is
// waiting for its primary CNI. Problems that the agent repairs within seconds need no such tolerance,
// because the readiness probe must fail three times in a row.
func (k *Keeper) Ready() error {
	err := k.Steady()
	if errors.Is(err, ErrNone) && k.awaitsFirstConfig() {
		return nil
	}
	return err
}

// Steady returns nil if new Pods go through aether-cni, according to both the container runtime and
// the files on disk. Otherwise the error names the file or directory and the remedy. After aether-cni
// is restored in the CNI configuration, Steady keeps failing until a later check finds it still there,
// because another process may remove it again immediately.
func (k *Keeper) Steady() error {
	path, chained, fileErr := k.inspect()
	runtime := k.lastRuntimeConfig()
	if k.Ask != nil && runtime.queriedAt.IsZero() {
		return errRuntimeNotQueried
	}

	// Report a wrong directory first. Errors in a directory that the runtime does not use are
	// irrelevant.
	dirErr := runtime.checkDirs(k.NodeDir, k.NodeBin, chained)
	err := cmp.Or(dirErr, fileErr, k.checkEntry(path, chained))
	if err == nil || runtime.hasLoadedEntry(chained) {
		return err
	}
	return runtime.withConfDirAdvice(err, k.NodeDir, k.NodeBin)
}

// checkEntry returns an error if aether-cni is missing from the active configuration, or was just restored there.
func (k *Keeper) checkEntry(path string, chained bool) error {
	switch problem := k.currentProblem(); {
	case problem.repairs >= maxConsecutiveRepairs:
		return fmt.Errorf("cannot keep %s in %s: %w", agent.PluginType, path, errRepeatedlyRemoved)
	case chained && problem.repairs > 0:
		return fmt.Errorf("%s was missing from %s: %w", agent.PluginType, path, errRecentlyRestored)
	case chained:
		return nil
	case problem.err != nil && problem.repairs == 0:
		return fmt.Errorf("%s is missing from %s: %w", agent.PluginType, path, problem.err)
	}
	return fmt.Errorf("%s is missing from %s", agent.PluginType, path)
}

// checkBinaries returns an error if the container runtime would not find the aether-cni binary.
func (k *Keeper) checkBinaries(path string, data []byte, chained bool) error {
	if k.Bin == "" || Missing(k.Bin) {
		return nil
	}
	if reported := k.lastRuntimeConfig().reported; reported != nil {
		if err := checkBinDir(*reported, k.NodeBin); err != nil {
			return err
		}
		// If the runtime reported no settings, check the binaries on disk instead. Skip that check if
		// aether-cni has already set up a Pod, which proves that the runtime finds the binary.
	} else if !chained || k.Attached == nil || !k.Attached() {
		if err := CheckPrograms(path, data, k.Bin); err != nil {
			return err
		}
	}
	if binary := filepath.Join(k.Bin, agent.PluginType); Missing(binary) {
		return fmt.Errorf("%s is missing: %w", binary, errNoBinary)
	}
	return nil
}

// awaitsFirstConfig reports whether the node may still be waiting for its first CNI configuration.
func (k *Keeper) awaitsFirstConfig() bool {
	problem := k.currentProblem()
	return (k.Pods == nil || !k.Pods()) && (problem.err == nil || k.clock().Since(problem.since) < firstConfigTimeout)
}

func (k *Keeper) currentProblem() chainProblem {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.chainProblem
}

// recordResult stores the result of an attempt to repair the CNI configuration, for use by the
// readiness check, and logs it if it has changed.
func (k *Keeper) recordResult(repaired string, err error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	previous := k.chainProblem
	if err == nil && repaired == "" {
		k.chainProblem = chainProblem{}
		if previous.err != nil && previous.repairs == 0 {
			k.Log.Info("Another process added "+agent.PluginType+" to the CNI configuration", "directory", k.Dir)
		}
		return
	}
	if previous.err == nil {
		k.chainProblem.since = k.clock().Now()
	}

	k.chainProblem.err = err
	if repaired != "" {
		k.chainProblem.err = errRepeatedlyRemoved
		k.chainProblem.repairs++
	}
	if err != nil && previous.logged != err.Error() {
		k.chainProblem.logged = err.Error()
		k.Log.Error(err, "Cannot add "+agent.PluginType+" to the CNI configuration", "directory", k.Dir)
	}
}
