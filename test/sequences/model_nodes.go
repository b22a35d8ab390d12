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

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/drains"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// drainTimer is the key of the next timeout of the manager's drains in model.timers.
const drainTimer = "drains"

// newDrainer returns the production controller that drains the Nodes of a pool.
func (m *model) newDrainer(c client.Client, scaler *scaling.Reconciler) reconcile.Reconciler {
	connected := workloadtest.Connect(&workload.Nodes{}, client.ObjectKey{Namespace: m.user.Namespace, Name: modelName}, workloadCluster{model: m})
	r := &drains.Reconciler{Client: c, APIReader: c, Recorder: m.events, Nodes: connected, Confirm: scaler.ConfirmDrain}
	r.Drainer.Nodes = connected
	r.Drainer.ClusterAPI = handover.ClusterAPI{Client: c, APIReader: c}
	return r
}

// needsDrainer reports whether the manager is draining the Node of a running Machine, or must cancel that drain.
func needsDrainer(o *clusterv1.Machine) bool {
	stage := shutdown.PoolRecordOf(o).Stage
	isCancelled := stage != shutdown.Removing && !shutdown.DrainOf(o).Started.IsZero()
	return o.DeletionTimestamp == nil && (stage == shutdown.Draining || isCancelled)
}

// runDrainer makes one attempt for each drain. A real manager polls. The model skips the polls that can find nothing new,
// and sets a timer only for the timeout. It lets the scaler finish first, which is faster than a poll.
func (m *model) runDrainer(ctx context.Context) error {
	if m.setup.ManagerDown || m.scalerDue {
		return nil
	}
	return m.attemptDrains(ctx)
}

func (m *model) attemptDrains(ctx context.Context) error {
	for _, o := range m.machines() {
		if !needsDrainer(o) {
			continue
		}
		m.writeCordon(o)
		_, err := m.drainer.Reconcile(ctx, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(o)})
		if errors.Is(err, errInjected) {
			return m.attemptDrains(ctx)
		}
		if err != nil {
			return err
		}

		limit := ptr.Deref(shutdown.PoolRecordOf(o).DrainLimit, shutdown.DrainLimit{})
		if due := limit.Policy().TimeoutsOf(o).Deadline(shutdown.DrainOf(o)); due.After(m.setup.Now) {
			m.wakeBy(drainTimer, due)
		}
	}
	return nil
}

// writeCordon simulates the controller that writes Nodes: the cordon follows the drain that is stored on the Machine.
func (m *model) writeCordon(o *clusterv1.Machine) {
	progress := shutdown.DrainOf(o)
	if m.setup.clusterPaused || annotations.HasPaused(o) || progress.Started.IsZero() {
		return
	}

	if shutdown.PoolRecordOf(o).Stage != shutdown.Draining {
		if m.nodes[o.Name].cordon != nil {
			m.nodes[o.Name] = hostNode{}
		}
		m.edit(o, func(o *clusterv1.Machine) { shutdown.Drain{}.SetOn(&o.ObjectMeta) })
		return
	}

	node, _ := m.Cached(client.ObjectKey{}, o.Name)
	isAnswered := shutdown.PoolRecordOf(o).Attempt.CordonedNode != ""
	if o.Spec.ProviderID != "" && !isAnswered && !progress.Cordon().IsOn(node) {
		progress.Cordon().SetOn(node)
		cordoned := m.nodes[o.Name]
		cordoned.cordon = node.Annotations
		m.nodes[o.Name] = cordoned
		m.version++
	}
}

// uncordonAll removes the manager's cordons from the Nodes of running Machines, which then get their Pods back. A Node that
// an administrator has cordoned stays as it is, because it accepts no Pod.
func (m *model) uncordonAll() {
	for _, o := range m.machines() {
		if o.DeletionTimestamp == nil && !m.nodeHas(o.Name, cordonedAnnotation) {
			m.nodes[o.Name] = hostNode{}
		}
	}
	m.version++
}

// hostNode is the part of a Node that a drain changes.
type hostNode struct {
	// cordon holds the annotations of the manager's cordon, or nil.
	cordon map[string]string
	// isEmpty is true from the eviction or deletion of the Node's Pod until the cordon is removed. hasLostPod is true if
	// it was a deletion.
	isEmpty, hasLostPod bool
}

// hasProtectedPod reports whether a disruption budget refuses the eviction of the Pod on a Machine's Node.
func (m *model) hasProtectedPod(o *clusterv1.Machine) bool {
	hasBudget := m.setup.drainsBlocked || o.Annotations[protectedAnnotation] != ""
	return hasBudget && o.Spec.ProviderID != "" && !m.nodes[o.Name].isEmpty
}

func (m *model) isBusy(o *clusterv1.Machine) bool {
	return m.setup.Busy && o.Annotations[idleAnnotation] == ""
}

// workloadCluster serves the requests of a drain. Each host has a Node of the Machine's name, which runs one Pod of that
// name. The manager reaches it even while Cluster API does not.
type workloadCluster struct {
	client.Client
	model *model
}

func (c workloadCluster) host(name string) *clusterv1.Machine {
	i := c.model.find(&clusterv1.Machine{}, name)
	if i < 0 {
		return nil
	}
	return c.model.objects[i].(*clusterv1.Machine)
}

func (c workloadCluster) nodeOf(o *clusterv1.Machine) corev1.Node {
	node, _ := c.model.Cached(client.ObjectKey{}, o.Name)
	node.Name = o.Name
	node.Spec.ProviderID = o.Spec.ProviderID
	node.CreationTimestamp.Time = c.model.joinedAt[o.Name]
	if o.Annotations[volumeAnnotation] != "" {
		node.Status.VolumesAttached = []corev1.AttachedVolume{{Name: "data"}}
	}
	return *node
}

func (c workloadCluster) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	node, isNode := into.(*corev1.Node)
	o := c.host(key.Name)
	if !isNode || o == nil || o.Spec.ProviderID == "" {
		return errNotFound
	}
	*node = c.nodeOf(o)
	return nil
}

func (c workloadCluster) List(_ context.Context, list client.ObjectList, options ...client.ListOption) error {
	switch list := list.(type) {
	case *corev1.NodeList:
		for _, o := range c.model.machines() {
			if o.Spec.ProviderID != "" {
				list.Items = append(list.Items, c.nodeOf(o))
			}
		}
	case *corev1.NamespaceList:
		list.Items = []corev1.Namespace{{ObjectMeta: metav1.ObjectMeta{Name: metav1.NamespaceDefault}}}
	case *corev1.PodList:
		name, _ := (&client.ListOptions{}).ApplyOptions(options).FieldSelector.RequiresExactMatch("spec.nodeName")
		if !c.model.nodes[name].isEmpty {
			list.Items = []corev1.Pod{{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: name}}}
		}
	}
	return nil
}

func (c workloadCluster) SubResource(string) client.SubResourceClient { return evictions{cluster: c} }

type evictions struct {
	client.SubResourceClient
	cluster workloadCluster
}

func (e evictions) Create(_ context.Context, pod, _ client.Object, _ ...client.SubResourceCreateOption) error {
	m := e.cluster.model
	m.losses.askedForEviction = true
	m.losses.askedBusyPod = m.losses.askedBusyPod || m.isBusy(e.cluster.host(pod.GetName()))
	if m.hasProtectedPod(e.cluster.host(pod.GetName())) {
		return apierrors.NewTooManyRequests("Cannot evict pod as it would violate the pod's disruption budget.", 0)
	}

	node := m.nodes[pod.GetName()]
	node.isEmpty = true
	m.nodes[pod.GetName()] = node
	m.version++
	return nil
}

func (workloadCluster) Status() client.SubResourceWriter { return podStatus{} }

// podStatus accepts the condition that precedes the deletion of a Pod. The Pods of the model have no status.
type podStatus struct{ client.SubResourceWriter }

func (podStatus) Patch(context.Context, client.Object, client.Patch, ...client.SubResourcePatchOption) error {
	return nil
}

// Delete stops the Pod of a Node in spite of its disruption budget.
func (c workloadCluster) Delete(_ context.Context, pod client.Object, _ ...client.DeleteOption) error {
	m := c.model
	m.losses.askedForEviction, m.losses.killedPod = true, true
	started := shutdown.DrainOf(c.host(pod.GetName())).Started
	m.losses.deletedPodsAfter = append(m.losses.deletedPodsAfter, m.setup.Now.Sub(started))

	node := m.nodes[pod.GetName()]
	node.isEmpty, node.hasLostPod = true, true
	m.nodes[pod.GetName()] = node
	m.version++
	return nil
}
