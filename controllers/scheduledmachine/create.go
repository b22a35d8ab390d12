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
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/external"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/labels/format"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// createNext makes the first that is missing of the infrastructure, the bootstrap object, and the Machine
// that is made of them. Names are fixed, so that a crash between any two writes leaves what the next
// reconcile finds and goes on with; nothing can be made twice.
func (r *Reconciler) createNext(ctx context.Context, o observed) (observed, error) {
	for _, c := range o.sources.all() {
		if o.isMissing(c) {
			return r.createChild(ctx, o, c)
		}
	}
	return r.createMachine(ctx, o)
}

func (r *Reconciler) createChild(ctx context.Context, o observed, c childSource) (observed, error) {
	if err := r.checkContract(ctx, c); err != nil {
		return o, err
	}
	obj, template, err := r.newChild(ctx, o, c)
	if err != nil {
		return o, err
	}
	if template != nil {
		if err := r.ensureTemplateOwner(ctx, o.cluster, template); err != nil {
			return o, err
		}
	}
	switch err = r.createObject(ctx, obj); {
	case err == nil:
		ctrl.LoggerFrom(ctx).Info("Created object", "kind", obj.GetKind(), "name", obj.GetName())
	case apierrors.IsAlreadyExists(err): // Made by us a moment ago or before a crash, or by somebody else.
		obj, err = r.getChild(ctx, c.kind, o.sm, true)
		if err == nil && obj == nil { // It went meanwhile, or its version is served in a moment.
			err = apierrors.NewConflict(schema.GroupResource{Group: c.kind.Group, Resource: c.kind.Kind}, o.sm.Name, errors.New("it exists, and is not found"))
		}
	default:
		err = c.wrapCreateError(obj, err)
	}
	if err != nil {
		return o, err
	}
	return o.withChild(c.kind, obj), nil
}

// checkContract refuses a kind that may not be a child: its CRD must say that it
// obeys a Cluster API contract. Without that check a ScheduledMachine could make
// objects of any kind that the manager may create.
func (r *Reconciler) checkContract(ctx context.Context, c childSource) error {
	crd, err := r.getCRDMetadata(ctx, c.kind)
	switch {
	case apierrors.IsNotFound(err):
		return fmt.Errorf("spec.%s names kind %s, but there is no CustomResourceDefinition %s: install its provider", c.specField(), c.kind, crd.Name)
	case err != nil:
		return err
	}
	for label := range crd.Labels {
		if strings.HasPrefix(label, clusterv1.GroupVersion.Group+"/v1beta") {
			return nil
		}
	}
	return fmt.Errorf("spec.%s names kind %s, whose CustomResourceDefinition %s carries no label %s/v1beta*: "+
		"it is not a Cluster API provider's kind; name one that is", c.specField(), c.kind, crd.Name, clusterv1.GroupVersion.Group)
}

// newChild returns the child as it is to be made, and the template that it is a clone of.
func (r *Reconciler) newChild(ctx context.Context, o observed, c childSource) (obj, template *unstructured.Unstructured, err error) {
	if c.embedded != nil {
		obj, err = fromEmbedded(c.embedded)
	} else {
		obj, template, err = r.fromTemplate(ctx, o.sm, c)
	}
	if err != nil {
		return nil, nil, err
	}
	if c.pendingTaint {
		if err := addPendingTaint(obj); err != nil {
			return nil, nil, fmt.Errorf("spec.%s: cannot add the taint for holdUntilTainted to the %s: %w", c.specField(), obj.GetKind(), err)
		}
	}
	obj.SetName(o.sm.Name)
	obj.SetNamespace(o.sm.Namespace)
	labels, _ := templateMetadata(o.sm.Spec)
	obj.SetLabels(withManagedLabels(o.sm, labels, obj.GetLabels()))
	annotations.AddAnnotations(obj, map[string]string{v1alpha1.SourceHashAnnotation: c.hash})
	// Not the controller: Cluster API's Machine controller becomes that one.
	obj.SetOwnerReferences([]metav1.OwnerReference{ownerReference(o.sm, scheduledMachineKind)})
	if secret := o.userDataSecretName(obj); secret != "" && o.machine == nil {
		_, err = r.checkSecretName(ctx, o, secret)
	}
	return obj, template, err
}

func fromEmbedded(e *v1alpha1.EmbeddedObject) (*unstructured.Unstructured, error) {
	obj := &unstructured.Unstructured{Object: map[string]any{}}
	if len(e.Spec.Raw) > 0 {
		spec := map[string]any{}
		if err := json.Unmarshal(e.Spec.Raw, &spec); err != nil {
			return nil, fmt.Errorf("reading the embedded spec of %s: %w", e.Kind, err)
		}
		obj.Object["spec"] = spec
	}
	obj.SetAPIVersion(e.APIVersion)
	obj.SetKind(e.Kind)
	if e.Metadata != nil {
		obj.SetLabels(e.Metadata.Labels)
		obj.SetAnnotations(e.Metadata.Annotations)
	}
	return obj, nil
}

// fromTemplate clones the template as MachineDeployments do, and returns both.
func (r *Reconciler) fromTemplate(ctx context.Context, sm *v1alpha1.ScheduledMachine, c childSource) (obj, template *unstructured.Unstructured, err error) {
	template, err = external.GetObjectFromContractVersionedRef(ctx, r.APIReader, clusterv1.ContractVersionedObjectReference{
		APIGroup: c.template.APIGroup, Kind: c.template.Kind, Name: c.template.Name,
	}, sm.Namespace)
	switch {
	case apierrors.IsForbidden(err) || err != nil && isInconclusive(err):
		return nil, nil, fmt.Errorf("reading %s %s: %w", c.template.Kind, c.template.Name, err)
	case apierrors.IsNotFound(err):
		return nil, nil, &problem{v1alpha1.TemplateNotFoundReason, fmt.Sprintf("spec.%s: %s %s in namespace %s does not exist; create it or name another",
			c.specField(), c.template.Kind, c.template.Name, sm.Namespace)}
	case err != nil:
		return nil, nil, &problem{v1alpha1.TemplateNotFoundReason, fmt.Sprintf("spec.%s: %s %s in namespace %s: %v; create it or name another",
			c.specField(), c.template.Kind, c.template.Name, sm.Namespace, err)}
	}
	obj, err = external.GenerateTemplate(&external.GenerateTemplateInput{
		Template:    template,
		TemplateRef: &corev1.ObjectReference{APIVersion: template.GetAPIVersion(), Kind: template.GetKind(), Name: template.GetName()},
		Namespace:   sm.Namespace,
		Name:        sm.Name,
		ClusterName: sm.Spec.ClusterName,
	})
	return obj, template, err
}

// ownTemplate makes the Cluster an owner of the template, as Cluster API does for
// MachineDeployments: without one `clusterctl move` would leave it behind.
func (r *Reconciler) ensureTemplateOwner(ctx context.Context, cluster *clusterv1.Cluster, template *unstructured.Unstructured) error {
	owner := clusterOwner(cluster)
	if util.HasExactOwnerRef(template.GetOwnerReferences(), owner) {
		return nil
	}
	original := template.DeepCopy()
	template.SetOwnerReferences(util.EnsureOwnerRef(template.GetOwnerReferences(), owner))
	if err := r.Client.Patch(ctx, template, client.MergeFromWithOptions(original, client.MergeFromWithOptimisticLock{}), client.FieldOwner(v1alpha1.FieldManager)); err != nil {
		return fmt.Errorf("adding the Cluster as an owner of %s %s: %w", template.GetKind(), template.GetName(), err)
	}
	return nil
}

// emptySpecRefused is what the API server says where a CRD forbids an empty spec, though not none.
const emptySpecError = "spec in body should have at least 1 properties"

// create makes an object, without its spec where that is empty and its kind wants none rather than
// that. Others get it as it stands: what they need and their defaults may be within it.
func (r *Reconciler) createObject(ctx context.Context, o client.Object, options ...client.CreateOption) error {
	options = append(options, client.FieldOwner(v1alpha1.FieldManager))
	err := r.Client.Create(ctx, o, options...)
	if meta.IsNoMatchError(err) {
		if served, mappingErr := r.Client.RESTMapper().RESTMapping(o.GetObjectKind().GroupVersionKind().GroupKind()); mappingErr == nil {
			return fmt.Errorf("%w: write %s, with the fields of that version", err, served.GroupVersionKind.GroupVersion())
		}
	}
	child, ok := o.(*unstructured.Unstructured)
	if !ok || !apierrors.IsInvalid(err) || !strings.Contains(err.Error(), emptySpecError) {
		return err
	}
	delete(child.Object, "spec")
	return r.Client.Create(ctx, child, options...)
}

// notMade says of which field of spec it was that an object could not be made.
func (c childSource) wrapCreateError(obj *unstructured.Unstructured, err error) error {
	return fmt.Errorf("creating %s %s from spec.%s: %w", obj.GetKind(), obj.GetName(), c.specField(), err)
}

func (r *Reconciler) createMachine(ctx context.Context, o observed) (observed, error) {
	machine := o.newMachine(o.children.infrastructure, o.children.bootstrap)
	r.expectations.expect(o.sm.UID)
	err := r.Client.Create(ctx, machine, client.FieldOwner(v1alpha1.FieldManager))
	if err != nil {
		r.expectations.forget(o.sm.UID)
	}
	switch {
	case apierrors.IsAlreadyExists(err): // As with its objects.
		return r.readObjects(ctx, o, true)
	case err != nil:
		return o, fmt.Errorf("creating Machine %s: %w", machine.Name, err)
	}
	o.machine, o.justCreated = machine, true
	observeLateness("activation", o, r.Clock.Now())
	r.Recorder.Eventf(o.sm, corev1.EventTypeNormal, v1alpha1.MachineCreatedEvent, "Created Machine %s: %s", machine.Name, o.message)
	ctrl.LoggerFrom(ctx).Info("Created Machine", "Machine", machine.Name, "reason", o.reason)
	return o, nil
}

// newMachine is the Machine as it is made of its two objects.
func (o observed) newMachine(infrastructure, bootstrap *unstructured.Unstructured) *clusterv1.Machine {
	spec := o.sm.Spec
	labels, annotations := templateMetadata(spec)
	return &clusterv1.Machine{
		ObjectMeta: metav1.ObjectMeta{
			Namespace:   o.sm.Namespace,
			Name:        o.sm.Name,
			Labels:      withManagedLabels(o.sm, labels),
			Annotations: annotations,
			// The Cluster, too, though it controls nothing: Cluster API deletes those of a Cluster's own
			// when its hooks allow that, also while nobody of us runs.
			OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(o.sm, scheduledMachineKind), clusterOwner(o.cluster)},
			// As MachineSets do: the Machine cannot go without its deletion by Cluster API, and that
			// need not add the finalizer first.
			Finalizers: []string{clusterv1.MachineFinalizer},
		},
		Spec: clusterv1.MachineSpec{
			ClusterName:       spec.ClusterName,
			Version:           o.version,
			InfrastructureRef: contractReference(infrastructure),
			Bootstrap:         clusterv1.Bootstrap{ConfigRef: contractReference(bootstrap)},
			Deletion:          withDeletionTimeouts(clusterv1.MachineDeletionSpec{}, spec),
		},
	}
}

func contractReference(obj *unstructured.Unstructured) clusterv1.ContractVersionedObjectReference {
	return clusterv1.ContractVersionedObjectReference{
		APIGroup: obj.GroupVersionKind().Group,
		Kind:     obj.GetKind(),
		Name:     obj.GetName(),
	}
}

const (
	defaultTimeout = 5 * time.Minute
	// defaultDetachTimeout is the CRD's, for what an older one has let through.
	defaultDetachTimeout = "30m"
)

// bounded is how a Machine is deleted, within the bounds of a spec. To Cluster API zero means for
// ever; to our users 0s means not at all, for which the shortest bound stands.
func withDeletionTimeouts(d clusterv1.MachineDeletionSpec, spec v1alpha1.ScheduledMachineSpec) clusterv1.MachineDeletionSpec {
	seconds := func(value string) *int32 { return ptr.To(max(int32(parseTimeout(value)/time.Second), 1)) }
	d.NodeDrainTimeoutSeconds = seconds(spec.NodeDrainTimeout)
	d.NodeVolumeDetachTimeoutSeconds = seconds(cmp.Or(spec.NodeVolumeDetachTimeout, defaultDetachTimeout))
	return d
}

// timeout parses a duration of a valid spec; what is left out is 5m.
func parseTimeout(value string) time.Duration {
	d, err := time.ParseDuration(value)
	if err != nil {
		return defaultTimeout
	}
	return d
}

func templateMetadata(spec v1alpha1.ScheduledMachineSpec) (labels, annotations map[string]string) {
	template := ptr.Deref(spec.MachineTemplate, v1alpha1.MachineTemplate{})
	return template.Labels, template.Annotations
}

// ownLabels adds to labels, of which later ones win, those that everything we make carries.
func withManagedLabels(sm *v1alpha1.ScheduledMachine, labels ...map[string]string) map[string]string {
	all := map[string]string{}
	for _, more := range labels {
		maps.Copy(all, more)
	}
	all[clusterv1.ClusterNameLabel] = sm.Spec.ClusterName
	all[v1alpha1.ScheduledMachineLabel] = format.MustFormatValue(sm.Name)
	// Managers started with --watch-filter, Cluster API's among them, see only what
	// carries the label.
	if value, ok := sm.Labels[clusterv1.WatchLabel]; ok {
		all[clusterv1.WatchLabel] = value
	}
	return all
}
