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
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"k8s.io/client-go/rest"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/backend/simulated"
)

// workloadProxy delays and counts the requests of this provider and of Cluster API to a workload cluster. The audit log
// has no reads of Pods.
type workloadProxy struct {
	*fault.Proxy
	// delay holds a time.Duration.
	delay atomic.Int64

	mu       sync.Mutex
	requests workloadRequests
}

// workloadRequests counts the requests of this provider and of Cluster API by verb and resource.
type workloadRequests struct{ ours, theirs map[string]int }

func startWorkloadProxy(target *rest.Config, delay time.Duration) (*workloadProxy, error) {
	proxy, err := fault.New(target)
	if err != nil {
		return nil, err
	}

	p := &workloadProxy{Proxy: proxy}
	p.delay.Store(int64(delay))
	p.takeRequests()
	proxy.OnRequest(func(r *http.Request) fault.Action {
		if r.UserAgent() == simulated.UserAgent { // The kubelets use the same kubeconfig, but are next to the API server.
			return fault.Pass
		}
		p.count(r)
		return holdFor(time.Duration(p.delay.Load()))
	})
	return p, nil
}

func holdFor(delay time.Duration) fault.Action {
	delayed := make(chan struct{})
	time.AfterFunc(delay, func() { close(delayed) })
	return fault.Hold(delayed)
}

// count omits health probes and discovery.
func (p *workloadProxy) count(r *http.Request) {
	request := fault.Describe(r)
	if request.Resource == "" {
		return
	}
	key := strings.TrimSuffix(request.Verb+" "+request.Resource+"/"+request.Subresource, "/")
	if request.Verb == "list" && r.URL.Query().Get("resourceVersion") == "0" {
		key = "cached " + key
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	if strings.Contains(r.UserAgent(), "5spot") {
		p.requests.ours[key]++
	} else {
		p.requests.theirs[key]++
	}
}

// takeRequests returns the requests since its last call.
func (p *workloadProxy) takeRequests() workloadRequests {
	p.mu.Lock()
	defer p.mu.Unlock()
	taken := p.requests
	p.requests = workloadRequests{ours: map[string]int{}, theirs: map[string]int{}}
	return taken
}
