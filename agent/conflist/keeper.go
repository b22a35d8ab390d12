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
	"sync"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/utils/clock"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/cri"
)

const (
	// Recheck is the time between two looks at a folder in which nothing seems to happen.
	Recheck = time.Minute
	// settle is what a writer is given to finish what it began.
	debounceDelay = 100 * time.Millisecond
	// pace is the least time between two writes of ours. Another program may take the
	// entry out as fast as it likes; it is back within 2.5 s, a slow disk included.
	minRepairInterval = time.Second
	// fight is how many repairs within Recheck are more than upgrades of a base CNI.
	repairLogLimit = 4
)

// Keeper keeps our plugin's entry in the configuration that the runtime uses. It puts
// back the entry that it last saw in one, and that of agent.EntryFile if it never did. It
// creates no configuration, and leaves those alone that are not in force.
type Keeper struct {
	// Dir is the folder of CNI configurations.
	Dir string
	// Bin is that of the runtime's plugins. Where it is empty, or there is no such folder,
	// nothing goes by what is in it: manifests of earlier releases do not mount it.
	Bin string
	// Pods, if set, says whether there are Pods with a network on the node.
	Pods func() bool
	// Attached, if set, says whether one of them came through our plugin.
	Attached func() bool
	// Ask, if set, has the container runtime say which CNI configuration it uses. Files decide
	// alone where it does not answer.
	Ask func(context.Context) (cri.Config, error)
	// NodeDir and NodeBin are Dir and Bin as the runtime may call them.
	NodeDir, NodeBin Folder
	Log              logr.Logger
	// Clock is the real one where it is nil.
	Clock clock.WithTicker
	// Reasserted, if set, is called after each time that the entry was put back.
	Reasserted func()

	// entry is the one last seen; nil before. It and the next three are Run's alone.
	entry []byte
	// told are the configurations that were said last to be possible.
	loggedCandidates []string
	// repairs counts since counting.
	repairs           int
	repairWindowStart time.Time

	mu            sync.Mutex
	chainProblem  chainProblem
	runtimeConfig runtimeConfig
}

// Run keeps the entry in until ctx ends. It never returns an error: whatever is wrong
// with the folder, it may be mended.
func (k *Keeper) Run(ctx context.Context) error {
	watcher := dirWatcher{path: k.Dir, binDir: k.Bin}
	defer watcher.close()
	polling := false
	for ctx.Err() == nil {
		// First the watch and then the look, so that nothing happens unseen in between.
		err := watcher.watch()
		if err != nil && !polling {
			k.Log.Error(err, "Cannot watch the folder of CNI configurations; looking at it every second", "folder", k.Dir)
		}
		polling = err != nil

		if k.lastRuntimeConfig().queriedAt.IsZero() {
			k.queryRuntime(ctx) // What is written depends on it.
		}
		repaired, err := k.repair()
		k.recordResult(repaired, err)
		var timeout time.Duration
		debounce := debounceDelay
		if repaired != "" {
			k.reportRepair(repaired)
			timeout, debounce = minRepairInterval, minRepairInterval // Whether it stays is soon to be known.
		} else {
			timeout = k.queryRuntime(ctx)
		}
		// These two end without a change in the folders: plugins may have one of their own.
		if polling || errors.Is(err, ErrChanged) || errors.Is(err, ErrNoPlugins) {
			timeout = minRepairInterval
		}
		watcher.wait(ctx, k.clock(), timeout, debounce)
	}
	return nil
}

func (k *Keeper) clock() clock.WithTicker {
	if k.Clock == nil {
		return clock.RealClock{}
	}
	return k.Clock
}

// tell tells of a repaired file. In a fight with another program the log gets no more
// than four lines a minute.
func (k *Keeper) reportRepair(file string) {
	if now := k.clock().Now(); now.Sub(k.repairWindowStart) >= Recheck {
		k.repairWindowStart, k.repairs = now, 0
	}
	k.repairs++
	switch {
	case k.repairs < repairLogLimit:
		k.Log.Info("Put "+agent.PluginType+" into the CNI configuration", "file", file)
	case k.repairs == repairLogLimit:
		k.Log.Error(nil, "Another program keeps taking "+agent.PluginType+" out of the CNI configuration; it is put back once a second", "file", file)
	}
	if k.Reasserted != nil {
		k.Reasserted()
	}
}
