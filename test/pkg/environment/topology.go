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

package environment

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure"
	bootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	hostcontrolplanev1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/controlplane/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// WorkerClass is the name of the MachineDeployment class in each ClusterClass that AddClass creates.
const WorkerClass = "worker"

// AddClass creates a ClusterClass for the host provider, with the changes applied, and its templates. It needs
// Cluster API's ClusterTopology feature gate.
func (e *Environment) AddClass(ctx context.Context, name string, changes ...func(*clusterv1.ClusterClass)) (*clusterv1.ClusterClass, error) {
	meta := metav1.ObjectMeta{Namespace: Namespace, Name: name}
	infrastructureTemplate := func(kind string) clusterv1.ClusterClassTemplateReference {
		return clusterv1.ClusterClassTemplateReference{APIVersion: infrav1.GroupVersion.String(), Kind: kind, Name: name}
	}
	class := &clusterv1.ClusterClass{ObjectMeta: meta, Spec: clusterv1.ClusterClassSpec{
		Infrastructure: clusterv1.InfrastructureClass{TemplateRef: infrastructureTemplate("HostClusterTemplate")},
		ControlPlane: clusterv1.ControlPlaneClass{TemplateRef: clusterv1.ClusterClassTemplateReference{
			APIVersion: hostcontrolplanev1.GroupVersion.String(), Kind: "HostControlPlaneTemplate", Name: name,
		}},
		Workers: clusterv1.WorkersClass{MachineDeployments: []clusterv1.MachineDeploymentClass{{
			Class:          WorkerClass,
			Infrastructure: clusterv1.MachineDeploymentClassInfrastructureTemplate{TemplateRef: infrastructureTemplate("HostMachineTemplate")},
			Bootstrap: clusterv1.MachineDeploymentClassBootstrapTemplate{TemplateRef: clusterv1.ClusterClassTemplateReference{
				APIVersion: bootstrapv1.GroupVersion.String(), Kind: "HostConfigTemplate", Name: name,
			}},
		}}},
	}}
	for _, change := range changes {
		change(class)
	}
	if err := infrastructure.NewClassTemplates(ctx, e.Client, meta, clusterv1.APIEndpoint{}); err != nil {
		return nil, err
	}
	if err := e.Client.Create(ctx, class); err != nil {
		return nil, fmt.Errorf("creating ClusterClass %s: %w", name, err)
	}
	return class, nil
}

// AddVacantWorkload starts a workload cluster, and creates only its templates and its kubeconfig Secret. The user
// applies the Cluster and its ClusterClass later. See [infrastructure.PrepareTopologyCluster].
func (e *Environment) AddVacantWorkload(ctx context.Context, name string) error {
	// Without kube-controller-manager, nothing would remove the taint that this plugin adds to new Nodes.
	w, err := e.startWorkload(ctx, name, controlplane.Options{ExtraArgs: []string{"--disable-admission-plugins=TaintNodesByCondition"}})
	if err != nil {
		return err
	}
	kubeconfig, err := e.Management.Kubeconfig(w.Config())
	if err != nil {
		return err
	}
	return infrastructure.PrepareTopologyCluster(ctx, e.Client, infrastructure.ClusterOptions{Namespace: Namespace, Name: name, Kubeconfig: kubeconfig})
}

// WithInlineVariables is an option for AddClass that declares the nodeTaints and schedule variables in the
// ClusterClass, which works without the RuntimeSDK feature gate. The schemas accept almost any value.
func WithInlineVariables(class *clusterv1.ClusterClass) {
	anything := clusterv1.JSONSchemaProps{Type: "object", XPreserveUnknownFields: ptr.To(true)}
	for name, schema := range map[string]clusterv1.JSONSchemaProps{
		variables.NodeTaints: {Type: "array", Items: &anything}, variables.Schedule: anything,
	} {
		class.Spec.Variables = append(class.Spec.Variables, clusterv1.ClusterClassVariable{
			Name: name, Required: ptr.To(false), Schema: clusterv1.VariableSchema{OpenAPIV3Schema: schema},
		})
	}
}

// AddTopologyWorkload is like AddWorkload, but creates the Cluster from a ClusterClass. The Cluster has no
// Machines unless the changes add workers.
func (e *Environment) AddTopologyWorkload(ctx context.Context, name, class string, options controlplane.Options, changes ...func(*clusterv1.Topology)) (*Workload, error) {
	w, err := e.startWorkload(ctx, name, options)
	if err != nil {
		return nil, err
	}
	w.Cluster, err = e.RegisterTopology(ctx, name, class, w.Config(), changes...)
	return w, err
}

// RegisterTopology creates a Cluster from a ClusterClass, for the API server that cfg points to.
func (e *Environment) RegisterTopology(ctx context.Context, name, class string, cfg *rest.Config, changes ...func(*clusterv1.Topology)) (*clusterv1.Cluster, error) {
	if e.options.CoreUnlimited {
		return nil, fmt.Errorf("registering Cluster %s: a topology uses MachineSets, which do not work with Options.CoreUnlimited", name)
	}
	kubeconfig, err := e.Management.Kubeconfig(cfg)
	if err != nil {
		return nil, err
	}
	topology := clusterv1.Topology{ClassRef: clusterv1.ClusterClassRef{Name: class}, Version: kubernetesVersion}
	for _, change := range changes {
		change(&topology)
	}
	cluster, err := infrastructure.NewTopologyCluster(ctx, e.Client, infrastructure.ClusterOptions{
		Namespace: Namespace, Name: name, Kubeconfig: kubeconfig,
	}, topology)
	if err != nil {
		return nil, fmt.Errorf("registering Cluster %s: %w", name, err)
	}
	return cluster, nil
}

// Workers returns a change that adds a MachineDeployment to a topology, with the given changes applied to it.
func Workers(name string, replicas int32, changes ...func(*clusterv1.MachineDeploymentTopology)) func(*clusterv1.Topology) {
	return func(t *clusterv1.Topology) {
		workers := clusterv1.MachineDeploymentTopology{Class: WorkerClass, Name: name, Replicas: ptr.To(replicas)}
		for _, change := range changes {
			change(&workers)
		}
		t.Workers.MachineDeployments = append(t.Workers.MachineDeployments, workers)
	}
}
