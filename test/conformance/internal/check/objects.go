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

package check

import (
	"context"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

const (
	// runKey is the key of the label on the run's objects, and of the taint on its Nodes. The value is the run's name.
	runKey = "conformance.5spot.finos.org/run"
	// watchLabel assigns an object to the managers that run with --watch-filter.
	watchLabel = "cluster.x-k8s.io/watch-filter"
	// deletionHook keeps a Machine terminating, before its provider is asked to delete the host.
	deletionHook = "pre-terminate.delete.hook.machine.cluster.x-k8s.io/5spot-conformance"
	drainTimeout = 5 * time.Minute
)

func (r *Run) selector() string { return runKey + "=" + r.name }

func (r *Run) overrideName() string { return r.name + ".scheduledpool" }

// expiry returns the end of a new Booking or ScheduleOverride. It outlasts the waits of a step.
func (r *Run) expiry() time.Time { return time.Now().UTC().Add(4*r.options.Timeout + time.Minute) }

// objectLabels returns the labels of each object that the run creates.
func (r *Run) objectLabels() map[string]string {
	labels := map[string]string{runKey: r.name}
	if r.source.watchFilter != "" {
		labels[watchLabel] = r.source.watchFilter
	}
	return labels
}

func (r *Run) poolLabels() map[string]string {
	labels := r.objectLabels()
	labels["cluster.x-k8s.io/cluster-name"] = r.source.cluster.GetName()
	return labels
}

func (r *Run) taints() []any {
	return []any{fields{"key": runKey, "value": r.name, "effect": "NoSchedule"}}
}

// openSchedule and closedSchedule also work as merge patches of each other.
func openSchedule() fields {
	return fields{"onDemand": nil, "windows": []any{fields{"days": []any{"mon-sun"}, "start": "00:00", "end": "00:00"}}}
}

func closedSchedule() fields { return fields{"onDemand": true, "windows": nil} }

func (r *Run) create(ctx context.Context, k kind, name string, spec fields) error {
	object := &unstructured.Unstructured{Object: fields{"spec": spec}}
	object.SetGroupVersionKind(k.resource.GroupVersion().WithKind(k.name))
	object.SetName(name)
	object.SetLabels(r.objectLabels())
	err := r.write(ctx, func(isRepeat bool) error {
		// Do not cancel the request on an interrupt. The API server might still complete it after the cleanup has run.
		_, err := r.management.client(k).Create(context.WithoutCancel(ctx), object, metav1.CreateOptions{})
		if isRepeat && apierrors.IsAlreadyExists(err) {
			return nil // The name is random, so an earlier attempt has created the object.
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("creating %s %s: %w", k.name, name, err)
	}
	r.printf("Created %s %s", k.name, name)
	return nil
}

func (r *Run) changeSpec(ctx context.Context, k kind, name string, change fields) error {
	return r.write(ctx, func(bool) error { return r.management.patch(ctx, k, name, fields{"spec": change}) })
}

// machineSpec returns the fields that a ScheduledMachine and a Machine template have in common.
func (r *Run) machineSpec() fields {
	spec := fields{"clusterName": r.source.cluster.GetName(), "infrastructureRef": r.source.infrastructure.reference()}
	if r.source.version != "" {
		spec["version"] = r.source.version
	}
	if r.source.failureDomain != "" {
		spec["failureDomain"] = r.source.failureDomain
	}
	return spec
}

func (r *Run) createScheduledMachine(ctx context.Context) error {
	spec := r.machineSpec()
	spec["bootstrapRef"] = r.source.bootstrap.reference()
	spec["machineTemplate"] = fields{"labels": fields{runKey: r.name}}
	spec["schedule"] = openSchedule()
	spec["nodeTaints"] = r.taints()
	spec["gracefulShutdownTimeout"] = "0s"
	spec["nodeDrainTimeout"] = drainTimeout.String()
	return r.create(ctx, scheduledMachineKind, r.name, spec)
}

func (r *Run) createMachineDeployment(ctx context.Context) error {
	machine := r.machineSpec()
	machine["bootstrap"] = fields{"configRef": r.source.bootstrap.reference()}
	machine["deletion"] = fields{"nodeDrainTimeoutSeconds": int64(drainTimeout.Seconds())}
	labels := fields{"cluster.x-k8s.io/deployment-name": r.name}
	for key, value := range r.objectLabels() {
		labels[key] = value
	}
	return r.create(ctx, machineDeploymentKind, r.name, fields{
		"clusterName": r.source.cluster.GetName(),
		"replicas":    int64(1),
		"selector":    fields{"matchLabels": labels},
		"template":    fields{"metadata": fields{"labels": labels}, "spec": machine},
	})
}

func (r *Run) createScheduledPool(ctx context.Context) error {
	return r.create(ctx, scheduledPoolKind, r.name, fields{
		"clusterName":       r.source.cluster.GetName(),
		"machineDeployment": r.name,
		"schedule":          openSchedule(),
		"outside":           fields{"replicas": int64(0)},
		"nodeTaints":        r.taints(),
		"nodeDrainTimeout":  drainTimeout.String(),
	})
}

// createBooking names the run's ScheduledPool. A Booking without it would wake every pool of the Cluster.
func (r *Run) createBooking(ctx context.Context) error {
	return r.create(ctx, bookingKind, r.name, fields{
		"clusterName":   r.source.cluster.GetName(),
		"scheduledPool": r.name,
		"until":         r.expiry().Format(time.RFC3339),
		"by":            r.user,
	})
}

func (r *Run) cancelBooking(ctx context.Context) error {
	return r.write(ctx, func(bool) error { return r.delete(ctx, bookingKind, r.name) })
}

func (r *Run) overrideSpec(state string) fields {
	return fields{"state": state, "until": r.expiry().Format(time.RFC3339), "by": r.user}
}

func (r *Run) changeOverride(ctx context.Context, state string) error {
	return r.changeSpec(ctx, overrideKind, r.overrideName(), r.overrideSpec(state))
}

// holdDeletion adds deletionHook to the Machine of the ScheduledMachine, and releaseDeletion removes it.
func (r *Run) holdDeletion(ctx context.Context) error {
	return r.write(ctx, func(bool) error { return r.setDeletionHook(ctx, r.name) })
}

func (r *Run) releaseDeletion(ctx context.Context) error {
	return r.write(ctx, func(isRepeat bool) error {
		err := r.setDeletionHook(ctx, nil)
		if isRepeat && apierrors.IsNotFound(err) {
			return nil // An earlier attempt has let the deletion finish.
		}
		return err
	})
}

func (r *Run) setDeletionHook(ctx context.Context, value any) error {
	change := fields{"metadata": fields{"annotations": fields{deletionHook: value}}}
	return r.management.patch(context.WithoutCancel(ctx), machineKind, r.name, change)
}
