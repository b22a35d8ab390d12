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
	"context"
	"errors"
	"sync"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/utils/clock"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/internal/criconfig"
)

const (
	// Recheck is how often the CNI configuration is checked when no file change is observed.
	Recheck = time.Minute
	// debounceDelay gives another process time to finish writing before the configuration is read.
	debounceDelay = 100 * time.Millisecond
	// minRepairInterval is the minimum time between two repairs of the configuration. It is short enough
	// that aether-cni is added back within 2.5 seconds, even on a slow disk.
	minRepairInterval = time.Second
	// repairLogLimit limits log output. If aether-cni is added back to the CNI configuration this many
	// times in one minute, the Keeper logs a conflict with another process and logs no more repairs in
	// that minute. A normal CNI upgrade stays below the limit.
	repairLogLimit = 4
)

// Keeper keeps the aether-cni entry in the active CNI configuration. If the entry is removed, it
// restores the entry that it last observed, or else the one in agent.EntryFile. It never creates a
// network configuration or adds the entry to an inactive one.
type Keeper struct {
	// Dir is the CNI configuration directory.
	Dir string
	// Bin is the CNI binary directory. If it is empty or does not exist, binaries are not checked.
	Bin string
	// Pods, if set, reports whether any Pod on the node has a network namespace.
	Pods func() bool
	// Attached, if set, reports whether any Pod on the node was set up through aether-cni.
	Attached func() bool
	// Ask, if set, queries the container runtime for its CNI settings. If the query fails, the Keeper
	// relies only on the files on disk.
	Ask func(context.Context) (criconfig.Config, error)
	// NodeDir and NodeBin are the host paths of Dir and Bin, for comparison with the paths that the
	// container runtime reports.
	NodeDir, NodeBin Folder
	Log              logr.Logger
	// Clock defaults to the real clock.
	Clock clock.WithTicker
	// Reasserted, if set, is called each time aether-cni is restored in the CNI configuration.
	Reasserted func()

	// entry is the JSON object for aether-cni that was last seen in the CNI configuration, or nil. Only
	// Run accesses the fields of this group, so they need no lock.
	entry []byte
	// loggedCandidates are the files that were last logged as possibly used by CRI-O.
	loggedCandidates []string
	// repairs is the number of times that the CNI configuration was repaired since repairWindowStart.
	repairs           int
	repairWindowStart time.Time

	mu            sync.Mutex
	chainProblem  chainProblem
	runtimeConfig runtimeConfig
}

// Run watches and repairs the CNI configuration until ctx is done. It always returns nil, because any
// problem with the directory may be fixed while the agent runs.
func (k *Keeper) Run(ctx context.Context) error {
	watcher := dirWatcher{path: k.Dir, binDir: k.Bin}
	defer watcher.close()
	polling := false
	for ctx.Err() == nil {
		// Start the watch before reading, so that no change is missed in between.
		err := watcher.watch()
		if err != nil && !polling {
			k.Log.Error(err, "Cannot watch the CNI configuration directory; polling it every second", "directory", k.Dir)
		}
		polling = err != nil

		timeout, debounce := k.checkAndRepair(ctx)
		if polling {
			timeout = minRepairInterval
		}
		watcher.wait(ctx, k.clock(), timeout, debounce)
	}
	return nil
}

// checkAndRepair makes one pass over the CNI configuration. It returns the delay until the next pass: timeout applies
// if no file changes, and debounce applies from the first change.
func (k *Keeper) checkAndRepair(ctx context.Context) (timeout, debounce time.Duration) {
	// The runtime's settings determine which file to repair, and a loaded drop-in ends a series of repairs.
	if k.lastRuntimeConfig().queriedAt.IsZero() || k.currentProblem().repairs >= maxConsecutiveRepairs {
		k.queryRuntime(ctx)
	}
	expectedDropIn := k.lastRuntimeConfig().expectsDropIn()

	repaired, err := k.repair()
	k.recordResult(repaired, err)
	if repaired != "" {
		k.reportRepair(repaired)
		return minRepairInterval, minRepairInterval // Check soon whether aether-cni was removed from the CNI configuration again.
	}

	untilNextQuery := k.queryRuntime(ctx)
	// Poll if the problem can be resolved without a watch event. For example, a missing plugin may be
	// added in a subdirectory, which is not watched. Nor does an event announce a deleted drop-in, or a
	// downgraded runtime that ignores it.
	usesDropIn := expectedDropIn || k.lastRuntimeConfig().expectsDropIn()
	if usesDropIn || errors.Is(err, ErrChanged) || errors.Is(err, ErrNoPlugins) {
		return minRepairInterval, debounceDelay
	}
	return untilNextQuery, debounceDelay
}

func (k *Keeper) clock() clock.WithTicker {
	return cmp.Or[clock.WithTicker](k.Clock, clock.RealClock{})
}

// reportRepair logs that aether-cni was added to a CNI configuration file, and calls the Reasserted
// callback. It logs at most repairLogLimit lines per minute, in case another process keeps removing
// aether-cni.
func (k *Keeper) reportRepair(file string) {
	if now := k.clock().Now(); now.Sub(k.repairWindowStart) >= Recheck {
		k.repairWindowStart = now
		k.repairs = 0
	}

	k.repairs++
	switch {
	case k.repairs < repairLogLimit:
		k.Log.Info("Added "+agent.PluginType+" to the CNI configuration", "file", file)
	case k.repairs == repairLogLimit:
		k.Log.Error(nil, "Another process keeps removing "+agent.PluginType+" from the CNI configuration; restoring the entry once per second", "file", file)
	}
	if k.Reasserted != nil {
		k.Reasserted()
	}
}
