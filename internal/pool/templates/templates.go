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

// Package templates resolves spec.templatesFrom of a ScheduledMachine: the pool supplies what the spec leaves out.
// Both the manager and the kubectl plugin use it.
package templates

import (
	"cmp"
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/api/equality"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// Supplied holds the values that a ScheduledMachine takes from its pool. It is zero without templatesFrom.
type Supplied struct {
	// Pool is the name of the MachineDeployment.
	Pool string
	// Bootstrap, Infrastructure, Version and FailureDomain are empty if the spec has its own.
	Bootstrap, Infrastructure *v1alpha1.TemplateReference
	Version, FailureDomain    string
	// TopologyName and SkippedChecks determine how Version is checked, and are empty without it. They are the name of the
	// pool in the Cluster's topology, and the list of preflight checks in its annotation.
	TopologyName, SkippedChecks string
	// Copied is empty without templatesFrom.labelsAndTaints.
	Copied LabelsAndTaints
	// Problem is the reason why the next Machine is unknown, or nil. If it is set, all other fields are empty.
	Problem *status.Problem
}

// Fill returns the spec with the supplied values.
func (s Supplied) Fill(spec v1alpha1.ScheduledMachineSpec) v1alpha1.ScheduledMachineSpec {
	spec.BootstrapRef = cmp.Or(spec.BootstrapRef, s.Bootstrap)
	spec.InfrastructureRef = cmp.Or(spec.InfrastructureRef, s.Infrastructure)
	spec.Version = cmp.Or(spec.Version, s.Version)
	spec.FailureDomain = cmp.Or(spec.FailureDomain, s.FailureDomain)
	return spec
}

// VersionField returns the field that holds the version, for a message.
func (s Supplied) VersionField() string { return s.field("version", s.Version) }

// FailureDomainField returns the field that holds the failure domain, for a message.
func (s Supplied) FailureDomainField() string { return s.field("failureDomain", s.FailureDomain) }

func (s Supplied) field(name, supplied string) string {
	if supplied == "" {
		return "spec." + name
	}
	return fmt.Sprintf("the %s of MachineDeployment %s", name, s.Pool)
}

// Read returns the values that the pool of a ScheduledMachine supplies. It reads nothing without templatesFrom. A failed
// read is a problem instead of an error, because it must not keep a Machine from being deleted.
func Read(ctx context.Context, c client.Reader, sm *v1alpha1.ScheduledMachine) Supplied {
	if sm.Spec.TemplatesFrom == nil {
		return Supplied{}
	}

	md, err := ReadPool(ctx, c, sm, sm.Spec.TemplatesFrom.MachineDeployment)
	if err != nil {
		return problem(v1alpha1.PoolNotFoundReason, "%v", err)
	}
	return Resolve(sm, md)
}

// ReadPool returns the named MachineDeployment of a ScheduledMachine's Cluster, or nil.
func ReadPool(ctx context.Context, c client.Reader, sm *v1alpha1.ScheduledMachine, name string) (*clusterv1.MachineDeployment, error) {
	if availability.HasIndex(c, &clusterv1.MachineDeployment{}, pool.IndexName) {
		c = pool.Indexed(c)
	}
	sameTarget := &v1alpha1.ScheduledPool{}
	sameTarget.Namespace = sm.Namespace
	sameTarget.Spec.ClusterName = sm.Spec.ClusterName
	sameTarget.Spec.MachineDeployment = name
	candidates, err := schedules.Candidates(ctx, c, sameTarget)
	return Find(sm, name, candidates), err
}

// Find returns the named MachineDeployment of a ScheduledMachine's Cluster, or nil. Its own name takes precedence over a
// name in the topology. A terminating pool does not count, because its templates are deleted with it.
func Find(sm *v1alpha1.ScheduledMachine, name string, candidates []pool.Pool) *clusterv1.MachineDeployment {
	var inTopology *clusterv1.MachineDeployment
	for _, p := range candidates {
		md, isDeployment := p.Object.(*clusterv1.MachineDeployment)
		switch {
		case !isDeployment || p.ClusterName() != sm.Spec.ClusterName || p.IsControlPlane() || !md.DeletionTimestamp.IsZero():
		case md.Name == name:
			return md
		case p.TopologyName() == name && name != "":
			inTopology = md
		}
	}
	return inTopology
}

// Resolve returns the values that a ScheduledMachine with templatesFrom takes from its pool, which is nil if it does not exist.
func Resolve(sm *v1alpha1.ScheduledMachine, md *clusterv1.MachineDeployment) Supplied {
	spec := sm.Spec
	if md == nil {
		return problem(v1alpha1.PoolNotFoundReason, "Cluster %s has no MachineDeployment of workers named %s; create the pool, or correct the name",
			spec.ClusterName, spec.TemplatesFrom.MachineDeployment)
	}

	machine := md.Spec.Template.Spec
	s := Supplied{Pool: md.Name}
	if spec.BootstrapSpec == nil && spec.BootstrapRef == nil {
		if !machine.Bootstrap.ConfigRef.IsDefined() {
			return problem(v1alpha1.TemplateNotFoundReason, "MachineDeployment %s has no bootstrap template; set spec.bootstrapRef or spec.bootstrapSpec", md.Name)
		}
		s.Bootstrap = reference(machine.Bootstrap.ConfigRef)
	}
	if spec.InfrastructureSpec == nil && spec.InfrastructureRef == nil {
		s.Infrastructure = reference(machine.InfrastructureRef)
	}
	if spec.Version == "" {
		s.Version = machine.Version
		s.TopologyName = pool.Of(md).TopologyName()
		s.SkippedChecks = md.Annotations[clusterv1.MachineSetSkipPreflightChecksAnnotation]
	}
	if spec.FailureDomain == "" {
		s.FailureDomain = machine.FailureDomain
	}
	if spec.TemplatesFrom.LabelsAndTaints {
		s.Copied = LabelsAndTaintsOf(sm, md)
		s.Copied.Pool = spec.TemplatesFrom.MachineDeployment
	}

	// Admission has not seen these references.
	errs := inputs.ValidateSources(s.Fill(v1alpha1.ScheduledMachineSpec{TemplatesFrom: spec.TemplatesFrom}))
	if len(errs) > 0 {
		return problem(v1alpha1.TemplateNotFoundReason, "MachineDeployment %s refers to %v as a template: %s", md.Name, errs[0].BadValue, errs[0].Detail)
	}
	return s
}

// PoolChanged accepts the updates of a MachineDeployment that can change the result of [Read]. Scaling is none of them.
var PoolChanged = predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
	return !equality.Semantic.DeepEqual(usedFields(e.ObjectOld), usedFields(e.ObjectNew))
}}

func usedFields(o client.Object) []any {
	md := o.(*clusterv1.MachineDeployment)
	return []any{&md.Spec.Template, &md.Spec.Selector, md.Labels, md.Annotations[clusterv1.MachineSetSkipPreflightChecksAnnotation], md.DeletionTimestamp}
}

func reference(ref clusterv1.ContractVersionedObjectReference) *v1alpha1.TemplateReference {
	return &v1alpha1.TemplateReference{APIGroup: ref.APIGroup, Kind: ref.Kind, Name: ref.Name}
}

func problem(reason, format string, args ...any) Supplied {
	return Supplied{Problem: status.NewProblem(reason, "spec.templatesFrom: "+fmt.Sprintf(format, args...))}
}
