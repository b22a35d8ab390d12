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

package providers

import (
	"context"
	"fmt"
	"net"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/internal/k0smotron"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// This file describes the providers whose hosts outlive their Machines. The facts about k0smotron come from its
// internal/controller/infrastructure/remote_machine_controller.go and api/infrastructure/v1beta2/remote_machine_types.go.

const remoteMachine, k0sWorkerConfig = "RemoteMachine", "K0sWorkerConfig"

func specField(obj *unstructured.Unstructured, path ...string) any {
	value, _, _ := unstructured.NestedFieldNoCopy(obj.Object, append([]string{"spec"}, path...)...)
	return value
}

func specString(obj *unstructured.Unstructured, path ...string) string {
	value, _ := specField(obj, path...).(string)
	return value
}

// hostAddress returns the address and port of the existing host that an infrastructure object uses, or "".
func hostAddress(obj *unstructured.Unstructured) string {
	address := strings.ToLower(strings.TrimSuffix(specString(obj, "address"), "."))
	if obj.GetKind() != remoteMachine || address == "" {
		return ""
	}

	ip := net.ParseIP(address)
	if ip != nil {
		address = ip.String()
	}

	port := "22"
	value := specField(obj, "port")
	if value != nil {
		port = fmt.Sprint(value)
	}
	return net.JoinHostPort(address, port)
}

// picksAnyFreeHost reports whether the provider chooses the host, and offers it again after the Machine's deletion.
func picksAnyFreeHost(obj *unstructured.Unstructured) bool {
	isPooledRemoteMachine := obj.GetKind() == remoteMachine && specString(obj, "pool") != ""
	return obj.GetKind() == "Metal3Machine" || isPooledRemoteMachine
}

// HostWarnings returns what can go wrong with the host of a new object when its Machine is deleted.
func HostWarnings(spec v1alpha1.ScheduledMachineSpec, obj *unstructured.Unstructured) (warnings []*status.Problem) {
	if len(spec.KillIfCommands) > 0 && picksAnyFreeHost(obj) {
		warnings = append(warnings, status.NewProblem(v1alpha1.ReclaimedHostReusedReason, fmt.Sprintf(
			"spec.killIfCommands: the host of this %s comes from a pool, so another Machine can take it right after a reclaim; use a RemoteMachine with a fixed address", obj.GetKind())))
	}

	field := "cleanUpCommands"
	if obj.GroupVersionKind().Version == "v1beta1" {
		field = "customCleanUpCommands"
	}

	commands, _ := specField(obj, field).([]any)
	bootstrap := Sources(spec).Bootstrap.Kind.Kind
	needsOwnCleanup := hostAddress(obj) != "" && bootstrap != k0sWorkerConfig
	if needsOwnCleanup && len(commands) == 0 {
		warnings = append(warnings, status.NewProblem(v1alpha1.NoHostCleanupReason, fmt.Sprintf(
			"spec.infrastructureSpec.spec.%s: k0smotron resets only k0s, so the kubelet keeps running after the Machine is deleted; add commands that undo the %s", field, bootstrap)))
	}
	return warnings
}

// NeedsMachineForDeletion reports whether a provider can only delete an infrastructure object that it could also
// provision. k0smotron keeps its finalizer on one that lacks a Machine, bootstrap data or an SSH key.
func NeedsMachineForDeletion(infrastructure schema.GroupKind) bool {
	return infrastructure.Kind == remoteMachine
}

func usesSSHKey(obj *unstructured.Unstructured) bool {
	return obj.GetKind() == remoteMachine && specField(obj, "provisionJob") == nil
}

// missingSSHKey returns the name of the object's SSH Secret if that Secret does not exist, and "" otherwise.
func (r Client) missingSSHKey(ctx context.Context, obj *unstructured.Unstructured) (string, error) {
	name := specString(obj, "sshKeyRef", "name")
	if !usesSSHKey(obj) || name == "" {
		return "", nil
	}

	err := r.findSecret(ctx, client.ObjectKey{Namespace: obj.GetNamespace(), Name: name})
	switch {
	case apierrors.IsNotFound(err):
		return name, nil
	case err != nil:
		return "", fmt.Errorf("checking whether Secret %s exists: %w", name, err)
	}
	return "", nil
}

// checkSSHKey returns an error for a new object that could be neither provisioned nor deleted.
func (r Client) checkSSHKey(ctx context.Context, c Source, obj *unstructured.Unstructured) error {
	if picksAnyFreeHost(obj) { // The key comes with the host.
		return nil
	}
	name, err := r.missingSSHKey(ctx, obj)
	if name == "" {
		return err
	}
	return status.NewProblem(v1alpha1.SSHKeyNotFoundReason, fmt.Sprintf(
		"spec.%s: Secret %s does not exist in namespace %s; create it, or correct sshKeyRef.name", c.SpecField(), name, obj.GetNamespace()))
}

// Obstacle keeps a provider from provisioning an infrastructure object, and also from deleting it.
type Obstacle struct {
	Object *unstructured.Unstructured
	// Cause names what is missing, and Remedy how to supply it.
	Cause, Remedy string
	// Final is true if the remedy has no effect once the deletion has begun.
	Final bool
}

// Host returns the address of the host that the object keeps from other Machines, or "".
func (o *Obstacle) Host() string { return hostAddress(o.Object) }

// FindObstacle returns the obstacle of a Machine's infrastructure object, or nil if there is none.
func (r Client) FindObstacle(ctx context.Context, machine *clusterv1.Machine) (*Obstacle, error) {
	kind := KindsOf(machine).Infrastructure
	if !NeedsMachineForDeletion(kind) {
		return nil, nil
	}

	subject := kind.Kind + " " + machine.Name
	obj, err := r.Read(ctx, kind, client.ObjectKeyFromObject(machine))
	switch {
	case client.IgnoreNotFound(err) != nil:
		return nil, err
	case len(obj.GetFinalizers()) == 0: // k0smotron 1.x adds its finalizer only when it starts to provision.
		return nil, nil
	case k0smotron.WaitsForPool(obj):
		return r.poolObstacle(ctx, obj, subject)
	case machine.Spec.Bootstrap.DataSecretName == nil:
		return &Obstacle{obj, subject + " has no bootstrap data", "check the status of the bootstrap object", true}, nil
	case usesSSHKey(obj) && specString(obj, "sshKeyRef", "name") == "":
		return &Obstacle{obj, subject + " has no SSH key", "set spec.sshKeyRef.name in the RemoteMachine", false}, nil
	}

	name, err := r.missingSSHKey(ctx, obj)
	if name == "" {
		return nil, err
	}
	return &Obstacle{obj, subject + " needs Secret " + name + ", which does not exist", "create it, or correct spec.sshKeyRef.name in the RemoteMachine", false}, nil
}

// poolObstacle returns nil if the remotemachines controller can end the deletion of a RemoteMachine without a host.
func (r Client) poolObstacle(ctx context.Context, obj *unstructured.Unstructured, subject string) (*Obstacle, error) {
	isReserved, err := k0smotron.HasReservedHost(ctx, r.APIReader, obj)
	if !isReserved {
		return nil, err
	}
	return &Obstacle{obj, subject + " has a reserved host but no address yet", "if that lasts, check k0smotron's logs", true}, nil
}
