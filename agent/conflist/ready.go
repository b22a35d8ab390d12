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
	// maxConsecutiveRepairs is the number of consecutive repairs that indicates a conflict with
	// another process, rather than a primary CNI that rewrote its file once.
	maxConsecutiveRepairs = 3
)

var (
	errRepeatedlyRemoved = errors.New("another process keeps removing the entry; configure that process not to rewrite the file (for Cilium, set cni.exclusive=false)")
	errRecentlyRestored  = errors.New("the entry was just restored; waiting to confirm that it is not removed again")
	errNoBinary          = errors.New("the agent restores the binary within seconds; if the directory itself was deleted, delete the agent's Pod")
)

// chainProblem records why and since when the aether-cni entry is missing. It is zero if the last
// check found the entry in place.
type chainProblem struct {
	err   error
	since time.Time
	// repairs counts how often the entry was restored since the problem began. The problem is cleared
	// only when a later check finds the entry still in place.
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
// means that Pods cannot go through the plugin, even if the entry is present.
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
	chained = slices.Contains(types, agent.PluginType) ||
		HasDropIn(path, data) && needsDropIn(path, data, k.lastRuntimeConfig().reported)
	if err := k.checkBinaries(path, data, chained); err != nil {
		return path, chained, fmt.Errorf("%s: %w", path, err)
	}
	return path, chained, nil
}

// Ready is like Steady, but tolerates a missing configuration on a new node that has no Pods and is
// waiting for its primary CNI. Problems that the agent repairs within seconds need no such tolerance,
// because the readiness probe must fail three times in a row.
func (k *Keeper) Ready() error {
	err := k.Steady()
	if errors.Is(err, ErrNone) && k.awaitsFirstConfig() {
		return nil
	}
	return err
}

// Stays reports whether Steady returns nil.
func (k *Keeper) Stays() bool { return k.Steady() == nil }

// Steady returns nil if new Pods go through aether-cni, according to both the container runtime and
// the files on disk. Otherwise the error names the file or directory and the remedy. A restored entry
// counts only after a later check finds it still in place, because another process may remove it again
// immediately.
func (k *Keeper) Steady() error {
	path, chained, err := k.inspect()
	runtime := k.lastRuntimeConfig()
	if k.Ask != nil && runtime.queriedAt.IsZero() {
		return errRuntimeNotQueried
	}
	// Report a wrong directory first. Errors in a directory that the runtime does not use are
	// irrelevant.
	if err := runtime.checkDirs(k.NodeDir, k.NodeBin, chained); err != nil {
		return err
	}
	if err != nil {
		return err
	}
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
		// An attached Pod proves that the directory is correct, so the next check is then skipped.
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

// recordResult stores the result of a repair attempt for Ready, and logs it if it has changed.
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
