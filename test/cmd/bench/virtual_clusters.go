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
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/stops"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
)

// withoutPodAndNodeAdmission is the flag for an API server that has simulated Pods and Nodes, but no controllers.
const withoutPodAndNodeAdmission = "--disable-admission-plugins=PodSecurity,ServiceAccount,TaintNodesByCondition"

// virtualClusters are the virtual clusters of one API server.
type virtualClusters struct {
	all []*virtualCluster
	// client bypasses the proxies, so it sees the suffixes.
	client client.WithWatch
	stops  stops.Stack
}

// startVirtualClusters starts one API server and the given number of virtual clusters on it.
func startVirtualClusters(ctx context.Context, env *environment.Environment, size int) (_ *virtualClusters, err error) {
	server, err := controlplane.Start(ctx, controlplane.Options{
		Name: "clusters", SharedEtcd: env.Management, Out: os.Stderr, ExtraArgs: []string{withoutPodAndNodeAdmission},
	})
	if err != nil {
		return nil, err
	}
	v := &virtualClusters{}
	v.stops.Push(server.Stop)
	defer func() {
		if err != nil {
			err = errors.Join(err, v.stop())
		}
	}()
	if v.client, err = client.NewWithWatch(server.Config(), client.Options{Scheme: environment.NewScheme()}); err != nil {
		return nil, err
	}
	stopRollouts, err := environment.SimulateRollouts(ctx, v.client, 3)
	if err != nil {
		return nil, err
	}
	v.stops.Push(func() error {
		stopRollouts()
		return nil
	})
	for i := range size {
		s, err := startVirtualCluster(server.Config(), fmt.Sprintf("c%04d", i))
		if err != nil {
			return nil, err
		}
		v.all = append(v.all, s)
		v.stops.Push(s.server.Close)
	}
	return v, v.createNamespace(ctx, metav1.NamespaceDefault)
}

func (v *virtualClusters) stop() error { return v.stops.Stop() }

func (v *virtualClusters) createNamespace(ctx context.Context, name string) error {
	return each(len(v.all), "creating Namespaces", func(i int) error {
		return v.client.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name + v.all[i].suffix}})
	})
}

// register creates a Cluster for each virtual cluster.
func (v *virtualClusters) register(ctx context.Context, env *environment.Environment) ([]*clusterv1.Cluster, error) {
	clusters := make([]*clusterv1.Cluster, len(v.all))
	err := each(len(v.all), "registering Clusters", func(i int) (err error) {
		clusters[i], err = env.Register(ctx, v.all[i].name, v.all[i].config)
		return err
	})
	return clusters, err
}

// runDaemonSet creates a DaemonSet in each cluster. From then on, each Node has a Ready Pod of it.
func (v *virtualClusters) runDaemonSet(ctx context.Context, ds *appsv1.DaemonSet) error {
	created := map[string]*appsv1.DaemonSet{}
	clusters := map[string]*virtualCluster{}
	for _, s := range v.all {
		clusters[s.name] = s
		created[s.name] = ds.DeepCopy()
		s.adopt(created[s.name])
	}
	if err := each(len(v.all), "creating DaemonSets", func(i int) error { return v.client.Create(ctx, created[v.all[i].name]) }); err != nil {
		return err
	}
	var failures error
	stop, err := versions.Watch(ctx, v.client, &corev1.NodeList{}, "", func(event watch.Event) {
		node, isNode := event.Object.(*corev1.Node)
		if !isNode {
			return
		}
		s := clusters[node.Labels[virtualClusterLabel]]
		pod := environment.DaemonPod(created[s.name], strings.TrimSuffix(node.Name, s.suffix))
		pod.Labels[virtualClusterLabel] = s.name
		switch event.Type {
		case watch.Added:
			failures = errors.Join(failures, createReadyPod(ctx, v.client, pod))
		case watch.Deleted:
			failures = errors.Join(failures, v.client.Delete(ctx, pod, client.GracePeriodSeconds(0)))
		}
	})
	if err != nil {
		return err
	}
	v.stops.Push(func() error {
		err := stop()
		return errors.Join(err, failures)
	})
	return nil
}

func createReadyPod(ctx context.Context, c client.Client, pod *corev1.Pod) error {
	if err := c.Create(ctx, pod); err != nil {
		return err
	}
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.Now()}}
	return c.Status().Update(ctx, pod)
}

// traffic is the use of all virtual clusters by this provider's manager.
type traffic struct {
	// connections and watches are open now. requests and probes are totals.
	connections, watches, requests, probes int64
}

func (v *virtualClusters) traffic() (t traffic) {
	for _, s := range v.all {
		for range s.connections.Range {
			t.connections++
		}
		t.watches += s.openWatches.Load()
		t.requests += s.requests.Load()
		t.probes += s.probes.Load()
	}
	return t
}

// untilManagerIsConnected waits until the manager has stopped opening connections and watches.
func (v *virtualClusters) untilManagerIsConnected(ctx context.Context) error {
	previous := traffic{connections: -1}
	return until(ctx, 3*time.Second, "the manager opens no more connections", func(context.Context) (bool, error) {
		now := v.traffic()
		unchanged := now.connections == previous.connections && now.watches == previous.watches
		previous = now
		setActivity("the manager has %d connections and %d watches", now.connections, now.watches)
		return unchanged, nil
	})
}
