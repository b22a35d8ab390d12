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

// Package replica holds the steps that each replica of Aether's guard takes for a Node. Package guard describes the rules.
// The caller provides the watches and the requests, so a replica can also run outside the workload cluster.
package replica

import (
	"context"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/retry"
)

// Objects holds what a decision about one Node depends on.
type Objects struct {
	Node *corev1.Node
	// Agents is empty if the agent DaemonSet does not exist.
	Agents []gate.Agent
}

// TrimPod returns the part of a Pod that a cache must keep: its identity, owners, Node name and Ready condition.
func TrimPod(pod *corev1.Pod) *corev1.Pod {
	kept := &corev1.Pod{ObjectMeta: pod.ObjectMeta, Spec: corev1.PodSpec{NodeName: pod.Spec.NodeName}}
	kept.Labels = nil
	kept.Annotations = nil
	kept.ManagedFields = nil

	ready := gate.Readiness(pod)
	if ready.Type != "" {
		kept.Status.Conditions = []corev1.PodCondition{{Type: ready.Type, Status: ready.Status, LastTransitionTime: ready.LastTransitionTime}}
	}
	return kept
}

// Host connects a Replica to its workload cluster, and to the other replicas.
type Host interface {
	// ReadCached and ReadLive return NotFound for a deleted Node. Both must read the Node before its Pods. An agent becomes
	// Ready first and then removes the startup taint, so the opposite order could show an unready agent on an untainted Node.
	ReadCached(ctx context.Context, node string) (Objects, error)
	ReadLive(ctx context.Context, node string) (Objects, error)
	// Write changes the taints of a Node. It returns a conflict at least if they have changed since the Node was read.
	Write(ctx context.Context, node *corev1.Node, change func(*corev1.Node)) (*corev1.Node, error)
	// Limit returns the setting maxClosed.
	Limit() intstr.IntOrString
	// WriteDelay returns how long this replica should leave a write to others. It is zero or less if the write is due.
	WriteDelay(gate.Input, gate.Decision) time.Duration
	// IsLeader reports whether this replica is the one that reports the Nodes that stay untainted.
	IsLeader() bool
	// Emit emits the Event of a report.
	Emit(Report)
}

// Replica holds what one replica has observed. Its zero value is ready for use, and it is safe for concurrent use.
type Replica struct {
	// Store must get each change of a Node from the caller's watch.
	Store   gate.Store
	History History
	// limitMu makes checking the maxClosed limit and tainting one more Node a single atomic step.
	limitMu sync.Mutex
}

// Initialize evaluates the given Nodes. It must be called with all Nodes before the first call of Reconcile, because the
// maxClosed limit depends on the state of all of them.
func (r *Replica) Initialize(ctx context.Context, host Host, nodes []string, now time.Time) error {
	for _, name := range nodes {
		if _, _, err := r.evaluate(ctx, host, name, now); err != nil {
			return err
		}
	}

	r.Store.Initialized.Store(true)
	return nil
}

// Reconcile evaluates one Node, and adds or removes the startup taint if needed. It returns when to evaluate the Node again,
// or zero. The agent normally removes the taint. A replica removes only a taint that a replica has added, and only if the
// DaemonSet no longer targets the Node, or the manager has opened the Node.
func (r *Replica) Reconcile(ctx context.Context, host Host, name string, now time.Time) (requeueAfter time.Duration, err error) {
	in, d, err := r.evaluate(ctx, host, name, now)
	if err != nil || in == nil {
		return 0, err
	}

	if d.AddReason != "" || d.Remove {
		remaining := host.WriteDelay(*in, d)
		if remaining > 0 {
			return remaining, nil
		}
		d, err = r.updateTaint(ctx, host, in, d.AddReason)
		if err != nil {
			return 0, client.IgnoreNotFound(err)
		}
	}

	// The leader reports once that a Node stays untainted although its agent is missing. If the state cannot be
	// stored, the next reconcile reports it.
	isUnreported := d.State.HeldOpenBy != "" && !d.State.EventEmitted
	emitEvent := isUnreported && host.IsLeader()
	if emitEvent {
		d.State.EventEmitted = true
	}

	stored := r.Store.CompareAndSwap(in.Node.Name, in.State, d.State)
	if stored && emitEvent {
		host.Emit(newReport(*in, d))
	}
	return d.RequeueAfter, nil
}

// evaluate computes the decision for a Node from cached objects and stores the resulting state. The
// returned input is nil if the Node was deleted or is not in the store yet.
func (r *Replica) evaluate(ctx context.Context, host Host, name string, now time.Time) (*gate.Input, gate.Decision, error) {
	objects, err := host.ReadCached(ctx, name)
	if err != nil {
		return nil, gate.Decision{}, client.IgnoreNotFound(err)
	}

	state, observed := r.Store.Get(objects.Node)
	if !observed {
		return nil, gate.Decision{}, nil // The Node's pending watch event triggers another reconcile.
	}

	in := &gate.Input{Now: now, State: state, InReadyHistory: r.History.has(objects.Node.UID)}
	r.fill(in, host, objects)
	d := gate.Decide(*in)
	// A Node that is older than the DaemonSet is tainted only once it has had a Ready agent, so that fact must survive
	// a restart.
	if d.State.EverReady && in.Predates(in.Agents) {
		r.History.add(string(in.Node.UID))
	}

	r.Store.CompareAndSwap(name, in.State, d.State) // If a watch event has changed the state, another reconcile follows.
	if d.RequeueAfter > 0 {
		ctrl.LoggerFrom(ctx).V(1).Info("Node has no Ready Aether agent", "since", d.State.MissingSince, "requeueAfter", d.RequeueAfter.String())
	}

	in.State = d.State
	return in, d, nil
}

// fill sets the inputs of a decision that can change between the cached read and the live one.
func (r *Replica) fill(in *gate.Input, host Host, objects Objects) {
	in.Policy = gate.AetherPolicy(host.Limit())
	in.Counts = r.Store.Counts()
	in.Node = objects.Node
	in.Agents = objects.Agents
	in.GivesWay = gate.IsOpen(objects.Node)
}

// updateTaint re-evaluates a Node with objects read from the API server, and adds or removes the startup
// taint if that is still needed. Cached objects are not enough: if the Pod cache lags behind the Node
// cache, a Node whose agent has just recovered would be tainted again.
func (r *Replica) updateTaint(ctx context.Context, host Host, in *gate.Input, cause gate.Reason) (gate.Decision, error) {
	// maxClosed limits only the taints for a missing agent. The lock keeps concurrent workers from exceeding it.
	if cause == gate.ReasonAgentMissing {
		r.limitMu.Lock()
		defer r.limitMu.Unlock()
	}

	var updated *corev1.Node
	d := gate.Decision{State: in.State}
	err := retry.OnConflict(retry.DefaultBackoff, func() error {
		objects, err := host.ReadLive(ctx, in.Node.Name)
		if err != nil {
			return err
		}
		if objects.Node.UID != in.State.UID {
			d = gate.Decision{State: in.State}
			return nil // The Node was recreated. Its own watch events trigger a reconcile.
		}

		r.fill(in, host, objects)
		d = gate.Decide(*in)
		hasWrite := d.Remove || d.AddReason != ""
		remaining := host.WriteDelay(*in, d)
		if hasWrite && remaining > 0 { // The live objects can ask for another write.
			d.RequeueAfter = remaining
			return nil
		}

		switch {
		case d.Remove:
			updated, err = host.Write(ctx, in.Node, gate.Aether.RemoveOwnTaint)
		case d.AddReason != "":
			updated, err = host.Write(ctx, in.Node, gate.Aether.AddTaint(in.Now))
		}
		return err
	})
	if err != nil || updated == nil {
		return d, err
	}

	report := newReport(*in, d)
	if d.Remove {
		ctrl.LoggerFrom(ctx).Info("Removed the startup taint", "details", report.Message)
	} else {
		r.Store.RecordTaint(gate.Aether, updated, in.Now)
		ctrl.LoggerFrom(ctx).Info("Added the startup taint", "reason", d.AddReason, "details", report.Message)
	}
	host.Emit(report)
	return d, nil
}
