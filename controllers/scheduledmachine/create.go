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
	"context"
	"errors"
	"fmt"
	"maps"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/labels/format"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/preflight"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/lateness"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
)

// createNext creates the first missing object in this order: bootstrap object, infrastructure object,
// Machine. All three have the ScheduledMachine's name, so after a crash the next reconcile finds the
// existing objects and continues without creating duplicates.
//
// The infrastructure object is only created once the other two are known to be accepted. Some providers never
// finish deleting an infrastructure object that had no Machine, which would block all later windows.
func (r *Reconciler) createNext(ctx context.Context, o observed) (observed, error) {
	switch {
	case o.adoptsRestoredHost():
		return r.adoptRestoredHost(ctx, o)
	case o.isMissing(o.sources.Bootstrap):
		return r.createChild(ctx, o, o.sources.Bootstrap)
	case o.isMissing(o.sources.Infrastructure):
		if err := r.checkMachineAccepted(ctx, o); err != nil {
			return o, err
		}
		return r.createChild(ctx, o, o.sources.Infrastructure)
	default:
		return r.createMachine(ctx, o, o.newMachine(), o.message)
	}
}

// checkMachineAccepted creates the Machine in a dry run. To save a request while many windows open, it relies on a
// successful preflight check, unless the provider is known to depend on the Machine for deletion.
func (r *Reconciler) checkMachineAccepted(ctx context.Context, o observed) error {
	valid := preflight.Current(o.sm)
	if o.machine != nil || valid != nil && valid.Status == metav1.ConditionTrue && !providers.NeedsMachineForDeletion(o.sources.Infrastructure.Kind) {
		return nil
	}
	err := r.objects().Create(ctx, o.newMachine(), client.DryRunAll)
	if client.IgnoreAlreadyExists(err) == nil || strings.Contains(err.Error(), providers.DryRunUnsupported) {
		return nil
	}
	return fmt.Errorf("creating Machine %s: %w", o.sm.Name, err)
}

func (r *Reconciler) createChild(ctx context.Context, o observed, c providers.Source) (observed, error) {
	if err := r.objects().CheckContract(ctx, c); err != nil {
		return o, err
	}
	obj, template, err := r.newChild(ctx, r.objects(), o, c)
	if err != nil {
		return o, err
	}
	if template != nil {
		providers.RecordTemplate(o.sm, obj, template)
		if err := r.objects().EnsureTemplateOwner(ctx, o.cluster, template); err != nil {
			return o, err
		}
	}
	switch err = r.objects().Create(ctx, obj); {
	case err == nil:
		ctrl.LoggerFrom(ctx).Info("Created bootstrap or infrastructure object", "kind", obj.GetKind(), "name", obj.GetName())
	case apierrors.IsAlreadyExists(err): // The cache is stale. Read the existing object to find out who owns it.
		obj, err = r.objects().Get(ctx, c.Kind, o.sm, true)
		// The object was deleted in the meantime, or its API version is not served yet. Return a Conflict error, so
		// that the reconcile is retried without reporting a failure.
		if err == nil && obj == nil {
			err = apierrors.NewConflict(schema.GroupResource{Group: c.Kind.Group, Resource: c.Kind.Kind}, o.sm.Name, errors.New("the API server reported that the object already exists, but reading it returned NotFound"))
		}
	default:
		err = c.WrapCreateError(obj, err)
	}
	if err != nil {
		return o, err
	}
	return o.withChild(c.Kind, obj), nil
}

// newChild builds the bootstrap or infrastructure object without creating it. If the object is cloned,
// newChild also returns the template.
func (r *Reconciler) newChild(ctx context.Context, objects providers.Client, o observed, c providers.Source) (obj, template *unstructured.Unstructured, err error) {
	if obj, template, err = objects.Build(ctx, o.sm, c); err != nil {
		return nil, nil, err
	}
	labels, _ := templateMetadata(o.sm.Spec)
	obj.SetLabels(withManagedLabels(o.sm, labels, obj.GetLabels()))
	// This is not a controller reference, because Cluster API sets the Machine as the controller.
	obj.SetOwnerReferences([]metav1.OwnerReference{ownerReference(o.sm, scheduledMachineKind)})
	if secret := providers.UserDataSecretName(o.sm, o.sources.Bootstrap.Kind, obj); secret != "" && o.machine == nil {
		_, err = r.checkSecretName(ctx, o, secret)
	}
	return obj, template, err
}

func (r *Reconciler) createMachine(ctx context.Context, o observed, machine *clusterv1.Machine, why string) (observed, error) {
	r.expectations.expect(o.sm.UID)
	err := r.Client.Create(ctx, machine, client.FieldOwner(v1alpha1.FieldManager))
	if err != nil {
		r.expectations.forget(o.sm.UID)
	}
	switch {
	case apierrors.IsAlreadyExists(err): // The cache is stale. Read the existing Machine to find out who owns it.
		return r.readObjects(ctx, o, true)
	case err != nil:
		return o, fmt.Errorf("creating Machine %s: %w", machine.Name, err)
	}
	o.machine = machine
	observeLateness(lateness.Activation, o.activationDue(), r.Clock.Now())
	cause := o.causeFor(why)
	r.Recorder.Eventf(o.sm, corev1.EventTypeNormal, v1alpha1.MachineCreatedEvent, "Created Machine %s: %s", machine.Name, cause.Text)
	logCause(ctx, "Created Machine", machine.Name, cause, "reason", o.reason)
	return o, nil
}

// newMachine builds the Machine without creating it.
func (o observed) newMachine() *clusterv1.Machine {
	spec := o.sm.Spec
	labels, annotations := templateMetadata(spec)
	machine := &clusterv1.Machine{
		ObjectMeta: metav1.ObjectMeta{
			Namespace:   o.sm.Namespace,
			Name:        o.sm.Name,
			Labels:      withManagedLabels(o.sm, labels),
			Annotations: util.MergeMap(map[string]string{v1alpha1.SourceHashAnnotation: providers.MachineHash(spec).String()}, annotations),
			// The Cluster is an additional owner. When the Cluster is deleted, Cluster API then deletes the Machine as
			// soon as the Cluster's lifecycle hooks allow it, even if this controller is not running.
			OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(o.sm, scheduledMachineKind), providers.ClusterOwner(o.cluster)},
			// Set Cluster API's finalizer at creation, as MachineSets do. This guarantees that Cluster API cleans up
			// after the Machine, and saves it one write.
			Finalizers: []string{clusterv1.MachineFinalizer},
		},
		Spec: clusterv1.MachineSpec{
			ClusterName:       spec.ClusterName,
			Version:           o.version,
			FailureDomain:     spec.FailureDomain,
			ReadinessGates:    readinessGates(spec),
			MinReadySeconds:   spec.MinReadySeconds,
			InfrastructureRef: o.contractReference(o.sources.Infrastructure),
			Bootstrap:         clusterv1.Bootstrap{ConfigRef: o.contractReference(o.sources.Bootstrap)},
			Deletion:          shutdown.WithTimeouts(clusterv1.MachineDeletionSpec{}, spec),
		},
	}
	inputs.RecordEarlyStart(&machine.ObjectMeta, o.sm)
	return machine
}

func (o observed) contractReference(c providers.Source) clusterv1.ContractVersionedObjectReference {
	return clusterv1.ContractVersionedObjectReference{APIGroup: c.Kind.Group, Kind: c.Kind.Kind, Name: o.sm.Name}
}

func readinessGates(spec v1alpha1.ScheduledMachineSpec) (gates []clusterv1.MachineReadinessGate) {
	for _, gate := range spec.ReadinessGates {
		gates = append(gates, clusterv1.MachineReadinessGate{ConditionType: gate.ConditionType, Polarity: clusterv1.ConditionPolarity(gate.Polarity)})
	}
	return gates
}

func templateMetadata(spec v1alpha1.ScheduledMachineSpec) (labels, annotations map[string]string) {
	template := ptr.Deref(spec.MachineTemplate, v1alpha1.MachineTemplate{})
	return template.Labels, template.Annotations
}

// withManagedLabels merges label maps, with later maps taking precedence. It then adds the labels that
// this controller sets on every object it creates.
func withManagedLabels(sm *v1alpha1.ScheduledMachine, labels ...map[string]string) map[string]string {
	all := map[string]string{}
	for _, more := range labels {
		maps.Copy(all, more)
	}
	all[clusterv1.ClusterNameLabel] = sm.Spec.ClusterName
	all[v1alpha1.ScheduledMachineLabel] = format.MustFormatValue(sm.Name)
	// Copy the watch-filter label. Controllers that run with --watch-filter, including Cluster API's, ignore
	// objects without it.
	if value, ok := sm.Labels[clusterv1.WatchLabel]; ok {
		all[clusterv1.WatchLabel] = value
	}
	return all
}
