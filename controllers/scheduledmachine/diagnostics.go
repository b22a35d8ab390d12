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

package scheduledmachine

import (
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// bootstrapTime is for how long a bootstrap provider may say the same before we say where to look.
const bootstrapHintDelay = 2 * time.Minute

// withUnsaid adds to what a Machine says of not being Ready what it leaves out there, in lines as
// Cluster API's own.
func (s *statusBuilder) withDiagnostics(message string) string {
	lines := []string{message}
	if failure := terminalFailure(s.machine); failure != "" {
		lines = append(lines, "* "+failure)
	}
	if childDeleted(s.machine) {
		lines = append(lines, fmt.Sprintf("* What is gone is not made again for a Machine that was provisioned. Delete the Machine, and all is made anew: "+
			"kubectl delete machine %s --namespace %s", s.machine.Name, s.machine.Namespace))
	}
	bootstrapOverdue, nodeLost := s.bootstrapOverdueAt(), s.nodeLostAt()
	s.scheduleRefresh(bootstrapOverdue)
	s.scheduleRefresh(nodeLost)
	if s.hasPassed(bootstrapOverdue) {
		config := s.machine.Spec.Bootstrap.ConfigRef
		lines = append(lines, fmt.Sprintf("* There is no bootstrap data after %.0f minutes: look at %s %s, and for its name in the log of its provider",
			bootstrapHintDelay.Minutes(), config.Kind, config.Name))
	}
	if s.hasPassed(nodeLost) {
		lines = append(lines, fmt.Sprintf("* The Node is lost, and no MachineHealthCheck looks after this Machine, so it stays as it is. Delete it, and it is made again. "+
			"To have that done by itself, put this into a file and apply it: %s", healthCheckManifest(s.machine)))
	}
	return strings.Join(lines, "\n")
}

// bereft tells whether somebody deleted the infrastructure or the bootstrap object of a Machine that runs on.
func childDeleted(machine *clusterv1.Machine) bool {
	return isProvisioned(machine) &&
		(conditions.GetReason(machine, clusterv1.MachineInfrastructureReadyCondition) == clusterv1.MachineInfrastructureDeletedReason ||
			conditions.GetReason(machine, clusterv1.MachineBootstrapConfigReadyCondition) == clusterv1.MachineBootstrapConfigDoesNotExistReason)
}

// lossTime is for how long a Node may be silent, as at a reboot, before it is called lost.
const nodeLostDelay = 5 * time.Minute

// lossDue is when a Node that was Ready, and is not, is lost; zero where somebody looks after that.
func (s *statusBuilder) nodeLostAt() time.Time {
	if !s.machine.Status.NodeRef.IsDefined() || conditions.Has(s.machine, clusterv1.MachineHealthCheckSucceededCondition) {
		return time.Time{}
	}
	c := conditions.Get(s.machine, clusterv1.MachineNodeReadyCondition)
	if c == nil || c.Status == metav1.ConditionTrue || c.Reason == clusterv1.MachineNodeConnectionDownReason || c.Reason == clusterv1.MachineNodeInternalErrorReason {
		return time.Time{} // Of a Node that cannot be asked nobody knows.
	}
	return c.LastTransitionTime.Add(nodeLostDelay)
}

// healthCheck is one for the Machines of all ScheduledMachines of a Cluster, in one line of YAML.
func healthCheckManifest(machine *clusterv1.Machine) string {
	const unhealthy = `{type: Ready, status: "%s", timeoutSeconds: 300}`
	return fmt.Sprintf(`{apiVersion: %s, kind: MachineHealthCheck, metadata: {name: %s-scheduled, namespace: %s}, spec: {clusterName: %s, `+
		`selector: {matchExpressions: [{key: %s, operator: Exists}]}, checks: {nodeStartupTimeoutSeconds: 1200, unhealthyNodeConditions: [`+unhealthy+`, `+unhealthy+`]}}}`,
		clusterv1.GroupVersion, machine.Spec.ClusterName, machine.Namespace, machine.Spec.ClusterName, v1alpha1.ScheduledMachineLabel, "Unknown", "False")
}

// bootstrapDue is when there should be bootstrap data; zero where there is. Of some faults a
// provider tells its log alone.
func (s *statusBuilder) bootstrapOverdueAt() time.Time {
	if ptr.Deref(s.machine.Status.Initialization.BootstrapDataSecretCreated, false) {
		return time.Time{}
	}
	c := conditions.Get(s.machine, clusterv1.MachineBootstrapConfigReadyCondition)
	if c == nil {
		return time.Time{}
	}
	return c.LastTransitionTime.Add(bootstrapHintDelay)
}

// finalFailure is where providers of the v1beta1 contract say what they do not recover from. They may
// say it nowhere else.
//
//nolint:staticcheck // It is deprecated together with that contract.
func terminalFailure(machine *clusterv1.Machine) string {
	if d := machine.Status.Deprecated; d != nil && d.V1Beta1 != nil {
		return ptr.Deref(d.V1Beta1.FailureMessage, "")
	}
	return ""
}
