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

// Package infrastructure is the host provider: a Cluster API infrastructure, bootstrap and control plane provider
// for tests and the demo. The caller runs the clusters' API servers, and a backend provisions the machines. It
// implements the v1beta2 contract and runs in the caller's process, which may start several instances.
package infrastructure

import (
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	hostbootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	hostcontrolplanev1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/controlplane/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/backend"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/controllers"
)

// UserAgent identifies the provider's requests to the management cluster.
const UserAgent = "host-provider"

// AddToScheme adds the provider's kinds, and the Cluster API and Kubernetes kinds that it uses.
func AddToScheme(scheme *runtime.Scheme) error {
	for _, add := range []func(*runtime.Scheme) error{
		corev1.AddToScheme, clusterv1.AddToScheme,
		infrav1.AddToScheme, hostbootstrapv1.AddToScheme, hostcontrolplanev1.AddToScheme,
	} {
		if err := add(scheme); err != nil {
			return fmt.Errorf("registering the host provider's kinds: %w", err)
		}
	}
	return nil
}

// Options configures the provider.
type Options struct {
	// Backend runs the machines.
	Backend backend.Backend
	// Namespace restricts the provider to one namespace. It defaults to all namespaces.
	Namespace string
}

// setup adds the provider's controllers and its backend to a manager.
func setup(mgr manager.Manager, machines backend.Backend) error {
	if err := mgr.Add(manager.RunnableFunc(machines.Run)); err != nil {
		return fmt.Errorf("adding the backend: %w", err)
	}
	c, secrets := mgr.GetClient(), mgr.GetAPIReader()
	for _, controller := range []interface{ SetupWithManager(ctrl.Manager) error }{
		&controllers.HostCluster{Client: c},
		&controllers.HostControlPlane{Client: c, Secrets: secrets},
		&controllers.HostConfig{Client: c, Secrets: secrets},
		&controllers.HostMachine{Client: c, Secrets: secrets, Backend: machines},
	} {
		if err := controller.SetupWithManager(mgr); err != nil {
			return err
		}
	}
	return nil
}

// NewManager returns a manager that runs only the provider, without leader election, metrics or rate limits.
func NewManager(cfg *rest.Config, o Options) (manager.Manager, error) {
	scheme := runtime.NewScheme()
	if err := AddToScheme(scheme); err != nil {
		return nil, err
	}
	ofClusters, err := labels.NewRequirement(clusterv1.ClusterNameLabel, selection.Exists, nil)
	if err != nil {
		return nil, fmt.Errorf("selecting the Secrets of clusters: %w", err)
	}
	cfg = rest.CopyConfig(cfg)
	cfg.QPS = -1
	cfg.UserAgent = UserAgent
	var namespaces map[string]cache.Config
	if o.Namespace != "" {
		namespaces = map[string]cache.Config{o.Namespace: {}}
	}
	mgr, err := manager.New(cfg, manager.Options{
		Scheme:                 scheme,
		Metrics:                metricsserver.Options{BindAddress: "0"},
		HealthProbeBindAddress: "0",
		Cache: cache.Options{
			DefaultTransform:  cache.TransformStripManagedFields(),
			DefaultNamespaces: namespaces,
			ByObject: map[client.Object]cache.ByObject{
				&metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"}}: {
					Label: labels.NewSelector().Add(*ofClusters),
				},
			},
		},
		GracefulShutdownTimeout: ptr.To(10 * time.Second),
	})
	if err != nil {
		return nil, fmt.Errorf("creating the host provider's manager: %w", err)
	}
	return mgr, setup(mgr, o.Backend)
}
