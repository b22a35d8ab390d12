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

package sequences

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling"
	poolstatus "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// modelName is the name of the model's Cluster and pool.
const modelName = "workers"

// model runs the production controllers that scale a pool, drain its Nodes and report its status, one reconcile at a time.
type model struct {
	*store
	user                      User
	scaler, drainer, reporter reconcile.Reconciler
	events                    *record.FakeRecorder
	setup                     Setup
	// timers holds the times at which reconciles are due, by object name.
	timers map[string]time.Time
	// closedAt holds the time at which each Node got the closing taint.
	closedAt map[string]time.Time
	// joinedAt holds the time at which each Node was created.
	joinedAt map[string]time.Time
	// nodes holds what the manager's drains have done to each Node.
	nodes map[string]hostNode
	// scaledByOthers is true from an action that sets the replicas until Cluster API has reacted to it.
	scaledByOthers bool
	// reported is the version of the store for which status was last computed. Status is not computed while statusLags is
	// true.
	reported   int
	statusLags bool
	// losses holds what the current action or timer has lost.
	losses losses
	trace  Trace
}

// Run runs a sequence on the model. It returns an error if a controller fails or never stops writing.
func (s *Sequence) Run(t *testing.T) (trace Trace, err error) {
	synctest.Test(t, func(t *testing.T) {
		ctx, m := ctrl.LoggerInto(t.Context(), logr.Discard()), newModel(s)
		for i, a := range s.Actions {
			for due := m.nextTimer(a.Now); err == nil && due.Before(a.Now); due = m.nextTimer(a.Now) {
				timer := Action{Setup: m.setup}
				timer.Now = due.UTC() // A time from an object is in the local zone, and the checks read its hour.
				err = m.perform(ctx, timer)
			}
			nextIsSoon := i+1 < len(s.Actions) && s.Actions[i+1].Now.Sub(a.Now) < time.Minute
			m.statusLags = s.withoutStatus || s.lazyStatus && nextIsSoon
			if err == nil {
				err = m.perform(ctx, a)
			}
		}
		trace = m.trace
	})
	return trace, err
}

func newModel(s *Sequence) *model {
	m := &model{store: &store{}, events: record.NewFakeRecorder(100), timers: map[string]time.Time{}, closedAt: map[string]time.Time{}, joinedAt: map[string]time.Time{}}
	m.nodes = map[string]hostNode{}
	m.user = User{Client: m.store, Namespace: metav1.NamespaceDefault, Cluster: modelName, Pool: modelName}
	cluster, md := &clusterv1.Cluster{ObjectMeta: m.user.named(modelName)}, &clusterv1.MachineDeployment{ObjectMeta: m.user.named(modelName)}
	cluster.Spec.Topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{{Name: modelName}}
	cluster.Status.Initialization.InfrastructureProvisioned = new(true)
	md.Labels = map[string]string{clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: modelName}
	md.Annotations, md.Spec.ClusterName, md.Spec.Replicas = s.Bounds.Annotations(), modelName, new(s.Replicas)
	m.put(cluster)
	m.put(md)
	m.restartManager()
	return m
}

func (m *model) restartManager() {
	clear(m.timers)
	m.scalerDue = true
	m.reported = 0
	c := managerClient{m.store, &m.setup.unreadable}
	scaler := &scaling.Reconciler{
		Client: c, APIReader: c, Recorder: m.events, Clock: clock.RealClock{}, SettlingTime: SettlingTime, Nodes: m,
	}
	m.scaler = scaler.Init()
	m.drainer = m.newDrainer(c, scaler)
	m.reporter = &poolstatus.Reconciler{
		Client: c, Recorder: m.events, Clock: clock.RealClock{}, VariableEnabled: true,
		WhyUnschedulable: m.whyUnschedulable, ReadNode: m.readNode, KnownOutage: workloadtest.NoOutage,
		ListNodes:   func(client.ObjectKey) ([]corev1.Node, bool) { return nil, true }, // No Node outlives its Machine.
		AwaitsNodes: func(client.ObjectKey) bool { return false },
	}
}

// nextTimer returns the earliest timer, or limit if none is due before then.
func (m *model) nextTimer(limit time.Time) time.Time {
	for _, due := range m.timers {
		if due.Before(limit) && due.After(m.setup.Now) {
			limit = due
		}
	}
	return limit
}

// perform advances the clock of the synctest bubble, performs an action, and records the result.
func (m *model) perform(ctx context.Context, a Action) error {
	<-time.After(time.Until(a.Now))
	err := m.user.Perform(ctx, m.setup, a)
	isStart := m.setup.ManagerDown && !a.ManagerDown
	if m.setup.ManagerDown != a.ManagerDown || m.setup.unreadable != a.unreadable { // After either change, the manager reconciles every object.
		m.restartManager()
	}
	if m.policyMissing != a.policyMissing { // The manager polls the policy.
		m.policyMissing = a.policyMissing
		m.scalerDue = true
	}
	m.setup = a.Setup
	a.scale = m.inject(a)
	m.scaledByOthers = m.scaledByOthers || a.scale.Set
	if a.event == copyPool {
		err = errors.Join(err, m.checkCopy(ctx))
	}
	if a.event == readStale && !a.ManagerDown {
		m.stale = m.previous
		err = errors.Join(err, m.reconcile(ctx, m.scaler, modelName, true))
		m.scalerDue = true // The cache catches up.
	}
	if isStart { // The controllers start in any order, and this is the worst one. A timeout needs two attempts to delete a Pod.
		err = errors.Join(err, m.attemptDrains(ctx), m.attemptDrains(ctx))
	}
	m.rejectsScaleDown = a.event == failScaleDowns
	err = errors.Join(err, m.converge(ctx))
	m.scaledByOthers = m.scaledByOthers && a.clusterPaused
	seen, readErr := m.user.Observe(ctx)
	for i, o := range m.machines() { // Observe lists them in the same order.
		seen.machines[i].cordonedByDrain = m.nodes[o.Name].cordon != nil
		seen.machines[i].evicted = m.nodes[o.Name].isEmpty
	}
	for len(m.events.Events) > 0 {
		if words := strings.SplitN(<-m.events.Events, " ", 3); words[0] == corev1.EventTypeWarning {
			seen.Warnings = append(seen.Warnings, words[1])
		}
	}
	moment := Moment{Action: a, Snapshot: seen, Annotations: m.pool().Annotations, losses: m.losses, statusLags: m.isStatusDue()}
	m.losses = losses{}
	if a.event == predict && err == nil {
		moment.predicted, err = m.predictSize(ctx)
	}
	m.trace = append(m.trace, moment)
	return errors.Join(err, readErr)
}

// isStatusDue reports whether the status controller has a pending change or an expired timer.
func (m *model) isStatusDue() bool {
	for _, sp := range all[*v1alpha1.ScheduledPool](m.store) {
		due, found := m.timers[sp.Name]
		if found && !due.After(m.setup.Now) {
			return true
		}
	}
	return m.reported != m.version
}

// converge runs the controllers until none of them writes. As in a real manager, a controller runs only after a
// change that it watches, or when its timer is due.
func (m *model) converge(ctx context.Context) error {
	delete(m.timers, nodeTimer)
	delete(m.timers, volumeTimer)
	delete(m.timers, drainTimer)
	for range 40 {
		triggered := m.scalerDue
		m.scalerDue = false
		if err := m.reconcile(ctx, m.scaler, modelName, triggered); err != nil {
			return err
		}
		for version := 0; version != m.version; m.runClusterAPI() {
			version = m.version
			if err := m.runDrainer(ctx); err != nil {
				return err
			}
		}
		if m.scalerDue {
			continue
		}
		if m.statusLags && !m.drainsAwaitStatus() {
			return nil
		}
		changed := m.reported != m.version
		m.reported = m.version
		for _, sp := range all[*v1alpha1.ScheduledPool](m.store) {
			if err := m.reconcile(ctx, m.reporter, sp.Name, changed); err != nil {
				return err
			}
		}
		if m.reported == m.version {
			return nil
		}
	}
	return errors.New("the manager does not stop writing")
}

// drainsAwaitStatus reports whether a drain depends on an outdated Paused condition of a ScheduledPool.
func (m *model) drainsAwaitStatus() bool {
	isOutdated := func(sp *v1alpha1.ScheduledPool) bool {
		return conditions.IsTrue(sp, v1alpha1.PausedCondition) != (m.setup.clusterPaused || annotations.HasPaused(sp))
	}
	return slices.ContainsFunc(m.machines(), needsDrainer) && slices.ContainsFunc(all[*v1alpha1.ScheduledPool](m.store), isOutdated)
}

func (m *model) reconcile(ctx context.Context, r reconcile.Reconciler, name string, triggered bool) error {
	if due, found := m.timers[name]; m.setup.ManagerDown || !triggered && (!found || due.After(m.setup.Now)) {
		return nil
	}
	result, err := r.Reconcile(ctx, ctrl.Request{NamespacedName: client.ObjectKey{Namespace: m.user.Namespace, Name: name}})
	if errors.Is(err, errInjected) {
		return m.reconcile(ctx, r, name, true)
	}
	if errors.Is(err, errRejected) { // The next action stops the manager before it retries.
		return nil
	}
	if delete(m.timers, name); result.RequeueAfter > 0 {
		m.timers[name] = m.setup.Now.Add(result.RequeueAfter)
	}
	return err
}

// predictSize computes the resulting size in the same way as the kubectl plugin.
func (m *model) predictSize(ctx context.Context) (string, error) {
	d, err := (&schedules.Evaluator{Reader: m.store, Now: m.setup.Now}).Decide(ctx, pool.Of(m.pool()))
	result := d.Result()
	bounds, valid := result.Bounds.Size()
	return Summary{Replicas: result.Replicas, Bounds: Size{Min: bounds.Min, Max: bounds.Max, Set: valid, Bounds: true}}.size(), err
}
