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
	// patience is how long a node may wait for its first CNI configuration before Ready says so.
	firstConfigTimeout = 3 * Recheck
	// lost is how many repairs in a row are more than a base CNI that writes its file anew.
	maxConsecutiveRepairs = 3
)

var (
	errRepeatedlyRemoved = errors.New("another program takes it out whenever it is put back: have that leave the file as it is; for Cilium, set cni.exclusive=false")
	errRecentlyRestored  = errors.New("it was put back a moment ago, and has yet to be seen to stay")
	errNoBinary          = errors.New("it is put back within seconds; where the folder itself was removed, delete the agent's Pod")
)

// trouble is why the entry is missing, and since when; zero where it was there without us.
type chainProblem struct {
	err   error
	since time.Time
	// repairs is how often the entry was put back since then. Only another look tells
	// whether it stays.
	repairs int
	// logged is the error that was logged last.
	logged string
}

// Chained says whether the configuration in force has our entry at this moment. Where
// that cannot be known, it has not.
func (k *Keeper) Chained() bool {
	_, chained, _ := k.inspect()
	return chained
}

// look finds the configuration in force, and whether it has our entry. An error says why no Pod
// would go through our plugin, entry or not.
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
	chained = slices.Contains(types, agent.PluginType)
	if err := k.checkBinaries(path, data, chained); err != nil {
		return path, chained, fmt.Errorf("%s: %w", path, err)
	}
	return path, chained, nil
}

// Ready is Steady with patience for a node that has no Pods yet, and waits for its base CNI. What
// is put back within seconds needs none: the kubelet asks three times before it believes an error.
func (k *Keeper) Ready() error {
	err := k.Steady()
	if errors.Is(err, ErrNone) && k.awaitsFirstConfig() {
		return nil
	}
	return err
}

// Stays says whether Steady has nothing to say.
func (k *Keeper) Stays() bool { return k.Steady() == nil }

// Steady is nil where Pods that start now go through our plugin, by the runtime's own word and the
// node's files. Otherwise the error names the file or folder, and what to do. An entry that was put
// back has to be seen to stay: it is there for an instant also where another program takes it out
// each time.
func (k *Keeper) Steady() error {
	path, chained, err := k.inspect()
	runtime := k.lastRuntimeConfig()
	if k.Ask != nil && runtime.queriedAt.IsZero() {
		return errRuntimeNotQueried
	}
	// What is wrong in a folder that the runtime does not use is beside the point.
	if err := runtime.checkDirs(k.NodeDir, k.NodeBin, chained); err != nil {
		return err
	}
	if err != nil {
		return err
	}
	switch problem := k.currentProblem(); {
	case problem.repairs >= maxConsecutiveRepairs:
		return fmt.Errorf("%s does not stay in %s: %w", agent.PluginType, path, errRepeatedlyRemoved)
	case chained && problem.repairs > 0:
		return fmt.Errorf("%s was missing in %s: %w", agent.PluginType, path, errRecentlyRestored)
	case chained:
		return nil
	case problem.err != nil && problem.repairs == 0:
		return fmt.Errorf("%s is missing in %s: %w", agent.PluginType, path, problem.err)
	}
	return fmt.Errorf("%s is missing in %s", agent.PluginType, path)
}

// findable says why the runtime would not find our plugin's program.
func (k *Keeper) checkBinaries(path string, data []byte, chained bool) error {
	if k.Bin == "" || Missing(k.Bin) {
		return nil
	}
	if reported := k.lastRuntimeConfig().reported; reported != nil {
		if err := checkBinDir(*reported, k.NodeBin); err != nil {
			return err
		}
		// Pods that came through the plugin prove more than any file.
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

// expected says whether a configuration that is not there may be yet to come.
func (k *Keeper) awaitsFirstConfig() bool {
	problem := k.currentProblem()
	return (k.Pods == nil || !k.Pods()) && (problem.err == nil || k.clock().Since(problem.since) < firstConfigTimeout)
}

func (k *Keeper) currentProblem() chainProblem {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.chainProblem
}

// note keeps the outcome of a look for Ready, and logs it where it is news.
func (k *Keeper) recordResult(repaired string, err error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	previous := k.chainProblem
	if err == nil && repaired == "" {
		k.chainProblem = chainProblem{}
		if previous.err != nil && previous.repairs == 0 {
			k.Log.Info("Somebody else put "+agent.PluginType+" into the CNI configuration", "folder", k.Dir)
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
		k.Log.Error(err, "Cannot put "+agent.PluginType+" into the CNI configuration", "folder", k.Dir)
	}
}
