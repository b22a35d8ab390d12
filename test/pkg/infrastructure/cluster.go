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
	"net"
	"net/url"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/secret"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/pki"
	hostcontrolplanev1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/controlplane/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// ClusterOptions describes an API server to register as a Cluster.
type ClusterOptions struct {
	// Namespace and Name identify the Cluster.
	Namespace, Name string
	// Kubeconfig gives administrator access to the API server.
	Kubeconfig []byte
	// Endpoint is the API server's address. It defaults to the address in the kubeconfig.
	Endpoint clusterv1.APIEndpoint
	// Version is the optional Kubernetes version, such as v1.36.3.
	Version string
	// WithoutControlPlane makes NewCluster leave out the HostControlPlane, as users do who import an existing cluster.
	WithoutControlPlane bool
}

// NewCluster registers a running API server. It creates a HostCluster, a HostControlPlane and a Cluster with the same name, and the
// kubeconfig Secret. It does not wait for them.
func NewCluster(ctx context.Context, mgmt client.Client, o ClusterOptions) (*clusterv1.Cluster, error) {
	if err := o.complete(); err != nil {
		return nil, err
	}
	meta := metav1.ObjectMeta{Namespace: o.Namespace, Name: o.Name}
	cluster := &clusterv1.Cluster{
		ObjectMeta: meta,
		Spec: clusterv1.ClusterSpec{
			InfrastructureRef: clusterv1.ContractVersionedObjectReference{
				APIGroup: infrav1.GroupVersion.Group, Kind: "HostCluster", Name: o.Name,
			},
			ControlPlaneRef: clusterv1.ContractVersionedObjectReference{
				APIGroup: hostcontrolplanev1.GroupVersion.Group, Kind: "HostControlPlane", Name: o.Name,
			},
		},
	}
	// Create the Cluster last. If a referenced object is missing, Cluster API retries only after 30 seconds.
	referenced := []client.Object{&infrav1.HostCluster{ObjectMeta: meta, Spec: infrav1.HostClusterSpec{ControlPlaneEndpoint: o.Endpoint}}}
	if o.WithoutControlPlane {
		cluster.Spec.ControlPlaneRef = clusterv1.ContractVersionedObjectReference{}
	} else {
		referenced = append(referenced, &hostcontrolplanev1.HostControlPlane{ObjectMeta: meta, Spec: hostcontrolplanev1.HostControlPlaneSpec{Version: o.Version}})
	}
	for _, object := range append(referenced, cluster) {
		if err := mgmt.Create(ctx, object); err != nil {
			return nil, fmt.Errorf("creating the %T %s: %w", object, o.Name, err)
		}
	}
	return cluster, createKubeconfig(ctx, mgmt, cluster, o.Kubeconfig)
}

// NewTopologyCluster registers a running API server as a Cluster with a ClusterClass of the host provider, and creates the kubeconfig Secret.
func NewTopologyCluster(ctx context.Context, mgmt client.Client, o ClusterOptions, topology clusterv1.Topology) (*clusterv1.Cluster, error) {
	if err := o.complete(); err != nil {
		return nil, err
	}
	cluster := &clusterv1.Cluster{
		ObjectMeta: metav1.ObjectMeta{Namespace: o.Namespace, Name: o.Name},
		Spec:       clusterv1.ClusterSpec{ControlPlaneEndpoint: o.Endpoint, Topology: topology},
	}
	if err := mgmt.Create(ctx, cluster); err != nil {
		return nil, fmt.Errorf("creating Cluster %s: %w", o.Name, err)
	}
	return cluster, createKubeconfig(ctx, mgmt, cluster, o.Kubeconfig)
}

// complete defaults the endpoint.
func (o *ClusterOptions) complete() (err error) {
	if o.Endpoint.IsValid() {
		return nil
	}
	if o.Endpoint, err = endpointOf(o.Kubeconfig); err != nil {
		return fmt.Errorf("finding the endpoint of Cluster %s: %w", o.Name, err)
	}
	return nil
}

// createKubeconfig creates the Secret through which Cluster API reaches a Cluster.
func createKubeconfig(ctx context.Context, mgmt client.Client, cluster *clusterv1.Cluster, data []byte) error {
	return createSecret(ctx, mgmt, cluster, secret.Kubeconfig, map[string][]byte{secret.KubeconfigDataName: data})
}

// AddAuthority creates the Cluster's CA Secret, as a control plane provider does. The kubeadm bootstrap provider needs it.
func AddAuthority(ctx context.Context, mgmt client.Client, cluster *clusterv1.Cluster, authority pki.Pair) error {
	return createSecret(ctx, mgmt, cluster, secret.ClusterCA, map[string][]byte{
		secret.TLSCrtDataName: authority.Cert, secret.TLSKeyDataName: authority.Key,
	})
}

func createSecret(ctx context.Context, mgmt client.Client, cluster *clusterv1.Cluster, purpose secret.Purpose, data map[string][]byte) error {
	s := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: cluster.Namespace,
			Name:      secret.Name(cluster.Name, purpose),
			Labels:    map[string]string{clusterv1.ClusterNameLabel: cluster.Name},
			// The Secret is deleted with the Cluster.
			OwnerReferences: []metav1.OwnerReference{{
				APIVersion: clusterv1.GroupVersion.String(), Kind: "Cluster", Name: cluster.Name, UID: cluster.UID,
			}},
		},
		Type: clusterv1.ClusterSecretType,
		Data: data,
	}
	if err := mgmt.Create(ctx, s); err != nil {
		return fmt.Errorf("creating Secret %s: %w", s.Name, err)
	}
	return nil
}

// endpointOf returns the server address in a kubeconfig.
func endpointOf(kubeconfig []byte) (clusterv1.APIEndpoint, error) {
	cfg, err := clientcmd.RESTConfigFromKubeConfig(kubeconfig)
	if err != nil {
		return clusterv1.APIEndpoint{}, fmt.Errorf("reading the kubeconfig: %w", err)
	}
	server, err := url.Parse(cfg.Host)
	if err != nil {
		return clusterv1.APIEndpoint{}, fmt.Errorf("reading the kubeconfig's server: %w", err)
	}
	host, text, err := net.SplitHostPort(server.Host)
	if err != nil {
		return clusterv1.APIEndpoint{}, fmt.Errorf("the kubeconfig's server %q should be https://HOST:PORT: %w", cfg.Host, err)
	}
	port, err := strconv.ParseInt(text, 10, 32)
	if err != nil {
		return clusterv1.APIEndpoint{}, fmt.Errorf("the port of the kubeconfig's server %q: %w", cfg.Host, err)
	}
	return clusterv1.APIEndpoint{Host: host, Port: int32(port)}, nil
}
