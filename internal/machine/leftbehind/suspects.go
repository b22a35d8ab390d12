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

// Package leftbehind finds the Nodes that have outlived their Machines, for ScheduledMachines and pools. It judges
// which must be closed to new Pods, and controllers/nodes/leftnodes writes them. Such a Node either kept running while its Machine was lost, as in a restore, or has registered again
// because its host was not reset.
// Only a Node that Cluster API has left, and that stopped with its Machine, may be deleted.
package leftbehind

import (
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/noderefutil"
	"sigs.k8s.io/cluster-api/util"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// controlPlaneRoles are the Node roles with which kubeadm, k0s, k3s and Rancher mark a control plane or etcd.
var controlPlaneRoles = []string{"control-plane", "controlplane", "master", "etcd"}

// Suspect is a Node that appears to come from a Machine of a ScheduledMachine or pool.
type Suspect struct {
	Name       string
	ProviderID string
	IsReady    bool

	uid     types.UID
	created metav1.Time
	// Machine names the Machine that the Node's annotation or name points to. It is empty if only the provider ID matches.
	Machine string
	// machineSet is the MachineSet in the Node's annotation or name. A name is evidence only if that MachineSet exists.
	machineSet string
	// isAnnotatedWithPool is true if Cluster API's annotations link the Node to a pool. Such a Node still has the
	// taints of its pool, which may need its capacity, so it does not get the closing taint.
	isAnnotatedWithPool bool
	// mayBeReused is true if the link to the Machine would also hold for a host that another Machine is starting on.
	mayBeReused bool
	// hasMachineName is true if the Node got its name or its annotation from the Machine. Only such a Node can be deleted.
	hasMachineName bool
	// minClaim applies even if no Machine claims the Node.
	minClaim claim
	// MachineEnd is when the Machine last existed, or zero if that is unknown. A search does not set it.
	MachineEnd time.Time
	// isOfPool is false for a ScheduledMachine, which knows the Node that Cluster API had linked. isLast is true for that Node.
	isOfPool, isLast bool
	// annotatedMachine is the Machine in Cluster API's annotation.
	annotatedMachine string
	isRunning        bool
	hasClosingTaint  bool
	// isDead is true if the kubelet has stopped reporting, and nothing else deletes the Node once its Machine is gone.
	isDead bool
	// readinessChanged and heartbeat are the times of the Ready condition.
	readinessChanged, heartbeat time.Time
	isCordoned                  bool
}

func suspectOf(node *corev1.Node, machine string) Suspect {
	return Suspect{Name: node.Name, Machine: machine}.withStateOf(node)
}

// withStateOf returns the suspect with the current state of its Node. It keeps the links to the Machine.
func (s Suspect) withStateOf(node *corev1.Node) Suspect {
	s.ProviderID = node.Spec.ProviderID
	s.IsReady = util.IsNodeReady(node)
	s.uid = node.UID
	s.created = node.CreationTimestamp
	s.annotatedMachine = node.Annotations[clusterv1.MachineAnnotation]
	s.isRunning = isRunning(node)
	s.hasClosingTaint = taints.IsLeftBehind(node)
	s.isDead = (s.isOfPool || wasNeverAdopted(node)) && workload.Readiness(node) == corev1.ConditionUnknown
	ready := ptr.Deref(noderefutil.GetReadyCondition(&node.Status), corev1.NodeCondition{})
	s.readinessChanged, s.heartbeat = ready.LastTransitionTime.Time, ready.LastHeartbeatTime.Time
	s.isCordoned = node.Spec.Unschedulable

	hasRole := func(role string) bool { return metav1.HasLabel(node.ObjectMeta, "node-role.kubernetes.io/"+role) }
	if slices.ContainsFunc(controlPlaneRoles, hasRole) {
		s.minClaim = max(s.minClaim, contested)
	}
	return s
}

// stoppedWithMachine is false for a Node that registered or ran after its Machine was deleted. Its kubelet may only have
// missed some heartbeats, and would not register again. An older Node that just has the name of a ScheduledMachine's
// host is not deleted either, but only reported.
func (s Suspect) stoppedWithMachine() bool {
	return s.isDead && s.created.Time.Before(s.MachineEnd) && s.readinessChanged.Before(s.MachineEnd.Add(StopTime))
}

// LastNode returns a Node that Cluster API has annotated with the Machine of a ScheduledMachine. Its link is certain, so it
// can be deleted before Kubernetes has noticed that its host has stopped.
func LastNode(node *corev1.Node, machineEnd time.Time) Node {
	suspect := suspectOf(node, node.Annotations[clusterv1.MachineAnnotation])
	suspect.isLast, suspect.MachineEnd = true, machineEnd
	return Node{Suspect: suspect}
}

// mayHaveOutlivedMachine reports whether a Node's kubelet ran after the end of its Machine, for example because the host joined
// by hand during an outage of the manager. If that end is unknown, it is true for any Node that is in service.
func (s Suspect) mayHaveOutlivedMachine() bool {
	if s.MachineEnd.IsZero() {
		return s.IsReady && !s.isCordoned
	}
	return s.heartbeat.After(s.MachineEnd.Add(StopTime))
}

// Released returns the Nodes of a terminating ScheduledMachine, which are left to the user.
func Released(sm *v1alpha1.ScheduledMachine, nodes []corev1.Node) (released []Node) {
	for _, suspect := range OfScheduledMachine(sm, nil, nodes) {
		suspect.minClaim = adopted
		released = append(released, Node{Suspect: suspect, claim: adopted})
	}
	return released
}

// Changed reports whether an update of a Node can change the result of a search.
func Changed(before, after *corev1.Node) bool {
	hasOtherIdentity := before.UID != after.UID || before.Spec.ProviderID != after.Spec.ProviderID
	hasOtherMachine := before.Annotations[clusterv1.MachineAnnotation] != after.Annotations[clusterv1.MachineAnnotation]
	hasOtherState := workload.Readiness(before) != workload.Readiness(after) || taints.IsLeftBehind(before) != taints.IsLeftBehind(after)
	return hasOtherIdentity || hasOtherMachine || hasOtherState
}

// wasNeverAdopted reports whether Cluster API cannot delete a Node with its Machine.
func wasNeverAdopted(node *corev1.Node) bool {
	return node.Spec.ProviderID == "" && node.Annotations[clusterv1.MachineAnnotation] == ""
}

// isRunning reports whether a Node is Ready, or has registered and is about to become Ready. The scheduler would be faster
// than a taint that is added only then. The Ready condition of a host that is off is Unknown.
func isRunning(node *corev1.Node) bool {
	isStarting := workload.Readiness(node) == corev1.ConditionFalse
	return util.IsNodeReady(node) || (isStarting && node.Annotations[clusterv1.MachineAnnotation] == "")
}

// OfScheduledMachine returns the Nodes that have the annotation, a name or the provider ID of a ScheduledMachine's last
// Machine. hostNames are further names of the current Machine's host.
func OfScheduledMachine(sm *v1alpha1.ScheduledMachine, hostNames []string, nodes []corev1.Node) (suspects []Suspect) {
	for i := range nodes {
		node := &nodes[i]
		annotated := node.Annotations[clusterv1.MachineAnnotation]
		hasLastID := sm.Status.LastProviderID != "" && node.Spec.ProviderID == sm.Status.LastProviderID
		switch {
		case isForeign(node, sm.Namespace):
		case annotated == sm.Name:
			suspects = append(suspects, suspectOf(node, sm.Name))
		case annotated != "" && !taints.IsLeftBehind(node): // The owner of that Machine reports the Node.
		case hasNameOf(node, sm, hostNames):
			suspect := suspectOf(node, sm.Name)
			suspect.mayBeReused = true // Another shift can use the host's own name.
			suspect.hasMachineName = isNamedAfter(node.Name, sm.Name)
			if !hasLastID && !registeredSinceLastMachine(node, sm) {
				suspect.minClaim = contested
			}
			suspects = append(suspects, suspect)
		case hasLastID:
			suspect := suspectOf(node, "")
			suspect.mayBeReused = true
			suspects = append(suspects, suspect)
		}
	}
	return suspects
}

// isForeign reports whether a Node is being deleted, or belongs to another namespace or to a MachinePool without Machines.
func isForeign(node *corev1.Node, namespace string) bool {
	annotations := node.Annotations
	ofOtherNamespace := annotations[clusterv1.ClusterNamespaceAnnotation] != "" && annotations[clusterv1.ClusterNamespaceAnnotation] != namespace
	needsNoMachine := annotations[clusterv1.OwnerKindAnnotation] != "" && annotations[clusterv1.MachineAnnotation] == ""
	return ofOtherNamespace || needsNoMachine || !node.DeletionTimestamp.IsZero()
}

// hasNameOf reports whether the name of a Node links it to a ScheduledMachine. An unrelated Node can have the same name.
func hasNameOf(node *corev1.Node, sm *v1alpha1.ScheduledMachine, hostNames []string) bool {
	hadMachine := sm.Status.LastScheduledTime != nil || taints.IsLeftBehind(node)
	isNamed := node.Name == sm.Name || (node.Spec.ProviderID == "" && slices.Contains(hostNames, node.Name))
	hasLastName := node.Name == sm.Status.LastNodeName && !awaitsCloud(node)
	return (isNamed || hasLastName) && hadMachine && !isOtherHost(node, sm.Status.LastProviderID)
}

// isNamedAfter reports whether a Node has the name of a Machine. A host can add its domain.
func isNamedAfter(node, machine string) bool { return strings.HasPrefix(node+".", machine+".") }

// registeredSinceLastMachine is false for a host that has the name of the ScheduledMachine, but had joined by other means.
func registeredSinceLastMachine(node *corev1.Node, sm *v1alpha1.ScheduledMachine) bool {
	return sm.Status.LastScheduledTime != nil && !node.CreationTimestamp.Before(sm.Status.LastScheduledTime)
}

// awaitsCloud reports whether a Node is about to get its provider ID. Until then its name proves nothing, because clouds
// derive names from addresses that they reuse.
func awaitsCloud(node *corev1.Node) bool {
	return taints.HasCloudTaint(node)
}

// isOtherHost reports whether the provider ID of a Node shows that another host has taken the name of the last one.
func isOtherHost(node *corev1.Node, lastProviderID string) bool {
	return differ(node.Spec.ProviderID, lastProviderID) && !taints.IsLeftBehind(node)
}

// differ reports whether two provider IDs are known to name different hosts.
func differ(a, b string) bool { return a != "" && b != "" && a != b }
