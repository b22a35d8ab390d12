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

package nodes

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/declared"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// Declaration holds the input of [Keeper.Keep], and receives its results. It copies the fields of [decide.Input] and
// [report.Report], which describe them. Do not add a field.
//
// Deprecated: Only Go programs written for an earlier release use it.
type Declaration struct {
	// These fields are inputs.
	Object            status.Object
	Cluster           *clusterv1.Cluster
	Machine           *clusterv1.Machine
	Taints            []v1alpha1.NodeTaint
	Invalid           field.ErrorList
	Retained          []v1alpha1.NodeTaint
	OnlyAdd           bool
	RecheckAfter      time.Duration
	Clashes           []taints.Conflict
	Copied            []v1alpha1.NodeTaint
	AppliedMessage    string
	Outdated          func(context.Context) (bool, error)
	HoldUntilTainted  bool
	HoldBecause       string
	BootstrapFromPool bool
	InGracePeriod     bool
	Closing           bool
	Notices           []string

	// These fields are both inputs and results.
	NodeRef *v1alpha1.NodeReference
	Applied []v1alpha1.NodeTaint

	// These fields are results.
	Seen         bool
	Cordoned     bool
	Closed       bool
	Notified     bool
	NeverHeld    bool
	StartupTaint string
	// Work is the result of [Keeper.Close]. It is nil if the Pods are unknown.
	Work *v1alpha1.NodeWork
}

func (d *Declaration) input() decide.Input {
	return decide.Input{
		Object:            d.Object,
		Cluster:           d.Cluster,
		Machine:           d.Machine,
		LastNodeRef:       d.NodeRef,
		LastApplied:       d.Applied,
		Taints:            d.Taints,
		Invalid:           d.Invalid,
		Retained:          d.Retained,
		OnlyAdd:           d.OnlyAdd,
		RecheckAfter:      d.RecheckAfter,
		Clashes:           d.Clashes,
		Copied:            d.Copied,
		AppliedMessage:    d.AppliedMessage,
		HoldUntilTainted:  d.HoldUntilTainted,
		HoldBecause:       d.HoldBecause,
		BootstrapFromPool: d.BootstrapFromPool,
		InGracePeriod:     d.InGracePeriod,
		Closing:           d.Closing,
		Notices:           d.Notices,
	}
}

// storeTaints copies the fields that the methods of an Input change.
func (d *Declaration) storeTaints(in decide.Input) {
	d.Taints = in.Taints
	d.Invalid = in.Invalid
	d.Retained = in.Retained
	d.OnlyAdd = in.OnlyAdd
	d.RecheckAfter = in.RecheckAfter
	d.AppliedMessage = in.AppliedMessage
}

// storeStatus copies the conditions and the fields that every report has.
func (d *Declaration) storeStatus(r report.Report) {
	r.SetConditions(d.Object)
	d.NodeRef = r.NodeRef
	d.Applied = r.Applied
	d.Seen = r.Seen
}

// AddPoolTaints calls [decide.Input.AddPoolTaints].
func (d *Declaration) AddPoolTaints(t declared.Taints) {
	in := d.input()
	in.AddPoolTaints(t)
	d.storeTaints(in)
}

// ProtectControlPlane calls [decide.Input.ProtectControlPlane].
func (d *Declaration) ProtectControlPlane(machineLabels map[string]string) {
	in := d.input()
	in.ProtectControlPlane(machineLabels)
	d.storeTaints(in)
}

// LikelyNodeNames calls [decide.Input.LikelyNodeNames].
func (d *Declaration) LikelyNodeNames() []string {
	in := d.input()
	return in.LikelyNodeNames()
}

// NoNode calls [report.NoNode], and stores the report in d and its object.
func (d *Declaration) NoNode(message string) { d.storeStatus(report.NoNode(d.input(), message)) }

// Keep calls [Reconcile], and stores the report in d and its object.
//
// Deprecated: Only Go programs written for an earlier release call it.
// Run the nodetaints or the topologytaints controller.
func (k *Keeper) Keep(ctx context.Context, req reconcile.Request, d *Declaration) (reconcile.Result, error) {
	r, err := Reconcile(ctx, k, req, d.input(), d.Outdated)
	d.storeStatus(r)
	d.Cordoned = r.Cordoned
	d.Closed = r.Closed
	d.Notified = r.Notified
	d.NeverHeld = r.NeverHeld
	d.StartupTaint = r.StartupTaint
	return reconcile.Result{RequeueAfter: r.RequeueAfter}, err
}

// DeleteLeftNode calls [leftbehind.DeleteLastNode], and stores the report in d and its object.
//
// Deprecated: Only Go programs written for an earlier release call it.
// Run the nodetaints controller.
func (k *Keeper) DeleteLeftNode(ctx context.Context, req reconcile.Request, d *Declaration) (reconcile.Result, error) {
	problem, result := leftbehind.DeleteLastNode(ctx, CloserOf(k), req, d.Cluster, d.Object, d.NodeRef)
	d.storeStatus(report.OfCleanup(d.input(), problem, result))
	return result.Requeue()
}

// DeletePredecessorNodes calls [leftbehind.DeletePredecessorNodes].
//
// Deprecated: Only Go programs written for an earlier release call it.
// controllers.Setup sets the field of this name in the ScheduledMachine controller.
func (k *Keeper) DeletePredecessorNodes(ctx context.Context, sm *v1alpha1.ScheduledMachine) error {
	return leftbehind.DeletePredecessorNodes(ctx, CloserOf(k), sm)
}

// FindNodeWithoutProviderID returns the name of a Node that an earlier Machine appears to have left behind before the
// Node got a providerID, or "". known is false if the workload cluster could not be read.
//
// Deprecated: Only Go programs written for an earlier release call it.
// Use Lookup with [Declaration.LikelyNodeNames].
func (k *Keeper) FindNodeWithoutProviderID(ctx context.Context, d *Declaration) (name string, known bool) {
	node, known := k.findByName(d.input(), func(node *corev1.Node) bool { return isOlderThanMachine(node, d.Machine) })
	if node == nil {
		return "", known
	}
	return node.Name, known
}

// BlockingPods returns the Pods that keep a Machine's Node from being idle, as namespace/name. The Machine must have a nodeRef.
//
// Deprecated: Only Go programs written for an earlier release call it.
// Read status.nodeWork of the ScheduledMachine.
func (k *Keeper) BlockingPods(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine) ([]string, error) {
	return k.shutdownOf(&Declaration{Cluster: cluster, Machine: machine}).BlockingPods(ctx, time.Now())
}

// Close taints the Machine's Node against new Pods, and sets d.Work to the Pods that still run there. since is the start
// of the shutdown.
//
// Deprecated: Only Go programs written for an earlier release call it.
// Set shutdownWhenIdle in the ScheduledMachine.
func (k *Keeper) Close(ctx context.Context, _ reconcile.Request, d *Declaration, since, now time.Time) (reconcile.Result, error) {
	if !d.Machine.Status.NodeRef.IsDefined() {
		return reconcile.Result{}, nil
	}

	work, result := k.shutdownOf(d).Close(ctx, now)
	d.Work = nil
	if work.Pods != nil { // It is nil if the Pods were not counted, as after a failure or while the taint is new.
		d.Work = &v1alpha1.NodeWork{ShutdownSince: metav1.NewTime(since).Rfc3339Copy(), Pods: work.Pods, Example: work.Example}
	}

	report.OfResult(d.input(), result).SetConditions(d.Object)
	return result.Requeue()
}

// shutdownOf adapts a Declaration to the shutdown package, which implements the deprecated Close and BlockingPods.
func (k *Keeper) shutdownOf(d *Declaration) shutdown.Node {
	return shutdown.Node{
		Nodes:     &k.Nodes,
		APIReader: k.APIReader,
		Lists:     &shutdown.Lists{},
		Recorder:  k.Recorder,
		Object:    d.Object,
		Cluster:   d.Cluster,
		Machine:   d.Machine,
		Taint:     v1alpha1.ClosingTaint,
		Notices:   d.Notices,
	}
}

// Visit calls visit with an uncached client and the cached Node of d.Machine, which is nil if the Node does not exist. If
// the workload cluster is unreachable, it returns a message for users.
//
// Deprecated: Only Go programs written for an earlier release call it.
// Use Do and Find.
func (k *Keeper) Visit(ctx context.Context, req reconcile.Request, d Declaration,
	visit func(context.Context, client.Client, *corev1.Node) error,
) (result reconcile.Result, unreachable string, err error) {
	attempt := k.Do(ctx, req, d.Cluster, func(ctx context.Context) error {
		node, err := k.Find(ctx, d.Machine)
		if err != nil {
			return err
		}
		return k.Clusters.Do(ctx, client.ObjectKeyFromObject(d.Cluster), func(live client.Client) error { return visit(ctx, live, node) })
	})

	if attempt.Outcome == workload.Unreachable || attempt.Outcome == workload.NotConnected {
		unreachable = attempt.Message
	}

	result, err = attempt.Requeue()
	return result, unreachable, err
}

// TellConflict emits an Event if now has a conflict about taints that neither before nor the stored object has.
//
// Deprecated: Only Go programs written for an earlier release call it.
// The controllers emit this Event when they write the status.
func (k *Keeper) TellConflict(ctx context.Context, before, now status.Object) {
	const conflict = v1alpha1.TaintOwnershipConflictCondition
	message := conditions.GetMessage(now, conflict)
	if !conditions.IsTrue(now, conflict) || message == conditions.GetMessage(before, conflict) {
		return
	}

	stored := now.DeepCopyObject().(status.Object)
	err := k.APIReader.Get(ctx, client.ObjectKeyFromObject(now), stored)
	if err != nil || message != conditions.GetMessage(stored, conflict) {
		k.Recorder.Event(now, corev1.EventTypeWarning, v1alpha1.TaintConflictEvent, message)
	}
}
