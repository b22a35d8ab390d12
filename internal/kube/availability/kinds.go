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

package availability

import (
	"context"
	"reflect"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	toolscache "k8s.io/client-go/tools/cache"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/feature"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/parallel"
)

// need specifies what a reader gets while a kind is unavailable.
type need int

const (
	// required kinds return an error, and the manager is not ready without them.
	required need = iota
	// optional kinds have no objects if they are not installed, and return an error otherwise.
	optional
	// ignorable kinds have no objects, because overlooking one does no harm.
	ignorable
)

// kind is a kind in the manager's cache, with its state.
type kind struct {
	version schema.GroupVersion
	object  client.Object
	list    client.ObjectList
	need    need
	// indexes has the name of each index that was requested for the kind as a key.
	indexes sync.Map

	mu sync.RWMutex
	// problem is nil while the kind is available.
	problem *Error
	// wasAvailable is true if the informer may be running.
	wasAvailable bool
	// differsSince is the time since which all checks have contradicted the state, or zero.
	differsSince time.Time
	// postponed holds the calls to the cache that wait for the kind.
	postponed []func(context.Context) error
	handlers  []toolscache.ResourceEventHandler
}

type kinds []*kind

// newKinds returns the kinds that the controllers watch, other than those of bootstrap and infrastructure providers.
func newKinds() kinds {
	own, capi := v1alpha1.GroupVersion, clusterv1.GroupVersion
	all := kinds{
		{version: corev1.SchemeGroupVersion, object: &corev1.Secret{}, list: &corev1.SecretList{}, need: required},
		{version: capi, object: &clusterv1.Cluster{}, list: &clusterv1.ClusterList{}, need: required},
		{version: capi, object: &clusterv1.Machine{}, list: &clusterv1.MachineList{}, need: required},
		{version: capi, object: &clusterv1.MachineDeployment{}, list: &clusterv1.MachineDeploymentList{}, need: optional},
		{version: capi, object: &clusterv1.MachinePool{}, list: &clusterv1.MachinePoolList{}, need: ignorable},
		{version: capi, object: &clusterv1.MachineSet{}, list: &clusterv1.MachineSetList{}, need: ignorable},
		{version: own, object: &v1alpha1.ScheduledMachine{}, list: &v1alpha1.ScheduledMachineList{}, need: required},
		{version: own, object: &v1alpha1.ScheduledPool{}, list: &v1alpha1.ScheduledPoolList{}, need: optional},
		{version: own, object: &v1alpha1.SharedSchedule{}, list: &v1alpha1.SharedScheduleList{}, need: optional},
		{version: own, object: &v1alpha1.ScheduleOverride{}, list: &v1alpha1.ScheduleOverrideList{}, need: optional},
		{version: own, object: &v1alpha1.Booking{}, list: &v1alpha1.BookingList{}, need: optional},
		{version: own, object: &v1alpha1.AetherAddon{}, list: &v1alpha1.AetherAddonList{}, need: optional},
		{version: own, object: &v1alpha1.AetherInstallation{}, list: &v1alpha1.AetherInstallationList{}, need: optional},
	}

	if feature.Gates.Enabled(feature.NodeGates) {
		all = append(all, &kind{version: own, object: &v1alpha1.NodeGate{}, list: &v1alpha1.NodeGateList{}, need: optional})
	}
	return all
}

// of returns the kind of a typed object or list, or nil if it is not one of these kinds.
func (all kinds) of(o runtime.Object) *kind {
	t := reflect.TypeOf(o)
	return lists.First(all, func(k *kind) bool { return t == reflect.TypeOf(k.object) || t == reflect.TypeOf(k.list) })
}

func (all kinds) inParallel(do func(*kind)) {
	parallel.Each(slices.All(all), len(all), func(_ int, k *kind) { do(k) })
}

func (k *kind) gvk() schema.GroupVersionKind {
	return k.version.WithKind(reflect.TypeOf(k.object).Elem().Name())
}

func (k *kind) resource() schema.GroupVersionResource {
	plural, _ := meta.UnsafeGuessKindToResource(k.gvk())
	return plural
}

// currentProblem returns nil if the kind is available, or if k is nil.
func (k *kind) currentProblem() *Error {
	if k == nil {
		return nil
	}
	k.mu.RLock()
	defer k.mu.RUnlock()
	return k.problem
}

// postpone saves a call until the kind is available. It returns false if the caller can make the call now.
func (k *kind) postpone(call func(context.Context) error) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.problem != nil {
		k.postponed = append(k.postponed, call)
	}
	return k.problem != nil
}
