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

// Package policies keeps the provider's authorization checks in force while the provider is not installed.
//
// `clusterctl upgrade` and `clusterctl delete` delete every admission policy that clusterctl installed, but keep
// the CRDs. A user could then store an object that the policies would have rejected, and the next manager would
// act on it with its own permissions. The manager therefore keeps a copy of each policy that checks permissions.
// The copy has no clusterctl label and is owned by a CRD, so it exists as long as that CRD does.
package policies

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
)

const (
	// copySuffix is appended to the names of the copies.
	copySuffix = "-retained"
	// resyncInterval is how often the copies are reapplied; so few objects do not justify a watch.
	// retryInterval applies after a failure, for example while the installer is still creating the policies.
	resyncInterval, retryInterval = 10 * time.Minute, 5 * time.Second
	// warnAfter is how long a failure must last before it is reported in an Event.
	warnAfter = time.Minute
)

// Reasons of Events on a ValidatingAdmissionPolicy.
const (
	// NotRetainedEvent: the manager has failed for a minute to copy the policy, so its permission checks may be
	// missing during the next upgrade. The message contains the error.
	NotRetainedEvent = "PolicyNotRetained"
)

var unretained = prometheus.NewGauge(prometheus.GaugeOpts{
	Namespace: "caap5spot",
	Name:      "unretained_policies",
	Help:      "Number of authorization policies that the manager failed to copy in its last attempt. The copies check permissions during upgrades.",
})

func init() { metrics.Registry.MustRegister(unretained) }

// Pair is an admission policy with the binding of the same name.
type Pair struct {
	policy  *admissionregistrationv1.ValidatingAdmissionPolicy
	binding *admissionregistrationv1.ValidatingAdmissionPolicyBinding
}

// Authorization returns the policies of this build that check the user's permissions, and the one without
// which `kubectl delete --cascade=orphan` could lose a Machine.
func Authorization() []Pair {
	objects := config.AdmissionPolicy()
	bindings := map[string]*admissionregistrationv1.ValidatingAdmissionPolicyBinding{}
	for _, object := range objects {
		if binding, ok := object.(*admissionregistrationv1.ValidatingAdmissionPolicyBinding); ok {
			bindings[binding.Name] = binding
		}
	}

	var pairs []Pair
	for _, object := range objects {
		if policy, ok := object.(*admissionregistrationv1.ValidatingAdmissionPolicy); ok && (usesAuthorizer(policy.Spec) || strings.HasSuffix(policy.Name, "-orphaning")) {
			pairs = append(pairs, Pair{policy, bindings[policy.Name]})
		}
	}
	return pairs
}

func usesAuthorizer(spec admissionregistrationv1.ValidatingAdmissionPolicySpec) bool {
	const call = "authorizer."
	return slices.ContainsFunc(spec.Variables, func(v admissionregistrationv1.Variable) bool { return strings.Contains(v.Expression, call) }) ||
		slices.ContainsFunc(spec.Validations, func(v admissionregistrationv1.Validation) bool { return strings.Contains(v.Expression, call) })
}

// Copies returns the retained copies of the policy and its binding.
func (p Pair) Copies(owners ...metav1.OwnerReference) []client.Object {
	version := admissionregistrationv1.SchemeGroupVersion.String()
	metadata := metav1.ObjectMeta{
		Name:            p.policy.Name + copySuffix,
		Labels:          map[string]string{clusterv1.ProviderNameLabel: config.ProviderName},
		OwnerReferences: owners,
	}

	binding := p.binding.Spec
	binding.PolicyName = metadata.Name
	return []client.Object{
		&admissionregistrationv1.ValidatingAdmissionPolicy{
			TypeMeta: metav1.TypeMeta{APIVersion: version, Kind: "ValidatingAdmissionPolicy"}, ObjectMeta: metadata, Spec: p.policy.Spec,
		},
		&admissionregistrationv1.ValidatingAdmissionPolicyBinding{
			TypeMeta: metav1.TypeMeta{APIVersion: version, Kind: "ValidatingAdmissionPolicyBinding"}, ObjectMeta: metadata, Spec: binding,
		},
	}
}

// Retainer maintains the copies. It implements manager.Runnable.
type Retainer struct {
	// Reader reads from the management cluster without a cache.
	Reader client.Reader
	// Writer writes to the management cluster.
	Writer client.Writer
	// Recorder emits Events on the policies.
	Recorder record.EventRecorder
}

// Start keeps the copies up to date until ctx is done.
func (r Retainer) Start(ctx context.Context) error {
	pairs, retryDelay := Authorization(), retryInterval
	var failingFor time.Duration
	for {
		err := r.retainAll(ctx, pairs, failingFor >= warnAfter)
		delay := resyncInterval
		if err == nil {
			retryDelay, failingFor = retryInterval, 0
		} else if ctx.Err() == nil {
			delay, retryDelay = retryDelay, min(2*retryDelay, resyncInterval)
			failingFor += delay
			ctrl.LoggerFrom(ctx).Error(err, "Could not retain the authorization policies, will try again", "after", delay)
		}
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(delay):
		}
	}
}

// retainAll copies each policy and counts the failures. If warn is true, it also emits an Event for each failure.
func (r Retainer) retainAll(ctx context.Context, pairs []Pair, warn bool) error {
	var errs []error
	for _, p := range pairs {
		err := r.retain(ctx, p)
		if err == nil {
			continue
		}
		if errs = append(errs, err); warn {
			r.Recorder.Eventf(p.policy, corev1.EventTypeWarning, NotRetainedEvent, "Could not copy the policy, so permissions may not be checked during an upgrade: "+
				"reinstall the provider's policies and RBAC, or apply authorization-policies.yaml before you upgrade. %v", err)
		}
	}

	unretained.Set(float64(len(errs)))
	return errors.Join(errs...)
}

// retain copies the installed version of a policy, so that the copy includes an administrator's changes. If the
// policy is not installed, an existing copy stays as it is.
func (r Retainer) retain(ctx context.Context, built Pair) error {
	key := client.ObjectKeyFromObject(built.policy)
	installed := Pair{&admissionregistrationv1.ValidatingAdmissionPolicy{}, &admissionregistrationv1.ValidatingAdmissionPolicyBinding{}}
	crd := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{
		APIVersion: apiextensionsv1.SchemeGroupVersion.String(), Kind: "CustomResourceDefinition",
	}}
	rule := built.policy.Spec.MatchConstraints.ResourceRules[0]
	if err := errors.Join(
		r.Reader.Get(ctx, key, installed.policy),
		r.Reader.Get(ctx, key, installed.binding),
		r.Reader.Get(ctx, client.ObjectKey{Name: rule.Resources[0] + "." + rule.APIGroups[0]}, crd),
	); err != nil {
		return fmt.Errorf("reading policy %s, its binding and its CRD: %w", key.Name, err)
	}

	for _, object := range installed.Copies(metav1.OwnerReference{APIVersion: crd.APIVersion, Kind: crd.Kind, Name: crd.Name, UID: crd.UID}) {
		if err := r.write(ctx, object); err != nil {
			return fmt.Errorf("writing %s: %w", object.GetName(), err)
		}
	}
	return nil
}

// write creates, adopts or updates a copy.
func (r Retainer) write(ctx context.Context, object client.Object) error {
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(object)
	if err != nil {
		return err
	}
	// Unlike a create request, server-side apply names the object in its URL, so RBAC can limit it to these names.
	applied := client.ApplyConfigurationFromUnstructured(&unstructured.Unstructured{Object: content})
	return r.Writer.Apply(ctx, applied, client.FieldOwner(v1alpha1.FieldManager), client.ForceOwnership)
}
