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

package aetherinstallation

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
)

// mirror is what there is of Aether in a workload cluster, as the watches of one connection tell.
// Hundreds of clusters have thousands of these watches, most of which say nothing for weeks. So each is
// one goroutine that keeps no buffers: informers, and client-go's reflectors too, would take most of the
// manager's memory.
type mirror struct {
	connection *rest.Config
	live       *rest.RESTClient
	// changed has the cluster looked at.
	changed func()
	stop    context.CancelFunc
	// written: we have written something since it began, which it may not show yet.
	written bool

	mu  sync.Mutex
	all map[schema.GroupVersionKind]map[types.UID]client.Object
}

var configMapKind = corev1.SchemeGroupVersion.WithKind("ConfigMap")

// mirrored are the parent's kind and those of the members.
var mirrored = append([]schema.GroupVersionKind{configMapKind}, kinds...)

// ask begins a request for what is ours of a kind. Of most that is metadata, in a form of that name.
func (m *mirror) ask(kind schema.GroupVersionKind, metadata string) *rest.Request {
	root, label, accept := "/apis", memberLabel, "application/json"
	if kind.Group == "" {
		root = "/api"
	}
	if kind == configMapKind {
		label = parentLabel
	} else if !isWorkloadKind(kind) {
		accept += ";as=" + metadata + ";g=meta.k8s.io;v=v1"
	}
	resource, _ := meta.UnsafeGuessKindToResource(kind) // It is right about ours.
	return m.live.Get().AbsPath(root, kind.Group, kind.Version, resource.Resource).SetHeader("Accept", accept).Param("labelSelector", label+"="+applySetID)
}

// list takes all that there is of a kind, and opens the watch that tells what becomes of it.
func (m *mirror) list(ctx context.Context, kind schema.GroupVersionKind) (events io.ReadCloser, err error) {
	text, err := m.ask(kind, "PartialObjectMetadataList").Timeout(m.connection.Timeout).DoRaw(ctx)
	if err != nil {
		return nil, err
	}
	list, all := &metav1.List{}, map[types.UID]client.Object{}
	if err := json.Unmarshal(text, list); err != nil {
		return nil, err
	}
	for _, item := range list.Items {
		o, err := keep(kind, item.Raw)
		if err != nil {
			return nil, err
		}
		all[o.GetUID()] = o
	}
	m.mu.Lock()
	m.all[kind] = all
	m.mu.Unlock()
	m.changed()
	return m.ask(kind, "PartialObjectMetadata").Param("watch", "true").Param("resourceVersion", list.ResourceVersion).Stream(ctx)
}

// next takes an event.
func (m *mirror) next(kind schema.GroupVersionKind, events *bufio.Reader) error {
	line, err := events.ReadBytes('\n')
	if err != nil {
		return err
	}
	event := &metav1.WatchEvent{}
	if err := json.Unmarshal(line, event); err != nil {
		return err
	}
	if event.Type == string(watch.Error) {
		return fmt.Errorf("the API server ended the watch: %s", event.Object.Raw)
	}
	o, err := keep(kind, event.Object.Raw)
	if err != nil {
		return err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if event.Type == string(watch.Deleted) {
		delete(m.all[kind], o.GetUID())
	} else {
		m.all[kind][o.GetUID()] = o
	}
	m.changed()
	return nil
}

// keep reads an object, and leaves out most of what nobody asks for.
func keep(kind schema.GroupVersionKind, text []byte) (client.Object, error) {
	whole := &unstructured.Unstructured{}
	if err := json.Unmarshal(text, &whole.Object); err != nil {
		return nil, err
	}
	var o client.Object = &metav1.PartialObjectMetadata{}
	switch kind {
	case configMapKind:
		o = &corev1.ConfigMap{}
	case daemonSetKind:
		o = &appsv1.DaemonSet{}
	case deploymentKind:
		o = &appsv1.Deployment{}
	}
	err := runtime.DefaultUnstructuredConverter.FromUnstructured(whole.Object, o)
	if kind != configMapKind {
		o.SetLabels(nil)
	}
	for i := range o.GetManagedFields() {
		o.GetManagedFields()[i].FieldsV1 = nil
	}
	return cachedObject{o, appliedDigest(whole)}, err
}

// whole tells whether every kind has come.
func (m *mirror) whole() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return len(m.all) == len(mirrored)
}

// look returns all that it has, which nobody may change.
func (m *mirror) look() *inventory {
	m.mu.Lock()
	defer m.mu.Unlock()
	inv := newInventory()
	for kind, all := range m.all {
		for _, o := range all {
			if kind != configMapKind {
				inv.add(kind, o)
			} else if client.ObjectKeyFromObject(o) == parentKey {
				inv.parent = asTyped[corev1.ConfigMap](o)
			}
		}
	}
	return inv
}

// watch has a mirror of the workload cluster, a new one for each connection to it.
func (r *Reconciler) watch(ctx context.Context, s *scope) (err error) {
	if s.mirror, err = r.mirror(ctx, s.key); err != nil {
		return fmt.Errorf("watching Cluster %s: %w", s.key.Name, err)
	}
	return nil
}

func (r *Reconciler) mirror(ctx context.Context, cluster client.ObjectKey) (*mirror, error) {
	connection, err := r.Clusters.GetRESTConfig(ctx, cluster)
	if err != nil {
		return nil, err
	}
	if last, ok := r.mirrors.Load(cluster); ok && last.(*mirror).connection == connection {
		return last.(*mirror), nil
	}
	r.unwatch(cluster)
	config := rest.CopyConfig(connection)
	config.Timeout = 0 // It would end watches as well, which the API server does within the hour.
	config.NegotiatedSerializer = clientgoscheme.Codecs
	live, err := rest.UnversionedRESTClientFor(config)
	if err != nil {
		return nil, err
	}
	m := &mirror{connection: connection, live: live, all: map[schema.GroupVersionKind]map[types.UID]client.Object{}}
	// As a source it outlives this reconcile, and ends with the controller.
	return m, r.controller.Watch(source.Func(func(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		ctx, m.stop = context.WithCancel(ctx)
		m.changed = func() { queue.Add(reconcile.Request{NamespacedName: cluster}) }
		for _, kind := range mirrored {
			go r.follow(ctx, m, cluster, kind)
		}
		r.mirrors.Store(cluster, m)
		return nil
	}))
}

// follow keeps a kind in a mirror as long as the connection lasts.
func (r *Reconciler) follow(ctx context.Context, m *mirror, cluster client.ObjectKey, kind schema.GroupVersionKind) {
	pauses := wait.Backoff{Duration: time.Second, Factor: 2, Jitter: 1, Steps: 5, Cap: 30 * time.Second}
	for pause := pauses; ; {
		if now, err := r.Clusters.GetRESTConfig(ctx, cluster); err != nil || now != m.connection {
			m.stop() // While it is paused no reconcile does.
			return
		}
		events, err := m.list(ctx, kind)
		if err == nil {
			pause = pauses
			for lines := bufio.NewReaderSize(events, 512); err == nil; err = m.next(kind, lines) {
				_, _ = lines.Peek(1) // Thousands wait here, and not in next: that would take stacks twice as large.
			}
			_ = events.Close()
		}
		if ctx.Err() == nil && !errors.Is(err, io.EOF) {
			ctrl.LoggerFrom(ctx).Error(err, "Cannot watch what there is of Aether", "Cluster", cluster, "kind", kind.Kind)
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause.Step()):
		}
	}
}

// unwatch ends the watches in a workload cluster.
func (r *Reconciler) unwatch(cluster client.ObjectKey) {
	if last, ok := r.mirrors.LoadAndDelete(cluster); ok {
		last.(*mirror).stop()
	}
}

// cacheTimeout bounds the wait for the watches to bring what they are for.
const cacheTimeout = time.Second

// look reads what the watches have brought, unless that may be long past.
func (r *Reconciler) look(ctx context.Context, s *scope) (*inventory, error) {
	if r.Clusters.Silent(ctx, s.key, time.Now()) {
		return nil, errUnreachable
	}
	ctx, cancel := context.WithTimeout(ctx, cacheTimeout)
	defer cancel()
	if !cache.WaitForCacheSync(ctx.Done(), s.mirror.whole) {
		return nil, apierrors.NewTimeoutError("the watches have not brought everything yet", 0)
	}
	return s.mirror.look(), nil
}

// sameName maps a Cluster to its AetherInstallation.
func sameName(_ context.Context, o client.Object) []reconcile.Request {
	return []reconcile.Request{{NamespacedName: client.ObjectKeyFromObject(o)}}
}

// CacheOf restricts what the caches of workload clusters hold to what is ours.
//
// Deprecated: Nothing of Aether is read from these caches any more.
func CacheOf() map[client.Object]ctrlcache.ByObject { return map[client.Object]ctrlcache.ByObject{} }

// KeepOurFields leaves of the API server's account of fields what is ours.
//
// Deprecated: Nothing of Aether is read from the caches of workload clusters any more.
func KeepOurFields(in any) (any, error) {
	if o, err := meta.Accessor(in); err == nil && o.GetManagedFields() != nil {
		o.SetManagedFields(slices.DeleteFunc(slices.Clone(o.GetManagedFields()), func(entry metav1.ManagedFieldsEntry) bool { return !isAppliedEntry(entry) }))
	}
	return in, nil
}
