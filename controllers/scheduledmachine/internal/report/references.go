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

package report

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
)

// setReferences sets the status references to the Cluster, the Machine and its bootstrap and infrastructure objects, if
// they exist.
func (b *builder) setReferences() {
	st := &b.updated.Status
	if b.Cluster != nil {
		st.ClusterRef = state.ClusterReference(b.ScheduledMachine)
	}

	isHostGone := b.Machine == nil || b.Machine.Spec.ProviderID != st.ProviderID
	if isHostGone && st.ProviderID != "" {
		st.LastProviderID = st.ProviderID
	}

	st.MachineRef = nil
	st.ProviderID = ""
	if b.Machine != nil {
		st.MachineRef = b.objectReference(clusterv1.GroupVersion.WithKind("Machine"))
		st.LastScheduledTime = ptr.To(b.Machine.CreationTimestamp)
		st.ProviderID = b.Machine.Spec.ProviderID
	}

	st.InfrastructureRef = b.childReference(b.Children.Infrastructure, b.Findings.Kinds.Infrastructure, st.InfrastructureRef)
	st.BootstrapRef = b.childReference(b.Children.Bootstrap, b.Findings.Kinds.Bootstrap, st.BootstrapRef)
}

// childReference returns the reference to a bootstrap or infrastructure object. It keeps the stored one until the Machine
// and its objects have all been deleted, also if the kind is no longer served.
func (b *builder) childReference(obj *unstructured.Unstructured, served schema.GroupVersionKind, stored *v1alpha1.ObjectReference) *v1alpha1.ObjectReference {
	isMachineGone := b.Want.Leaving() && b.Machine == nil
	hasNoStepLeft := isMachineGone && !b.Result.Step.IsWaiting()
	isFullyShutDown := hasNoStepLeft && b.problem == nil
	switch {
	case !served.Empty():
		return b.objectReference(served)
	case b.Machine == nil && obj != nil:
		return b.objectReference(obj.GroupVersionKind())
	case isFullyShutDown:
		return nil
	}
	return stored
}

func (b *builder) objectReference(gvk schema.GroupVersionKind) *v1alpha1.ObjectReference {
	apiVersion, kind := gvk.ToAPIVersionAndKind()
	return &v1alpha1.ObjectReference{APIVersion: apiVersion, Kind: kind, Name: b.ScheduledMachine.Name, Namespace: b.ScheduledMachine.Namespace}
}
