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

// Package state holds what a reconcile has read about a ScheduledMachine, and the facts that several parts of the
// reconcile derive from it. It has no client.
package state

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/stuck"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// Snapshot is a ScheduledMachine with its related objects. It is immutable: a write returns a copy that includes the
// API server's response.
type Snapshot struct {
	ScheduledMachine *v1alpha1.ScheduledMachine
	// Cluster is nil if the Cluster does not exist.
	Cluster *clusterv1.Cluster
	// FromPool has the values that the pool in spec.templatesFrom supplies.
	FromPool templates.Supplied
	// Sources holds the embedded specs or template references for the infrastructure and bootstrap objects.
	Sources providers.Pair[providers.Source]
	Clock
	Schedule
	Objects
}

// WithPool returns a copy of the snapshot that includes the values of the pool.
func (s Snapshot) WithPool(supplied templates.Supplied) Snapshot {
	s.FromPool = supplied
	s.Sources = providers.SourcesWithPool(s.ScheduledMachine.Spec, supplied)
	return s
}

// FilledSpec returns the spec with the values of the pool.
func (s Snapshot) FilledSpec() v1alpha1.ScheduledMachineSpec {
	return s.FromPool.Fill(s.ScheduledMachine.Spec)
}

// Objects holds the Machine and everything that is read together with it. A zero value means that nothing was found.
type Objects struct {
	// Machine is nil if the ScheduledMachine owns no Machine.
	Machine *clusterv1.Machine
	// Children are the existing infrastructure and bootstrap objects. They are only read until the Machine is
	// provisioned. After that, Cluster API handles a missing object.
	Children providers.Pair[*unstructured.Unstructured]
	// PreviousKindChildren are bootstrap or infrastructure objects left over because the kind in the spec
	// changed before the Machine was created.
	PreviousKindChildren []*unstructured.Unstructured
	// NameConflict is an unrelated object that has a name this ScheduledMachine needs.
	NameConflict Object
	Creation     Creation
	Templates    Templates
	Host         Host
	Node         Node
	// ReadErr is the error that left these objects incomplete.
	ReadErr   error
	Freshness Freshness
}

// Object is a Kubernetes object of any kind.
type Object interface {
	metav1.Object
	runtime.Object
}

// Creation holds what a Machine that is due depends on.
type Creation struct {
	// Version is the Kubernetes version of a new Machine. It is also read for a Machine that has no version or no host.
	Version string
	// VersionBlocker is the reason why versionSkewPolicy Wait holds the Machine back.
	VersionBlocker *status.Problem
	// Leftover is the kind and name of an object of the previous Machine that another controller has yet to delete.
	Leftover string
}

// Templates describes the templates of a Machine that has no host.
type Templates struct {
	// Edited has the version of each template that has changed since the Machine's object was cloned from it.
	Edited providers.Pair[string]
	// HasCorrection is true if the preflight check accepts the edited templates.
	HasCorrection bool
	// IsPoolAccepted is true if the preflight check accepts the current values of the pool.
	IsPoolAccepted bool
}

// Host describes the host in the provider's objects.
type Host struct {
	// Restored is an infrastructure object with a provider ID that was restored without its Machine.
	Restored *RestoredHost
	// IsBooting is true if the infrastructure object has a provider ID that the Machine does not show yet. It is read only
	// for a Machine that would otherwise be replaced.
	IsBooting bool
	// Obstacle keeps the provider from provisioning and deleting the Machine, and ObstacleErr is the error of that check.
	Obstacle    *providers.Obstacle
	ObstacleErr error
}

// Node describes what the manager knows about the Machine's Node.
type Node struct {
	// IsMissing is true if [Snapshot.SearchesForNode] applies, and the host is known not to have joined.
	IsMissing bool
	// NeedsDrain is true if the deletion of the Machine is due, and the manager has to drain the Node first.
	NeedsDrain bool
}

// Freshness specifies how far a snapshot can be trusted.
type Freshness int

const (
	// Cached means that the objects come from the informer cache.
	Cached Freshness = iota
	// Live means that all objects were read from the API server.
	Live
	// Outdated means that the cache is known to lack a recent write, such as the creation of the Machine.
	Outdated
)

// Findings holds the reads that only the status depends on. They follow the writes, so that they delay none of them.
type Findings struct {
	// UnownedTemplates are the templates that the Cluster should own, but does not. They must not be modified.
	UnownedTemplates []*unstructured.Unstructured
	// ObjectsValid is the result of the preflight check for the current spec, or nil if there is none.
	ObjectsValid *metav1.Condition
	// Comparison is nil if there is no running Machine, or if the next Machine cannot be determined.
	Comparison *Comparison
	// Explanation is the provider's account of a Machine that does not start or does not go away.
	Explanation stuck.Explanation
	// Undeleted holds the bootstrap and infrastructure objects of a Machine whose deletion is overdue.
	Undeleted []*unstructured.Unstructured
	// Kinds has the served versions of the kinds that the Machine refers to. A kind that is not served is empty.
	Kinds providers.Pair[schema.GroupVersionKind]
	// RecheckAt is the time at which to repeat the reads of objects that are not watched, or zero.
	RecheckAt time.Time
}

// Comparison holds the reads that show whether the next Machine would differ from the running one.
type Comparison struct {
	Children providers.Pair[*unstructured.Unstructured]
	// EditedTemplates is like [Templates.Edited].
	EditedTemplates providers.Pair[string]
	// NextVersion is the Kubernetes version that the next Machine would get.
	NextVersion string
}

// IsDeleting reports whether an object has a deletion timestamp.
func IsDeleting(o metav1.Object) bool { return !o.GetDeletionTimestamp().IsZero() }
