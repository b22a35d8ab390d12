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
	"fmt"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"github.com/prometheus/client_golang/prometheus/testutil"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/util/workqueue"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/connections"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/watchloop"
)

// promised is the documented time within which the manager reports an unreachable cluster.
const promised = 35 * time.Second

func TestCacheConnectsOnlyWhileAControllerNeedsTheCluster(t *testing.T) {
	test(t, func(f *fixture) {
		series := func() (int, error) {
			return testutil.GatherAndCount(metrics.Registry, "capi_cluster_cache_connection_up", "capi_cluster_cache_healthcheck", "capi_cluster_cache_healthchecks_total")
		}
		f.reconcile()
		f.Expect(f.Health(prod)).To(BeZero())
		pass(time.Hour)
		f.Expect(f.server.lists.Load() + f.server.sockets.Load()).To(BeZero())

		f.isNeeded.Store(true)
		_, err := f.nodes()
		f.Expect(err).To(MatchError(clustercache.ErrClusterNotConnected))
		synctest.Wait()
		f.Expect(f.events.Load()).To(BeEquivalentTo(1))
		f.Expect(f.nodes()).To(ConsistOf("a"))
		f.Expect(series()).To(BeNumerically(">=", 3))

		pass(time.Hour)
		f.Expect(f.server.watches.Load()).To(BeEquivalentTo(1))
		f.Expect(f.server.lists.Load()).To(BeEquivalentTo(1), "the connection should have lasted")
		f.Expect(f.server.other.Load()).To(BeZero(), "there should be no probe and no discovery")

		f.isNeeded.Store(false)
		pass(7 * time.Minute)
		f.Expect(f.server.sockets.Load()).To(BeZero())
		f.Expect(series()).To(BeZero())
	})
}

// startAtOnce imitates a running controller, which starts each source as soon as it is added.
type startAtOnce struct{ ctx context.Context }

func (c startAtOnce) Watch(s source.Source) error { return s.Start(c.ctx, nil) }

func TestCacheSharesOneNodeWatchBetweenControllersAndGates(t *testing.T) {
	test(t, func(f *fixture) {
		f.connect()
		var created atomic.Int64
		for _, name := range []string{"taints", "pools", "pools"} {
			f.Expect(f.WatchNodes(prod, connections.Watcher{
				Name: name, Controller: startAtOnce{f.ctx}, Predicate: predicate.Funcs{},
				Handler: handler.Funcs{CreateFunc: func(context.Context, event.CreateEvent, workqueue.TypedRateLimitingInterface[ctrl.Request]) {
					created.Add(1)
				}},
			})).To(Succeed())
		}
		var seen []*corev1.Node
		watches := workload.Watches{Lifetime: f.ctx, Lock: &sync.Mutex{}, OnSync: func() {}}
		gate := f.clusters.StartNodeInformer(watches, prod, (*corev1.Node).DeepCopy, func(_, node *corev1.Node) { seen = append(seen, node) })
		synctest.Wait()
		f.server.add("b")
		f.Expect(created.Load()).To(BeEquivalentTo(4))
		f.Expect(gate.Synced).To(BeTrue())
		f.Expect(seen).To(And(HaveLen(2), HaveEach(HaveField("Status", And(HaveField("NodeInfo.BootID", "boot"), HaveField("Images", BeEmpty()))))))
		f.Expect(f.server.watches.Load()).To(BeEquivalentTo(1))

		gate.Stop()
		f.server.add("c")
		f.Expect(seen).To(HaveLen(2))
		f.Expect(created.Load()).To(BeEquivalentTo(6))
	})
}

func TestWatchNodesPassesOnlyTheEventsThatItsPredicateAccepts(t *testing.T) {
	test(t, func(f *fixture) {
		type queue = workqueue.TypedRateLimitingInterface[ctrl.Request]
		events := make(chan string, 10)
		f.connect()
		f.Expect(f.WatchNodes(prod, connections.Watcher{
			Name: "taints", Controller: startAtOnce{f.ctx},
			Predicate: predicate.NewPredicateFuncs(func(node client.Object) bool { return node.GetName() != "ignored" }),
			Handler: handler.Funcs{
				CreateFunc: func(_ context.Context, e event.CreateEvent, _ queue) {
					events <- fmt.Sprintf("create %s, initial: %t", e.Object.GetName(), e.IsInInitialList)
				},
				UpdateFunc: func(_ context.Context, e event.UpdateEvent, _ queue) {
					events <- fmt.Sprintf("update %s to %s", e.ObjectOld.GetResourceVersion(), e.ObjectNew.GetResourceVersion())
				},
				DeleteFunc: func(_ context.Context, e event.DeleteEvent, _ queue) { events <- "delete " + e.Object.GetName() },
			},
		})).To(Succeed())
		synctest.Wait()

		for _, name := range []string{"b", "ignored"} {
			f.server.add(name)
			f.server.cordon(name)
			f.server.delete(name)
		}
		for _, want := range []string{"create a, initial: true", "create b, initial: false", "update 2 to 3", "delete b"} {
			f.Expect(events).To(Receive(Equal(want)))
		}
		f.Expect(events).To(BeEmpty())
	})
}

func TestNodesAreUnknownWithoutWaitingUntilTheFirstAttemptEnds(t *testing.T) {
	test(t, func(f *fixture) {
		f.server.fail(hangs)
		began := time.Now()
		nodes := &workload.Nodes{Clusters: f.clusters, Requests: func(client.ObjectKey) handler.MapFunc { return nil }}
		_, listed := nodes.List(prod)
		_, read := nodes.Cached(prod, "a")
		f.Expect(listed || read).To(BeFalse())
		f.Expect(nodes.Do(f.ctx, ctrl.Request{}, f.cluster, nil)).To(HaveField("Outcome", workload.Waiting))
		f.Expect(f.clusters.AwaitsNodes(prod)).To(BeTrue())
		f.Expect(time.Since(began)).To(BeZero())

		pass(connections.RequestTimeout)
		f.Expect(f.events.Load()).To(BeEquivalentTo(1))
		f.Expect(f.clusters.AwaitsNodes(prod)).To(BeFalse())
		f.Expect(f.isUnreachable()).To(BeTrue())
	})
}

func TestCacheReportsAnOutageInTimeAndRecovers(t *testing.T) {
	for name, fault := range map[string]int64{"hangs": hangs, "refuses": refuses, "fails": http.StatusServiceUnavailable} {
		for _, watchAge := range []time.Duration{0, watchloop.ShortTimeout - time.Second} {
			t.Run(fmt.Sprint(name, " after ", watchAge), func(t *testing.T) {
				test(t, func(f *fixture) {
					f.connect()
					pass(watchAge)
					f.server.fail(fault)
					pass(promised - time.Second)
					f.Expect(f.isUnreachable()).To(BeTrue())
					f.Expect(f.clusters.Untried(f.cluster)).To(BeFalse())
					f.Expect(f.events.Load()).To(BeEquivalentTo(1))
					f.Expect(f.nodes()).Error().To(MatchError(clustercache.ErrClusterNotConnected))

					pass(2 * time.Minute)
					f.server.fail(0)
					f.server.add("b")
					pass(connections.RequestTimeout + 30*time.Second)
					f.Expect(f.events.Load()).To(BeEquivalentTo(2))
					f.Expect(f.nodes()).To(ConsistOf("a", "b"))
				})
			})
		}
	}
}

func TestCacheServesNoNodesButReportsNoOutageDuringARestartOfTheAPIServer(t *testing.T) {
	test(t, func(f *fixture) {
		f.connect()
		pass(watchloop.ShortTimeout - time.Second)
		f.server.fail(refuses)
		f.server.add("b")
		pass(9 * time.Second)
		f.Expect(f.isUnreachable()).To(BeFalse())
		f.Expect(f.nodes()).Error().To(MatchError(connections.ErrStale))
		machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: prod.Namespace}, Spec: clusterv1.MachineSpec{ClusterName: prod.Name}}
		machine.Status.NodeRef.Name = "b"
		f.Expect((&workload.Nodes{Clusters: f.clusters}).Find(machine)).Error().To(HaveOccurred(), "the Node must not count as deleted")

		f.server.fail(0)
		pass(time.Second)
		f.Expect(f.events.Load()).To(BeNumerically(">", 0))
		f.Expect(f.nodes()).To(ConsistOf("a", "b"))
		f.Expect(f.server.lists.Load()).To(BeEquivalentTo(1))
	})
}

func TestCacheReconnectsWithARotatedKubeconfigWithoutAnOutage(t *testing.T) {
	test(t, func(f *fixture) {
		f.connect()
		before, _ := f.clusters.Connection(f.ctx, prod)
		f.setKubeconfig(firstHost, "second")
		f.server.token.Store("second")
		for i := range 7 { // The watch that was opened with the old token still delivers events.
			f.server.add(fmt.Sprint(i))
			pass(promised / 7)
		}
		after, err := f.clusters.Connection(f.ctx, prod)
		f.Expect(err).NotTo(HaveOccurred())
		f.Expect(after == before).To(BeFalse())
		f.Expect(f.events.Load()).To(BeEquivalentTo(1))
		f.Expect(f.nodes()).To(HaveLen(8))

		f.server.token.Store("third")
		pass(promised)
		f.Expect(f.clusters.Untried(f.cluster)).To(BeFalse())
		f.Expect(f.isUnreachable()).To(BeTrue())
	})
}

func TestCacheStaysConnectedWithoutPermissionForNodes(t *testing.T) {
	test(t, func(f *fixture) {
		f.server.fail(http.StatusForbidden)
		f.connect()
		pass(time.Minute)
		f.Expect(f.isUnreachable()).To(BeFalse())
		f.Expect(f.clusters.AwaitsNodes(prod)).To(BeFalse())
		f.Expect(f.nodes()).Error().To(MatchError(apierrors.IsForbidden, "IsForbidden"))

		f.server.fail(0)
		pass(promised)
		f.Expect(f.events.Load()).To(BeEquivalentTo(1))
		f.Expect(f.nodes()).To(ConsistOf("a"))
	})
}

func TestCacheReconnectsWhenAKubeconfigWithoutPermissionIsReplaced(t *testing.T) {
	test(t, func(f *fixture) {
		f.setKubeconfig(firstHost, "powerless")
		f.connect()
		f.Expect(f.nodes()).Error().To(MatchError(apierrors.IsForbidden, "IsForbidden"))

		f.setKubeconfig(firstHost, "first")
		pass(promised)
		f.Expect(f.events.Load()).To(BeEquivalentTo(1))
		f.Expect(f.nodes()).To(ConsistOf("a"))
	})
}

func TestCacheConnectsOnlyToProvisionedClustersOfItsWatchFilter(t *testing.T) {
	test(t, func(f *fixture) {
		f.isNeeded.Store(true)
		f.edit(func(c *clusterv1.Cluster) { c.Status.Initialization.InfrastructureProvisioned = nil })
		f.connect()
		pass(time.Minute)
		f.Expect(f.server.sockets.Load()).To(BeZero())
		f.edit(func(c *clusterv1.Cluster) { c.Status.Initialization.InfrastructureProvisioned = new(true) })
		pass(time.Second)
		f.Expect(f.nodes()).To(ConsistOf("a"))

		f.edit(func(c *clusterv1.Cluster) { c.Labels[clusterv1.WatchLabel] = "other" })
		f.Expect(f.server.sockets.Load()).To(BeZero())
		f.edit(func(c *clusterv1.Cluster) { c.Labels[clusterv1.WatchLabel] = "ours" })
		pass(time.Second)
		f.Expect(f.nodes()).To(ConsistOf("a"))

		f.Expect(f.management.Delete(f.ctx, f.cluster)).To(Succeed())
		f.reconcile()
		f.Expect(f.server.sockets.Load()).To(BeZero())
	})
}

func TestClientDiscoversOnlyKindsThatAClusterMayLack(t *testing.T) {
	test(t, func(f *fixture) {
		f.connect()
		live, err := f.GetUncachedClient(f.ctx, prod)
		f.Expect(err).NotTo(HaveOccurred())
		mappingOf := func(group, kind string) (*meta.RESTMapping, error) {
			return live.RESTMapper().RESTMapping(schema.GroupKind{Group: group, Kind: kind}, "v1")
		}
		for range 2 {
			f.Expect(mappingOf("apps", "DaemonSet")).To(HaveField("Resource.Resource", "daemonsets"))
			f.Expect(mappingOf("admissionregistration.k8s.io", "Webhook")).To(HaveField("Resource.Resource", "webhooks"))
		}
		f.Expect(f.server.other.Load()).To(BeEquivalentTo(1))
		f.Expect(mappingOf("admissionregistration.k8s.io", "ValidatingAdmissionPolicy")).Error().To(MatchError(meta.IsNoMatchError, "IsNoMatchError"))
		f.Expect(mappingOf("example.com", "Widget")).Error().To(MatchError(meta.IsNoMatchError, "IsNoMatchError"))
	})
}

func TestClientFindsTheVersionOfAKind(t *testing.T) {
	test(t, func(f *fixture) {
		f.connect()
		live, err := f.GetUncachedClient(f.ctx, prod)
		f.Expect(err).NotTo(HaveOccurred())
		mapper := live.RESTMapper()
		f.Expect(mapper.RESTMapping(schema.ParseGroupKind("Webhook.admissionregistration.k8s.io"))).To(HaveField("GroupVersionKind.Version", "v1"))
		f.Expect(mapper.RESTMapping(schema.ParseGroupKind("Widget.example.com"))).Error().To(MatchError(meta.IsNoMatchError, "IsNoMatchError"))
	})
}

func TestFindManagerPodComparesTheUID(t *testing.T) {
	g := NewWithT(t)
	c := fake.NewClientBuilder().WithObjects(&corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "manager", UID: "1"}}).Build()
	t.Setenv("POD_NAMESPACE", "ns")
	t.Setenv("POD_NAME", "manager")
	t.Setenv("POD_UID", "1")
	g.Expect(connections.FindManagerPod(t.Context(), c)).NotTo(BeNil())
	t.Setenv("POD_UID", "2")
	g.Expect(connections.FindManagerPod(t.Context(), c)).To(BeNil())
	t.Setenv("POD_NAME", "other")
	g.Expect(connections.FindManagerPod(t.Context(), c)).To(BeNil())
}
