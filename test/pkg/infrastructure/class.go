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

package infrastructure

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/secret"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	hostcontrolplanev1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/controlplane/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// NewClassTemplates creates the four templates that a ClusterClass needs, all with the same name. If the endpoint
// is empty, each Cluster must set its own.
func NewClassTemplates(ctx context.Context, mgmt client.Client, meta metav1.ObjectMeta, endpoint clusterv1.APIEndpoint) error {
	clusterTemplate := &infrav1.HostClusterTemplate{ObjectMeta: meta}
	clusterTemplate.Spec.Template.Spec.ControlPlaneEndpoint = endpoint
	configTemplate := &bootstrapv1.HostConfigTemplate{ObjectMeta: meta}
	// The patches of a class cannot add a field to a template that has no spec.
	configTemplate.Spec.Template.Spec.NodeLabels = map[string]string{corev1.LabelOSStable: "linux"}
	for _, o := range []client.Object{
		clusterTemplate,
		&infrav1.HostMachineTemplate{ObjectMeta: meta},
		configTemplate,
		&hostcontrolplanev1.HostControlPlaneTemplate{ObjectMeta: meta},
	} {
		if err := mgmt.Create(ctx, o); err != nil {
			return fmt.Errorf("creating the %T %s: %w", o, meta.Name, err)
		}
	}
	return nil
}

// PrepareTopologyCluster creates the templates and the kubeconfig Secret for a Cluster that a user applies later. They
// are named after the Cluster. They hold the endpoint and the credentials, which differ between runs, so the user's
// manifests need no edit.
func PrepareTopologyCluster(ctx context.Context, mgmt client.Client, o ClusterOptions) error {
	if err := o.complete(); err != nil {
		return err
	}
	if err := NewClassTemplates(ctx, mgmt, metav1.ObjectMeta{Namespace: o.Namespace, Name: o.Name}, o.Endpoint); err != nil {
		return err
	}
	kubeconfig := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: o.Namespace,
			Name:      secret.Name(o.Name, secret.Kubeconfig),
			Labels:    map[string]string{clusterv1.ClusterNameLabel: o.Name},
		},
		Type: clusterv1.ClusterSecretType,
		Data: map[string][]byte{secret.KubeconfigDataName: o.Kubeconfig},
	}
	if err := mgmt.Create(ctx, kubeconfig); err != nil {
		return fmt.Errorf("creating Secret %s: %w", kubeconfig.Name, err)
	}
	return nil
}
