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

package connections_test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/workqueue"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/connections"
)

var prod = client.ObjectKey{Namespace: "default", Name: "prod"}

// firstHost is the address in the first kubeconfig.
const firstHost = "prod.example.com"

// An apiServer's fault is either an HTTP status code or one of these values.
const hangs, refuses = 1, 2

// apiServer serves Nodes from memory. Its resourceVersion is the length of its history. A watch is "mute" if it stays
// open but delivers no more events.
type apiServer struct {
	fault                          atomic.Int64
	token                          atomic.Value
	sockets, watches, lists, other atomic.Int64
	accepted                       chan net.Conn
	// holdsHeaders imitates nginx, which delays the response headers of a watch until its first event or its end.
	// mutesAll makes all new watches mute.
	holdsHeaders, mutesAll atomic.Bool
	// omitsBookmarks imitates an etcd that reports no progress. If endsWatches is true, new watches end at once.
	omitsBookmarks, endsWatches atomic.Bool
	// cutsIdleWatches imitates a proxy that aborts a request after 30 seconds without data.
	cutsIdleWatches atomic.Bool
	// isSlow delays each request by 4 seconds.
	isSlow   atomic.Bool
	requests atomic.Int64
	// dialed counts the sockets that were ever opened. The first lostSockets of them get no more responses.
	dialed, lostSockets atomic.Int64
	// closedHost is an address that drops all requests.
	closedHost atomic.Value
	// pageDelay is how long each page of a list takes. Set it before the first request.
	pageDelay time.Duration

	mu      sync.Mutex
	history []nodeEvent
	// oldest is the oldest resourceVersion at which a watch can start. Incrementing epoch makes all open watches mute.
	oldest, epoch int
	// changed is closed and replaced to wake the open watches.
	changed chan struct{}
}

// nodeEvent is an entry in the history of an apiServer.
type nodeEvent struct {
	change watch.EventType
	node   corev1.Node
}

// socketNumber is the context key for the sequence number of a request's socket.
type socketNumber struct{}

func (s *apiServer) Accept() (net.Conn, error) {
	if socket, open := <-s.accepted; open {
		return socket, nil
	}
	return nil, net.ErrClosed
}

func (s *apiServer) Close() error {
	close(s.accepted)
	return nil
}

func (s *apiServer) Addr() net.Addr { return &net.TCPAddr{} }

func (s *apiServer) dial(context.Context, string, string) (net.Conn, error) {
	if s.fault.Load() == refuses {
		return nil, syscall.ECONNREFUSED
	}
	near, far := net.Pipe()
	s.accepted <- far
	return near, nil
}

func (s *apiServer) change(do func()) {
	s.mu.Lock()
	do()
	close(s.changed)
	s.changed = make(chan struct{})
	s.mu.Unlock()
	synctest.Wait()
}

// record appends an event to the history. A Modified event cordons the Node. The caller must hold the lock.
func (s *apiServer) record(change watch.EventType, name string) {
	node := newNode(name, len(s.history)+1)
	node.Spec.Unschedulable = change == watch.Modified
	s.history = append(s.history, nodeEvent{change, node})
}

func (s *apiServer) add(name string) { s.change(func() { s.record(watch.Added, name) }) }

func (s *apiServer) cordon(name string) { s.change(func() { s.record(watch.Modified, name) }) }

func (s *apiServer) delete(name string) { s.change(func() { s.record(watch.Deleted, name) }) }

// nodesAt returns the Nodes of a version, sorted by name. The caller must hold the lock.
func (s *apiServer) nodesAt(version int) []corev1.Node {
	byName := map[string]corev1.Node{}
	for _, e := range s.history[:version] {
		byName[e.node.Name] = e.node
		if e.change == watch.Deleted {
			delete(byName, e.node.Name)
		}
	}
	return slices.SortedFunc(maps.Values(byName), func(a, b corev1.Node) int { return strings.Compare(a.Name, b.Name) })
}

// mute makes the open watches stop delivering events, without closing them.
func (s *apiServer) mute() { s.change(func() { s.epoch++ }) }

// fail starts a fault, or ends it if fault is 0. Of all faults, only `refuses` closes the open watches.
func (s *apiServer) fail(fault int64) { s.change(func() { s.fault.Store(fault) }) }

func newNode(name string, version int) corev1.Node {
	node := corev1.Node{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Node"}, ObjectMeta: metav1.ObjectMeta{Name: name, ResourceVersion: strconv.Itoa(version)}}
	node.UID = types.UID(name)
	node.Status.Images = []corev1.ContainerImage{{SizeBytes: 1}}
	node.Status.NodeInfo.BootID = "boot"
	return node
}

func (s *apiServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.requests.Add(1)
	if s.isSlow.Load() {
		select {
		case <-time.After(4 * time.Second):
		case <-r.Context().Done():
		}
	}
	w.Header().Set("Content-Type", "application/json")
	switch fault := s.fault.Load(); {
	case fault == hangs, r.Context().Value(socketNumber{}).(int64) <= s.lostSockets.Load():
		<-r.Context().Done()
	case s.refuses(r):
		panic(http.ErrAbortHandler)
	case fault == http.StatusTooManyRequests:
		w.Header().Set("Retry-After", "2")
		w.WriteHeader(int(fault))
	case fault != 0:
		w.WriteHeader(int(fault))
	case r.Header.Get("Authorization") == "Bearer powerless":
		w.WriteHeader(http.StatusForbidden)
	case r.Header.Get("Authorization") != "Bearer "+s.token.Load().(string):
		w.WriteHeader(http.StatusUnauthorized)
	case r.URL.Path == "/apis":
		_ = json.NewEncoder(w).Encode(metav1.APIGroupList{Groups: []metav1.APIGroup{
			{Name: "admissionregistration.k8s.io", Versions: []metav1.GroupVersionForDiscovery{{Version: "v2"}, {Version: "v1"}}},
		}})
	case r.URL.Path == "/apis/admissionregistration.k8s.io/v1":
		s.other.Add(1)
		_ = json.NewEncoder(w).Encode(metav1.APIResourceList{APIResources: []metav1.APIResource{
			{Name: "webhooks/status", Kind: "Webhook"}, {Name: "webhooks", Kind: "Webhook"},
		}})
	case r.URL.Path != "/api/v1/nodes":
		s.other.Add(1)
		w.WriteHeader(http.StatusNotFound)
	case r.URL.Query().Has("watch"):
		s.watch(w, r)
	default:
		s.list(w, r)
	}
}

// list serves one page of Nodes. All pages have the resourceVersion of the first page.
func (s *apiServer) list(w http.ResponseWriter, r *http.Request) {
	const tokenFormat = "%d/%d"
	limit, _ := strconv.Atoi(r.URL.Query().Get("limit"))
	if limit != 1 { // Health probes use limit=1, and do not count as lists.
		s.lists.Add(1)
		<-time.After(s.pageDelay)
	}
	s.mu.Lock()
	version := len(s.history)
	offset := 0
	_, _ = fmt.Sscanf(r.URL.Query().Get("continue"), tokenFormat, &version, &offset) // The first page has no token.
	page := corev1.NodeList{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "NodeList"}, Items: s.nodesAt(version)[offset:]}
	s.mu.Unlock()
	page.ResourceVersion = strconv.Itoa(version)
	if limit > 0 && len(page.Items) > limit {
		page.Items = page.Items[:limit]
		page.Continue = fmt.Sprintf(tokenFormat, version, offset+limit)
	}
	_ = json.NewEncoder(w).Encode(page)
}

func (s *apiServer) refuses(r *http.Request) bool {
	return s.fault.Load() == refuses || s.closedHost.Load() == r.Host
}

func (s *apiServer) watch(w http.ResponseWriter, r *http.Request) {
	s.watches.Add(1)
	defer s.watches.Add(-1)
	version, _ := strconv.Atoi(r.URL.Query().Get("resourceVersion"))
	send := func(change watch.EventType, object any) {
		_ = json.NewEncoder(w).Encode(map[string]any{"type": change, "object": object})
		w.(http.Flusher).Flush()
	}
	if !s.holdsHeaders.Load() {
		w.(http.Flusher).Flush()
	}
	seconds, _ := strconv.Atoi(r.URL.Query().Get("timeoutSeconds"))
	timeout := time.After(time.Duration(seconds) * time.Second)
	if s.endsWatches.Load() {
		return
	}
	bookmarks := time.Tick(time.Minute)
	isLost := s.mutesAll.Load()
	s.mu.Lock()
	epoch := s.epoch
	s.mu.Unlock()
	for !s.refuses(r) {
		s.mu.Lock()
		history := s.history
		changed := s.changed
		isExpired := version < s.oldest
		isMute := isLost || epoch != s.epoch || s.fault.Load() == hangs
		s.mu.Unlock()
		if isMute {
			<-r.Context().Done()
			return
		}
		if isExpired {
			send(watch.Error, metav1.Status{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Status"}, Code: http.StatusGone})
			return
		}
		for ; version < len(history); version++ {
			send(history[version].change, history[version].node)
		}
		select {
		case <-changed:
		case <-bookmarks:
			if r.URL.Query().Has("allowWatchBookmarks") && !s.omitsBookmarks.Load() {
				send(watch.Bookmark, newNode("", version))
			}
		case <-time.After(30 * time.Second):
			if s.cutsIdleWatches.Load() {
				panic(http.ErrAbortHandler)
			}
		case <-timeout:
			return
		case <-r.Context().Done():
			return
		}
	}
}

type fixture struct {
	*WithT
	*connections.Cache
	ctx        context.Context
	server     *apiServer
	management client.Client
	cluster    *clusterv1.Cluster
	clusters   workload.Clusters
	// events counts the events that a fake controller receives. If isNeeded is true, the controller uses the Cluster's
	// connection on each event, which keeps it open.
	events   atomic.Int64
	isNeeded atomic.Bool
}

// test runs a test in a synctest bubble, with one Cluster that has a Node named "a".
func test(t *testing.T, run func(*fixture)) {
	t.Setenv("POD_NAME", "") // The manager does not run in a Pod, even if the test does.
	synctest.Test(t, func(t *testing.T) {
		f := &fixture{WithT: NewWithT(t), ctx: logr.NewContext(t.Context(), logr.Discard())}
		f.server = &apiServer{accepted: make(chan net.Conn), changed: make(chan struct{})}
		f.server.add("a")
		f.server.token.Store("first")
		server := &http.Server{Handler: f.server, ConnState: func(_ net.Conn, state http.ConnState) {
			f.server.sockets.Add(map[http.ConnState]int64{http.StateNew: 1, http.StateClosed: -1}[state])
		}}
		server.ConnContext = func(ctx context.Context, _ net.Conn) context.Context {
			return context.WithValue(ctx, socketNumber{}, f.server.dialed.Add(1))
		}
		go func() { _ = server.Serve(f.server) }()
		t.Cleanup(func() {
			synctest.Wait()
			_ = server.Close()
		})

		scheme := runtime.NewScheme()
		f.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
		f.Expect(corev1.AddToScheme(scheme)).To(Succeed())
		f.cluster = &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{
			Namespace: prod.Namespace, Name: prod.Name, UID: "1", Labels: map[string]string{clusterv1.WatchLabel: "ours"},
		}}
		f.cluster.Status.Initialization.InfrastructureProvisioned = new(true)
		f.management = fake.NewClientBuilder().WithScheme(scheme).WithObjects(f.cluster).Build()
		f.setKubeconfig(firstHost, "first")
		f.Cache = connections.New(f.ctx, connections.Options{
			Clusters: f.management, Scheme: clientgoscheme.Scheme, WatchFilterValue: "ours",
			Fingerprint: workload.KubeconfigFingerprint(f.management),
			Config: func(ctx context.Context, key client.ObjectKey) (*rest.Config, error) {
				config, err := f.clusters.LoadKubeconfig(ctx, key)
				if err != nil {
					return nil, err
				}
				// client-go loads a kubeconfig's credentials only for https, but the fake server uses plain http.
				return &rest.Config{Host: strings.Replace(config.Host, "https", "http", 1), BearerToken: config.BearerToken, Dial: f.server.dial}, nil
			},
		})
		f.clusters = workload.Clusters{Connections: f.Cache, Secrets: f.management}
		go func() { _ = f.Start(t.Context()) }() // Tests may replace f.ctx.
		f.Expect(f.clusters.Source(func(context.Context, client.Object) []ctrl.Request {
			f.events.Add(1)
			if f.isNeeded.Load() {
				_, _ = f.nodes()
			}
			return nil
		}).Start(f.ctx, workqueue.TypedRateLimitingInterface[ctrl.Request](nil))).To(Succeed())
		run(f)
	})
}

// setKubeconfig creates or replaces the kubeconfig Secret.
func (f *fixture) setKubeconfig(host, token string) {
	const format = `{current-context: c, contexts: [{name: c, context: {cluster: c, user: u}}],
  clusters: [{name: c, cluster: {server: https://%s}}], users: [{name: u, user: {token: %s}}]}`
	secret := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: prod.Namespace, Name: workload.SecretName(prod)},
		Data:       map[string][]byte{"value": fmt.Appendf(nil, format, host, token)},
	}
	f.Expect(client.IgnoreAlreadyExists(f.management.Create(f.ctx, secret.DeepCopy()))).To(Succeed())
	f.Expect(f.management.Update(f.ctx, secret)).To(Succeed())
}

// nodes returns the names of the cached Nodes.
func (f *fixture) nodes() (names []string, err error) {
	nodes, err := f.ListNodes(prod)
	for _, node := range nodes {
		names = append(names, node.Name)
	}
	return names, err
}

func (f *fixture) connect() {
	f.AwaitFirstAttempt(f.ctx, prod)
	synctest.Wait()
	f.events.Store(0)
}

// edit changes the Cluster.
func (f *fixture) edit(change func(*clusterv1.Cluster)) {
	change(f.cluster)
	f.Expect(f.management.Update(f.ctx, f.cluster)).To(Succeed())
	f.reconcile()
}

func (f *fixture) reconcile() {
	f.Expect(f.Reconcile(f.ctx, ctrl.Request{NamespacedName: prod})).To(BeZero())
	synctest.Wait()
}

func (f *fixture) isUnreachable() bool { return f.clusters.Silent(prod, time.Now()) }

func pass(duration time.Duration) {
	<-time.After(duration)
	synctest.Wait()
}
