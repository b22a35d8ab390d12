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

package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
)

// requestDelay is added to each request of kubectl and the plugin.
const requestDelay = 50 * time.Millisecond

// terminal runs kubectl and the plugin, one command at a time, and measures them.
type terminal struct {
	kubectl, plugin, kubeconfig, dir string

	// mu protects the cost of the running command.
	mu      sync.Mutex
	current commandCost
}

// commandCost is the result of one command.
type commandCost struct {
	elapsed, cpu, silence time.Duration
	peak                  int64
	// trips is the length of the longest chain of requests in which each follows the response to the one before.
	requests, trips int

	// tripOf holds the position of each request in its chain. The hooks get copies of a request, which share its context.
	tripOf    map[context.Context]int
	output    []byte
	lastWrite time.Time
	// isWaiting is true if the last output says what the command waits for. The time after it is no silence.
	isWaiting bool
}

func (c *commandCost) endSilence() {
	if !c.isWaiting {
		c.silence = max(c.silence, time.Since(c.lastWrite))
	}
	c.lastWrite = time.Now()
}

func newTerminal(ctx context.Context) (*terminal, error) {
	bin, err := binaries.Ensure(ctx, os.Stderr, binaries.Kubectl, binaries.Plugin)
	if err != nil {
		return nil, err
	}
	return &terminal{kubectl: bin.Path(binaries.Kubectl), plugin: bin.Path(binaries.Plugin)}, nil
}

// connect points the commands at the management cluster, through a proxy that delays and counts their requests.
func (t *terminal) connect(ctx context.Context, env *environment.Environment) (disconnect func() error, _ error) {
	proxy, err := fault.New(env.Management.Config())
	if err != nil {
		return nil, err
	}

	proxy.OnRequest(func(r *http.Request) fault.Action {
		t.update(func(c *commandCost) {
			c.requests++
			c.tripOf[r.Context()] = c.trips + 1
		})
		return holdFor(requestDelay)
	})
	proxy.OnResponse(func(r *http.Request, _ int) fault.Action {
		t.update(func(c *commandCost) { c.trips = max(c.trips, c.tripOf[r.Context()]) })
		return fault.Pass
	})

	t.kubeconfig, err = env.Management.WriteKubeconfig("delayed", proxy.Config())
	if err == nil {
		_, err = t.run(ctx, getHost) // Fill kubectl's cache of the discovery, as any earlier command would.
	}
	if err != nil {
		return nil, errors.Join(err, proxy.Close())
	}
	return proxy.Close, nil
}

func (t *terminal) update(change func(*commandCost)) {
	t.mu.Lock()
	defer t.mu.Unlock()
	change(&t.current)
}

// Write receives the output of the running command.
func (t *terminal) Write(text []byte) (int, error) {
	t.update(func(c *commandCost) {
		c.output = append(c.output, text...)
		c.endSilence()
		c.isWaiting = bytes.HasPrefix(bytes.TrimSpace(text), []byte("Waiting for "))
	})
	return len(text), nil
}

// run runs kubectl with the arguments.
func (t *terminal) run(ctx context.Context, arguments string) (commandCost, error) {
	setActivity("running kubectl %.60s", arguments)
	cmd := exec.CommandContext(ctx, t.kubectl, strings.Fields(arguments)...)
	cmd.Env = append(os.Environ(), "PATH="+filepath.Dir(t.plugin), "KUBECONFIG="+t.kubeconfig, "KUBECACHEDIR="+t.kubeconfig+".cache")
	cmd.Dir = t.dir
	cmd.Stdout = t
	cmd.Stderr = t

	began := time.Now()
	t.update(func(c *commandCost) { *c = commandCost{tripOf: map[context.Context]int{}, lastWrite: began} })
	if err := cmd.Start(); err != nil {
		return commandCost{}, err
	}

	// The peak in the exit status would include the memory of this process at the time of the fork.
	running, stop := context.WithCancel(ctx)
	go wait.UntilWithContext(running, func(context.Context) {
		usage, _ := process.UsageOf(cmd.Process.Pid) // The command may have ended.
		t.update(func(c *commandCost) { c.peak = max(c.peak, usage.Peak) })
	}, 10*time.Millisecond)
	err := cmd.Wait()
	stop()

	var cost commandCost
	t.update(func(c *commandCost) { cost = *c })
	if err != nil {
		return cost, fmt.Errorf("kubectl %s: %w\n%s", arguments, err, cost.output[max(len(cost.output)-2000, 0):])
	}

	cost.elapsed = time.Since(began)
	cost.endSilence()
	cost.cpu = cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	return cost, nil
}

// median runs kubectl several times, and returns the cost of the run with the median time.
func (t *terminal) median(ctx context.Context, arguments string, runs int) (commandCost, error) {
	var costs []commandCost
	for range runs {
		cost, err := t.run(ctx, arguments)
		if err != nil {
			return cost, err
		}
		costs = append(costs, cost)
	}

	slices.SortFunc(costs, func(a, b commandCost) int { return cmp.Compare(a.elapsed, b.elapsed) })
	return costs[runs/2], nil
}

// compare returns a row for each command of the plugin, with the median of its runs. Commands with the same peer share
// its measurement.
func (t *terminal) compare(ctx context.Context, sample string, runs int, comparisons []comparison) ([]row, error) {
	var rows []row
	peers := map[string]commandCost{}
	for _, c := range comparisons {
		ours, err := t.median(ctx, "5spot "+c.plugin, runs)
		if err != nil {
			return nil, err
		}

		result := row{"`" + c.plugin + "`", fmt.Sprintf("%s; silent for %s", ours, formatDuration(ours.silence)), sample}
		if c.kubectl != "" {
			peer, isKnown := peers[c.kubectl]
			if !isKnown {
				if peer, err = t.median(ctx, c.kubectl, runs); err != nil {
					return nil, err
				}
				peers[c.kubectl] = peer
			}
			result.sample += fmt.Sprintf(". `kubectl %s`: %s; ratio %.2f", strings.Fields(c.kubectl)[0], peer, ours.elapsed.Seconds()/peer.elapsed.Seconds())
		}
		rows = append(rows, result)
	}
	return rows, nil
}

func (c commandCost) String() string {
	return fmt.Sprintf("%s, %d requests in %d trips, %s of CPU time, %d MiB", formatDuration(c.elapsed), c.requests, c.trips, formatDuration(c.cpu), c.peak>>20)
}
