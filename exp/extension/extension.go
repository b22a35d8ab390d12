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

// Package extension implements this provider's Cluster API runtime extension. It supplies ClusterClasses with
// the schemas of the nodeTaints and schedule variables, which Cluster API uses to validate their values.
//
// A ClusterClass refers to the extension as an external patch. The patch changes no template, so changing a
// value does not replace any Machine:
//
//	patches:
//	- name: 5spot
//	  external:
//	    discoverVariablesExtension: discover-variables.5spot
//	    generatePatchesExtension: generate-patches.5spot
//	    validateTopologyExtension: validate-topology.5spot
package extension

import (
	"context"
	"crypto/tls"
	"fmt"
	"path/filepath"
	"slices"

	"k8s.io/client-go/tools/record"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	runtimecatalog "sigs.k8s.io/cluster-api/api/runtime/catalog"
	runtimehooksv1 "sigs.k8s.io/cluster-api/api/runtime/hooks/v1alpha1"
	runtimev1 "sigs.k8s.io/cluster-api/api/runtime/v1beta2"
	"sigs.k8s.io/cluster-api/exp/runtime/server"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/feature"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables/definitions"
)

// Options configures the extension's server. It applies only if the RuntimeExtension feature gate is enabled.
type Options struct {
	// Port is the port on which the server listens.
	Port int
	// CertDir is the directory that contains tls.crt, tls.key and ca.crt. The files can be created or replaced
	// after the manager has started.
	CertDir string
	// TLSOptions are the TLS settings shared by all of the manager's servers.
	TLSOptions []func(*tls.Config)
	// ClientConfig specifies how Cluster API connects to the extension. It defaults to the Service in the
	// provider's components manifest.
	ClientConfig runtimev1.ClientConfig
	// WatchFilterValue is set as the cluster.x-k8s.io/watch-filter label of the ExtensionConfig, so that a
	// Cluster API manager with the same filter reconciles it. If it is empty, no label is set.
	WatchFilterValue string
}

// Setup serves the extension on every replica of the manager, and has the leader register it with Cluster
// API. If the RuntimeExtension feature gate is disabled, the leader removes any earlier registration instead.
func Setup(mgr ctrl.Manager, recorder record.EventRecorder, o Options) error {
	r := &registration{Options: o, client: mgr.GetClient(), reader: mgr.GetAPIReader(), recorder: recorder}
	if !feature.Gates.Enabled(feature.RuntimeExtension) {
		return mgr.Add(manager.RunnableFunc(r.unregister))
	}

	s, err := newServer(o)
	if err != nil {
		return fmt.Errorf("setting up the runtime extension: %w", err)
	}

	r.serverStarted = s.StartedChecker()
	if err := mgr.AddReadyzCheck("runtime-extension", r.serverStarted); err != nil {
		return err
	}
	// Do not wrap the server in another Runnable: controller-runtime must recognize it as a webhook server to
	// start it before the caches sync. Starting it later could deadlock. The caches may need Cluster API's
	// conversion webhook, but Cluster API cannot start until this extension is reachable.
	if err := mgr.Add(s); err != nil {
		return err
	}
	return mgr.Add(manager.RunnableFunc(r.register))
}

func newServer(o Options) (*server.Server, error) {
	catalog := runtimecatalog.New()
	if err := runtimehooksv1.AddToCatalog(catalog); err != nil {
		return nil, err
	}

	s, err := server.New(server.Options{
		Catalog: catalog, Port: o.Port,
		TLSOpts: append(slices.Clone(o.TLSOptions), func(config *tls.Config) { config.GetCertificate = o.loadCertificate }),
	})
	if err != nil {
		return nil, err
	}

	variables := []clusterv1.ClusterClassVariable{definitions.NodeTaints(), definitions.Schedule()}
	// GeneratePatches and ValidateTopology do nothing, so Cluster API may ignore their failures and keep
	// reconciling Clusters while this manager is down. A failure of DiscoverVariables must not be ignored:
	// without the definitions, Cluster API would reject every Cluster that sets the variables.
	ignoreFailures, timeoutSeconds := ptr.To(runtimehooksv1.FailurePolicyIgnore), ptr.To[int32](3)
	for _, handler := range []server.ExtensionHandler{
		{Name: "discover-variables", Hook: runtimehooksv1.DiscoverVariables, HandlerFunc: func(_ context.Context, _ *runtimehooksv1.DiscoverVariablesRequest, response *runtimehooksv1.DiscoverVariablesResponse) {
			response.SetStatus(runtimehooksv1.ResponseStatusSuccess)
			response.Variables = variables
		}},
		{Name: "generate-patches", Hook: runtimehooksv1.GeneratePatches, HandlerFunc: generateNoPatches, FailurePolicy: ignoreFailures, TimeoutSeconds: timeoutSeconds},
		{Name: "validate-topology", Hook: runtimehooksv1.ValidateTopology, HandlerFunc: acceptTopology, FailurePolicy: ignoreFailures, TimeoutSeconds: timeoutSeconds},
	} {
		if err := s.AddExtensionHandler(handler); err != nil {
			return nil, err
		}
	}
	return s, nil
}

// generateNoPatches is a no-op. Cluster API requires a GeneratePatches hook for every external patch.
func generateNoPatches(_ context.Context, _ *runtimehooksv1.GeneratePatchesRequest, response *runtimehooksv1.GeneratePatchesResponse) {
	response.SetStatus(runtimehooksv1.ResponseStatusSuccess)
}

// acceptTopology accepts every topology, because a failure would stop all topology reconciliation, including
// upgrades. The variable schemas and an admission policy reject invalid values when the Cluster is applied.
// Invalid values that are already stored are reported in conditions of MachineDeployments and Machines.
func acceptTopology(_ context.Context, _ *runtimehooksv1.ValidateTopologyRequest, response *runtimehooksv1.ValidateTopologyResponse) {
	response.SetStatus(runtimehooksv1.ResponseStatusSuccess)
}

// loadCertificate reads the serving certificate from disk on every TLS handshake, so the files need not exist
// when the manager starts. This is cheap because Cluster API opens few connections.
func (o *Options) loadCertificate(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	pair, err := tls.LoadX509KeyPair(filepath.Join(o.CertDir, "tls.crt"), filepath.Join(o.CertDir, "tls.key"))
	return &pair, err
}
