//go:build extended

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

package crash_test

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
)

// gate stops many ScheduledMachines at a chosen write each, so that one kill of the manager tests many crash points.
//
// It runs in both proxies, and passes the writes for one ScheduledMachine (to objects with its name, including the Node) one at a
// time. It holds back the response to the chosen write, and forwards no later write. Once all ScheduledMachines have stopped, it
// kills the manager and drops the held responses.
//
// It breaks connections to the workload cluster instead of holding them. Otherwise, the manager would consider that cluster
// unreachable for all other ScheduledMachines too.
type gate struct {
	// last reports, by ScheduledMachine name, whether the latest write is the crash point.
	last map[string]func(made []string) bool
	// killed is closed once the manager has exited.
	killed chan struct{}
	hooks  []func()

	mu     sync.Mutex
	tracks map[string]*track
}

// track is the gate's state for one ScheduledMachine.
type track struct {
	// turn is held by the write that is in flight.
	turn chan struct{}
	// made holds the successful writes, as "verb resource".
	made []string
	// stopped is closed at the crash point.
	stopped chan struct{}
	// at is the time of the latest write.
	at time.Time
}

// setGate installs a gate in both proxies until it is lifted or the test ends. The gate affects only the ScheduledMachines in last,
// and never calls those functions concurrently.
func setGate(last map[string]func(made []string) bool) *gate {
	g := &gate{last: last, killed: make(chan struct{}), tracks: map[string]*track{}}
	for name := range last {
		g.tracks[name] = &track{turn: make(chan struct{}, 1), stopped: make(chan struct{}), at: time.Now()}
	}
	broken := make(chan struct{})
	close(broken)
	for p, released := range map[*fault.Proxy]chan struct{}{toManagement: g.killed, toWorkload: broken} {
		g.hooks = append(g.hooks, p.OnRequest(g.request(released)), p.OnResponse(g.response(released)))
	}
	DeferCleanup(g.lift)
	return g
}

// request forwards writes one at a time. After the crash point, it holds each write until the kill, and then drops it.
func (g *gate) request(released <-chan struct{}) func(*http.Request) fault.Action {
	return func(r *http.Request) fault.Action {
		t, _, _ := g.trackOf(r)
		if t == nil {
			return fault.Pass
		}
		select {
		case t.turn <- struct{}{}:
			// Release the turn when the request ends, whether or not it succeeds.
			context.AfterFunc(r.Context(), func() { <-t.turn })
		case <-t.stopped:
		case <-g.killed:
		case <-r.Context().Done():
		}
		select {
		case <-t.stopped:
		case <-g.killed:
		case <-r.Context().Done():
		default:
			return fault.Pass
		}
		select {
		case <-released:
		case <-g.killed:
		case <-r.Context().Done():
		}
		return fault.Drop
	}
}

// response records a successful write, and holds back the response at the crash point.
func (g *gate) response(released <-chan struct{}) func(*http.Request, int) fault.Action {
	return func(r *http.Request, code int) fault.Action {
		t, name, write := g.trackOf(r)
		if t == nil || code >= http.StatusMultipleChoices {
			return fault.Pass
		}
		g.mu.Lock()
		t.made, t.at = append(t.made, write), time.Now()
		last := g.last[name](t.made)
		if last {
			close(t.stopped)
		}
		g.mu.Unlock()
		if !last {
			return fault.Pass
		}
		<-released
		return fault.Drop
	}
}

// trackOf returns a request's track, the ScheduledMachine's name and a description of the write. The track is nil for reads, Events,
// other clients and other objects.
func (g *gate) trackOf(r *http.Request) (t *track, name, write string) {
	d := fault.Describe(r)
	if !d.Write() || d.Resource == "events" || d.Resource == "leases" || !strings.Contains(r.UserAgent(), managerAgent) {
		return nil, "", ""
	}
	if r.URL.Query().Get("fieldManager") == taints.NewNodeFieldManager { // Only the speed of a host decides whether it gets these.
		return nil, "", ""
	}
	write = d.Verb + " " + d.Resource
	if d.Subresource != "" {
		write += "/" + d.Subresource
	}
	name = nameOf(r)
	return g.tracks[name], name, write
}

// nameOf returns the name of the object that a request writes. It reads the body.
func nameOf(r *http.Request) string {
	if name := fault.Describe(r).Name; name != "" {
		return name
	}
	var created struct {
		Metadata struct {
			Name string `json:"name"`
		} `json:"metadata"`
	}
	if json.NewDecoder(r.Body).Decode(&created) != nil {
		return "" // The kinds that matter here are all sent as JSON.
	}
	return created.Metadata.Name
}

// made returns the writes for a ScheduledMachine so far.
func (g *gate) made(o client.Object) []string {
	g.mu.Lock()
	defer g.mu.Unlock()
	return slices.Clone(g.tracks[o.GetName()].made)
}

// stopped reports whether a ScheduledMachine has reached its crash point.
func (g *gate) stopped(o client.Object) bool {
	select {
	case <-g.tracks[o.GetName()].stopped:
		return true
	default:
		return false
	}
}

// quiet reports whether nothing was written for the given time.
func (g *gate) quiet(d time.Duration) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, t := range g.tracks {
		if time.Since(t.at) < d {
			return false
		}
	}
	return true
}

// kill kills the manager, and drops all held requests and responses.
func (g *gate) kill(p *process.Process) {
	GinkgoHelper()
	Expect(p.Kill()).To(Succeed())
	close(g.killed)
}

// lift removes the gate, so that the next manager can write.
func (g *gate) lift() {
	for _, remove := range g.hooks {
		remove()
	}
	g.hooks = nil
}
