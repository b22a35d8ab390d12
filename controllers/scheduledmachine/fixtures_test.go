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
	"errors"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// change modifies the observed state for a test case.
type change func(*observed)

// validSpec returns a spec with bootstrap and infrastructure sources but no schedule.
func validSpec() v1alpha1.ScheduledMachineSpec {
	return v1alpha1.ScheduledMachineSpec{
		ClusterName:       "workload",
		BootstrapSpec:     &v1alpha1.EmbeddedObject{APIVersion: "bootstrap.cluster.x-k8s.io/v1beta2", Kind: "KubeadmConfig"},
		InfrastructureRef: &v1alpha1.TemplateReference{APIGroup: "infrastructure.cluster.x-k8s.io", Kind: "DockerMachineTemplate", Name: "t"},
	}
}

// newScheme has the types of a management cluster.
func newScheme() *runtime.Scheme {
	scheme := runtime.NewScheme()
	utilruntime.Must(errors.Join(corev1.AddToScheme(scheme), clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme)))
	return scheme
}

// newObserved returns the state of a Cluster and a ScheduledMachine at noon, with the changes applied.
func newObserved(w schedule.Wants, changes ...change) observed {
	o := observed{
		sm:           &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "worker", UID: "1"}, Spec: validSpec()},
		cluster:      &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Name: "workload", UID: "2"}},
		evaluation:   evaluation{now: noon, realNow: noon, lastTransition: noon.Add(-time.Minute)},
		desiredState: desiredState{want: w},
	}
	o.sm.Generation = 1
	for _, c := range changes {
		c(&o)
	}
	o.sources = providers.Sources(o.sm.Spec)
	return o
}

// withChildren adds bootstrap and infrastructure objects that match the spec.
func withChildren(o *observed) {
	for _, c := range providers.Sources(o.sm.Spec).All() {
		obj := &unstructured.Unstructured{}
		obj.SetGroupVersionKind(c.Kind.WithVersion("v1"))
		obj.SetName(o.sm.Name)
		obj.SetAnnotations(map[string]string{v1alpha1.SourceHashAnnotation: c.Hash.String()})
		o.children.Set(c.Role, obj)
	}
}

// running adds a provisioned Machine that matches the spec.
func running(o *observed) {
	withChildren(o)
	o.sources = providers.Sources(o.sm.Spec)
	o.machine = o.newMachine()
	o.machine.Status.Initialization.InfrastructureProvisioned = ptr.To(true)
	o.machine.ManagedFields = nil
}

// provisioning adds a Machine that has no host yet.
func provisioning(o *observed) {
	running(o)
	o.machine.Status.Initialization.InfrastructureProvisioned = nil
}

// checked sets the ObjectsValid condition to the result of a preflight check with the given errors.
func checked(errs ...error) change {
	c := newCondition(v1alpha1.ObjectsValidCondition, metav1.ConditionTrue, v1alpha1.ObjectsAcceptedReason, "")
	if len(errs) > 0 {
		c.Status, c.Reason = metav1.ConditionFalse, v1alpha1.CreateFailedReason
	}
	return func(o *observed) { conditions.Set(o.sm, c) }
}

// adoptedChildren removes the source hashes, which objects created by 5-Spot do not have.
func adoptedChildren(o *observed) {
	for _, obj := range o.children.All() {
		obj.SetAnnotations(nil)
	}
}

// terminating adds a Machine that is being deleted.
func terminating(o *observed) {
	running(o)
	o.machine.DeletionTimestamp = ptr.To(metav1.NewTime(noon))
}

func unhealthy(o *observed) {
	running(o)
	o.machine.Status.Conditions = []metav1.Condition{
		{Type: clusterv1.MachineHealthCheckSucceededCondition, Status: metav1.ConditionFalse},
		{Type: clusterv1.MachineOwnerRemediatedCondition, Status: metav1.ConditionFalse},
	}
}

func outdatedInfrastructure(o *observed) {
	o.children.Infrastructure.SetAnnotations(map[string]string{v1alpha1.SourceHashAnnotation: "0"})
}

func terminatingBootstrap(o *observed) {
	o.children.Bootstrap.SetDeletionTimestamp(ptr.To(metav1.NewTime(noon)))
}

func deleted(o *observed) {
	o.sm.DeletionTimestamp, o.sm.Finalizers = ptr.To(metav1.NewTime(noon)), []string{v1alpha1.ScheduledMachineFinalizer}
}

func withNameConflict(o *observed) { o.nameConflict = &clusterv1.Machine{} }

func foreground(o *observed) { o.cluster.Finalizers = []string{metav1.FinalizerDeleteDependents} }

func shortDrainTimeout(o *observed) { o.sm.Spec.NodeDrainTimeout = "1s" }

func withReadError(o *observed) { o.readErr = errors.New("no answer") }

func gracePeriodExpired(o *observed) { o.sm.Spec.GracefulShutdownTimeout = "0s" }

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// withShutdownAnnotation returns the Machine as actionRecordShutdown would leave it, or nil if there is none.
func (o observed) withShutdownAnnotation() *clusterv1.Machine {
	machine := o.machine.DeepCopy()
	if machine != nil {
		machine.Annotations = o.shutdownAnnotations()
	}
	return machine
}

func shutdownRecorded(o *observed) { o.machine = o.withShutdownAnnotation() }
